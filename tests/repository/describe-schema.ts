/**
 * Describes a valibot schema as plain data: types, keys, literals and bounds. If two descriptions are equal, the
 * schemas accept the same values, except for differences in their functions. Invariant: no part of a schema is skipped;
 * an unknown part is an error.
 */

/** Parts that do not affect which values are accepted. */
const silent = new Set(['kind', 'reference', 'expects', 'async', 'message', 'standard', '~run', '~standard']);
const telling = new Set([
  'type',
  'entries',
  'item',
  'items',
  'options',
  'key',
  'literal',
  'wrapped',
  'default',
  'requirement',
  'operation',
]);

export function describeSchema(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(describeSchema);
  if (schema instanceof RegExp) return String(schema);
  if (typeof schema === 'function') return 'function';
  if (typeof schema !== 'object' || schema === null) return schema;
  // A message may have a field `kind`, too, but that is a schema.
  if (!('kind' in schema) || typeof schema.kind !== 'string') return inOrder(Object.entries(schema));
  const told = Object.entries(schema).filter(([name]) => !silent.has(name));
  // The first part of a pipe is the schema itself.
  if ('pipe' in schema && Array.isArray(schema.pipe)) return { pipe: schema.pipe.map(describeSchema) };
  const parts = told.map(([name, part]): [string, unknown] => {
    if (name === 'class' && typeof part === 'function') return [name, part.name];
    if (!telling.has(name)) throw new Error(`how is ${name} of a schema to be described?`);
    return [name, part];
  });
  return inOrder(parts);
}

/** The order of keys does not matter. */
function inOrder(parts: readonly (readonly [string, unknown])[]): unknown {
  const sorted = parts.toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(sorted.map(([name, part]) => [name, describeSchema(part)]));
}
