/**
 * Decides which of the room's nodes this tab is ([ID-1]). A node is a database, whose name ends with the node's id, and the exclusive
 * lock of the same name: a Web Lock, or its stand-in if the page came by plain http ([ID-1]). The invariant: while a tab holds a node, no
 * other tab can. So two tabs never write one database, not even if one is a duplicate of the other. A node with a history comes first: it
 * opens without other nodes, and has the data. A node that never joined has nothing, and its database is deleted as soon as it is found.
 */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { StorageError } from '../../api/errors.ts';
import { withTimeout } from '../../async/timeout.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import type { NodeId } from '../../core/ids.ts';
import { diskTimeoutMs } from '../../core/storage.ts';
import type { Namespace } from '../../network/namespace.ts';
import { randomId } from '../../runtime/random-id.ts';
import { type Contents, contentsOf, removeDatabase } from '../indexeddb/contents.ts';
import { DatabaseLocks } from '../indexeddb/locks.ts';
import { agreeOnProfile, type Profile } from '../indexeddb/profile.ts';
import { LastingWebLocks, shortNameOf } from './web-locks.ts';
import { recall, remember } from './web-storage.ts';

export interface ClaimedNode {
  readonly node: NodeId;
  /** Name of the node's database. */
  readonly database: string;
  /** Whether the node is new, with no database yet. */
  readonly fresh: boolean;
  /** The names of all databases of the page's origin when the node was claimed. */
  readonly databaseNames: readonly string[];
  /** Failure domain: this browser profile. */
  readonly zone: string;
  /** Notes the profile again, after site data was deleted. */
  remember(): void;
  /** By this, a signaling server recognizes the node ([SIG-4]): the same in every tab of this profile, and nowhere else. */
  readonly token: string;
  /** Lets other tabs have the node. The browser does so when the tab ends. */
  release(): void;
  /** Resolves if another tab has taken the node ([ID-4]). */
  readonly lost: Promise<void>;
}

/** The part of a browser's locks that is used. `granted` gets null for a lock that is not free. Rejects if a lock is lost. */
interface TabLocks {
  request(
    name: string,
    options: LockOptions,
    granted: (lock: Lock | null) => Promise<void> | undefined,
  ): Promise<unknown>;
  query(): Promise<LockManagerSnapshot>;
}

/** The browser APIs that are used, which tests replace. A storage that is switched off throws, or is missing. */
export interface IdentityApis {
  readonly locks: TabLocks;
  databaseNames(): Promise<readonly string[]>;
  /** For a database whose lock is held; `remove`, too. */
  contents(database: string): Promise<Contents>;
  remove(database: string): Promise<void>;
  /** The storage of this tab; copied when the tab is duplicated. */
  session(): Pick<Storage, 'getItem' | 'setItem'>;
  /** The storage of this profile, which is soon on its disk. */
  local(): Pick<Storage, 'getItem' | 'setItem'>;
  /** The profile as its disk has it; `made` if that has nothing sound. */
  profile: typeof agreeOnProfile;
}

/** In ms. A reloaded page finds its own node still held by the closing page. A lock passes on in some 20 ms. */
const reloadMs = 700;

/** In ms. If the database has not given the profile by then, a tab takes the one in localStorage. */
const profileMs = 3000;
/** In ms. The same if localStorage has none, so that the tab makes one up. */
const newProfileMs = 10_000;

/** The profile in localStorage: for when the database does not answer, or has none yet. */
export const zoneName = 'tabring/zone';
const secretName = 'tabring/secret';
/** A note in sessionStorage: a tab that has no node yet makes one with this id, even if another is free. The demo writes it. */
export const newNodeNote = 'tabring/new-node';
export const nodePattern = /^[a-z2-7]{12}$/;
const secretPattern = /^[a-z2-7]{24}$/;

const standIn = new DatabaseLocks();
const webLocks = new LastingWebLocks(standIn);

export const browserApis = {
  get locks(): TabLocks {
    return hasWebLocks() ? webLocks : standIn;
  },
  databaseNames: async () => (await indexedDB.databases()).flatMap(({ name }) => name ?? []),
  contents: contentsOf,
  remove: removeDatabase,
  session: () => sessionStorage,
  local: () => localStorage,
  profile: agreeOnProfile,
} satisfies IdentityApis;

/** Browsers offer Web Locks only in secure contexts. */
export const hasWebLocks = (): boolean => Boolean(globalThis.navigator?.locks);

/**
 * Called before a database is opened again that was closed under its tab. The lock may have gone with the site's
 * data ([STO-6]), or while the page was in the back/forward cache. Rejects if the tab does not have the lock now.
 */
export function holdAgain(database: string, wasAway: boolean): Promise<void> {
  if (!hasWebLocks()) return standIn.renew(database);
  return wasAway ? webLocks.renew(database) : webLocks.hold(database);
}

/** The questions of a claim that need no namespace. The browser answers them while the page derives the room's keys. */
export function surveyProfile(apis: IdentityApis = browserApis) {
  // The disk is asked first of all: the page stands still until it has localStorage.
  const databases = apis.databaseNames();
  databases.catch(() => undefined);
  return { databases, agreement: loadProfile(apis, newProfileMs) };
}

