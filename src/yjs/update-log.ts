/**
 * The stored updates of one document, in version 2 of Yjs's encoding. Below the document's prefix, the keys are:
 *
 *   7                   a slot: each version is a short update. Its changes never move to another key ([YJS-3]).
 *   5f0c…/2-of-20       a part of a long update, which counts only when all its parts are there ([YJS-4]); or its remnant (long-update.ts)
 *   5f0c…/extent        the extent of that update as JSON, by which a compaction knows that a leftover part is of no use
 *   deleted-1           the document was deleted once. Each such key begins a *generation*, which has slots of its own ([YJS-14])
 *
 * Rewrites, and batches that delete content, are stored with a trailer (trailers.ts). An entry has its values without their trailers.
 * Other keys, such as `restored-…` in old rooms, are left alone.
 */

import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import type { Doc } from 'yjs';
import type { ByteStore, KeyChange } from '../index.ts';
import {
  generationBegunBy,
  originOf,
  type Trailer,
  trailerOf,
  withoutTrailer,
  withTrailer,
} from '../store/extensions/trailers.ts';
import { type DeletionNote, decodeNote, encodeNote } from './deletion-note.ts';
import { contains, type Extent, extentOf, rangesOf, unionOf } from './extent.ts';
import { limits } from './limits.ts';
import { asRemnant, concatenated, partsOf, remnantsIn } from './long-update.ts';
import { groupedByStamps } from './restores/stamps.ts';

/** A key that has a value. */
interface StoredKey extends Readonly<KeyChange<Uint8Array>> {
  readonly key: string;
  readonly trailers: readonly (Trailer | undefined)[];
}

/** A slot, or all keys of one long update. */
export interface Entry {
  readonly name: string;
  /** The extent comes last, so that it outlasts a removal that ends halfway. */
  readonly keys: readonly StoredKey[];
  /** Empty if parts are missing. */
  readonly updates: readonly Uint8Array[];
  /** For each update, a name that is unique in the entry. */
  readonly ids: readonly string[];
  readonly isSlot: boolean;
  /** Of a long update that has all its parts, and no remnant. */
  readonly parts?: readonly Uint8Array[] | undefined;
  /** The length of all its updates and parts as they are stored. */
  readonly bytes: number;
  /** What the entry has, or would have with all its parts. Undefined if that is unknown, or a value is damaged. */
  extent(): Extent | undefined;
}

interface Part {
  readonly stored: StoredKey;
  readonly value: Uint8Array;
}

/** The changes of the log after one result of the watch. */
export interface News {
  readonly added: { readonly key: string; readonly update: Uint8Array }[];
  /** Changes that have left their entry other than by a merge, or that only an earlier generation has. */
  readonly unkept: Extent[];
  isDeleted: boolean;
  /** Changes that a deletion has removed after its note. The keys of a deletion arrive in any order. */
  readonly deletedLate: Extent[];
}

const keyPattern = /^(?:(\d+)|([\da-f]{24})\/(?:extent|\d+-of-\d+))$/;
const slotsOfGeneration = 1e9;

export class UpdateLog {
  readonly #store: ByteStore;
  readonly #prefix: string;
  /** The keys that have a value, by the name of their entry. */
  readonly #keys = new Map<string, Map<string, StoredKey>>();
  readonly #entries = new Map<string, Entry>();
  /** The keys that no entry has, since they only repeat deleted updates, by the name that their entry would have. */
  readonly #lateRewrites = new Map<string, StoredKey[]>();
  /** By the generation that they begin. */
  readonly #deletions = new Map<number, DeletionNote[]>();
  readonly #series: number;
  #generation = 0;
  /** Changes that have left their entry although the document was not deleted. Another entry may have them. */
  #vanished: Extent = {};
  /** The updates on their way into slots. */
  readonly #underWay = new Set<{ readonly slot: string; readonly update: Uint8Array }>();

  /** Tabs with different `node` seldom write the same slots. */
  constructor(store: ByteStore, prefix: string, node: string) {
    this.#store = store;
    this.#prefix = prefix;
    this.#series = [...node].reduce((hash, character) => (37 * hash + character.charCodeAt(0)) % limits.series, 0);
  }

