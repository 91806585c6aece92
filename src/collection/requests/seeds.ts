/** A seed shows at once. It is stored only with an edit of its item, or once a read has found nothing or has failed ([COLL-14]). */
import type { Edit } from '../editing/edit.ts';
import { isSameStart } from '../item/item.ts';
import { readItem } from '../item/item-format.ts';
import type { CollectionDriver } from './driver.ts';
import type { MarkerWriter } from './marker-writer.ts';
import type { Outcome } from './pending-edits.ts';

interface Waiting {
  /** Ends the wait for the read. */
  hurry?: () => void;
  /** The first edit of the item, whose put has the seed. */
  edited?: Promise<Outcome>;
}

export class Seeds {
  readonly #driver: CollectionDriver;
  readonly #markers: MarkerWriter;
  readonly #waiting = new Map<string, Waiting>();
  readonly #outcomes = new Map<string, Promise<Outcome>>();

  constructor(driver: CollectionDriver, markers: MarkerWriter) {
    this.#driver = driver;
    this.#markers = markers;
  }

  /** Throws like an edit. Resolves with undefined if the key was written before, when the list shows that. `put` stores the seed. */
  show(id: string, given: Edit & { kind: 'seed' }, put: (seed: Edit) => Promise<Outcome>): Promise<Outcome> {
    const { model } = this.#driver;
    const seed = { ...given, time: Date.now() };
    model.showSeed(id, seed.fields, seed.time);
    const outcome = this.#settle(id, () => put(seed)).finally(() => {
      this.#waiting.delete(id);
      this.#outcomes.delete(id);
      model.hideSeed(id);
      this.#driver.publish();
    });
    this.#outcomes.set(id, outcome);
    return outcome;
  }

  /** For a further seed of an id whose seed has not settled yet. It writes nothing, and ends with that one. */
  follow(id: string): Promise<Outcome> | undefined {
    return this.#outcomes.get(id)?.then(() => undefined);
  }

  edited(id: string, outcome: Promise<Outcome>): void {
    const waiting = this.#waiting.get(id);
    if (waiting) waiting.edited ??= outcome;
  }

  /** Stores the seeds without their reads, since the collection is about to close. */
  hurry(): void {
    for (const { hurry } of this.#waiting.values()) hurry?.();
  }

  async #settle(id: string, put: () => Promise<Outcome>): Promise<Outcome> {
    const { model } = this.#driver;
    const startOf = () => readItem(model.siblingsOf(id))?.start;
    const start = startOf();
    const waiting: Waiting = {};
    const hurried = new Promise<undefined>((resolve) => {
      waiting.hurry = () => resolve(undefined);
    });
    this.#waiting.set(id, waiting);
    const found = await Promise.race([this.#driver.lookUp(id), hurried]);
    const receipt = await waiting.edited?.catch(() => undefined);
    if (receipt) return isSameStart(start, startOf()) ? receipt : undefined;
    if (found === undefined && model.isUnknown(id)) return put();
    await this.#markers.markIfDeleted(id, model.storedItems.get(id) ?? found);
    return undefined;
  }
}