/** StorageError if the browser does not answer. */
export async function claimNode(
  namespace: Namespace,
  apis: IdentityApis = browserApis,
  { databases, agreement } = surveyProfile(apis),
): Promise<ClaimedNode> {
  const claimed = await claimFree(namespace, await allDatabases(namespace.prefixes, apis, databases), apis);
  const { database } = claimed;
  try {
    const node = nodeOf(database);
    remember(apis.session, namespace.prefix, node);
    return { ...claimed, ...(await profileOf(database, apis, agreement)), node };
  } catch (error) {
    claimed.release();
    throw error;
  }
}

async function claimFree(
  { prefix, prefixes }: Namespace,
  databaseNames: readonly string[],
  apis: IdentityApis,
): Promise<Hold & Pick<ClaimedNode, 'database' | 'fresh' | 'databaseNames'>> {
  const existing = nodesAmong(databaseNames, prefixes).filter((database) => !isCopied(database, apis));
  // Before a reload, the page may have opened the room without a server.
  const [last] = prefixes.flatMap((each) => recall(apis.session, each, nodePattern) ?? []);
  const wanted = last === undefined ? recall(apis.session, newNodeNote, nodePattern) : undefined;
  const isLast = (database: string): boolean => nodeOf(database) === last;
  const free = await freeOf(
    existing.filter((database) => wanted === undefined && !isLast(database)),
    apis,
  );
  /** The first one with a history, else the first one with any data. */
  let best: Free | undefined;
  // The closing page may still hold the node that this tab was.
  for (const database of [...existing.filter(isLast), ...free]) {
    const lockOptions = isLast(database) ? { signal: AbortSignal.timeout(reloadMs) } : { ifAvailable: true };
    const found = await lockNode(database, lockOptions, apis).catch((error: unknown) => {
      best?.held.release();
      throw error;
    });
    const isBetter = best === undefined || found?.contents === 'history';
    if (isBetter) {
      best?.held.release();
      best = found;
    } else {
      found?.held.release();
    }
    if (best?.contents === 'history') break;
  }
  if (best !== undefined) return { database: best.database, ...best.held, fresh: false, databaseNames };
  const made = prefix + (wanted ?? randomId());
  // No other tab can know of this lock: it will be granted, however long that takes.
  const held = await hold(apis.locks, made, {});
  return { database: made, ...(held ?? unheld), fresh: true, databaseNames };
}

interface Free {
  readonly database: string;
  readonly contents: Contents;
  readonly held: Hold;
}

/** Locks a node, and returns it with its contents. Undefined if it is not free, or has no data; an empty database is deleted. */
export async function lockNode(
  database: string,
  lockOptions: LockOptions,
  apis: IdentityApis,
): Promise<Free | undefined> {
  const held = await hold(apis.locks, database, lockOptions);
  if (held === undefined) return undefined;
  try {
    // It is also empty if its last holder has left the ring for good, and has deleted the database.
    const contents = await answered(apis.contents(database), 'what a database contains (IndexedDB)');
    if (contents === 'history' || contents === 'data') return { database, contents, held };
    if (contents === 'nothing')
      void apis
        .remove(database)
        .catch(() => undefined)
        .finally(held.release);
    else held.release();
    return undefined;
  } catch (error) {
    held.release();
    throw error;
  }
}

/** Whether another node of this room is free and has a history: then a new one must not found a ring of its own. */
export async function isHistoryFree(
  namespace: Namespace,
  self: NodeId,
  apis: IdentityApis = browserApis,
): Promise<boolean> {
  for (const database of await freeDatabases(namespace, apis)) {
    if (nodeOf(database) === self || isCopied(database, apis)) continue;
    const found = await lockNode(database, { ifAvailable: true }, apis);
    found?.held.release();
    if (found?.contents === 'history') return true;
  }
  return false;
}

/** The databases of all nodes of the room. */
export const roomDatabases = async ({ prefixes }: Namespace, apis: IdentityApis): Promise<string[]> =>
  nodesAmong(await allDatabases(prefixes, apis), prefixes);

/** The databases of the room's nodes that no tab holds or waits for, as far as tabs say so. */
export const freeDatabases = async (namespace: Namespace, apis: IdentityApis): Promise<string[]> =>
  freeOf(await roomDatabases(namespace, apis), apis);

async function freeOf(databases: readonly string[], apis: IdentityApis): Promise<string[]> {
  if (databases.length === 0) return [];
  const { held = [], pending = [] } = await answered(apis.locks.query(), whoseAreTheNodes);
  const taken = new Set([...held, ...pending].map(({ name }) => name));
  return databases.filter((database) => !taken.has(database) && !taken.has(shortNameOf(database)));
}

/** The node whose database this is. */
export const nodeOf = (database: string): NodeId => database.slice(database.lastIndexOf('/') + 1);

export const copyMarkOf = (database: string): string =>
  `tabring/copied/${nodeOf(database)}/${database.slice(0, -nodeOf(database).length)}`;

