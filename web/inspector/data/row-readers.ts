/** Turns stored keys into the rows of documents, of files, and of any other prefix. */
import { isMarker } from '../../../src/collection/item/markers.ts';
import { isRecord } from '../../../src/collection/json.ts';
import { allRecords } from '../../../src/core/file-keys.ts';
import { allDocuments, documentNameOf, documentTools } from '../../../src/store/extensions/document-tools.ts';
import { recordIn } from '../../../src/store/extensions/file-record.ts';
import { documentIn } from '../../ring/key-groups.ts';
import { decoded, mergedItem } from '../../words/value-text.ts';
import type { RowReader, StoredKeys } from './source.ts';

const valuesOf = (stored: StoredKeys) => new Map(Array.from(stored, ([key, { values }]) => [key, values]));

const documents: RowReader = {
  rowKeyOf: (key) => documentIn(key) ?? key,
  prepare: (key, stored) => documentTools()?.prepare(key, valuesOf(stored)),
  read(key, stored) {
    // A deleted document leaves only a marker.
    if (key !== documentIn(key) || [...stored.keys()].every((each) => each.startsWith(`${key}deleted-`)))
      return undefined;
    const values = valuesOf(stored);
    const text = documentTools()?.textOf(key, values) ?? '(The text appears if the page imports tabring/yjs.)';
    const bytes = [...values.values()].flat().reduce((sum, { length }) => sum + length, 0);
    return { key, id: documentNameOf(key), fields: { text, bytes } };
  },
};

const files: RowReader = {
  rowKeyOf: (key) => key,
  read(key, stored) {
    const record = recordIn(stored.get(key)?.values ?? []);
    if (record === undefined || record.state === 'deleted') return undefined;
    const { name, type, size, state, time } = record;
    const id = key.slice(allRecords.length);
    return { key, id, fields: { file: { id, name, type, size }, type, bytes: size, state, added: new Date(time) } };
  },
};

/** Plain keys, or the items of a collection that this page has not opened. */
const keysOf = (prefix: string): RowReader => ({
  rowKeyOf: (key) => key,
  read(key, stored) {
    const { values: all = [], error } = stored.get(key) ?? {};
    const values = all.map(decoded).filter((value) => !(Array.isArray(value) && isMarker(JSON.stringify(value))));
    if (values.length === 0 && !error) return undefined;
    return {
      key,
      id: key.slice(prefix.length),
      fields: mergedItem(values) ?? plainFields(values),
      ...(error && { problem: error.message }),
    };
  },
});

function plainFields(values: readonly unknown[]) {
  const [value] = values;
  if (values.length !== 1) return { siblings: values };
  return isRecord(value) && !(value instanceof Uint8Array) ? value : { value };
}

export function readerOf(prefix: string): RowReader {
  if (prefix === allDocuments) return documents;
  return prefix === allRecords ? files : keysOf(prefix);
}
