/** A room's name as a value: the JSON `[name, wall time in ms]`. The invariant: all devices choose the same one of any siblings. */
import { roomKeys } from '../../api/room-keys.ts';
import { isName } from './name-length.ts';

export const nameKey = `${roomKeys}name`;

export type StoredName = readonly [name: string, at: number];

export const encodeName = (stored: StoredName): Uint8Array => new TextEncoder().encode(JSON.stringify(stored));

/** Leaves out values that are no names. */
export function latestName(values: readonly Uint8Array[]): StoredName {
  const names = values.flatMap(decoded).sort(([one, at], [other, otherAt]) => otherAt - at || (one < other ? -1 : 1));
  return names[0] ?? ['', 0];
}

function decoded(value: Uint8Array): StoredName[] {
  try {
    const [name, at] = JSON.parse(new TextDecoder().decode(value));
    return isName(name) && Number.isFinite(at) ? [[name, at]] : [];
  } catch {
    return [];
  }
}
