/**
 * Takes the copies of synced rows out of the sidecars, so that a synced row is stored once ([STO-46]). records.ts has their format.
 *
 * The invariant: a copy goes only when the note on the disk calls its row synced, and any later row that keeps its values. The note `sidecars`
 * only saves reading: without it, a tab looks into each sidecar once.
 */
import { isUnsynced } from '../../core/notes/sync-note.ts';
import { isIntact, withChecksum } from './checksums.ts';
import type { Log } from './log.ts';
import { readEach, readRecords } from './reading.ts';
import { trimmed } from './records.ts';
import { numberOf } from './schema.ts';
import { writeAtOnce } from './writing.ts';

/** Of the records up to this number, only those in `copies` have copies. */
interface Note {
  readonly upTo: number;
  readonly copies: readonly (readonly [number: number, highestSerial: number])[];
}

/** The sidecars of one transaction. */
const atOnce = 32;

/** If nothing was trimmed, the note is written again only after so many new records. The next opening reads at most those sidecars. */
const unnotedMax = 128;

export class Sidecars {
  readonly #log: Log;
  #upTo: number | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  /** No compaction may be running. */
  async trim(): Promise<void> {
    const { database, copies, damage } = this.#log;
    this.#upTo ??= await this.#recall();
    const noted = this.#upTo;
    const keys = [...this.#log.records.map(({ key }) => key), ...this.#log.spans.flatMap(({ segments }) => segments)];
    const due = keys.filter((key) => {
      const serial = copies.get(numberOf(key));
      if (serial === undefined) return numberOf(key) > noted;
      return serial !== 'none' && !isUnsynced({ serial }, damage.note);
    });
    for (let at = 0; at < due.length; at += atOnce) await this.#trimAll(due.slice(at, at + atOnce));
    const numbers = keys.map(numberOf).filter((number) => number <= this.#log.lastNumber);
    const upTo = numbers.reduce((highest, number) => Math.max(highest, number), 0);
    if (due.length === 0 && upTo < noted + unnotedMax) return;
    const present = new Set(numbers);
    for (const number of copies.keys()) if (number <= upTo && !present.has(number)) copies.delete(number);
    const note = { upTo, copies: [...copies].filter(([, serial]) => serial !== 'none') };
    await writeAtOnce(database, ['notes'], false, (transaction) => {
      transaction.objectStore('notes').put(withChecksum('sidecars', note), 'sidecars');
    });
    this.#upTo = upTo;
  }

  async #recall(): Promise<number> {
    const [stored] = await readRecords(this.#log.database, [['notes', 'sidecars']]);
    if (!isIntact('sidecars', stored) || !('checksum' in Object(stored))) return 0;
    const { upTo, copies } = stored as Note;
    for (const [number, serial] of copies) if (!this.#log.copies.has(number)) this.#log.copies.set(number, serial);
    return upTo;
  }

  async #trimAll(keys: readonly IDBValidKey[]): Promise<void> {
    const { database, copies, damage, tail } = this.#log;
    const stored = await readEach(database, 'spares', keys);
    const results = keys.map((key, at) => ({ key, ...trimmed(key, stored[at], { note: damage.note, tail }) }));
    if (results.some(({ sidecar }) => sidecar))
      await writeAtOnce(database, ['spares'], false, (transaction) => {
        for (const { key, sidecar } of results) if (sidecar) transaction.objectStore('spares').put(sidecar, key);
      });
    for (const { key, copied } of results) copies.set(numberOf(key), copied);
  }
}
