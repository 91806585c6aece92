/**
 * What the lists of an everyday room must show. No absence and no loss of another device's storage excuses a violation.
 * - `same-list`: tabs that have been open together for a few seconds show the same list.
 * - `shown-lost`: an edit that was shown goes only if a later edit or a delete had seen it.
 * - `came-back`: a title that was seen to go never shows again.
 * - `counter`: the counter is the number of the increments that have reached its tab.
 */
import { counterId, type ListEdit, type Report, type ShownItem, type ShownList, withPasts } from './list.ts';

type Value = Pick<ShownItem, 'value'>;
type Values = { readonly by: string; readonly items: ReadonlyMap<string, Value> };

const describe = (item: Value | undefined): string => (item === undefined ? 'missing' : `${item.value}`);

export function checkSameList(one: Values, other: Values, report: Report): void {
  const ids = [...new Set([...one.items.keys(), ...other.items.keys()])];
  const differing = ids.filter((id) => one.items.get(id)?.value !== other.items.get(id)?.value);
  const [id] = differing;
  if (id === undefined) return;
  const example = `${id} is ${describe(one.items.get(id))} on ${one.by}, and ${describe(other.items.get(id))} on ${other.by}`;
  report('same-list', `two open tabs still differ in ${differing.length} of ${ids.length} items: ${example}`);
}

export function checkCounter({ by, items }: ShownList, report: Report): void {
  const counter = items.get(counterId);
  if (counter === undefined) return;
  const increments = [...withPasts(counter.edits)].filter(({ kind }) => kind === 'increment').length;
  if (counter.value !== increments)
    report('counter', `the counter is ${counter.value} on ${by}, which has received ${increments} increments`);
}

/** The edits that a node, a device or the keeper has had, and those that it has seen go. Later lists must not fall behind. */
export class Witness {
  readonly #name: string;
  readonly #shown = new Set<ListEdit>();
  readonly #gone = new Set<ListEdit>();

  constructor(name: string) {
    this.#name = name;
  }

  saw({ items, editing }: ShownList): void {
    for (const edit of this.#shown)
      if (!editing.has(edit.id) && !items.get(edit.id)?.edits.includes(edit)) this.#sawGo(edit);
    for (const { edits } of items.values()) for (const edit of edits) this.#sawCome(edit);
  }

  /** Adds what another witness has seen. */
  learn(other: Witness): void {
    for (const edit of other.#gone) this.#sawGo(edit);
    for (const edit of other.#shown) this.#sawCome(edit);
  }

  check({ by, items, editing }: ShownList, report: Report): void {
    for (const edit of this.#shown) {
      const item = items.get(edit.id);
      if (edit.isDeleted || editing.has(edit.id)) continue;
      if (item?.edits.some((shown) => shown === edit || shown.past.has(edit))) continue;
      const had = `${this.#name} had ${edit.name}, which no tab has deleted`;
      report('shown-lost', `${edit.id} is ${describe(item)} on ${by}, but ${had}`);
    }
    for (const [id, { edits }] of items) {
      const back = id === counterId ? undefined : edits.find((edit) => this.#gone.has(edit));
      if (back === undefined) continue;
      const fate = back.isDeleted ? 'deleted' : 'replaced';
      report('came-back', `${id} has ${back.name} on ${by}, but ${this.#name} had seen it ${fate}`);
    }
  }

  #sawCome(edit: ListEdit): void {
    if (this.#shown.has(edit) || this.#gone.has(edit)) return;
    this.#shown.add(edit);
    for (const earlier of edit.past) this.#sawGo(earlier);
  }

  #sawGo(edit: ListEdit): void {
    this.#shown.delete(edit);
    this.#gone.add(edit);
  }
}
