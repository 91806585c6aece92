/**
 * To list and remove what was added since a backup, added.ts must treat the room's items, files and documents alike. This file reads each as a
 * `RoomThing`: its entry for the preview, its content, and a function that removes it. That function deletes an item or a file as their own APIs
 * would, and restores a document to empty.
 */
import { isCommandKey } from '../../api/command-keys.ts';
import { ItemWriter } from '../../collection/editing/item-writer.ts';
import { readFields } from '../../collection/item/item-format.ts';
import type { Fields } from '../../collection/json.ts';
import { utf8Of } from '../../core/basics/utf8.ts';
import { allFiles, allRecords, fileOf } from '../../core/file-keys.ts';
import { randomId } from '../../runtime/random-id.ts';
import { documentNameOf, documentOf, documentTools } from '../../store/extensions/document-tools.ts';
import { hasUpdates } from '../room-file/document-parts.ts';
import { standingRecord } from '../room-file/imported-files.ts';
import { checksumOf, nameOf } from '../room-file/record.ts';
import type { AddedEntry } from './api.ts';
import { valuesInRoom } from './documents.ts';
import { isDeleted, isMinVersion, textsOf } from './items.ts';
import { shortened, titleOf } from './labels.ts';
import { type Run, read, Unrestorable } from './run.ts';

export type Thing = Pick<AddedEntry, 'kind' | 'key'>;

export interface RoomThing {
  readonly entry: AddedEntry;
  /** As text; undefined if it cannot be read. */
  readonly content: string | undefined;
  readonly fields?: Fields;
  /** True for a document that shows nothing. It may still have conflicts, which use files. */
  isEmpty?(): boolean;
  remove(): Promise<unknown>;
}

/** The item, file or document to which a key belongs. Undefined for chunks and markers, which alone do not show that one exists. */
export function thingAt(key: string): Thing | undefined {
  const prefix = documentOf(key);
  if (prefix !== undefined) return hasUpdates(key) ? { kind: 'document', key: prefix } : undefined;
  if (!key.startsWith(allFiles)) return isMinVersion(key) || isCommandKey(key) ? undefined : { kind: 'item', key };
  return key.startsWith(allRecords) && !fileOf(key)?.includes('/') ? { kind: 'file', key } : undefined;
}

export const isGone = (kind: Thing['kind'], values: Uint8Array[]): boolean =>
  values.length === 0 ||
  (kind === 'item' && isDeleted(textsOf(values))) ||
  (kind === 'file' && standingRecord(values).state !== 'whole');

/** Undefined if the room does not have the item or the file. */
export async function readThing(run: Run, { kind, key }: Thing): Promise<RoomThing | undefined> {
  if (kind === 'document') return readDocument(run, key);
  const { store, signal } = run;
  const { values, context } = await read(run, key);
  if (values && isGone(kind, values)) return undefined;
  const replaceBy = (text: string | undefined) =>
    text === undefined
      ? store.delete(key, { context, signal })
      : store.bytes.put(key, utf8Of(text), { context, signal });
  if (kind === 'file') {
    const name = String(standingRecord(values ?? []).name || fileOf(key));
    // A file never changes, so it needs no checksum. Tabs free the chunks when they see this record ([BLOB-4]).
    const remove = () => replaceBy(JSON.stringify({ state: 'deleted' }));
    return { entry: { kind, key, name, files: [], checksum: '' }, content: '', remove };
  }
  const texts = textsOf(values ?? []);
  const fields = readFields(texts) ?? {};
  return {
    entry: {
      kind,
      key,
      name: titleOf(fields) ?? key,
      files: [],
      checksum: values ? checksumOf(values) : nameOf(context),
    },
    content: values && [key, ...texts].join(' '),
    fields,
    // A seeded item leaves a tombstone ([COLL-14]).
    remove: () => replaceBy(new ItemWriter(key, randomId()).write(texts, [{ kind: 'delete' }], Date.now()).text),
  };
}

async function readDocument(run: Run, key: string): Promise<RoomThing> {
  const [tools, name] = [documentTools(), documentNameOf(key)];
  const values = await valuesInRoom(key, run);
  await tools?.prepare(key, values);
  const content = tools?.contentOf(key, values);
  const excerpt = shortened(tools?.textOf(key, values) ?? '');
  const checksum = content === undefined ? checksumOf([...values.values()].flat()) : nameOf(content);
  const compareWithEmpty = () => tools?.compare(key, new Map(), values);
  return {
    entry: { kind: 'document', key, name, excerpt, files: [], checksum },
    content,
    isEmpty: () => compareWithEmpty()?.state === 'present',
    // Restores the document to empty: open editors then show that, and a concurrent edit becomes a conflict. A deletion would do neither.
    async remove() {
      const restore = compareWithEmpty();
      if (!restore) throw new Unrestorable('needs-yjs', "only Yjs can remove a document: import 'tabring/yjs'");
      await restore.write(run.store.bytes, run.store.view().self.id);
    },
  };
}
