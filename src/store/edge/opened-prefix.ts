/** A prefix watch in a sealed room. The node watches a stored prefix, which may cover more. The watcher gets only its own keys, by their names. */
import type { ClientReply } from '../../core/client-requests.ts';
import type { KeyState, Version } from '../../core/dynamo/version/state.ts';
import type { Names } from '../../room/sealed/names.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { PrefixReader } from '../../runtime/prefix-reading.ts';
import type { Unreadable } from './unreadable.ts';

type Reply = Extract<ClientReply, { kind: 'prefix' }>;

/** As `Driver.watchPrefix`. */
export function openedPrefix(
  driver: Driver,
  names: Names,
  unreadable: Unreadable,
  ...[{ prefix, known, within, ...watch }, reply, reader]: Parameters<Driver['watchPrefix']>
): () => void {
  const keyOf = (stored: string): string | undefined => {
    const key = names.plain(stored);
    return key?.startsWith(prefix) ? key : undefined;
  };
  /** The states that the watcher has got with an error. It gets them again when the store has a further data key. */
  const unread = new Map<string, KeyState<Version>>();
  const replies = unreadable.inOrder();
  let last: Omit<Reply, 'changes'> | undefined;

  function tell({ changes, ...rest }: Reply): void {
    for (const [key, state] of changes) {
      if (unreadable.met(key, state).length < state.live.length) unread.set(key, state);
      else unread.delete(key);
    }
    last = rest;
    reply({ ...rest, changes });
  }

  function replied(stored: ClientReply): void {
    if (stored.kind !== 'prefix') return replies.add([], () => reply(stored));
    const changes: [string, KeyState<Version>][] = [];
    for (const [name, state] of stored.changes) {
      const key = keyOf(name);
      if (key !== undefined) changes.push([key, state]);
    }
    const values = changes.map(([key, { live }]) => [key, live] as const);
    replies.add(values, () => {
      const isOnlyOfOthers = changes.length === 0 && stored.changes.length > 0;
      if (!isOnlyOfOthers || last?.status !== stored.status || last.isReading !== stored.isReading)
        tell({ ...stored, changes });
    });
  }

  // A preview cannot wait for a data key. Without `complete`, the first result is the node's.
  let isWhole = true;
  const previewer: PrefixReader = {
    found(stored, state, entry) {
      const key = keyOf(stored);
      if (key === undefined) return;
      isWhole &&= unreadable.hasKeysOf(key, state.live);
      reader.found(key, state, entry);
    },
    complete: () => isWhole && reader.complete(),
  };

  const unwatch = driver.watchPrefix(
    {
      ...watch,
      prefix: names.storedPrefix(prefix),
      known: known.map(([key, context]) => [names.stored(key), context]),
      within: within === undefined ? within : names.storedPrefix(within),
    },
    replied,
    previewer,
  );
  const stopListening = unreadable.onLearned(() =>
    replies.add([], () => last && unread.size > 0 && tell({ ...last, changes: [...unread] })),
  );
  return () => {
    replies.end();
    stopListening();
    unwatch();
  };
}
