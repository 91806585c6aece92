/**
 * Finds a room's databases after its secret was replaced ([SEC-3]). A namespace is named after its secret, and databases cannot be
 * renamed. So each namespace has a record of its former namespaces, and of the secret that has replaced its own.
 *
 * The invariant: if the browser is killed at any moment, the link that it had finds the data again.
 *
 *   1. The new namespace records the former ones. This is on the disk before another tab is told the new secret.
 *   2. The members are told, and move. Until step 3, the old secret opens the room as before.
 *   3. The old namespaces record the new secret, and lead to it. This is on the disk before the application is told.
 */
import type { StoreOptions } from '../../api/api.ts';
import { StorageError } from '../../api/errors.ts';
import { withTimeout } from '../../async/timeout.ts';
import { withAdmission } from '../../secret/rotation.ts';
import { admissionOf } from '../../secret/sealed-secret.ts';
import { allRecords, changeRecords, type NamespaceRecord, recordOf } from '../indexeddb/namespaces.ts';
import { isServerless, type Namespace, namespaceOf } from './namespace.ts';
import { type Notes, recall } from './web-storage.ts';

/** In ms. A browser that has not answered by then never will. */
const answerMs = 10_000;

const silent = (): never => {
  throw new StorageError(
    `the browser has not said within ${answerMs / 1000} s where this room is stored: restart the browser, then open this page again`,
  );
};

type Records = ReadonlyMap<string, NamespaceRecord>;

/** If the database fails at once, there are none. The node's own database then says what is wrong. */
export const readRecords = (): Promise<Records> =>
  withTimeout<Records>(
    answerMs,
    allRecords().catch(() => new Map()),
    silent,
  );

/** The namespace of a room, and the options that lead there. */
export interface RoomNow {
  readonly namespace: Namespace;
  readonly options: StoreOptions<unknown>;
  /** The room's lineage, as far as this device knows it. */
  readonly earlier?: readonly string[] | undefined;
  readonly revoked?: readonly string[] | undefined;
}

/**
 * The namespace of the room's newest secret that this device knows, with the former ones. TypeError if the
 * secret was replaced, and the application has no `onSecret`, by which it could be told the new one.
 */
export async function findNamespace(
  given: StoreOptions<unknown>,
  local: Notes = () => localStorage,
  records?: Promise<Records>,
): Promise<RoomNow> {
  const seen = new Set<string | undefined>();
  for (let options = given; ; ) {
    const namespace = namespaceOf(options);
    if (options.secret === undefined) return { namespace, options };
    seen.add(options.secret);
    const record = (await (records ?? readRecords())).get(namespace.prefix);
    const { former = [], earlier, revoked, successor: noted } = record ?? {};
    const successor = noted === undefined ? undefined : withAdmission(options.secret, noted);
    if (successor === undefined || seen.has(successor)) {
      if (isReplacedIn(local, namespace)) throw replaced();
      return {
        namespace: withFormer(namespace, [...former, ...formerIn(local, namespace.prefix)]),
        options,
        earlier,
        revoked,
      };
    }
    if (given.onSecret === undefined) throw replaced();
    options = { ...options, secret: successor };
  }
}

const replaced = (): TypeError =>
  new TypeError('the secret of this room was replaced: open it with the new one, which its members have');

/** The namespace with the databases of this tab's node, and of all other nodes at `former`. */
export const withFormer = (namespace: Namespace, former: readonly string[]): Namespace => ({
  ...namespace,
  prefixes: [...new Set([...namespace.prefixes, ...former])],
});

/** The prefixes of the room's nodes that began without a server, under this secret or an earlier one ([SIG-31]). */
export function serverlessPrefixes(options: StoreOptions<unknown>, records?: Records): readonly string[] {
  const { prefix } = namespaceOf({ ...options, signaling: false });
  return [prefix, ...(records?.get(prefix)?.former ?? [])];
}

/** Step 1. No other tab has the new secret yet: if this fails, nothing has changed. StorageError if the disk refuses. */
export async function announceNamespace({ prefix, prefixes }: Namespace): Promise<void> {
  const change = changeRecords([prefix], (record) => ({ ...record, former: union(record.former, prefixes.slice(1)) }));
  await stored(change);
}

/** In place of step 1, for a revocation. Resolves with the admission that a tab of this device has stored first. */
export async function intendSuccessor({ prefix }: Namespace, admission: string): Promise<string> {
  await stored(changeRecords([prefix], (record) => ({ intended: admission, ...record })));
  return (await recordOf(prefix))?.intended ?? admission;
}

async function stored(change: Promise<void>): Promise<void> {
  await withTimeout<void>(answerMs, change, silent).catch((cause: unknown) => {
    const why = 'the secret was not replaced, since this browser could not store where the room’s data are';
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
  if (former.length === 0) return;
  // A secret that is replaced at a server says nothing about the room without one.
  const moved = prefixes.filter((each) => isServerless(each) === isServerless(prefix));
  await changeRecords(moved, (record, at) =>
    at === prefix
      ? {
          ...record,
          ...description,
          former: union(record.former, former),
          revoked: union(record.revoked, description.revoked),
        }
      : { ...record, successor: admissionOf(secret) },
  );
}

const union = (one: readonly string[] = [], other: readonly string[] = []): string[] => [
  ...new Set([...one, ...other]),
];

/** Earlier builds have noted this in localStorage. */
const isReplacedIn = (local: Notes, { prefix }: Namespace): boolean =>
  recall(local, `tabring/replaced/${prefix}`, /./) !== undefined;

export function formerIn(local: Notes, prefix: string): string[] {
  const former: unknown = JSON.parse(recall(local, `tabring/former/${prefix}`, /^\[.*\]$/) ?? '[]');
  return Array.isArray(former) ? former.map(String) : [];
}
