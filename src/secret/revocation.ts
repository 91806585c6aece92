/** The marks by which a device learns how far it can trust its data of a revoked secret ([SEC-22]). */
import type { NodeId } from '../core/ids.ts';
import { utf8Of } from '../core/utf8.ts';
import { toBase64Url } from '../wire/base64-url.ts';
import { deriveKey } from './derive.ts';

/** What the revoking tab has given to a node of this device. */
export interface Voucher {
  readonly node: NodeId;
  readonly text: string;
}

const unmarked = (lineage: string): string => lineage.replace(/!$/, '');

/** The key `lineage` of a secret that a device has which was shut out. An earlier build finds no room by it, and takes nothing along. */
export const markRevoked = (lineage: string): string => `${unmarked(lineage)}!`;

/** Proves that the maker of the secret with this `lineage` has told this node of the revocation. It tells nothing of that secret. */
export const voucherOf = (lineage: string, node: NodeId): string =>
  toBase64Url(deriveKey(utf8Of(unmarked(lineage)), 16, 'voucher', node));
