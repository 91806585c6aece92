/** The items as the application sees them: checked by the schema, and sorted. The invariant: an item is checked once for each change. */

import { InvalidItemError } from '../errors.ts';
import { type Fields, isSameJson } from '../json.ts';
import type { ItemLens } from '../schema/item-lens.ts';
import { isSameOutput } from '../schema/same-output.ts';
import type { Checked } from '../schema/schema.ts';
import { leftOutErrors } from './console-report.ts';
import { type LazyMap, SortedItems } from './sorted-items.ts';

export interface ItemListEvents {
  invalid(error: InvalidItemError): void;
  /** An asynchronous check has ended. */
  checked(): void;
}

export class ItemList<T> {
  readonly #lens: Pick<ItemLens<T>, 'check' | 'isStale'>;
  readonly #events: ItemListEvents;
  /** The latest content of each key. Its check may be under way: the item shows as it was until then. */
  readonly #given = new Map<string, Fields | 'unreadable'>();
  readonly #checks = new Set<Promise<void>>();
  /** By id, the check under way whose result will count. */
  readonly #lastChecks = new Map<string, Promise<void>>();
  readonly #valid = new SortedItems<T>();
  readonly #invalid = new Map<string, InvalidItemError>();
  readonly #leftOut = new Set<string>();
  #invalidView: ReadonlyMap<string, InvalidItemError> | undefined;

  constructor(lens: Pick<ItemLens<T>, 'check' | 'isStale'>, events: ItemListEvents) {
    this.#lens = lens;
    this.#events = events;
  }

  /** The asynchronous checks that are under way. */
  get checks(): ReadonlySet<Promise<void>> {
    return this.#checks;
  }

  get(id: string): T | undefined {
    return this.#valid.get(id);
  }

  /** The same function until an item changes. */
  items(): LazyMap<T> {
    return this.#valid.version();
  }

  /** The number of invalid items that have no valid version. */
  get leftOut(): number {
    return this.#leftOut.size;
  }

  /** The same map until an invalid item comes, changes or goes. */
  invalid(): ReadonlyMap<string, InvalidItemError> {
    this.#invalidView ??= new Map(this.#invalid);
    return this.#invalidView;
  }

  /** `content` is undefined if there is no item. `known`: the result of the check, if the caller has it. */
  update(id: string, content: Fields | 'unreadable' | undefined, known?: Checked<T>): void {
    const isStale = typeof content === 'object' && this.#lens.isStale(id, content);
    if (this.#given.get(id) === content && !isStale) return;
    this.#lastChecks.delete(id);
    if (content === undefined) {
      this.#given.delete(id);
      this.#show(id, undefined);
      return;
    }
    this.#given.set(id, content);
    const checked = content === 'unreadable' ? unreadable(id) : (known ?? this.#lens.check(id, content));
    if (!(checked instanceof Promise)) {
      this.#show(id, checked);
      return;
    }
    const check = checked.then((result) => {
      this.#checks.delete(check);
      if (this.#lastChecks.get(id) === check) this.#show(id, result);
      this.#events.checked();
    });
    this.#checks.add(check);
    this.#lastChecks.set(id, check);
  }

  #show(id: string, checked: Checked<T> | undefined): void {
    this.#lastChecks.delete(id);
    const shown = checked?.error ? checked.standIn : checked;
    if (shown === undefined) this.#valid.delete(id);
    else if (!checked?.error || !isSameOutput(shown.item, this.#valid.get(id))) this.#valid.set(id, shown.item);
    if (checked !== undefined && shown === undefined) this.#leftOut.add(id);
    else this.#leftOut.delete(id);
    this.#noteError(id, checked?.error);
  }

  /** The same invalid fields are reported once, however often they are checked. */
  #noteError(id: string, error: InvalidItemError | undefined): void {
    const known = this.#invalid.get(id);
    if (known?.message === error?.message && isSameJson(known?.fields, error?.fields)) return;
    this.#invalid.delete(id);
    this.#invalidView = undefined;
    if (error === undefined) return;
    this.#invalid.set(id, error);
    leftOutErrors.add(error);
    this.#events.invalid(error);
  }
}

const unreadable = (id: string): Checked<never> => ({
  error: new InvalidItemError(id, [
    { message: 'its value is not a JSON object, is nested too deeply, or does not decrypt', path: [] },
  ]),
});
