/**
 * Reads records that may be damaged ([STO-14]). The invariants: each read ends, and each transaction is committed in the task that begins
 * it ([ID-12]). This file does without `idb`, whose promises never settle if Firefox cannot deserialize a result.
 */

/** Stands for a record that the browser has, and cannot give. */
export const unreadable = Symbol('unreadable');

type Address = readonly [store: string, key: IDBValidKey];

/** A record counts as unreadable after so many failures, with a successful read of its store after each. */
const triesMax = 3;

/** Rejects if a request has failed, even if the browser completes the transaction. WebKit names a full disk only in the request's error. */
export function endOf(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    let failure: DOMException | undefined;
    transaction.addEventListener('error', ({ target }) => {
      const { error } = target as IDBRequest;
      // An abort fails all requests that are still open.
      if (error && error.name !== 'AbortError') failure ??= error;
    });
    transaction.addEventListener('complete', () => (failure ? reject(failure) : resolve()));
    transaction.addEventListener('abort', () =>
      reject(failure ?? transaction.error ?? new DOMException('aborted', 'AbortError')),
    );
  });
}

/** `ask` makes all requests of the transaction. Resolves with their results, and rejects if one of them fails. */
export async function readAtOnce(
  database: IDBDatabase,
  stores: readonly string[],
  ask: (transaction: IDBTransaction) => readonly IDBRequest[],
): Promise<unknown[]> {
  const transaction = database.transaction(stores);
  const requests = ask(transaction);
  transaction.commit();
  await endOf(transaction);
  // Chromium keeps a large record in a file, and may still be reading it. The later requests then wait too.
  await Promise.all(requests.filter(({ readyState }) => readyState === 'pending').map(answerTo));
  return requests.map(resultOf);
}

function answerTo(request: IDBRequest): Promise<unknown> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', resolve);
    request.addEventListener('error', () => reject(request.error));
  });
}

/** For a record that it cannot deserialize, Firefox throws, and Chromium gives null. */
export function resultOf(request: IDBRequest): unknown {
  try {
    return request.result === null ? unreadable : request.result;
  } catch {
    return unreadable;
  }
}

/** A missing record is undefined. An `unreadable` one fails no other ([STO-19]). Rejects only if nothing can be read. */
export async function readRecords(database: IDBDatabase, addresses: readonly Address[]): Promise<unknown[]> {
  if (addresses.length === 0) return [];
  return readTogether(database, addresses).catch(() => Promise.all(addresses.map((each) => readAlone(database, each))));
}

/** The keys of records that follow each other in their object store. */
type Run = readonly IDBValidKey[];

/** As `readRecords`, with one request for each run. A browser takes long for each request, however little it reads. */
export async function readRuns(database: IDBDatabase, store: string, runs: readonly Run[]): Promise<unknown[]> {
  if (runs.length === 0) return [];
  const found = await readAtOnce(database, [store], (transaction) =>
    runs.map((keys) => transaction.objectStore(store).getAll(IDBKeyRange.bound(keys[0], keys.at(-1)))),
  ).catch((): unknown[] => []);
  if (runs.every((keys, at) => hasAll(found[at], keys))) return found.flat();
  return readEach(database, store, runs.flat());
}

/** Whether the result of a `getAll` has a record for each key. If one is missing or unreadable, only `readEach` tells which. */
export const hasAll = (result: unknown, keys: Run): result is unknown[] =>
  Array.isArray(result) && result.length === keys.length;

export const readEach = (database: IDBDatabase, store: string, keys: readonly IDBValidKey[]): Promise<unknown[]> =>
  readRecords(
    database,
    keys.map((key) => [store, key]),
  );

const readTogether = (database: IDBDatabase, addresses: readonly Address[]): Promise<unknown[]> =>
  readAtOnce(database, [...new Set(addresses.map(([store]) => store))], (transaction) =>
    addresses.map(([store, key]) => transaction.objectStore(store).get(key)),
  );

async function readAlone(database: IDBDatabase, address: Address): Promise<unknown> {
  for (let tries = 0; tries < triesMax; tries++) {
    const found = await readTogether(database, [address]).catch(() => undefined);
    if (found) return found[0];
    // No record has this key.
    await readTogether(database, [[address[0], '']]);
  }
  return unreadable;
}

/** Lets the reads of one turn share a transaction ([STO-19]), which costs a browser several times as much as a read. */
export class SharedReads {
  readonly #database: IDBDatabase;
  #next: { readonly addresses: Map<string, Address>; readonly found: Promise<Map<string, unknown>> } | undefined;

  constructor(database: IDBDatabase) {
    this.#database = database;
  }

  /** As `readRecords`. Callers that ask for the same record get the same object. */
  async read(address: Address): Promise<unknown> {
    const name = JSON.stringify(address);
    this.#next ??= this.#begin();
    this.#next.addresses.set(name, address);
    return (await this.#next.found).get(name);
  }

  #begin() {
    const addresses = new Map<string, Address>();
    const found = Promise.resolve().then(async () => {
      this.#next = undefined;
      const records = await readRecords(this.#database, [...addresses.values()]);
      return new Map([...addresses.keys()].map((name, at) => [name, records[at]]));
    });
    return { addresses, found };
  }
}
