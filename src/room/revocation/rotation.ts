/**
 * How members tell each other a new secret of their room ([SEC-3]). The payload goes only over links that were proved with the old one.
 * It has only the new secret's admission, since a keeper gets it too. Each tab of a sealed room adds its own root ([SEAL-4]).
 */
import { equalBytes } from '@noble/ciphers/utils.js';
import { jsonBytes, utf8Of } from '../../core/basics/utf8.ts';
import { isSecret } from '../secret/keys.ts';
import { admissionOf, isKeeperSecret, isSealed, rootOf, withEpochOf } from '../secret/sealed-secret.ts';

export const newSecretPayload = (secret: string): Uint8Array =>
  jsonBytes({ type: 'secret', secret: admissionOf(secret) });

/** The admission of the new secret; undefined if the payload, a JSON object, has none. */
export function newSecretIn(payload: string): string | undefined {
  const { secret }: { readonly secret?: unknown } = JSON.parse(payload);
  return isSecret(secret) ? secret : undefined;
}

/** The secret of the same kind as `secret` that has this admission. Undefined if there is none, as for one that a keeper has made up. */
export function withAdmission(secret: string, admission: string): string | undefined {
  if (!isSealed(secret)) return isSealed(admission) ? undefined : admission;
  if (!isKeeperSecret(admission)) return undefined;
  const root = rootOf(secret);
  if (root === undefined) return admission;
  const whole = withEpochOf(admission, root);
  return equalBytes(utf8Of(admissionOf(whole)), utf8Of(admission)) ? whole : undefined;
}

/** A sealed room never returns to an earlier epoch, so a keeper gains nothing by repeating a rotation. */
export const mayReplace = (secret: string, successor: string): boolean => !isSealed(secret) || successor > secret;
