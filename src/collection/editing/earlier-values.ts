/** The values that an edit continues: those that this tab has written in the same gesture, or has saved from the same base ([COLL-6]). */
import { differingFields, type Fields, isSameJson, picked } from '../json.ts';
import type { Edit } from './edit.ts';

/** A base, or the number of a gesture. */
type Source = Fields | number | undefined;

export class EarlierValues {
  readonly #byId = new Map<string, { readonly source: Source; readonly fields: Fields }>();

  of(id: string, source: Source): Fields | undefined {
    const earlier = this.#byId.get(id);
    return isSameJson(earlier?.source, source) ? earlier?.fields : undefined;
  }

  /** Call it when the edit shows. */
  note(id: string, source: Source, edit: Edit): void {
    if (source === undefined || !('fields' in edit)) return;
    const written = picked(edit.fields, differingFields(edit.fields, edit.base ?? {}));
    this.#byId.set(id, { source, fields: { ...this.of(id, source), ...written } });
  }

  /** Call it when an edit of the item fails, or is taken back. */
  forget(id: string): void {
    this.#byId.delete(id);
  }
}