/** Whether the database came with a copy of the profile, so that its node is another device's ([ID-21]). */
export const isCopied = (database: string, apis: IdentityApis = browserApis): boolean =>
  recall(apis.local, copyMarkOf(database), /./) !== undefined;

const allDatabases = (
  prefixes: readonly string[],
  apis: IdentityApis,
  names = apis.databaseNames(),
): Promise<readonly string[]> =>
  answered(
    names.catch(() => lastOnes(prefixes, apis)),
    'which databases this page has (IndexedDB)',
  );

/** The databases of all nodes of a namespace, in the order of their ids. */
export function nodesAmong(names: readonly string[], prefixes: readonly string[]): string[] {
  const databases = names.filter((name) => prefixes.includes(name.slice(0, -nodeOf(name).length)));
  const byNode = (a: string, b: string): number => (nodeOf(a) < nodeOf(b) ? -1 : 1);
  return databases.filter((name) => nodePattern.test(nodeOf(name))).sort(byNode);
}

/** If the browser gives no list of databases: those that this tab had, if they are there. */
const lastOnes = (prefixes: readonly string[], apis: IdentityApis): string[] =>
  prefixes.flatMap((prefix) => {
    const node = recall(apis.session, prefix, nodePattern);
    return node === undefined ? [] : [prefix + node];
  });

export type Hold = Pick<ClaimedNode, 'release' | 'lost'>;

/** For a browser that refuses a lock of which no other tab can know. */
const unheld: Hold = { release: () => undefined, lost: new Promise(() => undefined) };

/** Resolves once the lock is held; with undefined if it is not free. */
export function hold(locks: TabLocks, name: string, options: LockOptions): Promise<Hold | undefined> {
  let late = false;
  let lose = (): void => undefined;
  const lost = new Promise<void>((resolve) => {
    lose = resolve;
  });
  const held = new Promise<Hold | undefined>((resolve) => {
    const whileHeld = (lock: Lock | null): Promise<void> | undefined => {
      if (lock !== null && !late) return new Promise((release) => resolve({ release: () => release(), lost }));
      resolve(undefined);
      return undefined;
    };
    locks.request(name, options, whileHeld).catch(() => {
      resolve(undefined);
      lose();
    });
  });
  return answered(held, whoseAreTheNodes).catch((error: unknown) => {
    late = true;
    throw error;
  });
}

const whoseAreTheNodes = 'which of this tab’s nodes are free (its locks)';

/** The browser's answer. StorageError on a timeout: if silence counted as "no such node", the tab would open without its data. */
const answered = <T>(answer: Promise<T>, what: string): Promise<T> =>
  withTimeout(diskTimeoutMs, answer, () => {
    const begin = `the browser did not report within ${diskTimeoutMs / 1000} s`;
    throw new StorageError(`${begin} ${what}: restart the browser, then open this page again`);
  });

/**
 * `isOnDisk`: the disk has the profile. Otherwise it comes from localStorage, or is made up. A tab that made up its own
 * zone would count as another device, so without a note in localStorage the database gets `patienceMs` ([ID-7]).
 */
async function loadProfile(
  apis: IdentityApis,
  patienceMs: number,
): Promise<{ readonly profile: Profile; readonly isOnDisk: boolean }> {
  const notedOr = (other: Profile): Profile => ({
    zone: recall(apis.local, zoneName, nodePattern) ?? other.zone,
    secret: recall(apis.local, secretName, secretPattern) ?? other.secret,
  });
  const madeUp = { zone: randomId(), secret: randomId() + randomId() };
  const made = notedOr(madeUp);
  const missing = (): undefined => undefined;
  const waitMs = made.zone === madeUp.zone ? patienceMs : profileMs;
  const profile = await withTimeout<Profile | undefined>(waitMs, apis.profile(made, isSound, notedOr), missing).catch(
    missing,
  );
  if (profile !== undefined) return { profile, isOnDisk: true };
  // Another tab may have given up sooner. The note is made at once, for the tabs that give up later.
  const agreed = notedOr(made);
  noteProfile(agreed, apis);
  return { profile: agreed, isOnDisk: false };
}

const noteProfile = ({ zone, secret }: Profile, apis: IdentityApis): boolean =>
  remember(apis.local, zoneName, zone) && remember(apis.local, secretName, secret);

/** The parts of the profile that this node uses. */
export async function profileOf(
  database: string,
  apis: IdentityApis,
  agreement = loadProfile(apis, profileMs),
): Promise<Pick<ClaimedNode, 'zone' | 'token' | 'remember'>> {
  const { profile, isOnDisk } = await agreement;
  const isNoted = noteProfile(profile, apis);
  return {
    zone: isOnDisk || isNoted ? profile.zone : nodeOf(database),
    // Each node has another token, so that a signaling server cannot pass for this profile at another one.
    token: bytesToHex(hmac(sha256, utf8Of(profile.secret), utf8Of(database))),
    remember: () => {
      noteProfile(profile, apis);
      apis.profile(profile, isSound).catch(() => undefined);
    },
  };
}

const isSound = ({ zone, secret }: Profile): boolean => nodePattern.test(zone) && secretPattern.test(secret);
