/**
 * Makes a later secret of a room from an earlier one. A peer tells only the admission, the keeper has only that, and a device's records have
 * a *note*: the admission, then `+` and the data key. A recovered data key follows a `?` instead.
 *
 * The invariant: neither an admission nor a note has the root, without which a data key decrypts nothing.
 */
import { equalBytes } from '@noble/ciphers/utils.js';
import { utf8Of } from '../../core/basics/utf8.ts';
import {
  admissionOf,
  epochOf,
  isKeeperSecret,
  isSealed,
  partsOf,
  secretOf,
  type WholeSecret,
} from './sealed-secret.ts';

/**
 * The secret of the same kind as `secret` that has this admission, as after a rotation. Undefined if there is none, as for an admission that a
 * keeper has made up.
 */
export function withAdmission(secret: string, admission: string, change?: Partial<WholeSecret>): string | undefined {
  if (!isSealed(secret)) return isSealed(admission) ? undefined : admission;
  if (!isKeeperSecret(admission)) return undefined;
  const whole = partsOf(secret);
  if (whole === undefined) return admission;
  const later = secretOf({ ...whole, ...change, epoch: epochOf(admission) });
  return equalBytes(utf8Of(admissionOf(later)), utf8Of(admission)) ? later : undefined;
}

/** As `withAdmission`, if a revocation may lie between the two ([SEAL-9]). */
export const recoveredWith = (secret: string, admission: string): string | undefined =>
  withAdmission(secret, admission, epochOf(secret) === epochOf(admission) ? {} : { isRecovered: true });

export function noteOf(secret: string): string {
  const { dataKey, isRecovered } = partsOf(secret) ?? {};
  return admissionOf(secret) + (dataKey ? `${isRecovered ? '?' : '+'}${dataKey}` : '');
}

/** The note without its data key. */
export const admissionIn = (note: string): string => (note.startsWith('keeper.') ? note.replace(/[+?].*/, '') : note);

/** The secret that has this note. Undefined if `secret` is of another room. */
export function withNote(secret: string, note: string): string | undefined {
  const [admission = '', sign, dataKey] = note.split(/([+?])/);
  // A recovered secret is not to replace the room's true one.
  const isAsGood = sign === '?' && epochOf(secret) === epochOf(admission);
  if (dataKey === undefined || isAsGood) return recoveredWith(secret, admission);
  return withAdmission(secret, admission, { dataKey, isRecovered: sign === '?' });
}
