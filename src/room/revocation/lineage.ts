/**
 * The earlier secrets of a room, each by its lineage key ([SEC-20]). docs/design/access.md has the reasons.
 * The invariant: a lineage only grows, and a revoked secret stays revoked.
 */

import { utf8Of } from '../../core/basics/utf8.ts';
import type { NodeId } from '../../core/ids.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import { lineageMax, type ToldLineage } from '../../wire/signaling/protocol.ts';
import { deriveKey } from '../secret/derive.ts';
import { keysOf } from '../secret/keys.ts';
import { serverClock } from './server-clock.ts';

export interface Lineage {
  /** The newest come last. The key of a revoked secret ends with `!`. */
  readonly earlier?: readonly string[];
  /** By key, the time of the revocation in ms of `serverClock`. One that 1.2.0 has stored has none. */
  readonly revokedAt?: Readonly<Record<string, number>>;
}

/** The options that name a room with a secret. */
export interface Named {
  readonly app?: string | undefined;
  readonly room: string;
  readonly secret: string;
}

export const lineageKeyOf = ({ app = '', room, secret }: Named): string => keysOf(secret, app, room).lineage;

export const unmarked = (key: string): string => key.replace(/!$/, '');

export const keysIn = ({ earlier = [] }: Lineage): string[] => earlier.map(unmarked);

export const isRevokedIn = ({ earlier = [] }: Lineage, key: string): boolean => earlier.includes(`${key}!`);

/** If several know the time of a revocation, the first one holds. */
export function joinLineages(...all: readonly Lineage[]): Required<Lineage> {
  const keys = [...new Set(all.flatMap(keysIn))].slice(-lineageMax);
  const times = keys.flatMap((key) => {
    const at = all.map(({ revokedAt }) => revokedAt?.[key]).find(Number.isFinite);
    return at === undefined ? [] : [[key, at] as const];
  });
  return {
    earlier: keys.map((key) => (all.some((lineage) => isRevokedIn(lineage, key)) ? `${key}!` : key)),
    revokedAt: Object.fromEntries(times),
  };
}

/** Whether `other` names a secret or a revocation that `own` does not. */
export const lacksOf = (own: Lineage, { earlier = [] }: Lineage): boolean =>
  earlier.some((key) => !own.earlier?.includes(key) && !isRevokedIn(own, key));

/** The lineage of the secret that replaces the one with this key. A revocation covers all earlier secrets, which the lost device has too. */
export function withReplaced(lineage: Lineage, key: string, revokedAt?: number): Required<Lineage> {
  const rotated = joinLineages(lineage, { earlier: [key] });
  if (revokedAt === undefined) return rotated;
  const keys = keysIn(rotated).filter((each) => !isRevokedIn(rotated, each));
  return joinLineages(rotated, {
    earlier: keys.map((each) => `${each}!`),
    revokedAt: Object.fromEntries(keys.map((each) => [each, revokedAt])),
  });
}

/** Turns times into ages, and ages into times. */
const beforeNow = (numbers: Readonly<Record<string, number>>): Record<string, number> =>
  Object.fromEntries(Object.entries(numbers).map(([key, ms]) => [key, serverClock.now() - ms]));

export const toTold = ({ earlier = [], revokedAt = {} }: Lineage): ToldLineage => ({
  lineage: [...earlier],
  ages: beforeNow(revokedAt),
});

export const fromTold = ({ lineage = [], ages = {} }: ToldLineage): Lineage => ({
  earlier: lineage,
  revokedAt: beforeNow(ages),
});

/** Names a secret to a keeper that may know only its lineage key. It proves nothing. */
export const handleOf = (key: string): string => toBase64Url(deriveKey(utf8Of(key), 16, 'handle'));

/** What the revoking tab has given to a node of this device. */
export interface Voucher {
  readonly node: NodeId;
  readonly text: string;
}

/** Proves that the maker of the secret with this key has told this node of the revocation. It tells nothing of that secret. */
export const voucherOf = (key: string, node: NodeId): string =>
  toBase64Url(deriveKey(utf8Of(key), 16, 'voucher', node));
