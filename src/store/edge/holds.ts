/**
 * Holds and releases prefixes by their stored names. Several prefixes can have one stored prefix, such as `a/x` and `a/y`. So each
 * also gets a *marker*: a hold within the stored prefix that covers no key. The node remembers it like any other. A watch leaves one only if
 * its prefix is cut back, so that ordinary lists cost nothing.
 *
 * The invariant: no release ends the hold of a stored prefix that has a marker.
 */
import { KeyedQueue } from '../../async/keyed-queue.ts';
import type { ClientRequest } from '../../core/client-requests.ts';
import type { Names } from '../../room/sealed/names.ts';

export type HoldPort = (request: Extract<ClientRequest, { kind: 'hold' | 'release' }>) => Promise<void>;

/** Whether the stored prefix may cover the keys of other prefixes too. */
export const isCutBack = (names: Names, prefix: string): boolean => names.storedPrefix(prefix) !== names.stored(prefix);

/** `ask` passes a request to the node. `lasting`: the prefixes that the node holds. */
export function holdPortOf(names: Names, ask: HoldPort, lasting: () => readonly string[]): HoldPort {
  const turns = new KeyedQueue();
  return (request) => {
    if (!names.hides(request.prefix)) return ask(request);
    const prefix = names.storedPrefix(request.prefix);
    // No stored name has this sign.
    const markers = `${prefix}!`;
    const marker = markers + names.stored(request.prefix).slice(prefix.length);
    return turns.run(prefix, async () => {
      if (request.kind === 'hold') {
        const { was } = request;
        await Promise.all([ask({ ...request, prefix }), ask({ kind: 'hold', prefix: marker, ...(was && { was }) })]);
        return;
      }
      const wasHeld = !isCutBack(names, request.prefix) || lasting().includes(marker);
      await ask({ ...request, prefix: marker });
      if (wasHeld && !lasting().some((each) => each.startsWith(markers))) await ask({ ...request, prefix });
    });
  };
}
