/**
 * Merges the versions of a slot, and frees deleted content. The invariant: a put replaces only versions whose changes it contains, and no
 * key of a readable document is deleted ([YJS-3]). So tabs need not agree on who compacts, and any of their writes may fail to arrive.
 */

import { type Doc, getState } from 'yjs';
import { excerptOf } from './excerpt.ts';
import { contains, extentOf, rangesOf } from './extent.ts';
import { limits } from './limits.ts';
import { merged } from './merge.ts';
import { isOfOtherCopy } from './other-copy.ts';
import { groupedByStamps, hasStamps, knownTo, restoresOf } from './restores/stamps.ts';
import { docOf } from './stored-document.ts';
import { hasDeleted, keptBy, type Rewrite, rewritesOf } from './sweep.ts';
import { bytesIn, type Entry, isFull, type UpdateLog } from './update-log.ts';

interface Room {
  /** Whether no write of this device to the document waits for another device. */
  isSynced(): boolean;
  /** Whether the log has what the room has. */
  isCurrent(): boolean;
}

export class Compaction {
  readonly #log: UpdateLog;
  readonly #doc: Doc;
  readonly #room: Room;
  /** The writes under way, by the name of the entry that they replace. */
  readonly #running = new Map<string, Promise<unknown>>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isEnded = false;
  /** Whether this tab has deleted something since its last sweep, or has not swept yet. */
  #isSweepDue = true;
  #hasWritten = false;
  /** The result of the last sweep. */
  #sweptBytes = 0;

  constructor(log: UpdateLog, doc: Doc, room: Room) {
    this.#log = log;
    this.#doc = doc;
    this.#room = room;
  }

  /** This tab has stored a batch. Tabs that only read leave merges to the writers. */
  wrote(batch: Uint8Array, slot: Entry | undefined): void {
    if (this.#isEnded) return;
    if (slot && isMergeDue(slot)) this.#run(slot, () => this.#merge(slot));
    this.#isSweepDue ||= !this.#hasWritten || rangesOf(extentOf(batch), '-').length > 0;
    this.#hasWritten = true;
    if (this.#isSweepDue) this.#sweepSoon();
  }

  /** The log has what is within reach. An earlier page of this node may have deleted text, and closed before its sweep. */
  opened(): void {
    this.#freeLeftovers();
    this.#sweepSoon();
  }

  /** The log has what the room has, perhaps again. A tab that has not edited sweeps only then. */
  caughtUp(): void {
    if (!this.#hasWritten) this.#sweepSoon();
  }

  /** The log has taken a result of its watch. */
  took(): void {
    if (!this.#isEnded) for (const late of this.#log.lateRewrites()) this.#run(late, () => this.#log.remove(late));
  }

  /**
   * Frees the edits that have missed the document's deletion, if none of them can be read ([YJS-14]). They stay until the name has a new
   * text, since a restore makes them readable.
   */
  #freeLeftovers(): void {
    const entries = this.#log.entries();
    const leftovers = entries.filter((entry) => this.#log.isEarlier(entry));
    const isRead = (entry: Entry): boolean =>
      rangesOf(entry.extent() ?? {}, '+').some(([client, ranges]) =>
        ranges.some(([from]) => from < getState(this.#doc.store, client)),
      );
    if (leftovers.length === entries.length || leftovers.some(isRead) || entries.some(({ isSlot }) => !isSlot)) return;
    for (const entry of leftovers) this.#run(entry, () => this.#log.remove(entry));
  }

  /** Begins no further compaction, and resolves when none is under way. */
  async end(): Promise<void> {
    this.#isEnded = true;
    clearTimeout(this.#timer);
    await Promise.all(this.#running.values());
  }

  /** A write that fails loses nothing, and a later batch causes another. */
  #run({ name }: Pick<Entry, 'name'>, write: () => Promise<void>): void {
    if (this.#running.has(name)) return;
    const ended = (): boolean => this.#running.delete(name);
    this.#running.set(name, write().then(ended, ended));
  }

  async #merge(slot: Entry): Promise<void> {
    const extent = slot.extent();
    if (extent === undefined || groupedByStamps(slot.updates).length > 1) return;
    const mayFree = this.#afterRestores([slot]).length > 0 && !isOfOtherCopy(this.#doc);
    const excerpt = mayFree ? excerptOf(this.#doc, extent) : undefined;
    // The deletions of other slots are left to the sweep.
    await this.#log.replace(slot, excerpt && contains(extent, extentOf(excerpt)) ? excerpt : merged(slot.updates));
  }

  /** Content is freed only in the entries that follow all restores. The others are the version without a restore ([BACK-10]). */
  #afterRestores(entries: readonly Entry[]): Entry[] {
    const present = this.#log.entries().flatMap((entry) => (this.#log.isEarlier(entry) ? [] : entry.updates));
    const restores = [...restoresOf(this.#doc), ...knownTo(present)];
    return entries.filter(({ updates }) => updates.every((update) => hasStamps(update, restores)));
  }

  #sweepSoon(): void {
    if (this.#isEnded || this.#timer !== undefined) return;
    // A sweep goes through the whole document, and sends whole keys again. So sweeps of long documents and long keys are rarer.
    const effort = Math.max(1, this.#log.bytes() / 1e6, this.#sweptBytes / limits.sweptBytes);
    this.#timer = setTimeout(() => this.#sweep(), limits.sweepMs * effort);
  }

  /** Frees deleted content. An edit that deletes text may also insert its replacement, so it should reach other nodes first ([YJS-5]). */
  #sweep(): void {
    this.#timer = undefined;
    const isSynced = this.#room.isSynced();
    if (!isSynced) this.#sweepSoon();
    if (!isSynced && !this.#isSweepDue) return;
    this.#isSweepDue = false;
    const rewrites = this.#rewrites();
    const isUrgent = rewrites.reduce((sum, { freed }) => sum + freed, 0) >= limits.wasteBytes;
    if (!isSynced && !isUrgent) return;
    this.#sweptBytes = rewrites.reduce((sum, { written }) => sum + written, 0);
    if (rewrites.some(({ entry }) => this.#running.has(entry.name))) this.#sweepSoon();
    for (const { entry, write } of rewrites) this.#run(entry, write);
  }

  #rewrites(): Rewrite[] {
    if (!this.#doc.gc) return [];
    const kept = keptBy(this.#doc);
    const entries = this.#afterRestores(this.#log.entries()).filter((entry) => !hasDeleted(entry, kept));
    // A document of another copy of Yjs takes some text for deleted.
    if (this.#hasWritten)
      return rewritesOf(this.#log, entries, isOfOtherCopy(this.#doc) ? docOf(this.#log.updates()) : this.#doc);
    // A tab that has not edited only completes the edits of its own node, and only those with a trailer. A deletion of the document by 2.0.0 may have
    // seen the others, and its empty note would not stop their rewrite ([YJS-14]).
    const present = this.#room.isCurrent() ? entries.filter((entry) => !this.#log.isEarlier(entry)) : [];
    const own = this.#log.ownExtent();
    if (!present.some((entry) => hasDeleted(entry, own))) return [];
    // Its `Doc` may have changes that are stored nowhere, such as a seed.
    return rewritesOf(this.#log, present, docOf(this.#log.updates()));
  }
}

/** A full slot gets no further batch, so it is merged a last time, unless that would send a long batch again. */
function isMergeDue({ updates }: Entry): boolean {
  const isLast = updates.length > 1 && isFull(updates) && bytesIn(updates) <= 4 * limits.slotBytes;
  return isLast || updates.length >= limits.compactUpdates;
}
