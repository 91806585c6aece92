/**
 * Holds and releases prefixes by their stored names ([SEAL-7]). Several prefixes can have one stored prefix, such as `a/x` and `a/y`. So each
 * also gets a *marker*: a hold within the stored prefix that covers no key. The node remembers it like any other.
 *
 * The invariant: a stored prefix is held as long as it has a marker.
 */
import { KeyedQueue } from '../../async/keyed-queue.ts';
import type { Names } from '../../room/sealed/names.ts';
import type { HoldPort } from '../internals.ts';

/** `ask` passes a request to the node. `asked`: the prefixes that the node was asked to hold. */
export function holdPortOf(names: Names, ask: HoldPort, asked: () => readonly string[]): HoldPort {
  const turns = new KeyedQueue();
  return (request) => {
    if (!names.hides(request.prefix)) return ask(request);
    const prefix = names.storedPrefix(request.prefix);
    // No stored name has this sign.
    const markers = `${prefix}!`;
    const marker = markers + names.stored(request.prefix).slice(prefix.length);
    return turns.run(prefix, async () => {
      if (request.kind === 'hold') {
        await Promise.all([ask({ ...request, prefix }), ask({ kind: 'hold', prefix: marker })]);
        return;
      }
      await ask({ ...request, prefix: marker });
      if (!asked().some((each) => each.startsWith(markers))) await ask({ ...request, prefix });
    });
  };
}
