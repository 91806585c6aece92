/**
 * The stored updates of one document, in version 2 of Yjs's encoding. Below the document's prefix, the keys are:
 *
 *   7                   a slot: each version is a short update. A slot is used again after a compaction has emptied it ([YJS-2]).
 *   5f0c…/2-of-20       a part of a long update, which counts only when all its parts are there ([YJS-4])
 *   5f0c…/extent        the extent of that update as JSON, by which a compaction knows that a leftover part is of no use
 *
 * Other keys are left alone.
 */
import type { ByteStore, Context, KeyChange, Receipt } from '../index.ts';
import { contains, type Extent, extentOf, unionOf } from './extent.ts';
import { limits } from './limits.ts';

/** A slot, or all keys of one long update. */
export interface Entry {
  readonly name: string;
  /** The extent comes last, so that it outlasts a removal that ends halfway. */
  readonly keys: readonly (readonly [key: string, context: Context])[];
  /** Empty if parts are missing. */
  readonly updates: readonly Uint8Array[];
  readonly isSlot: boolean;
  /** What the entry has, or would have with all its parts. Undefined if that is unknown, or a value is damaged. */
  extent(): Extent | undefined;
}

/** The keys that one write has made. */
export type Written = readonly (readonly [key: string, receipt: Receipt])[];

const keyPattern = /^(?:(\d+)|([\da-f]{24})\/(?:extent|\d+-of-\d+))$/;

export class UpdateLog {
  readonly #store: ByteStore;
  readonly #prefix: string;
  /** The keys that have a value, by the name of their entry. */
  readonly #keys = new Map<string, Map<string, KeyChange<Uint8Array>>>();
  readonly #entries = new Map<string, Entry>();
  #lastSlot: number;

  /** Tabs with different `firstSlot` seldom write one key at the same time. */
  constructor(store: ByteStore, prefix: string, firstSlot: number) {
    this.#store = store;
    this.#prefix = prefix;
    this.#lastSlot = firstSlot;
  }

