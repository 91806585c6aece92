/**
 * The two secrets of a sealed room, as text ([SEAL-1]).
 *
 *   whole      `sealed.`, epoch, root    admits, and reads
 *   keeper's   `keeper.`, epoch, tag     only admits: it is the *admission* of the whole secret
 *
 * The root is 256 random bits, and stays for the life of the room. A rotation replaces only the epoch: a generation that counts the
 * rotations, and 128 random bits. The tag is derived from root and epoch, so only a holder of the root can make an admission.
 *
 * The invariant: the root goes to no server and no peer. Because of the dot, neither text passes for the secret of an unsealed room.
 */
import { utf8Of } from '../../core/basics/utf8.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import { deriveKey, randomBytes } from './derive.ts';

const wholeForm = /^sealed\.([\da-z]{4}[\w-]{22})([\w-]{43})$/;
const keeperForm = /^keeper\.([\da-z]{4}[\w-]{22})[\w-]{22}$/;

const generationLength = 4;

/** In base 36, so that later epochs sort after earlier ones. */
const createEpoch = (generation: number): string =>
  generation.toString(36).padStart(generationLength, '0') + toBase64Url(randomBytes(16));

const generationOf = (epoch: string): number => Number.parseInt(epoch.slice(0, generationLength), 36);

/**
 * Makes the secret of a sealed room: 76 characters that are safe in an address. Tabs encrypt the values and the presence of such a
 * room, so that its keeper cannot read them ([SEAL-2]). The names of keys are not encrypted.
 */
export const createSealedSecret = (): string => `sealed.${createEpoch(0)}${toBase64Url(randomBytes(32))}`;

/**
 * Returns the secret for a keeper of a sealed room, as in a link for `tabring keep`. It admits to the room, and cannot read values.
 * Throws a TypeError if `secret` is not that of a sealed room.
 */
export function keeperSecretOf(secret: string): string {
  if (isSealed(secret)) return admissionOf(secret);
  throw new TypeError(
    'this room is not sealed, so each of its secrets can read: export the room, and import it into one with a secret of createSealedSecret()',
  );
}

/** Whether this is either secret of a sealed room. */
export const isSealed = (text: unknown): boolean =>
  typeof text === 'string' && (wholeForm.test(text) || keeperForm.test(text));

export const isKeeperSecret = (secret: string | undefined): boolean => keeperForm.test(secret ?? '');

/** Undefined unless this is the whole secret of a sealed room. */
export const rootOf = (secret: string | undefined): string | undefined => wholeForm.exec(secret ?? '')?.[2];

/** Whether this is the whole secret of a sealed room that has had another one before. */
export const hasEarlierEpoch = (secret: string): boolean => generationOf(wholeForm.exec(secret)?.[1] ?? '') > 0;

/** The part of a secret that admits to the room: all of it, unless it is the whole secret of a sealed room. */
export function admissionOf(secret: string): string {
  const [, epoch, root] = wholeForm.exec(secret) ?? [];
  return root === undefined ? secret : `keeper.${epoch}${toBase64Url(deriveKey(utf8Of(root), 16, 'admission', epoch))}`;
}

/** The whole secret with this root and the epoch of a keeper's secret. */
export const withEpochOf = (keeperSecret: string, root: string): string =>
  `sealed.${keeperForm.exec(keeperSecret)?.[1]}${root}`;

/** Makes a whole secret of the next generation. Throws a TypeError for a keeper's secret. */
export function withNextEpoch(secret: string): string {
  const [, epoch = '', root] = wholeForm.exec(secret) ?? [];
  if (root === undefined)
    throw new TypeError("a keeper's secret cannot replace the secret of its room: open the room with the whole link");
  const next = `sealed.${createEpoch(generationOf(epoch) + 1)}${root}`;
  if (isSealed(next)) return next;
  throw new RangeError('the secret of this room was replaced too often: export the room, and import it into a new one');
}
