/**
 * Notes that this device knows a secret to be replaced ([SEC-21]). The note is in localStorage, so a tab that wakes can read it before it
 * uses a link. `eraseRoom` removes it by the prefix in its name.
 */
import { type Voucher, voucherOf } from '../../secret/revocation.ts';
import { recall, remember } from './web-storage.ts';

const local = (): Storage => localStorage;
const nameOf = (prefix: string): string => `tabring/retired/${prefix}`;
const noteOf = (prefix: string): string | undefined => recall(local, nameOf(prefix), /./);

export const isRetired = (prefix: string): boolean => noteOf(prefix) !== undefined;

export function noteRetired(prefix: string, voucher?: Voucher): void {
  if (voucher !== undefined) remember(local, nameOf(prefix), `${voucher.node} ${voucher.text}`);
  else if (!isRetired(prefix)) remember(local, nameOf(prefix), 'retired');
}

/** Whether this device was present when one of these secrets revoked that of the prefix. It has met no other device under it since. */
export function isVouchedFor(prefix: string, lineages: readonly string[]): boolean {
  const [node = '', text] = noteOf(prefix)?.split(' ') ?? [];
  return text !== undefined && lineages.some((lineage) => voucherOf(lineage, node) === text);
}