  entries(): Entry[] {
    return [...this.#entries.values()];
  }

  /** Takes a result of the prefix's watch. Returns the entries that have changed, as they are now and as they were. */
  take(changes: ReadonlyMap<string, KeyChange<Uint8Array>>): { now: Entry[]; before: Entry[] } {
    const names = new Set<string>();
    for (const [key, change] of changes) {
      const [, slot, name = slot] = keyPattern.exec(key.slice(this.#prefix.length)) ?? [];
      if (name === undefined) continue;
      const keys = this.#keys.get(name) ?? new Map();
      if (change.values.length > 0 || change.error) keys.set(key, change);
      else keys.delete(key);
      this.#keys.set(name, keys);
      names.add(name);
    }
    const before = [...names].flatMap((name) => this.#entries.get(name) ?? []);
    return { before, now: [...names].flatMap((name) => this.#renew(name) ?? []) };
  }

  /** Those of the updates that add something to the stored ones. */
  lacking(updates: readonly Uint8Array[]): Uint8Array[] {
    if (updates.length === 0) return [];
    const whole = this.entries().filter((entry) => entry.updates.length > 0);
    const stored = unionOf(whole.map((entry) => entry.extent() ?? {}));
    return updates.filter((update) => !contains(stored, extentOf(update)));
  }

  /** Stores an update. A short one takes the place of the entry `replacing` in one write, if that is a slot. */
  async write(update: Uint8Array, replacing?: Entry): Promise<Written> {
    if (update.length > limits.partBytes) return this.#writeParts(update);
    const [key = this.#freeSlot(), context] = (replacing?.isSlot && replacing.keys[0]) || [];
    return [[key, await this.#store.put(key, update, context === undefined ? {} : { context })]];
  }

  /** Deletes only the versions that the contexts name, so a concurrent write to a slot stays. */
  async remove(keys: Entry['keys']): Promise<void> {
    await Promise.all(keys.map(([key, context]) => this.#store.delete(key, { context })));
  }

  /** Deletes what a write has made. */
  takeBack(written: Written): Promise<void> {
    return this.remove(written.map(([key, { context }]) => [key, context] as const).reverse());
  }

  #renew(name: string): Entry | undefined {
    const keys = this.#keys.get(name);
    if (keys === undefined || keys.size === 0) {
      this.#keys.delete(name);
      this.#entries.delete(name);
      return undefined;
    }
    const slot = keys.get(this.#prefix + name);
    const entry = slot ? slotEntry(name, this.#prefix + name, slot) : longEntry(name, this.#prefix + name, keys);
    this.#entries.set(name, entry);
    return entry;
  }

  #freeSlot(): string {
    // While all slots are full, further ones follow them.
    const count = Math.max(limits.slots, this.#entries.size + limits.batchesAtOnce);
    do this.#lastSlot = (this.#lastSlot + 1) % count;
    while (this.#entries.has(`${this.#lastSlot}`));
    return this.#prefix + this.#lastSlot;
  }

  async #writeParts(update: Uint8Array): Promise<Written> {
    const base = this.#prefix + randomName();
    const count = Math.ceil(update.length / limits.partBytes);
    const values = Array.from({ length: count }, (_, at): [string, Uint8Array] => [
      partKey(base, at, count),
      update.subarray(at * limits.partBytes, (at + 1) * limits.partBytes),
    ]);
    const extent = new TextEncoder().encode(JSON.stringify(extentOf(update)));
    if (extent.length <= 4 * limits.partBytes) values.unshift([`${base}/extent`, extent]);
    const outcomes = await Promise.allSettled(
      values.map(async ([key, value]) => [key, await this.#store.put(key, value)] as const),
    );
    const written = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
    const failed = outcomes.find((outcome) => outcome.status === 'rejected');
    if (failed === undefined) return written;
    // If this fails too, a later snapshot frees the parts.
    await this.takeBack(written).catch(() => undefined);
    throw failed.reason;
  }
}

export const bytesIn = (updates: readonly Uint8Array[]): number => updates.reduce((sum, { length }) => sum + length, 0);

const partKey = (base: string, at: number, count: number): string => `${base}/${at + 1}-of-${count}`;

const randomName = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(16).padStart(2, '0')).join('');

function slotEntry(name: string, key: string, { values, context, error }: KeyChange<Uint8Array>): Entry {
  const extent = onDemand(() => (error ? undefined : unionOf(values.map(extentOf))));
  return { name, keys: [[key, context]], updates: values, isSlot: true, extent };
}

function longEntry(name: string, base: string, changes: ReadonlyMap<string, KeyChange<Uint8Array>>): Entry {
  const extentKey = `${base}/extent`;
  const isLast = (key: string): number => Number(key === extentKey);
  const keys = [...changes].map(([key, { context }]) => [key, context] as const);
  keys.sort(([a], [b]) => isLast(a) - isLast(b));
  const count = Number(keys[0]?.[0].split('-of-').at(-1));
  const parts = keys.flatMap((_, at) => changes.get(partKey(base, at, count))?.values[0] ?? []);
  const update = parts.length === count ? concatenated(parts) : undefined;
  const noted = changes.get(extentKey)?.values[0];
  const extent = onDemand(() =>
    update ? extentOf(update) : noted && unionOf([JSON.parse(new TextDecoder().decode(noted))]),
  );
  return { name, keys, updates: update ? [update] : [], isSlot: false, extent };
}

function concatenated(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(bytesIn(parts));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/** An extent costs a pass over the update, which a tab that only reads seldom needs. */
function onDemand(find: () => Extent | undefined): Entry['extent'] {
  let found: { extent: Extent | undefined } | undefined;
  return () => {
    try {
      found ??= { extent: find() };
    } catch {
      found = { extent: undefined };
    }
    return found.extent;
  };
}
