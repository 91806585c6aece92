/** A document as plain text, without its formatting. Each block, list element and map entry gets a line. */
import { ContentString, type Doc, type Item, XmlElement } from 'yjs';
import { entriesOf, listOf, rootsOf, type Type, typeIn } from './shown-content.ts';

/** If the document has several shared types, each follows its name. */
export function plainTextOf(doc: Doc): string {
  const roots = rootsOf(doc);
  return roots.map(([name, type]) => (roots.length > 1 ? `${name}:\n` : '') + textOf(type)).join('\n\n');
}

function textOf(type: Type): string {
  const list = listOf(type).map(partOf).join('');
  // The attributes of an element with children are only its style.
  const entries = type instanceof XmlElement && list !== '' ? [] : entriesOf(type);
  const lines = [list, ...entries.map(([key, item]) => `${key}: ${partOf(item)}`)];
  return lines.flatMap((line) => line.replace(/\n$/, '') || []).join('\n');
}

function partOf(item: Item): string {
  const type = typeIn(item);
  if (type) return `${textOf(type)}\n`;
  const { content } = item;
  if (content instanceof ContentString) return content.str;
  if ('doc' in content) return '(subdocument)\n';
  return content
    .getContent()
    .map((value) => `${JSON.stringify(value, readable)}\n`)
    .join('');
}

function readable(_: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return `(${value.length} bytes)`;
  return typeof value === 'bigint' ? `${value}n` : value;
}
