/**
 * Which changes a Yjs update has. Each insertion and each deletion has a client and a clock, so an update is a set of ranges of clocks.
 * An update adds nothing to others whose extents contain its own.
 */
import { decodeUpdateV2, type ID, Skip } from 'yjs';

export type Range = readonly [from: number, to: number];

/** By `+client` for insertions, and `-client` for deletions. The ranges are in order, and do not touch. It is plain JSON. */
export type Extent = Readonly<Record<string, readonly Range[]>>;

/** Throws if the bytes are no update. */
export function extentOf(update: Uint8Array): Extent {
  const { structs, ds } = decodeUpdateV2(update);
  const ranges = new Ranges();
  for (const struct of structs) {
    // A merged update has a Skip where clocks are missing.
    if (!(struct instanceof Skip))
      ranges.add(`+${struct.id.client}`, [struct.id.clock, struct.id.clock + struct.length]);
  }
  for (const [client, deletions] of ds.clients)
    for (const { clock, len } of deletions) ranges.add(`-${client}`, [clock, clock + len]);
  return ranges.joined();
}

export const extentOfItem = (sign: '+' | '-', { id, length }: { id: ID; length: number }): Extent => ({
  [sign + id.client]: [[id.clock, id.clock + length]],
});

export const deletionsOf = (items: readonly { id: ID; length: number }[]): Extent =>
  unionOf(items.map((item) => extentOfItem('-', item)));

export const includes = (extent: Extent, sign: '+' | '-', { client, clock }: ID): boolean =>
  extent[sign + client]?.some(([from, to]) => from <= clock && clock < to) === true;

export const deletes = (extent: Extent, id: ID): boolean => includes(extent, '-', id);

export function unionOf(extents: readonly Extent[]): Extent {
  const ranges = new Ranges();
  for (const [name, list] of extents.flatMap((extent) => Object.entries(extent)))
    for (const range of list) ranges.add(name, range);
  return ranges.joined();
}

/** The changes of `extent` that `other` lacks. */
export function without(extent: Extent, other: Extent): Extent {
  const rest = new Ranges();
  for (const [name, ranges] of Object.entries(extent)) {
    const taken = other[name] ?? [];
    let at = 0;
    for (let [from, to] of ranges) {
      while (from < to) {
        const [start, end] = taken[at] ?? [to, to];
        if (from < start) rest.add(name, [from, Math.min(start, to)]);
        from = Math.max(from, end);
        if (end <= to) at++;
      }
    }
  }
  return rest.joined();
}

export const isEmpty = (extent: Extent): boolean => Object.keys(extent).length === 0;

export const contains = (whole: Extent, part: Extent): boolean => isEmpty(without(part, whole));

/** The insertions or the deletions, by client. Higher clients come first, as an update has them. */
export const rangesOf = (extent: Extent, sign: '+' | '-'): (readonly [client: number, ranges: readonly Range[]])[] =>
  Object.entries(extent)
    .flatMap(([name, ranges]) => (name.startsWith(sign) ? [[Number(name.slice(1)), ranges] as const] : []))
    .sort(([a], [b]) => b - a);

class Ranges {
  readonly #byName: Record<string, Range[]> = {};

  add(name: string, range: Range): void {
    this.#byName[name] ??= [];
    this.#byName[name].push(range);
  }

  joined(): Extent {
    return Object.fromEntries(Object.entries(this.#byName).map(([name, ranges]) => [name, joined(ranges)]));
  }
}

function joined(ranges: Range[]): Range[] {
  const result: [number, number][] = [];
  for (const [from, to] of ranges.sort(([a], [b]) => a - b)) {
    const last = result.at(-1);
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to);
    else result.push([from, to]);
  }
  return result;
}
