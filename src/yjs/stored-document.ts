/** Reads a document from the values of its keys, without a provider. */
import { Doc, getState } from 'yjs';
import type { ByteStore } from '../index.ts';
import type { DocumentValues } from '../store/extensions/document-tools.ts';
import { settleRestores } from './concurrent-restores.ts';
import { rangesOf } from './extent.ts';
import { applyAll } from './merge.ts';
import { jsonOf } from './shown-content.ts';
import { type Entry, UpdateLog } from './update-log.ts';

const refuse = (): never => {
  throw new Error('this log is only for reading');
};
const noStore: ByteStore = { get: refuse, put: refuse, delete: refuse, watchPrefix: refuse };

export function logOf(prefix: string, stored: DocumentValues, store = noStore, node = ''): UpdateLog {
  const log = new UpdateLog(store, prefix, node);
  log.take(new Map(Array.from(stored, ([key, values]) => [key, { values, dots: [], context: '' }])));
  return log;
}

/** Leaves out damaged updates, as a provider does. Of an insertion that several logs have, the first log's counts. */
export function docOf(...logs: UpdateLog[]): Doc {
  const doc = new Doc();
  const apply = (updates: readonly Uint8Array[]): void => {
    try {
      if (updates.length > 0) applyAll(doc, updates);
    } catch {
      if (updates.length > 1) for (const update of updates) apply([update]);
    }
  };
  // Yjs frees deleted content at the end of a transaction, and a restore may have to put it back.
  doc.transact((transaction) => {
    for (const log of logs) apply(log.entries().flatMap(({ updates }) => updates));
    settleRestores(transaction, logs);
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

/** All texts and values that the document shows. Undefined if some of its updates cannot be read. */
export function contentOf(prefix: string, stored: DocumentValues): string | undefined {
  const log = logOf(prefix, stored);
  const doc = docOf(log);
  return isWhole(doc, log) ? jsonOf(doc) : undefined;
}
