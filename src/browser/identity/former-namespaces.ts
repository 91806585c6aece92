/**
 * Finds a room's databases after its secret was replaced ([SEC-3]). A namespace is named after its secret, and databases cannot be
 * renamed. So each namespace has a record of its former namespaces, and of the secret that has replaced its own.
 *
 * The invariant: if the browser is killed at any moment, the link that it had finds the data again.
 *
 *   1. The new namespace records the former ones, and the old one the new secret. This is on the disk before another tab is told.
 *   2. The members are told, and move. Until step 3, the old secret opens the room as before.
 *   3. The old namespaces lead to the new secret. This is on the disk before the application is told.
 */
import type { StoreOptions } from '../../api/api.ts';
import { StorageError } from '../../api/errors.ts';
import { withTimeout } from '../../async/timeout.ts';
import { diskTimeoutMs } from '../../core/storage.ts';
import {
  type Housed,
  homeOf,
  isSameSecret,
  isServerless,
  type Namespace,
  namespaceOf,
} from '../../network/namespace.ts';
import { joinLineages } from '../../room/revocation/lineage.ts';
import type { RecordChange } from '../../room/revocation/room-secrets.ts';
import { noteOf, withNote } from '../../room/secret/later-secret.ts';
import { allRecords, changeRecords, type NamespaceRecord, recordOf } from '../indexeddb/namespaces.ts';
import { formerIn, isReplacedIn } from './migrations/secret-notes.ts';
import type { Notes } from './web-storage.ts';

const silent = (): never => {
  throw new StorageError(
    `the browser did not report within ${diskTimeoutMs / 1000} s where this room is stored: restart the browser, then open this page again`,
  );
};

type Records = ReadonlyMap<string, NamespaceRecord>;

/** If the database fails at once, there are none. The node's own database then says what is wrong. */
export const readRecords = (): Promise<Records> =>
  withTimeout<Records>(
    diskTimeoutMs,
    allRecords().catch(() => new Map()),
    silent,
  );

/** The namespace of a room, and the options that lead there. */
export interface RoomNow {
  readonly namespace: Namespace;
  readonly options: StoreOptions<unknown> & Housed;
  /** Undefined if this device has none. */
  readonly record: NamespaceRecord | undefined;
  readonly revoked: readonly string[];
}

/**
 * The namespace of the room's newest secret that this device knows, with the former ones. TypeError if the
 * secret was replaced, and the application has no `onSecret`, by which it could be told the new one.
 */
export async function findNamespace(
  given: StoreOptions<unknown>,
  local: Notes = () => localStorage,
  reading: Promise<Records> = readRecords(),
  databases: Promise<readonly string[]> = Promise.resolve([]),
): Promise<RoomNow> {
  const seen = new Set<string>();
  for (let { secret = '' } = given; ;) {
    seen.add(secret);
    const { prefix } = namespaceOf({ ...given, secret });
    const records = await reading;
    const prefixes = prefixesOfSecret(
      prefix,
      records,
      await withTimeout(
        diskTimeoutMs,
        databases.catch(() => []),
        silent,
      ),
    );
    const options = { ...given, secret, home: homeOf(prefixes[0] ?? prefix) };
    const namespace = namespaceOf(options);
    const record = records.get(namespace.prefix);
    const successor = record?.successor && withNote(secret, record.successor);
    if (!successor || seen.has(successor)) {
      if (isReplacedIn(local, namespace.prefix)) throw replaced();
      const former = prefixes
        .concat(prefix)
        .flatMap((at) => [...(records.get(at)?.former ?? []), ...formerIn(local, at)]);
      const revoked = prefixes.flatMap((at) => records.get(at)?.revoked ?? []);
      return { namespace: withFormer(namespace, [...prefixes, ...former]), options, record, revoked };
    }
    if (given.onSecret === undefined) throw replaced();
    secret = successor;
  }
}

/** The prefixes that this device has for the same secret ([ID-20]). There may be one for each server, since databases cannot be renamed. The first is the room's home. */
function prefixesOfSecret(prefix: string, records: Records, databases: readonly string[]): string[] {
  const known = new Set([...records.keys(), ...databases.map((name) => name.slice(0, name.lastIndexOf('/') + 1))]);
  const same = [...known].filter((each) => isSameSecret(each, prefix)).sort();
  const leadsOn = (at: string): boolean => (records.get(at)?.successor ?? records.get(at)?.intended) !== undefined;
  return union(same.filter(leadsOn), same);
}

const replaced = (): TypeError => new TypeError('the secret of this room was replaced: ask a member for the new one');

/** The namespace with the databases of this tab's node, and of all other nodes at `former`. */
export const withFormer = (namespace: Namespace, former: readonly string[]): Namespace => ({
  ...namespace,
  prefixes: [...new Set([...namespace.prefixes, ...former])],
});

/** The prefixes of the room's nodes that began without a server, under this secret or an earlier one ([SIG-30]). */
export function serverlessPrefixes(options: StoreOptions<unknown>, records?: Records): readonly string[] {
  const { prefix } = namespaceOf({ ...options, signaling: false });
  return [prefix, ...(records?.get(prefix)?.former ?? [])];
}

/** Step 1. No other tab has the new secret yet: if this fails, nothing has changed. StorageError if the disk refuses. */
export async function announceNamespace(
  { prefix, prefixes }: Namespace,
  secret: string,
  revoked: readonly string[] = [],
): Promise<void> {
  const change = changeRecords(prefixes.slice(0, 2), (record, at) =>
    at === prefix
      ? { ...record, former: union(record.former, prefixes.slice(1)), revoked: union(record.revoked, revoked) }
      : { ...record, announced: noteOf(secret) },
  );
  await stored(change);
}

/** Resolves with the changed record. StorageError if the disk refuses. */
export async function changeRecord(prefix: string, change: RecordChange): Promise<NamespaceRecord> {
  await stored(changeRecords([prefix], (record) => ({ ...change(record), former: record.former })));
  return (await recordOf(prefix)) ?? { former: [] };
}

async function stored(change: Promise<void>): Promise<void> {
  await withTimeout<void>(diskTimeoutMs, change, silent).catch((cause: unknown) => {
    const why = 'the secret was not replaced, because this browser could not record the location of the room’s data';
    throw new StorageError(`${why}: free space on this device, then try again`, { cause });
  });
}

/** Step 3. `secret`: that of the namespace. Also called after the site's data were deleted ([STO-6]). */
export async function noteNamespace(
  { prefix, prefixes }: Namespace,
  secret: string,
  description: Omit<NamespaceRecord, 'former'> = {},
): Promise<void> {
  const [, ...former] = prefixes;
  // A secret that is replaced at a server says nothing about the room without one.
  const moved = former.filter((each) => isServerless(each) === isServerless(prefix) && !isSameSecret(each, prefix));
  await changeRecords([prefix, ...moved], (record, at) =>
    at === prefix
      ? {
          ...record,
          ...description,
          ...joinLineages(record, description),
          former: union(record.former, former),
          revoked: union(record.revoked, description.revoked),
          ...(record.dataKeys && { dataKeys: union(record.dataKeys, description.dataKeys) }),
        }
      : { ...record, successor: noteOf(secret) },
  );
}

const union = (one: readonly string[] = [], other: readonly string[] = []): string[] => [
  ...new Set([...one, ...other]),
];
