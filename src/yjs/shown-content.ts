/** The content that a document shows, without its history. It needs no schema: each type of Yjs is a list and a map. */
import { ContentFormat, ContentString, ContentType, type Doc, type Item, Text, XmlElement } from 'yjs';
import { restoresName } from './restores/notes.ts';

export type Type = ContentType['type'];

export const typeIn = ({ content }: Item): Type | undefined =>
  content instanceof ContentType ? content.type : undefined;

export function listOf(type: Type): Item[] {
  const items: Item[] = [];
  for (let item = type._start; item; item = item.right) if (!item.deleted) items.push(item);
  return items;
}

const byKey = <T>(map: ReadonlyMap<string, T>): [string, T][] => [...map].sort(([a], [b]) => (a < b ? -1 : 1));

export const entriesOf = (type: Type): [string, Item][] => byKey(type._map).filter(([, item]) => !item.deleted);

export const rootsOf = (doc: Doc): [string, Type][] =>
  byKey(doc.share).filter(([name, type]) => name !== restoresName && listOf(type).length + entriesOf(type).length > 0);

/** Equal for documents that show the same. No formatting splits a word in it, so it can be searched. */
export const jsonOf = (doc: Doc): string => stringify(rootsOf(doc).map(([name, type]) => [name, dataOf(type)]));

function dataOf(type: Type): unknown {
  const [values, formats, attributes] = [[] as unknown[], [[0, '[]']], new Map<string, unknown>()];
  let text = '';
  for (const item of listOf(type)) {
    const { content } = item;
    if (content instanceof ContentFormat) {
      attributes.set(content.key, content.value);
      continue;
    }
    const format = stringify(byKey(attributes).filter(([, value]) => value !== null));
    if (format !== formats.at(-1)?.[1]) formats.push([text.length + values.length, format]);
    if (content instanceof ContentString) text += content.str;
    else for (const value of valuesIn(item)) values.push([text.length, value]);
  }
  const entries = entriesOf(type).map(([key, item]) => [key, valuesIn(item).at(-1)]);
  return [type instanceof XmlElement ? type.nodeName : '', text, values, formats, entries];
}

function valuesIn({ content }: Item): unknown[] {
  if (content instanceof ContentType) return [dataOf(content.type)];
  // A subdocument is its `guid`.
  return 'doc' in content ? [Object(content.doc).guid] : content.getContent();
}

const stringify = (data: unknown): string =>
  JSON.stringify(data, (_, value) => {
    if (value instanceof Uint8Array) return Array.from(value, (byte) => String.fromCharCode(byte)).join('');
    return typeof value === 'bigint' ? `${value}n` : value;
  });

/** The characters of all texts, with a space around each nested type. */
export function wordsOf(type: Type): string {
  const wordsIn = ({ content }: Item): string => {
    if (content instanceof ContentType) return ` ${wordsOf(content.type)} `;
    return content instanceof ContentString ? content.str : '';
  };
  return [...listOf(type), ...entriesOf(type).map(([, item]) => item)].map(wordsIn).join('');
}

/** An editor leaves a line break or an empty paragraph in a document that the user has cleared. */
export const isBlank = (doc: Doc): boolean => rootsOf(doc).every(([, type]) => isBlankType(type));

function isBlankType(type: Type): boolean {
  // The attributes of a text block are only its style. Those of a leaf, such as an image, are its content.
  const isParagraph = type instanceof XmlElement && /^(p|paragraph|h\d?|heading)$/.test(type.nodeName);
  const isTextBlock = isParagraph || type instanceof Text || type._start !== null;
  return listOf(type).every(isBlankItem) && (isTextBlock || entriesOf(type).every(([, item]) => isBlankItem(item)));
}

function isBlankItem({ content }: Item): boolean {
  if (content instanceof ContentType) return isBlankType(content.type);
  return content instanceof ContentString ? content.str.trim() === '' : content instanceof ContentFormat;
}