  entries(): Entry[] {
    return [...this.#entries.values()];
  }

  updates(): Uint8Array[] {
    return this.entries().flatMap(({ updates }) => updates);
  }

  /** The rewrites that have missed a deletion, and only insert or erase what it has removed ([YJS-14]). */
  lateRewrites(): Pick<Entry, 'name' | 'keys'>[] {
    return Array.from(this.#lateRewrites, ([name, keys]) => ({ name, keys }));
  }

  /** How often the document was deleted. */
  get generation(): number {
    return this.#generation;
  }

  bytes(): number {
    return this.entries().reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Returns the changes that the log had. */
  clear(): Extent[] {
    const had = extentsOf(this.entries());
    this.#vanished = unionOf([this.#vanished, this.extent()]);
    this.#keys.clear();
    this.#entries.clear();
    this.#lateRewrites.clear();
    return had;
  }

  /** Takes a result of the prefix's watch. */
  take(changes: ReadonlyMap<string, KeyChange<Uint8Array>>): News {
    const generation = this.#generation;
    const names = this.#note(changes);
    const isDeleted = this.#generation > generation;
    const news: News = { added: [], unkept: isDeleted ? extentsOf(this.entries()) : [], isDeleted, deletedLate: [] };
    for (const name of names) {
      const [before, now] = [this.#entries.get(name), this.#renew(name)];
      news.added.push(...onlyIn(now, before).map((update) => ({ key: this.#prefix + name, update })));
      const had = onlyIn(before, now).length > 0 ? before?.extent() : undefined;
      const isGone = had && !(now?.updates.length && contains(now.extent() ?? {}, had));
      if (isGone) news.unkept.push(had);
      if (isGone && before && !this.isEarlier(before)) this.#vanished = unionOf([this.#vanished, had]);
      // A long update has no generation.
      if (isGone && before && (before.isSlot ? this.isEarlier(before) : generation > 0)) news.deletedLate.push(had);
      if (now && this.isEarlier(now)) news.unkept.push(...extentsOf([now]));
    }
    if (isDeleted) this.#vanished = {};
    return news;
  }

  /** The changes that have left their entry since the last call, other than by a merge or by the document's deletion. */
  takeVanished(): Extent {
    const vanished = this.#vanished;
    this.#vanished = {};
    return vanished;
  }

  /** Returns the names of the entries that have changed. */
  #note(changes: ReadonlyMap<string, KeyChange<Uint8Array>>): Set<string> {
    const names = new Set<string>();
    for (const [key, change] of changes) {
      const generation = generationBegunBy(key);
      if (generation > 0 && key === this.#noteKey(generation)) {
        this.#generation = Math.max(this.#generation, generation);
        this.#deletions.set(
          generation,
          change.values.flatMap((value) => decodeNote(value) ?? []),
        );
        for (const name of this.#keys.keys()) names.add(name);
      }
      const [, slot, name = slot] = keyPattern.exec(key.slice(this.#prefix.length)) ?? [];
      if (name === undefined) continue;
      const keys = this.#keys.get(name) ?? new Map<string, StoredKey>();
      const { values, error } = change;
      if (values.length > 0 || error)
        keys.set(key, { ...change, key, values: values.map(withoutTrailer), trailers: values.map(trailerOf) });
      else keys.delete(key);
      this.#keys.set(name, keys);
      names.add(name);
    }
    return names;
  }

  #noteKey(generation: number): string {
    return `${this.#prefix}deleted-${generation}`;
  }

  /** Whether the entry is a slot whose writer did not know of the last deletion. */
  isEarlier({ isSlot, name }: Entry): boolean {
    return isSlot && Number(name) < this.#generation * slotsOfGeneration;
  }

  /** The changes of the values with a trailer in this node's series of slots, in the present generation. */
  ownExtent(): Extent {
    const isOwn = ({ isSlot, name }: Entry): boolean =>
      isSlot && (Number(name) % slotsOfGeneration) % limits.series === this.#series;
    const own = this.entries().filter((entry) => isOwn(entry) && !this.isEarlier(entry) && entry.extent());
    const keys = own.flatMap(({ keys }) => keys);
    return unionOf(keys.flatMap(({ values, trailers }) => values.filter((_, at) => trailers[at]).map(extentOf)));
  }

  /** The changes that the present generation has. */
  extent(): Extent {
    return unionOf(extentsOf(this.entries().filter((entry) => !this.isEarlier(entry))));
  }

  /** Stores an update beside all others. Resolves with its slot, if it has one and the watch has shown it. */
  async append(update: Uint8Array, slot = this.#openSlot(update)): Promise<Entry | undefined> {
    if (update.length > limits.partBytes) return void (await this.#writeParts(update));
    const write = { slot, update };
    const deletes = rangesOf(extentOf(update), '-').length > 0;
    const value = deletes ? withTrailer(update, { generation: this.#generation }) : update;
    this.#underWay.add(write);
    await this.#store.put(this.#prefix + write.slot, value).finally(() => this.#underWay.delete(write));
    return this.#entries.get(write.slot);
  }

  /** A slot that no series reaches, so compaction merges no other client's update into it. */
  slotOf(client: number): string {
    return `${(this.#generation + 1) * slotsOfGeneration - 1 - (client % (slotsOfGeneration / 2))}`;
  }

  /** Replaces the versions that a slot had, or each part of a long update. `update` must contain them. Concurrent versions stay. */
  async replace(entry: Entry, update: Uint8Array): Promise<void> {
    const value = entry.isSlot ? update : asRemnant(update);
    await this.replaceParts(contentKeysOf(entry).map((stored) => ({ stored, value })));
  }

  /** The keys of a long update that have other values than these parts. */
  changedParts({ name }: Entry, parts: readonly Uint8Array[]): Part[] {
    return parts.flatMap((value, at) => {
      const key = partKey(this.#prefix + name, at, parts.length);
      const stored = this.#keys.get(name)?.get(key);
      return stored?.values.some((each) => each.some((byte, index) => byte !== value[index])) ? { stored, value } : [];
    });
  }

  async replaceParts(parts: readonly Part[]): Promise<void> {
    await Promise.all(parts.map((part) => this.#rewrite(part)));
  }

  #rewrite({ stored: { key, context, dots, trailers }, value }: Part): Promise<unknown> {
    // A restored value may arrive before the note of the deletion that it follows.
    const generation = Math.max(this.#generation, generationOf(trailers));
    return this.#store.put(key, withTrailer(value, { replaced: originOf(dots, trailers), generation }), { context });
  }

  /** Deletes the keys of an entry. */
  async remove({ keys }: { readonly keys: readonly Pick<StoredKey, 'key' | 'context'>[] }): Promise<void> {
    await Promise.all(keys.map(({ key, context }) => this.#store.delete(key, { context })));
  }

  /** Deletes the document. `doc` has the log's updates. All writes begin in one task, so that a tab that closes leaves no half of it. */
  async removeAll(doc: Doc): Promise<void> {
    const entries = this.entries();
    const long = entries.filter(({ isSlot, updates }) => !isSlot && updates.length > 0).map(({ name }) => name);
    const noted = entries.length > 0 && this.#store.put(this.#noteKey(this.#generation + 1), encodeNote(doc, long));
    await Promise.all([noted, ...[...entries, ...this.lateRewrites()].map((entry) => this.remove(entry))]);
  }

  #isLateRewrite(name: string, stored: StoredKey): boolean {
    if (stored.error || !stored.trailers.every((trailer) => trailer?.replaced)) return false;
    const known = generationOf(stored.trailers);
    const missed = [...this.#deletions].flatMap(([generation, notes]) => (generation > known ? notes : []));
    if (stored.key !== this.#prefix + name) return missed.some(({ longUpdates }) => longUpdates.includes(name));
    const extent = missed.length > 0 ? slotEntry(name, stored).extent() : undefined;
    return extent !== undefined && missed.some(({ changes }) => contains(changes, extent));
  }

  #renew(name: string): Entry | undefined {
    const all = [...(this.#keys.get(name)?.values() ?? [])];
    if (all.length === 0) this.#keys.delete(name);
    const late = all.filter((stored) => this.#isLateRewrite(name, stored));
    if (late.length > 0) this.#lateRewrites.set(name, late);
    else this.#lateRewrites.delete(name);
    const keys = new Map(all.filter((stored) => !late.includes(stored)).map((stored) => [stored.key, stored]));
    if (keys.size === 0) {
      this.#entries.delete(name);
      return undefined;
    }
    const slot = keys.get(this.#prefix + name);
    const entry = slot ? slotEntry(name, slot) : longEntry(name, this.#prefix + name, keys);
    this.#entries.set(name, entry);
    return entry;
  }

  /** The first slot of this node's series that has room, and only updates with the same stamps. An unused one fits, so the search ends. */
  #openSlot(next: Uint8Array): string {
    for (let number = this.#generation * slotsOfGeneration + this.#series; ; number += limits.series) {
      const name = `${number}`;
      const entry = this.#entries.get(name);
      const coming = [...this.#underWay].filter(({ slot }) => slot === name).map(({ update }) => update);
      const updates = [...(entry?.updates ?? []), ...coming];
      if (isFull(updates) || groupedByStamps([...updates, next]).length > 1) continue;
      // A slot with a damaged value cannot be merged.
      if (entry === undefined || entry.extent()) return name;
    }
  }

  async #writeParts(update: Uint8Array): Promise<void> {
    const base = this.#prefix + randomName();
    const parts = partsOf(update, limits.partBytes);
    const values = parts.map((part, at): [string, Uint8Array] => [partKey(base, at, parts.length), part]);
    const extent = new TextEncoder().encode(JSON.stringify(extentOf(update)));
    if (extent.length <= 4 * limits.partBytes) values.unshift([`${base}/extent`, extent]);
    const outcomes = await Promise.allSettled(
      values.map(async ([key, value]) => ({ key, context: (await this.#store.put(key, value)).context })),
    );
    const written = outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []));
    const failed = outcomes.find((outcome) => outcome.status === 'rejected');
    if (failed === undefined) return;
    await this.remove({ keys: written.reverse() }).catch(() => undefined);
    throw failed.reason;
  }
}

export const bytesIn = (updates: readonly Uint8Array[]): number => updates.reduce((sum, { length }) => sum + length, 0);

const contentKeysOf = ({ keys }: Pick<Entry, 'keys'>): Entry['keys'] =>
  keys.filter(({ key }) => !key.endsWith('/extent'));

const generationOf = (trailers: StoredKey['trailers']): number =>
  Math.max(0, ...trailers.map((trailer) => trailer?.generation ?? 0));

/** The bytes that the entry would have after `replace`. */
export const bytesAfter = (entry: Entry, update: Uint8Array): number =>
  entry.isSlot ? update.length : contentKeysOf(entry).length * asRemnant(update).length;

export const isFull = (updates: readonly Uint8Array[]): boolean =>
  updates.length >= limits.slotUpdates ||
  bytesIn(updates) >= 2 * limits.slotBytes ||
  updates.some(({ length }) => length >= limits.slotBytes);

const extentsOf = (entries: readonly Entry[]): Extent[] =>
  entries.filter(({ updates }) => updates.length > 0).map((entry) => entry.extent() ?? {});

const onlyIn = (entry: Entry | undefined, other: Entry | undefined): Uint8Array[] =>
  entry?.updates.filter((_, at) => !other?.ids.includes(entry.ids[at] ?? '')) ?? [];

const partKey = (base: string, at: number, count: number): string => `${base}/${at + 1}-of-${count}`;

const randomName = (): string => bytesToHex(randomBytes(12));

function slotEntry(name: string, stored: StoredKey): Entry {
  const { values, dots, error } = stored;
  const extent = onDemand(() => (error ? undefined : unionOf(values.map(extentOf))));
  return { name, keys: [stored], updates: values, ids: dots, isSlot: true, bytes: bytesIn(values), extent };
}

function longEntry(name: string, base: string, changes: ReadonlyMap<string, StoredKey>): Entry {
  const extentKey = `${base}/extent`;
  const isLast = ({ key }: StoredKey): number => Number(key === extentKey);
  const keys = [...changes.values()].sort((a, b) => isLast(a) - isLast(b));
  const count = Number(keys[0]?.key.split('-of-').at(-1));
  const parts = keys.flatMap((_, at) => changes.get(partKey(base, at, count))?.values[0] ?? []);
  const values = contentKeysOf({ keys }).flatMap(({ values }) => values);
  const remnants = remnantsIn(values);
  const isWhole = remnants.length === 0 && parts.length === count;
  const updates = isWhole ? [concatenated(parts)] : remnants;
  const noted = changes.get(extentKey)?.values[0];
  const extent = onDemand(() =>
    updates.length > 0
      ? unionOf(updates.map(extentOf))
      : noted && unionOf([JSON.parse(new TextDecoder().decode(noted))]),
  );
  // All these updates have the same insertions, and each deletion is also in the batch that made it.
  return {
    name,
    keys,
    updates,
    ids: updates.map(({ length }) => `${length}`),
    isSlot: false,
    parts: isWhole ? parts : undefined,
    bytes: bytesIn(values),
    extent,
  };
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
