/**
 * The states of one tab as bytes: a JSON list of `[name, state]`, with one pair for each name under which the tab has a
 * presence. The invariant: reading never throws, whatever a peer has sent ([PRES-7]).
 */
import { json } from '../api/codec.ts';
import { ValueTooLargeError } from '../api/errors.ts';
import { limits } from '../core/limits.ts';

/** By name. */
export type States = ReadonlyMap<string, unknown>;

/** The inspector's state is left out if the application's states need its space. */
export const inspectorPresence = 'tabring/inspector';

const codec = json<unknown>();

/** Undefined if there is no state. Throws a ValueTooLargeError above the limit ([PRES-6]). */
export function encodeStates(states: States): Uint8Array | undefined {
  if (states.size === 0) return undefined;
  const bytes = codec.encode([...states]);
  if (bytes.length <= limits.presenceBytes) return bytes;
  if (states.has(inspectorPresence))
    return encodeStates(new Map([...states].filter(([name]) => name !== inspectorPresence)));
  throw new ValueTooLargeError(
    `the presence of this tab would have ${bytes.length} bytes as JSON, and the limit is ${limits.presenceBytes}: ` +
      'keep large values in the store, and put their keys into the state',
  );
}

export function decodeStates(bytes: Uint8Array): States {
  try {
    const pairs = codec.decode(bytes);
    return new Map(Array.isArray(pairs) ? pairs.filter(isPair) : []);
  } catch {
    return new Map();
  }
}

const isPair = (value: unknown): value is [string, object] =>
  Array.isArray(value) && typeof value[0] === 'string' && isState(value[1]);

/** States are objects, so that a page can read their fields without a check. */
export const isState = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
