/**
 * Keeps what the user types into a form control that is bound to an item. A schema may trim the text, refuse it, or take time,
 * and the page would then reset the control. So this tab shows the typed value until the control loses the focus, or until another edit
 * changes the field. The invariant: the value is only shown. The stored item has passed the schema.
 */
import type { Edit } from '../editing/edit.ts';
import { type Fields, fieldOf, frozen, isRecord, isSameJson } from '../json.ts';
import { isSameOutput } from '../schema/same-output.ts';
import { listenToPage } from '../surroundings.ts';
import { type LazyMap, lazyMap } from './sorted-items.ts';

interface Control {
  readonly value: string;
  readonly isConnected: boolean;
}

interface Typing {
  readonly control: Control;
  readonly id: string;
  readonly field: string;
  /** The field as the last keystroke has given it, and the control's text then. */
  given: unknown;
  text: string;
  /** The field in the model after the last keystroke. The list may still be checking it. */
  written: unknown;
}

export class TypedField<T> {
  readonly #listed: (id: string) => T | undefined;
  readonly #inputs: ReadonlyMap<string, Fields>;
  #input: { readonly event: Event; readonly control: Control } | undefined;
  #typing: Typing | undefined;
  #item: { readonly of: T | undefined; readonly shown: T | undefined } | undefined;
  #items: { readonly of: LazyMap<T>; readonly item: T; readonly shown: LazyMap<T> } | undefined;

  /** `listed`: an item as the schema gives it. `inputs`: the items before the schema. `ended` is called when the user has left the control. */
  constructor(
    listed: (id: string) => T | undefined,
    inputs: ReadonlyMap<string, Fields>,
    signal: AbortSignal,
    ended: () => void,
  ) {
    this.#listed = listed;
    this.#inputs = inputs;
    const end = (): void => {
      if (this.#typing !== undefined) ended();
      this.end();
    };
    listenToPage('input', signal, (event) => {
      const control = Object(event.composedPath()[0]);
      const isTyped = typeof control.value === 'string' && !/^(checkbox|radio|select)/.test(control.type);
      this.#input = isTyped ? { event, control } : undefined;
    });
    listenToPage('focusout', signal, end);
    // A control that the page removes, as at Enter or Escape, gets no `focusout`.
    listenToPage('keyup', signal, () => this.#typing?.control.isConnected || end());
  }

  /** Call it when the application makes an edit. For a keystroke, returns an object that stays the same while the user types on. */
  note(id: string, edit: Edit): object | undefined {
    const control = this.#input?.event.eventPhase ? this.#input.control : undefined;
    if (control === undefined || !('fields' in edit)) return undefined;
    const last = this.#typing?.control === control && this.#typing.id === id ? this.#typing : undefined;
    const shown = Object(this.get(id));
    const [field, given] =
      Object.entries(edit.fields).find(
        ([name, value]) => hasText(value, control.value) && !isSameOutput(value, fieldOf(shown, name)),
      ) ?? [];
    if (field === undefined) return undefined;
    const keystroke = { given, text: control.value, written: this.#writtenField(id, field) };
    this.#typing = Object.assign(last?.field === field ? last : { control, id, field }, keystroke);
    this.#item = undefined;
    return this.#typing;
  }

  /** Call it when the model has the edit for which `note` has returned `typing`. */
  applied(typing: object | undefined): void {
    const own = this.#typing;
    if (own && own === typing) own.written = this.#writtenField(own.id, own.field);
  }

  end(): void {
    this.#typing = undefined;
  }

  get(id: string): T | undefined {
    const item = this.#listed(id);
    const typing = this.#typing;
    if (typing?.id !== id) return item;
    if (this.#item === undefined || this.#item.of !== item)
      this.#item = { of: item, shown: this.#overlaid(item, typing) };
    return this.#item.shown;
  }

  /** `items`: the list as it is now. Returns the same function until an item changes. */
  over(items: LazyMap<T>): LazyMap<T> {
    const id = this.#typing?.id;
    const item = id === undefined ? undefined : this.get(id);
    if (id === undefined || item === undefined || item === this.#listed(id)) return items;
    if (this.#items?.of !== items || this.#items.item !== item)
      this.#items = { of: items, item, shown: lazyMap(() => new Map(items()).set(id, item)) };
    return this.#items.shown;
  }

  #overlaid(item: T | undefined, { id, field, given, text, written }: Typing): T | undefined {
    if (isSameJson(written, this.#writtenField(id, field)))
      return frozen(withText(item, { [field]: given }, text)) as T;
    this.end();
    return item;
  }

  #writtenField(id: string, field: string): unknown {
    return fieldOf(this.#inputs.get(id) ?? {}, field);
  }
}

const isText = (value: unknown, text: string): boolean => value === text || value === Number(text);

const hasText = (value: unknown, text: string): boolean =>
  typeof value === 'object' && value !== null
    ? Object.values(value).some((member) => hasText(member, text))
    : isText(value, text);

/** `shown` with the typed value where `given` has it, if it has that type there. It is `shown` itself if nothing differs. */
function withText(shown: unknown, given: unknown, text: string): unknown {
  if (isText(given, text)) return typeof (shown ?? given) === typeof given ? given : shown;
  const isPlain = Array.isArray(shown) || (isRecord(shown) && Object.getPrototypeOf(shown) === Object.prototype);
  if (!isPlain || typeof given !== 'object' || given === null) return shown;
  const changes = Object.entries(given).flatMap(([name, member]) => {
    const old = fieldOf(Object(shown), name);
    const value = withText(old, member, text);
    return value === old ? [] : [[name, value] as const];
  });
  if (changes.length === 0) return shown;
  const changed = { ...shown, ...Object.fromEntries(changes) };
  return Array.isArray(shown) ? Object.values(changed) : changed;
}
