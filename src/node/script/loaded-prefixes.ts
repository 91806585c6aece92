/**
 * The first result of a held prefix has the keys on the node's disk ([HOLD-2]), and collections, documents and files open with it. A
 * node in memory has no such keys, so its first result waits for those of the room.
 */
import type { Store } from '../../api/api.ts';
import { UnreachableError } from '../../api/errors.ts';
import type { PrefixChanges } from '../../api/prefix-changes.ts';
import { withTimeout } from '../../async/timeout.ts';
import { keeperZone } from '../../core/dynamo/ring/kept.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { isUp } from '../is-up.ts';
import { isAlone, isRevoked, refusalIn } from './refusal.ts';

type Results<T> = AsyncIterator<PrefixChanges<T>>;

const longestTimerMs = 2 ** 31 - 1;
const longestPatienceMs = 60_000;

/** `patienceMs`: how long a watch may stay `offline` before it fails. */
export function waitForPrefixes<T>(store: Store<T>, patienceMs: number): void {
  const { watchPrefix } = store;
  const loaded = new Set<string>();

  const isKept = (): boolean => attachmentsOf(store).files().keeper()?.state === 'kept';
  // The transport does not know this while the server is down.
  const wasKept = isKept();

  /** Whether an incomplete result is the best that the room can give. A watch is also `offline` while a member is merely slow. */
  function isAllInReach(hasKeys: boolean): boolean {
    const { self, members, waiting = false } = store.view();
    const present = members.filter(({ status }) => status !== 'left');
    const reached = present.filter(isUp);
    // If all members have only an invitation, no watch becomes live ([INV-3]).
    if (wasKept || isKept()) return waiting && reached.some(({ zone }) => zone === keeperZone);
    // A script that has founded the room is a member itself.
    return !self.visits || (reached.length > 0 && (hasKeys || waiting || reached.length < present.length));
  }

  /** A script that the server refuses meets nobody, so its room looks new. */
  function isShutOut(): boolean {
    const view = store.view();
    return isRevoked(view) || (isAlone(view) && refusalIn(view) !== undefined);
  }

  async function load(prefix: string, results: Results<T>): ReturnType<Results<T>['next']> {
    const changes: PrefixChanges<T>['changes'] = new Map();
    const giveUp = (): never => {
      const cause =
        refusalIn(store.view()) ?? "the nodes with the room's data are not responding. Check the server, and try again";
      throw new UnreachableError(`cannot load ${JSON.stringify(prefix)}: ${cause}`);
    };
    let deadline = Number.POSITIVE_INFINITY;
    for (;;) {
      const leftMs = Math.min(Math.max(0, deadline - performance.now()), longestTimerMs);
      const next = await withTimeout(leftMs, results.next(), giveUp);
      if (next.done) return next;
      const { status } = next.value;
      for (const [key, change] of next.value.changes) changes.set(key, change);
      if (status === 'live' || (status === 'offline' && (loaded.has(prefix) || isAllInReach(changes.size > 0)))) {
        if (!loaded.has(prefix) && isShutOut()) giveUp();
        loaded.add(prefix);
        return { done: false, value: { changes, status } };
      }
      const dueAt = performance.now() + Math.min(patienceMs, longestPatienceMs);
      deadline = status === 'loading' ? Number.POSITIVE_INFINITY : Math.min(deadline, dueAt);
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
