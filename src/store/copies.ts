/**
 * Copies of keys from one room to another, or back into the same one ([COPY-1]). The invariant: a copy
 * is merged as one node merges the state of another, so that nothing is lost, and nothing comes back.
 */
import type { Receipt } from '../api/api.ts';
import type { KeyCopy } from '../api/request-options.ts';
import type { ClientRequest } from '../core/client-requests.ts';
import type { Dot } from '../core/ids.ts';
import type { Seen } from '../core/version/seen.ts';
import { partOf } from '../core/version/state.ts';
import { seenIn } from './answers.ts';
import { copyOf, isObject, told } from './validation.ts';

/** A copied write has no known time here: a node that has the write itself knows better ([VER-8]). */
export type CopiedWrite = Pick<Extract<ClientRequest, { kind: 'put' }>, 'deleted' | 'context' | 'dot' | 'time'>;

/** The last write of each writer. So a put dates all that was seen by its own time, since another room counts other times ([DEL-3]). */
const lastOf = (seen: Seen): Dot[] => seen.map(([actor, , spans]) => [actor, spans.at(-1) ?? 0]);

/** The writes of a copy: parts of one state, each of which is true by itself ([VER-4]). Throws ContextError, TypeError. */
export function writesOf(key: string, copy: KeyCopy): (readonly [value: Uint8Array, CopiedWrite])[] {
  const { seen, live } = seenIn(isObject(copy) ? copy.context : undefined, key);
  const isWhole = seen.length > 0 && Array.isArray(copy.values) && copy.values.length === live.length;
  if (!isWhole)
    throw new TypeError(
      `a copy must have the values and the context that getCopy returned for a key with a value or a deletion, not ${told(copy)}`,
    );
  const writeOf = (dot: Dot, part: Seen, deleted: boolean): CopiedWrite => ({
    dot,
    deleted,
    time: 0,
    context: { seen: part.map(([actor, , spans]) => [actor, 0, spans]), live: lastOf(part).map((dot) => ({ dot })) },
  });
  const [last] = lastOf(seen);
  if (live.length === 0 && last) return [[new Uint8Array(), writeOf(last, seen, true)]];
  const values = copy.values.map(copyOf);
  return live.map((version, at) => {
    const { seen: part } = partOf({ seen, live }, [version]);
    return [values[at] ?? new Uint8Array(), writeOf(version.dot, part, false)];
  });
}

/** The receipt that holds for all writes of a copy. */
export function leastOf(receipts: readonly Receipt[]): Receipt {
  const [least] = receipts.toSorted((one, other) => one.acks.length - other.acks.length);
  if (least === undefined) throw new Error('a copy has a write');
  return least;
}
