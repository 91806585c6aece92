/**
 * Merges stored updates by their sizes, as a size-tiered log does: short ones often, the whole document seldom ([YJS-3]).
 * The invariant: a tab deletes an update only after it has itself stored one that contains it. So tabs need not agree on who compacts.
 */
import { type Doc, encodeStateAsUpdateV2 } from 'yjs';
import type { NodeView, Receipt } from '../index.ts';
import { contains, deletedIn, extentOf } from './extent.ts';
import { limits } from './limits.ts';
import { merged } from './merge.ts';
import { bytesIn, type Entry, type UpdateLog } from './update-log.ts';

export class Compaction {
  readonly #log: UpdateLog;
  readonly #doc: Doc;
  readonly #view: () => NodeView;
  /** Since the last compaction. Tabs that only read leave compaction to the writers. */
  #hasWritten = false;
  #running: Promise<void> | undefined;
  /** After a long update was taken back, this tab tries no further one. */
  #hasGivenUp = false;

  constructor(log: UpdateLog, doc: Doc, view: () => NodeView) {
    this.#log = log;
    this.#doc = doc;
    this.#view = view;
  }

  wrote(): void {
    this.#hasWritten = true;
    this.check();
  }

  /** Begins a compaction if one is due. One that fails loses nothing, and the next batch causes another. */
  check(): void {
    if (!this.#hasWritten || this.#running) return;
    const readable = this.#log.entries().filter((entry) => entry.updates.length > 0 && entry.extent());
    readable.sort((a, b) => longestIn(b) - longestIn(a));
    let chosen = this.#due(readable, Number.POSITIVE_INFINITY);
    if (bytesOf(chosen) > limits.partBytes && !this.#mayMergeLong()) chosen = this.#due(readable, limits.partBytes);
    if (chosen.length === 0) return;
    this.#hasWritten = false;
    this.#running = this.#replace(chosen, chosen.length === readable.length)
      .catch(() => undefined)
      .then(() => {
        this.#running = undefined;
        this.check();
      });
  }

  /** Begins no further compaction, and resolves when none is under way. */
  async end(): Promise<void> {
    this.#hasWritten = false;
    await this.#running;
  }

  /** The entries to merge now: the longest one that the shorter ones outweigh by half, with these. `entries` begin with the longest. */
  #due(entries: readonly Entry[], mostBytes: number): Entry[] {
    for (const [at, first] of entries.entries()) {
      const chosen = entries.slice(at);
      if (bytesOf(chosen) > mostBytes) continue;
      // Only a snapshot drops deleted content.
      const deleted = at > 0 ? 0 : chosen.slice(1).reduce((sum, entry) => sum + deletedIn(entry.extent() ?? {}), 0);
      const weight = bytesOf(chosen) - longestIn(first) + deleted;
      if (weight < longestIn(first) / 2) continue;
      // Tabs that type at the same time have different thresholds, so one of them comes first.
      const enough = limits.compactUpdates + (this.#doc.clientID % 8);
      return weight >= limits.compactBytes || chosen.flatMap(({ updates }) => updates).length >= enough ? chosen : [];
    }
    return [];
  }

  async #replace(chosen: readonly Entry[], isSnapshot: boolean): Promise<void> {
    const update = isSnapshot ? encodeStateAsUpdateV2(this.#doc) : merged(chosen.flatMap(({ updates }) => updates));
    const whole = extentOf(update);
    const leftovers = this.#log.entries().filter(({ updates }) => updates.length === 0);
    const covered = [...chosen, ...leftovers].filter((entry) => {
      const extent = entry.extent();
      return extent !== undefined && contains(whole, extent);
    });
    const written = await this.#log.write(update, covered[0]);
    if (written.length > 1 && !written.every(([, receipt]) => this.#outlastsDevice(receipt))) {
      this.#hasGivenUp = true;
      return this.#log.takeBack(written);
    }
    await this.#log.remove(covered.flatMap(({ keys }) => keys).filter(([key]) => key !== written[0]?.[0]));
  }

  #mayMergeLong(): boolean {
    const others = this.#otherDevices();
    return !this.#hasGivenUp && (others.length === 0 || others.some(({ status }) => ['up', 'hidden'].includes(status)));
  }

  /**
   * Whether a second device has the write, or the room has none. Deletions travel faster than a long snapshot. If only this device
   * had the snapshot, a short meeting could take the document from another one, and this device may never return ([YJS-5]).
   */
  #outlastsDevice({ kept, acks }: Receipt): boolean {
    const others = this.#otherDevices();
    return kept || others.length === 0 || others.some(({ id }) => acks.includes(id));
  }

  #otherDevices(): NodeView['members'] {
    const { self, members } = this.#view();
    return members.filter(({ id, zone, status }) => id !== self.id && zone !== self.zone && status !== 'left');
  }
}

const longestIn = ({ updates }: Entry): number => Math.max(...updates.map(({ length }) => length));
const bytesOf = (entries: readonly Entry[]): number => bytesIn(entries.flatMap(({ updates }) => updates));
