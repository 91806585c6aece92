/** A set with `base` writes only what its user has changed ([COLL-49]). */
import type { Edit } from '../editing/edit.ts';
import { isAppend } from '../item/arrays.ts';
import { differingFields, type Fields, fieldOf, isSameJson, patched } from '../json.ts';

/** The same changes as a set of the present item. `current`: the schema's input, and `output` what the application sees of it. */
export function rebased(
  edit: Edit & { kind: 'set' },
  base: Fields,
  current: Fields,
  output: unknown,
): Edit & { kind: 'set' } {
  const shown: Fields = JSON.parse(JSON.stringify(output ?? current));
  const overtakes: string[] = [];
  const changes = differingFields(edit.fields, base).flatMap((name) => {
    const [value, old, present] = [edit.fields, base, current].map((fields) => fieldOf(fields, name));
    if (isSameJson(old, present) || isSameJson(old, fieldOf(shown, name))) return [[name, value]];
    // A form may be saved twice.
    if (value !== undefined && isSameJson(value, fieldOf(edit.earlier ?? {}, name))) return [];
    if (isAppend(old, value) && Array.isArray(present)) return [[name, [...present, value.at(-1)]]];
    // An edit wins against an unset.
    if (value === undefined) return [];
    overtakes.push(name);
    return [[name, value]];
  });
  return { ...edit, fields: patched(current, Object.fromEntries(changes)), ...(overtakes.length > 0 && { overtakes }) };
}
