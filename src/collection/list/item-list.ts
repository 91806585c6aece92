/** The items as the application sees them: checked by the schema, and sorted. The invariant: an item is checked once for each change. */

import { InvalidItemError } from '../errors.ts';
import type { Fields } from '../json.ts';
import type { ItemLens } from '../schema/item-lens.ts';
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
  readonly #valid = new SortedItems<T>();
  readonly #invalid = new Map<string, InvalidItemError>();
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

  /** The same map until an invalid item comes, changes or goes. */
  invalid(): ReadonlyMap<string, InvalidItemError> {
    this.#invalidView ??= new Map(this.#invalid);
    return this.#invalidView;
  }

  /** `content` is undefined if there is no item. `known`: the result of the check, if the caller has it. */
  update(id: string, content: Fields | 'unreadable' | undefined, known?: Checked<T>): void {
    const isStale = typeof content === 'object' && this.#lens.isStale(id, content);
    if (this.#given.get(id) === content && !isStale) return;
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
      if (this.#given.get(id) === content) this.#show(id, result);
      this.#events.checked();
    });
    this.#checks.add(check);
  }

  #show(id: string, checked: Checked<T> | undefined): void {
    if (this.#invalid.delete(id)) this.#invalidView = undefined;
    if (checked !== undefined && checked.error === undefined) {
      this.#valid.set(id, checked.item);
      return;
    }
    this.#valid.delete(id);
    if (checked === undefined) return;
    this.#invalid.set(id, checked.error);
    this.#invalidView = undefined;
    leftOutErrors.add(checked.error);
    this.#events.invalid(checked.error);
  }
}

const unreadable = (id: string): Checked<never> => ({
  error: new InvalidItemError(id, [
    { message: 'its value is no JSON object, is nested too deeply, or does not decrypt', path: [] },
  ]),
});
