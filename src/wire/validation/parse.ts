/** Checks what comes from a peer or a disk. Junk has as many issues as items, so a check ends at the first one. */
import * as v from './valibot.ts';

/** Undefined if the data does not fit the schema. */
export function parse<Schema extends v.GenericSchema>(
  schema: Schema,
  data: unknown,
): v.InferOutput<Schema> | undefined {
  const result = v.safeParse(schema, data, { abortEarly: true, abortPipeEarly: true });
  return result.success ? result.output : undefined;
}

/** Undefined if the text is no JSON, or does not fit the schema. */
export function parseJson<Schema extends v.GenericSchema>(
  schema: Schema,
  text: string,
): v.InferOutput<Schema> | undefined {
  try {
    return parse(schema, JSON.parse(text));
  } catch {
    return undefined;
  }
}
