/** Splits a value of an item's key into its fields and its metadata, of whatever format ([COLL-10]). */
import { type Fields, fieldOf, isDeeperThan, isRecord } from '../json.ts';
import { collectionLimits } from '../limits.ts';

export const metadataName = '$tabring';
/** How many levels deeper than at the top level the metadata has a value. */
const metadataDepth = 6;
/** A text of up to this length cannot be deep enough to overflow a stack, so a tab that loads a collection does not measure it. */
const shortTextLength = 1000;

/** A field with the name of the metadata is stored with one more `$`, and so is each name that it could then be taken for. */
export const escaped = (name: string): string => (/^\$+tabring$/.test(name) ? `$${name}` : name);
const unescaped = (name: string): string => (/^\$\$+tabring$/.test(name) ? name.slice(1) : name);

export interface Sibling {
  readonly fields: Fields;
  /** Not checked yet. */
  readonly metadata: unknown;
}

/** Undefined if the text is no JSON object, or too deep. */
export function siblingIn(text: string): Sibling | undefined {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isRecord(data)) return undefined;
  if (text.length > shortTextLength && isDeeperThan(data, collectionLimits.depth + metadataDepth)) return undefined;
  const metadata = fieldOf(data, metadataName);
  if (metadata === undefined) return { fields: data, metadata };
  const { [metadataName]: _, ...stored } = data;
  if (!Object.keys(stored).some((name) => name.startsWith('$$'))) return { fields: stored, metadata };
  const members = Object.entries(stored).map(([name, value]) => [unescaped(name), value]);
  return { fields: Object.fromEntries(members), metadata };
}

/** The part of a sibling that its metadata describes. Foreign fields are in `item.fields` without entries, which keeps their order. */
export interface Described<Of> {
  readonly item: Of;
  readonly foreign: readonly (readonly [name: string, value: unknown])[];
}
