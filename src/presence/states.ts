/**
 * The states of one tab as bytes: a JSON list of `[name, state]`, with one pair for each name under which the tab has a
 * presence. The invariant: reading never throws, whatever a peer has sent ([PRES-7]).
 */
import { encodedWithin, type JsonBounds, json } from '../api/codec.ts';
import { ValueTooLargeError } from '../api/errors.ts';
import { limits } from '../core/limits.ts';

/** By name. */
export type States = ReadonlyMap<string, unknown>;

/** The inspector's state is left out if the application's states need its space. */
export const inspectorPresence = 'tabring/inspector';

const codec = json<unknown>();

const tooLarge = (bytes: number | string): ValueTooLargeError =>
  new ValueTooLargeError(
    `the presence of this tab would have ${bytes} bytes as JSON, and the limit is ${limits.presenceBytes}: ` +
      'keep large values in the store, and put their keys into the state',
  );

/** Only a state far above the limit is refused unmeasured, so that the error for others has their size. */
const unmeasuredBytes = 16 * limits.presenceBytes;
export const stateBounds: JsonBounds = { bytes: unmeasuredBytes, tooLarge: () => tooLarge(`over ${unmeasuredBytes}`) };

/** Undefined if there is no state. Throws a ValueTooLargeError above the limit. */
export function encodeStates(states: States): Uint8Array | undefined {
  if (states.size === 0) return undefined;
  const bytes = encodedWithin(codec, [...states], stateBounds);
  if (bytes.length <= limits.presenceBytes) return bytes;
  if (states.has(inspectorPresence))
    return encodeStates(new Map([...states].filter(([name]) => name !== inspectorPresence)));
  throw tooLarge(bytes.length);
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
