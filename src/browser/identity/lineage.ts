/**
 * Finds what this device has of a room under other secrets ([SEC-20]). A new link does not tell which room it continues. So members and the
 * keeper tell the room's lineage, and a device looks for its keys in the records.
 *
 * The invariant: only a holder of a secret can name it, so no stranger can join two rooms of a device. Nor can the keeper of sealed rooms.
 */
import { utf8Of } from '../../core/basics/utf8.ts';
import { isServerless, type Namespace } from '../../network/namespace.ts';
import {
  isRevokedIn,
  joinLineages,
  keysIn,
  type Lineage,
  lineageKeyOf,
  type Named,
  withReplaced,
} from '../../room/revocation/lineage.ts';
import type { SecretRecord } from '../../room/revocation/room-secrets.ts';
import { serverClock } from '../../room/revocation/server-clock.ts';
import { deriveKey } from '../../room/secret/derive.ts';
import { hasEarlierEpoch, rootOf } from '../../room/secret/sealed-secret.ts';
import { toBase64Url } from '../../wire/base64-url.ts';
import { noteOf } from '../indexeddb/contents.ts';
import { allRecords, type NamespaceRecord } from '../indexeddb/namespaces.ts';
import { isVouchedFor, metAt } from './contact-notes.ts';
import { browserApis, nodesAmong } from './identity.ts';

/** Equal for all secrets that a room can have: they have its name, and in a sealed room its root. */
function familyOf({ app = '', room, secret }: Named): string {
  return toBase64Url(deriveKey(utf8Of(rootOf(secret) ?? ''), 16, 'family', app, room));
}

/** The fields of a record that the prefix of a room with a secret does not tell. */
export function descriptionOf(named: Named): Pick<NamespaceRecord, 'names' | 'family' | 'lineage'> {
  const { app = '', room } = named;
  return { names: { app, room }, family: familyOf(named), lineage: lineageKeyOf(named) };
}

/** In ms. The times of one revocation differ by the delays of the messages that have told its age. */
const toleranceMs = 1000;

export interface Relatives {
  /** The prefixes of the room's earlier secrets that the namespace lacks. */
  readonly prefixes: readonly string[];
  /** Those of them that a device which was shut out may have reached ([SEC-22]). */
  readonly revoked: readonly string[];
  /** The room's past, as their records have it. */
  readonly known: readonly SecretRecord[];
  /** For each other branch of the room, the lineage by which it would become a part of this one ([SEC-27]). */
  readonly branches: readonly Lineage[];
  /** The prefixes with the root of this sealed room that no lineage leads to. Perhaps only a lost device had that lineage ([SEC-31]). */
  readonly strays: readonly string[];
}

export async function relativesOf(own: Namespace, named: Named, lineage: Lineage): Promise<Relatives> {
  const [family, key, earlier] = [familyOf(named), lineageKeyOf(named), keysIn(lineage)];
  const isNew = (prefix: string): boolean => !own.prefixes.includes(prefix);
  const [prefixes, revoked, branches]: [string[], string[], Lineage[]] = [[], [], []];
  const known: SecretRecord[] = [];
  const strays: string[] = [];
  const records = await allRecords();
  const setAside = records.get(own.prefix)?.revoked ?? [];
  for (const [at, record] of records) {
    // A namespace with a successor belongs to that one.
    const isFree = isNew(at) && record.successor === undefined && isServerless(at) === isServerless(own.prefix);
    if (record.family !== family || record.lineage === undefined || record.lineage === key) continue;
    // A stray that the user has taken may yet turn out to be a branch, which the room must revoke.
    const isTakenStray = setAside.includes(at) && !earlier.includes(record.lineage);
    if (!(isFree || isTakenStray)) continue;
    const all = [at, ...record.former];
    if (earlier.includes(record.lineage)) {
      const isTrusted =
        !isRevokedIn(lineage, record.lineage) ||
        isVouchedFor(at, [key, ...earlier]) ||
        (await lastContactUnder(all)) < (lineage.revokedAt?.[record.lineage] ?? 0);
      const since = isRevokedIn(lineage, record.lineage) ? (lineage.revokedAt?.[record.lineage] ?? 0) : undefined;
      known.push({ ...record, ...withReplaced(record, record.lineage, since) });
      prefixes.push(...all);
      revoked.push(...(isTrusted ? (record.revoked ?? []) : all));
    } else if (!keysIn(record).includes(key)) {
      if (keysIn(record).some((each) => earlier.includes(each)))
        branches.push(asEarlier(record, record.lineage, lineage));
      else if (hasEarlierEpoch(named.secret)) strays.push(...all);
    }
  }
  return {
    prefixes: prefixes.filter(isNew),
    revoked: revoked.filter(isNew),
    known,
    branches,
    strays: strays.filter(isNew),
  };
}

/** The lost device may have reached the branch if that has only rotated a secret which the room has revoked, or has used it for longer. */
function asEarlier(branch: NamespaceRecord, key: string, room: Lineage): Lineage {
  const met = metAt(branch.former) ?? 0;
  const isMissed = (each: string): boolean =>
    !isRevokedIn(branch, each) ||
    Math.min(met, branch.revokedAt?.[each] ?? met) > (room.revokedAt?.[each] ?? 0) + toleranceMs;
  const missed = keysIn(branch).filter((each) => isRevokedIn(room, each) && isMissed(each));
  const since = Math.min(serverClock.now(), ...missed.map((each) => room.revokedAt?.[each] ?? 0));
  return joinLineages(room, withReplaced(branch, key, since));
}

/** A killed browser may lose its last notes in localStorage, so the databases count too. */
async function lastContactUnder(prefixes: readonly string[]): Promise<number> {
  const notes = await Promise.all(nodesAmong(await browserApis.databaseNames(), prefixes).map(noteOf));
  const met = metAt(prefixes);
  const noted = notes.map((note) =>
    met === undefined ? (note?.at ?? Number.POSITIVE_INFINITY) : (note?.heardAt ?? 0),
  );
  return Math.max(met ?? Number.NEGATIVE_INFINITY, ...noted.map((time) => serverClock.fromLocal(time)));
}
