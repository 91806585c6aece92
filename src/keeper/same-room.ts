/** The secrets in a room's record: which records are of one room, and how a record takes a new secret ([KEEP-20]). */
import { checksumOf } from '../core/basics/utf8.ts';
import { namespaceOf } from '../network/namespace.ts';
import {
  handleOf,
  joinLineages,
  keysIn,
  type Lineage,
  lacksOf,
  lineageKeyOf,
  unmarked,
} from '../room/revocation/lineage.ts';
import type { RoomRecord } from './record.ts';

type Place = Pick<RoomRecord, 'app' | 'room' | 'secret'>;

/** The name under which tabs with these options meet at the server. */
export const nameAtServer = ({ app, room, secret }: Place): string =>
  namespaceOf({ app, room, signaling: false, ...(secret !== undefined && { secret }) }).room;

/** The lineage key of the present secret; undefined in a room without one. */
export const keyOf = ({ app, room, secret }: Place): string | undefined =>
  secret && lineageKeyOf({ app, room, secret });

interface Names {
  readonly name: string;
  /** Empty in a room without a secret. */
  readonly handle: string;
}

const checksumFor = ({ app, room, secret }: Place, { name, handle }: Names): number =>
  checksumOf(JSON.stringify([app, room, secret, name, handle]));

/** To derive these for each room would take over half of a keeper's start. */
export function derivedOf(record: RoomRecord): NonNullable<RoomRecord['derived']> {
  const { derived } = record;
  if (derived && derived.checksum === checksumFor(record, derived)) return derived;
  const key = keyOf(record);
  const names = { name: nameAtServer(record), handle: key === undefined ? '' : handleOf(key) };
  return { ...names, checksum: checksumFor(record, names) };
}

export const lineageIn = ({ former = [], revokedAt = {} }: RoomRecord): Lineage => ({
  earlier: former.map(({ lineage }) => lineage),
  revokedAt,
});

/** Names the record's present secret, and then its earlier ones. */
export const namesOf = (record: RoomRecord): [string, ...string[]] => [
  keyOf(record) ?? `open ${nameAtServer(record)}`,
  ...keysIn(lineageIn(record)),
];

/** Whether `later` has the secret of `earlier`, or one that has replaced it. */
export const continues = (later: RoomRecord, earlier: RoomRecord): boolean =>
  namesOf(later).includes(namesOf(earlier)[0]);

/** Whatever their ids. Two branches of one secret are two rooms, since a lost phone may have made either ([SEC-27]). */
export const isSameRoom = (a: RoomRecord, b: RoomRecord): boolean => continues(a, b) || continues(b, a);

export function withSecret(record: RoomRecord, secret: string, lineage: Lineage): RoomRecord {
  const names = new Map(record.former?.map(({ name, lineage: key }) => [unmarked(key), name]));
  names.set(keyOf(record) ?? '', nameAtServer(record));
  const { earlier, revokedAt } = joinLineages(lineage);
  const former = earlier.map((key) => ({ name: names.get(unmarked(key)) ?? handleOf(unmarked(key)), lineage: key }));
  return { ...record, secret, former, revokedAt };
}

/** The record of a room that is merged with a backup. It has the newer secret. A lost phone may have added to the lineage of the older one. */
export function joinRecords(kept: RoomRecord, restored: RoomRecord): RoomRecord {
  const { secret, former, revokedAt } = restored;
  if (secret === undefined || former === undefined || !continues(restored, kept)) return kept;
  if (secret !== kept.secret) return { ...kept, secret, former, revokedAt };
  const named = { ...kept, former: [...(kept.former ?? []), ...former] };
  return withSecret(named, secret, joinLineages(lineageIn(kept), lineageIn(restored)));
}

/** The wall time in ms since which a revoked secret has admitted to the file of `record`, as far as `newest` knows ([SEC-26]). */
export const doubtOf = (record: RoomRecord, newest: RoomRecord): number =>
  Math.min(record.doubtedSince ?? Infinity, newest.revokedAt?.[keyOf(record) ?? ''] ?? Infinity);

/** Whether a backup knows a secret or a revocation that the keeper does not. */
export const lacksSecretsOf = (kept: RoomRecord, backedUp: RoomRecord): boolean =>
  kept.secret === backedUp.secret ? lacksOf(lineageIn(kept), lineageIn(backedUp)) : !continues(kept, backedUp);
