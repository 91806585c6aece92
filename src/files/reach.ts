/**
 * Reads a key from any node within reach. A get asks only the first nodes of the key's preference list. If the owners are closed, the
 * only copy may be on a visitor, or on a member further down. A prefix watch asks these nodes too.
 */
import type { DecodeError, Store, Versions } from '../index.ts';
import { isError } from './errors.ts';
import { pause, type Transfer, withTransfer } from './transfer.ts';

/** `isUnreadable`: the key has a value that does not decrypt. */
export type Copy = Pick<Versions<Uint8Array>, 'values' | 'context' | 'found' | 'quorum'> & { isUnreadable?: boolean };

/** A store has 64 prefix watches, and the application needs most of them. */
const watchesAtOnce = 4;
/** While a watch waits for its value, it checks at this interval that a node within reach still has the key; ms. */
const checkEveryMs = 2000;
/** A node that lists the key and does not send it within so many checks counts as out of reach. */
const mostChecks = 30;

/** By store, the ends of the queues in which watches wait. */
const queues = new WeakMap<AbortSignal, Promise<unknown>[]>();

/** An ordinary get. Without `r`, it takes the ring's R. */
export async function read({ store, signal }: Transfer, key: string, r?: number): Promise<Copy> {
  try {
    return await store.getCopy(key, { signal, ...(r && { r }) });
  } catch (error) {
    if (!isError(error, 'DecodeError')) throw error;
    const { values, context } = error as DecodeError;
    return { values: values as Uint8Array[], context, found: 'value', quorum: 'under', isUnreadable: true };
  }
}

export async function readWithinReach(transfer: Transfer, key: string, r?: number): Promise<Copy> {
  const copy = await read(transfer, key, r);
  if (copy.values.length > 0 || copy.isUnreadable || copy.found === 'deleted') return copy;
  if (!(await isListed(transfer, key))) return copy;
  return (await inTurn(transfer.store, () => watched(transfer, key))) ?? copy;
}

/** The keys of a prefix that the nodes within reach have. */
export async function listed({ store, signal }: Transfer, prefix: string): Promise<{ keys: string[]; isAll: boolean }> {
  const listing = store.keys({ prefix, signal });
  const keys: string[] = [];
  for await (const key of listing) keys.push(key);
  return { keys, isAll: listing.unreached.length === 0 };
}

const isListed = async (transfer: Transfer, key: string): Promise<boolean> =>
  (await listed(transfer, key)).keys.includes(key);

function inTurn<T>(store: Store<unknown>, work: () => Promise<T>): Promise<T> {
  const ends = queues.get(store.closed) ?? Array.from({ length: watchesAtOnce }, () => Promise.resolve());
  const result = Promise.resolve(ends.shift()).then(work);
  queues.set(store.closed, [...ends, result.then(nothing, nothing)]);
  return result;
}

const nothing = (): undefined => undefined;

function watched({ store, signal }: Transfer, key: string): Promise<Copy | undefined> {
  return withTransfer(store, { signal }, (watch) => Promise.race([firstCopy(watch, key), whenGone(watch, key)]));
}

async function firstCopy({ store, signal }: Transfer, key: string): Promise<Copy> {
  for await (const { changes } of store.bytes.watchPrefix(key, { signal })) {
    const change = changes.get(key);
    if (change === undefined || (change.values.length === 0 && !change.error)) continue;
    return { ...change, found: 'value', quorum: 'under', isUnreadable: change.error !== undefined };
  }
  throw signal.reason ?? store.closed.reason;
}

async function whenGone(watch: Transfer, key: string): Promise<undefined> {
  for (let checks = 0; checks < mostChecks; checks++) {
    await pause(checkEveryMs, watch.signal);
    if (!(await isListed(watch, key))) break;
  }
}
