/** The items in which a value of this device has lost against a concurrent write. */
import { titleOf } from '../../src/backup/restore/labels.ts';
import type { FieldChoice, ItemConflict } from '../../src/store/extensions/open-collection.ts';
import type { BadgeElement } from './api.ts';

export interface LostField {
  readonly field: string;
  readonly label: string;
  /** This device's latest value that has lost. */
  readonly own: unknown;
  readonly winner: unknown;
  /** This device's earlier values that have lost. A choice drops them, so the user must see them. */
  readonly others: readonly unknown[];
}

/** The fields of one item share a choice, since one edit often writes several, such as `x` and `y`. */
export interface LostEdit {
  readonly key: string;
  readonly title: string | undefined;
  readonly fields: readonly LostField[];
  keep(choices: readonly FieldChoice[]): Promise<unknown>;
}

export type Choice = 'own' | 'winner';

const keyOf = ({ collection, id }: ItemConflict): string => collection.prefix + id;

export function lostEditsOf(conflicts: readonly ItemConflict[], labelField: BadgeElement['labelField']): LostEdit[] {
  const edits = new Map<string, LostEdit>();
  for (const conflict of conflicts) {
    const { collection, id, field, winner, losers } = conflict;
    const key = keyOf(conflict);
    const [own, ...earlier] = losers.filter(({ isOwn }) => isOwn);
    const label = own && (labelField?.(field, key) ?? field);
    if (!own || !label) continue;
    const others = earlier.map(({ value }) => value);
    const keep: LostEdit['keep'] = (choices) => collection.keep(id, choices);
    const edit = edits.get(key) ?? { key, title: titleOf(collection.input(id) ?? {}), fields: [], keep };
    edits.set(key, { ...edit, fields: [...edit.fields, { field, label, own: own.value, winner, others }] });
  }
  return [...edits.values()];
}

export const choose = (edits: readonly LostEdit[], choice: Choice): Promise<unknown> =>
  Promise.all(
    edits.map(({ fields, keep }) =>
      keep(fields.map((lost) => ({ field: lost.field, value: lost[choice], drops: [lost.own, ...lost.others] }))),
    ),
  );
