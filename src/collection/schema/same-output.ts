/** Compares two outputs of a schema, which may have dates, maps, instances of classes, methods and cycles. */
export function isSameOutput(one: unknown, other: unknown, compared = new Map<object, object>()): boolean {
  if (one === other || Object.is(one, other)) return true;
  if (typeof one === 'function') return typeof other === 'function';
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (compared.get(one) === other) return true;
  compared.set(one, other);
  const [members, others] = [membersOf(one), membersOf(other)];
  if (Array.isArray(one) !== Array.isArray(other) || members.size !== others.size) return false;
  return [...members].every(([name, member]) => isSameOutput(member, others.get(name), compared));
}

function membersOf(value: object): Map<string, unknown> {
  if ('toJSON' in value && typeof value.toJSON === 'function') return new Map([['', value.toJSON()]]);
  const members = Object.entries(value instanceof Map || value instanceof Set ? [...value] : value);
  return new Map(members.filter(([, member]) => member !== undefined));
}
