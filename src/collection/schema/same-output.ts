/** Compares two outputs of a schema, which may have dates, maps, instances of classes, methods and cycles. */
export const isSameOutput = (one: unknown, other: unknown): boolean => isEqual(one, other, false, new Map());

/** Like `isSameOutput`, but objects must also have their members in the same order. */
export const isIdenticalOutput = (one: unknown, other: unknown): boolean => isEqual(one, other, true, new Map());

function isEqual(one: unknown, other: unknown, isOrdered: boolean, compared: Map<object, object>): boolean {
  if (one === other || Object.is(one, other)) return true;
  if (typeof one === 'function') return typeof other === 'function';
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  if (Array.isArray(one) && Array.isArray(other) && one.length !== other.length) return false;
  if (compared.get(one) === other) return true;
  compared.set(one, other);
  if (Array.isArray(one) && Array.isArray(other))
    return one.every((element, at) => isEqual(element, other[at], isOrdered, compared));
  const [members, others] = [membersOf(one), membersOf(other)];
  if (members.size !== others.size) return false;
  const names = [...others.keys()];
  return [...members].every(
    ([name, member], at) =>
      (!isOrdered || name === names[at]) && isEqual(member, others.get(name), isOrdered, compared),
  );
}

function membersOf(value: object): Map<string, unknown> {
  if ('toJSON' in value && typeof value.toJSON === 'function') return new Map([['', value.toJSON()]]);
  const members = Object.entries(value instanceof Map || value instanceof Set ? [...value] : value);
  return new Map(members.filter(([, member]) => member !== undefined));
}
