/** Reads a document from the values of its keys, without a provider. */
import { Doc, getState } from 'yjs';
import type { ByteStore } from '../index.ts';
import type { DocumentValues } from '../store/extensions/document-tools.ts';
import { rangesOf } from './extent.ts';
import { applyReadable } from './merge.ts';
import { migrationOf } from './migration/on-demand.ts';
import { dropBeatenCopies } from './restores/rivals.ts';
import { type Entry, UpdateLog } from './update-log.ts';

const refuse = (): never => {
  throw new Error('this log is read-only');
};
const noStore: ByteStore = { get: refuse, put: refuse, delete: refuse, watchPrefix: refuse };

export function logOf(prefix: string, stored: DocumentValues, store = noStore, node = ''): UpdateLog {
  const log = new UpdateLog(store, prefix, node);
  log.take(new Map(Array.from(stored, ([key, values]) => [key, { values, dots: [], context: '' }])));
  return log;
}

/** The document as a provider shows it. */
export function docOf(updates: readonly Uint8Array[]): Doc {
  const doc = new Doc();
  doc.transact((transaction) => {
    applyReadable(doc, [...updates, ...migrationOf(updates)]);
    dropBeatenCopies(transaction);
  });
  return doc;
}

/** Whether the document has all insertions of the log's present generation. */
export function isWhole(doc: Doc, log: UpdateLog): boolean {
  const isRead = (entry: Entry): boolean =>
    entry.extent() !== undefined &&
    rangesOf(entry.extent() ?? {}, '+').every(([client, ranges]) =>
      ranges.every(([, to]) => to <= getState(doc.store, client)),
    );
  return log.entries().every((entry) => log.isEarlier(entry) || isRead(entry));
}
