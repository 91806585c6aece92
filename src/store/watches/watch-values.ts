/**
 * A watch as an iterator: the newest state, whenever there is one that its reader has not seen.
 * The invariant: it ends with the first of its signals, and then no watcher is left at the node.
 */
import type { Versions } from '../../api/api.ts';
import type { ClientReply, GetOutcome } from '../../core/client-requests.ts';
import type { KeyContext } from '../../core/dynamo/version/state.ts';
import type { Driver } from '../../runtime/driver.ts';
import { Latest, type Signals } from '../latest.ts';
import { expectReply } from '../requests/answers.ts';
import { WatchMerger } from './watch-merger.ts';

export interface WatchSource<T> {
  readonly driver: Pick<Driver, 'watch'>;
  /** The first state. A watch only hears of versions: that there are none yet is the answer of a get. */
  read(signal: AbortSignal): Promise<GetOutcome>;
  versions(outcome: GetOutcome): Versions<T>;
  /** The state of the key that the store has seen ([GET-4]). */
  session(): KeyContext;
  hasKeeper?(): boolean;
}

export function watchValues<T>(source: WatchSource<T>, key: string, signals: Signals): AsyncIterator<Versions<T>> {
  let unwatch = (): void => undefined;
  // If the reader has left, it needs no first read, which may still wait for its turn ([OVR-1]).
  const reading = new AbortController();
  const latest = new Latest<Versions<T>>(() => {
    unwatch();
    reading.abort();
  });
  const merger = new WatchMerger((outcome) => latest.push(source.versions(outcome)), source.session, source.hasKeeper);
  const fail = (error: unknown): void => latest.end({ error });
  const reply = (answer: ClientReply): void => {
    try {
      const { outcome, isSettled } = expectReply(answer, 'watch');
      merger.heard(outcome, isSettled);
    } catch (error) {
      fail(error);
    }
  };
  try {
    unwatch = source.driver.watch(key, reply);
    source
      .read(reading.signal)
      .then((outcome) => merger.read(outcome))
      .catch(fail);
  } catch (error) {
    fail(error);
  }
  latest.endWith(signals);
  return latest;
}
