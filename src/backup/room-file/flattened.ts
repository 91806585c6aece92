/**
 * Finds an item that a program has flattened. PowerShell's ConvertTo-Json, for one, turns whatever lies deeper than two levels
 * into text. The item's nested fields are then lost too, and the line would be imported as an edit.
 */
import { isRecord, type KeyLine } from './record.ts';

/** Throws a TypeError if a value of a changed line has an item's metadata in another form than an export has it. */
export function checkNotFlattened({ values }: KeyLine): void {
  if (values.some(isFlattened))
    throw new TypeError(
      'a program has flattened its "$tabring", and perhaps other nested fields: edit the original file with a program that keeps them, such as ConvertTo-Json with -Depth 100',
    );
}

function isFlattened(bytes: Uint8Array): boolean {
  const metadata = metadataIn(new TextDecoder().decode(bytes));
  if (metadata === undefined) return false;
  if (!isRecord(metadata)) return true;
  // Each entry of `fields` is a list, so they lie deepest.
  const { fields = [] } = metadata;
  return !Array.isArray(fields) || !fields.every(Array.isArray);
}

function metadataIn(text: string): unknown {
  try {
    return text.includes('"$tabring"') ? JSON.parse(text).$tabring : undefined;
  } catch {
    return undefined;
  }
}
