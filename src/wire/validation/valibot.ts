/**
 * valibot, as code that runs in a page imports it. Its object schemas loop with `for…in`, and so take a
 * method that a script has added to `Object.prototype` for a field. These schemas give it objects without a prototype.
 * Any further kind of object schema needs such a wrapper before it is used.
 */
import * as v from 'valibot';

// biome-ignore lint/performance/noBarrelFile lint/performance/noReExportAll: this module stands in for the library, so no schema can miss it.
export * from 'valibot';

const withoutPrototype = <T extends object>(fields: T): T => Object.assign(Object.create(null), fields);

export const object = <const Entries extends v.ObjectEntries>(entries: Entries): v.ObjectSchema<Entries, undefined> =>
  v.object(withoutPrototype(entries));

/** This schema also loops over its input, to find unknown fields. */
export function strictObject<const Entries extends v.ObjectEntries>(
  entries: Entries,
): v.StrictObjectSchema<Entries, undefined> {
  const schema = v.strictObject(withoutPrototype(entries));
  return {
    ...schema,
    '~run'(dataset, config) {
      if (typeof dataset.value === 'object' && dataset.value !== null) dataset.value = withoutPrototype(dataset.value);
      return schema['~run'](dataset, config);
    },
  };
}
