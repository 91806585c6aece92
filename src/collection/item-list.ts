/** The items as the application sees them: checked by the schema, and sorted. The invariant: an item is checked once for each change. */
import { leftOutErrors } from './console-report.ts';
import { InvalidItemError } from './errors.ts';
import { compareTexts, type Fields } from './json.ts';
import type { Checked, ItemSchema } from './schema.ts';

export interface ItemListEvents {
  invalid(error: InvalidItemError): void;
  /** An asynchronous check has ended. */
  checked(): void;
}

export class ItemList<T> {
  readonly #schema: Pick<ItemSchema<T>, 'check'>;
  readonly #events: ItemListEvents;
  /** The latest content of each key. Its check may be under way: the item shows as it was until then. */
  readonly #given = new Map<string, Fields | 'unreadable'>();
  readonly #checks = new Set<Promise<void>>();
  #valid = new Map<string, T>();
  readonly #invalid = new Map<string, InvalidItemError>();
  /** Whether `#valid` is in the order of its ids. A change of an item keeps its place. */
  #isSorted = true;
  #itemsView: ReadonlyMap<string, T> | undefined;
  #invalidView: ReadonlyMap<string, InvalidItemError> | undefined;

  constructor(schema: Pick<ItemSchema<T>, 'check'>, events: ItemListEvents) {
    this.#schema = schema;
    this.#events = events;
  }

  /** The asynchronous checks that are under way. */
  get checks(): ReadonlySet<Promise<void>> {
    return this.#checks;
  }

  get(id: string): T | undefined {
    return this.#valid.get(id);
  }

  /** The same map until an item changes. */
  items(): ReadonlyMap<string, T> {
    // A list that is nearly sorted takes linear time.
    if (!this.#isSorted) this.#valid = new Map([...this.#valid].sort((one, other) => compareTexts(one[0], other[0])));
    this.#isSorted = true;
    this.#itemsView ??= new Map(this.#valid);
    return this.#itemsView;
  }

  /** The same map until an invalid item comes, changes or goes. */
  invalid(): ReadonlyMap<string, InvalidItemError> {
    this.#invalidView ??= new Map(this.#invalid);
    return this.#invalidView;
  }

  /** `content` is undefined if there is no item. `known`: the result of the check, if the caller has it. */
  update(id: string, content: Fields | 'unreadable' | undefined, known?: Checked<T>): void {
    if (this.#given.get(id) === content) return;
    if (content === undefined) {
      this.#given.delete(id);
      this.#show(id, undefined);
      return;
    }
    this.#given.set(id, content);
    const checked = content === 'unreadable' ? unreadable(id) : (known ?? this.#schema.check(id, content));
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
      if (!this.#valid.has(id)) this.#isSorted = false;
      this.#valid.set(id, checked.item);
      this.#itemsView = undefined;
      return;
    }
    if (this.#valid.delete(id)) this.#itemsView = undefined;
    if (checked === undefined) return;
    this.#invalid.set(id, checked.error);
    this.#invalidView = undefined;
    leftOutErrors.add(checked.error);
    this.#events.invalid(checked.error);
  }
}

const unreadable = (id: string): Checked<never> => ({
  error: new InvalidItemError(id, [{ message: 'its value is no JSON object, or is nested too deeply', path: [] }]),
});
