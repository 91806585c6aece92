/**
 * The two secrets of a sealed room, as text ([SEAL-1]). docs/design/sealing.md has the cryptography.
 *
 *   whole      `sealed.`, kind, epoch, root, data key    admits, and reads
 *   keeper's   `keeper.`, epoch, tag                     only admits: it is the *admission* of the whole secret
 *
 * The root is 256 random bits, and stays for the life of the room. A rotation replaces only the epoch: a generation that counts the
 * rotations, and 128 random bits. The tag is derived from root and epoch, so only a holder of the root can make an admission. A revocation
 * also brings a data key of 256 random bits.
 *
 * The invariant: root and data key go to no server and no peer. Because of the dot, neither text passes for the secret of an unsealed room.
 */
import { utf8Of } from '../../core/basics/utf8.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import { deriveKey, randomBytes } from './derive.ts';

export interface WholeSecret {
  /** Stays for the life of the room ([SEAL-6]). */
  readonly hidesNames: boolean;
  readonly epoch: string;
  readonly root: string;
  /** That of the last revocation ([SEAL-8]). Empty before the first. */
  readonly dataKey: string;
  /** Whether the data key is from an earlier invitation, and so may be known to a device that was shut out ([SEAL-9]). */
  readonly isRecovered: boolean;
}

/** The kind is the letter at the sum of its flags. A secret without any has no letter. */
const flags = { hidesNames: 1, hasDataKey: 2, isRecovered: 4 };
const kinds = ['', 'A', 'B', 'C', 'D', 'E', 'F', 'G'];

const wholeForm = /^sealed\.([ABCFG]?)([\da-z]{4}[\w-]{22})([\w-]{43})([\w-]{43})?$/;
const keeperForm = /^keeper\.([\da-z]{4}[\w-]{22})[\w-]{22}$/;

const generationLength = 4;
const epochLength = 26;
const keyLength = 43;

const has = (kind: string, flag: number): boolean => (kinds.indexOf(kind) & flag) !== 0;

/** Undefined unless this is the whole secret of a sealed room. */
export function partsOf(secret: string | undefined): WholeSecret | undefined {
  const [, kind = '', epoch = '', root, dataKey = ''] = wholeForm.exec(secret ?? '') ?? [];
  if (root === undefined || has(kind, flags.hasDataKey) !== (dataKey !== '')) return undefined;
  return { hidesNames: has(kind, flags.hidesNames), epoch, root, dataKey, isRecovered: has(kind, flags.isRecovered) };
}

export function secretOf({ hidesNames, epoch, root, dataKey, isRecovered }: WholeSecret): string {
  const ofKey = dataKey === '' ? 0 : flags.hasDataKey + (isRecovered ? flags.isRecovered : 0);
  return `sealed.${kinds[ofKey + (hidesNames ? flags.hidesNames : 0)]}${epoch}${root}${dataKey}`;
}

/** The number of characters after `sealed.`, if this is the first of them. */
export const lengthByKind = (first: string): number =>
  epochLength + keyLength + (kinds.includes(first) ? first.length + (has(first, flags.hasDataKey) ? keyLength : 0) : 0);

const createKey = (): string => toBase64Url(randomBytes(32));

/** In base 36, so that later epochs sort after earlier ones. */
const createEpoch = (generation: number): string =>
  generation.toString(36).padStart(generationLength, '0') + toBase64Url(randomBytes(16));

const generationOf = (epoch: string): number => Number.parseInt(epoch.slice(0, generationLength), 36);

/**
 * Makes the secret of a sealed room: 77 characters that are safe in an address. Tabs encrypt the values, the names of keys and the presence of
 * such a room, so that its keeper cannot read them ([SEAL-2], [SEAL-6]).
 */
export const createSealedSecret = (): string =>
  secretOf({ hidesNames: true, epoch: createEpoch(0), root: createKey(), dataKey: '', isRecovered: false });

/**
 * Returns the secret for a keeper of a sealed room, as in a link for `tabring keep`. It admits to the room, and cannot read values.
 * Throws a TypeError if `secret` is not that of a sealed room.
 */
export function keeperSecretOf(secret: string): string {
  if (isSealed(secret)) return admissionOf(secret);
  throw new TypeError(
    'this room is not sealed, so any of its secrets can read it: export the room, and import it into one with a secret from createSealedSecret()',
  );
}

/** Whether this is either secret of a sealed room. */
export const isSealed = (text: unknown): boolean =>
  typeof text === 'string' && (partsOf(text) !== undefined || keeperForm.test(text));

export const isKeeperSecret = (secret: string | undefined): boolean => keeperForm.test(secret ?? '');

/** Undefined unless this is the whole secret of a sealed room. */
export const rootOf = (secret: string | undefined): string | undefined => partsOf(secret)?.root;

/** Of either secret of a sealed room. Empty for any other text. */
export const epochOf = (secret: string): string => partsOf(secret)?.epoch ?? keeperForm.exec(secret)?.[1] ?? '';

/** Whether this is the whole secret of a sealed room that has had another one before. */
export const hasEarlierEpoch = (secret: string): boolean => generationOf(partsOf(secret)?.epoch ?? '') > 0;

/** The part of a secret that admits to the room: all of it, unless it is the whole secret of a sealed room. */
export function admissionOf(secret: string): string {
  const whole = partsOf(secret);
  if (whole === undefined) return secret;
  // A link whose kind was changed leads to another room, so it writes no plain name into this one.
  const use = whole.hidesNames ? 'admission with hidden names' : 'admission';
  return `keeper.${whole.epoch}${toBase64Url(deriveKey(utf8Of(whole.root), 16, use, whole.epoch))}`;
}

/** Makes a whole secret of the next generation. Throws a TypeError for a keeper's secret. */
export function withNextEpoch(secret: string): string {
  const whole = partsOf(secret);
  if (whole === undefined)
    throw new TypeError("a keeper's secret cannot replace the secret of its room: open the room with the whole link");
  const epoch = createEpoch(generationOf(whole.epoch) + 1);
  if (epoch.length === epochLength) return secretOf({ ...whole, epoch });
  throw new RangeError('the secret of this room was replaced too often: export the room, and import it into a new one');
}

/** Keeps the admission. Any other secret than the whole one of a sealed room has no data key, and stays as it is. */
export function withNewDataKey(secret: string): string {
  const whole = partsOf(secret);
  return whole ? secretOf({ ...whole, dataKey: createKey(), isRecovered: false }) : secret;
}
