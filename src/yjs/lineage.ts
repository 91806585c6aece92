/**
 * Which content of a document is a restore's copy of earlier content ([BACK-4]). By that, a second restore adds nothing.
 *
 *   restored-CLIENT-N    rows of copies, as JSON. They are stored before their update, and mean nothing without it.
 */
import { createID, type ID } from 'yjs';

/** From `clock` on, `length` clocks of `client` are copies of original content. */
export type Row = [client: number, clock: number, ofClient: number, ofClock: number, length: number];

/** So many rows fit into a value. */
const rowsOfKey = 10_000;

export const isLineageKey = (key: string): boolean => /\/restored-\d+-\d+$/.test(key);

export function* lineageValuesOf(prefix: string, rows: readonly Row[]): Generator<[key: string, values: Uint8Array[]]> {
  for (let at = 0; at < rows.length; at += rowsOfKey) {
    const text = JSON.stringify(rows.slice(at, at + rowsOfKey));
    yield [`${prefix}restored-${rows[0]?.[0]}-${at / rowsOfKey}`, [new TextEncoder().encode(text)]];
  }
}

function rowsIn(value: Uint8Array): Row[] {
  try {
    const rows: Row[] = JSON.parse(new TextDecoder().decode(value));
    return rows.filter((row) => row.length === 5 && row.every(Number.isSafeInteger));
  } catch {
    return [];
  }
}

export class Lineage {
  /** By client, in the order of the clocks. */
  readonly #rows = new Map<number, Row[]>();

  constructor(keys: readonly (readonly [key: string, values: Uint8Array[]])[]) {
    const all = keys.flatMap(([key, values]) => (isLineageKey(key) ? values.flatMap(rowsIn) : []));
    for (const row of all.sort((one, other) => one[1] - other[1])) {
      const rows = this.#rows.get(row[0]) ?? [];
      rows.push(row);
      this.#rows.set(row[0], rows);
    }
  }

  /** The id under which the content at this id and offset was first written. */
  originalOf(id: ID, offset = 0): ID {
    const [rows = [], clock] = [this.#rows.get(id.client), id.clock + offset];
    for (let low = 0, high = rows.length; low < high; ) {
      const middle = (low + high) >> 1;
      const [, start, ofClient, ofClock, length] = rows[middle] as Row;
      if (clock < start) high = middle;
      else if (clock >= start + length) low = middle + 1;
      else return createID(ofClient, ofClock + clock - start);
    }
    return createID(id.client, clock);
  }
}
