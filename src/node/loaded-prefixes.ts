/**
 * The first result of a held prefix has the keys on the node's disk ([HOLD-2]), and collections, documents and files open with it. A
 * node in memory has no such keys, so its first result waits for those of the room ([HOST-34]).
 */
import type { Store } from '../api/api.ts';
import { UnreachableError } from '../api/errors.ts';
import type { PrefixChanges } from '../api/prefix-changes.ts';
import { withTimeout } from '../async/timeout.ts';

type Results<T> = AsyncIterator<PrefixChanges<T>>;

const longestTimerMs = 2 ** 31 - 1;

/** `patienceMs`: how long a watch waits while no member is within reach. */
export function waitForPrefixes<T>(store: Store<T>, patienceMs: number): void {
  const { watchPrefix } = store;
  const loaded = new Set<string>();

  /** A script that has founded the room is a member itself. */
  const reachesMember = (): boolean =>
    store.view().members.some(({ status }) => status === 'up' || status === 'hidden');

  async function load(prefix: string, results: Results<T>): ReturnType<Results<T>['next']> {
    const changes: PrefixChanges<T>['changes'] = new Map();
    const giveUp = (): never => {
      throw new UnreachableError(
        `cannot load ${JSON.stringify(prefix)}: no node with the room's data is within reach. Check the server, and try again`,
      );
    };
    let deadline = Number.POSITIVE_INFINITY;
    for (;;) {
      const leftMs = Math.min(Math.max(0, deadline - performance.now()), longestTimerMs);
      const next = await withTimeout(leftMs, results.next(), giveUp);
      if (next.done) return next;
      const { status } = next.value;
      for (const [key, change] of next.value.changes) changes.set(key, change);
      if (status === 'live' || (status === 'offline' && (loaded.has(prefix) || reachesMember()))) {
        loaded.add(prefix);
        return { done: false, value: { changes, status } };
      }
      deadline = status === 'loading' ? Number.POSITIVE_INFINITY : Math.min(deadline, performance.now() + patienceMs);
    }
  }

  store.watchPrefix = (...given) => {
    const [prefix, options] = given;
    const watch = watchPrefix(...given);
    if (!options?.hold) return watch;
    return {
      [Symbol.asyncIterator]() {
        const results = watch[Symbol.asyncIterator]();
        let first: ReturnType<Results<T>['next']> | undefined;
        return {
          next() {
            if (first) return first.then(() => results.next());
            first = load(prefix, results);
            first.catch(() => results.return?.());
            return first;
          },
          return: async () => (await results.return?.()) ?? { done: true, value: undefined },
        };
      },
    };
  };
}
