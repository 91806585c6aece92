/** A cart as it would be if the helpers had never shopped. Invariant: every edit by another editor stays. */
import { type AddWinsMap, addWinsMap, json, type NodeId } from '../../src/index.ts';
import { nodeOfEditor } from '../shop/added-by.ts';

/** Values that are no carts, and carts that no helper has edited, are returned as they are. */
export function withoutHelpers(value: unknown, helpers: readonly NodeId[]): unknown {
  const isKept = ([editor]: readonly [string, unknown]): boolean => !helpers.includes(nodeOfEditor(editor));
  if (!addWinsMap.isAddWinsMap(value) || value.seen.every(isKept)) return value;
  const entries = value.entries.map(([item, shares]) => [item, shares.filter(isKept)] as const);
  return {
    entries: entries.filter(([, shares]) => shares.length > 0),
    seen: value.seen.filter(isKept),
  } satisfies AddWinsMap;
}

const codec = json<unknown>();

/** The same for the bytes of a value. */
export function bytesWithoutHelpers(bytes: Uint8Array, helpers: readonly NodeId[]): Uint8Array {
  const value = decoded(bytes);
  const own = withoutHelpers(value, helpers);
  return own === value ? bytes : codec.encode(own);
}

/** Other programs of the room may store values that are no JSON. */
function decoded(bytes: Uint8Array): unknown {
  try {
    return codec.decode(bytes);
  } catch {
    return undefined;
  }
}
