/** The content of a type as text, for searching and comparing. It needs no schema: each type of Yjs is a list and a map. */
import { ContentFormat, ContentString, ContentType, type Item } from 'yjs';

export type Type = ContentType['type'];

export function* itemsOf(type: Type): Generator<Item> {
  for (let item = type._start; item; item = item.right) yield item;
}

export const typeIn = ({ content }: Item): Type | undefined =>
  content instanceof ContentType ? content.type : undefined;

/** One text for each clock of the item. */
export function textsIn({ content }: Pick<Item, 'content'>): string[] {
  if (content instanceof ContentString) return content.getContent();
  if (content instanceof ContentType) return [`<${textOf(content.type)}>`];
  if (content instanceof ContentFormat) return [jsonOf([content.key, content.value])];
  // A subdocument is its `guid`.
  return ('doc' in content ? [Object(content.doc).guid] : content.getContent()).map((value) => jsonOf([value]));
}

/** Formatting marks come after the characters, so that they split no word. */
export function textOf(type: Type): string {
  const shown = [...itemsOf(type)].filter(({ deleted }) => !deleted);
  const list = [...shown.filter(({ countable }) => countable), ...shown.filter(({ countable }) => !countable)];
  const entries = [...type._map].flatMap(([key, item]) => (item.deleted ? [] : ` ${key}=${textsIn(item).at(-1)}`));
  return list.flatMap(textsIn).join('') + entries.sort().join('');
}

const jsonOf = (values: unknown[]): string =>
  JSON.stringify(values, (_, value) => {
    if (value instanceof Uint8Array) return Array.from(value, (byte) => String.fromCharCode(byte)).join('');
    return typeof value === 'bigint' ? `${value}n` : value;
  });
