/** In UTF-16 units, as a field's `maxlength` counts. A room's name is thus a small value, which IndexedDB has in the record of its key. */
export const longestName = 60;

export const isName = (name: unknown): name is string => typeof name === 'string' && name.length <= longestName;

export function checkName(name: unknown): void {
  if (!isName(name)) throw new TypeError(`set: a name must be text of at most ${longestName} characters`);
}
