/** The work on Yjs documents that restores, files and the inspector need. `tabring/yjs` provides it when it loads, so that no other entry needs Yjs. */
import type { Store } from '../../api/api.ts';
import { internalsVersion } from '../internals.ts';

export const allDocuments = 'yjs/';

/** The values of one document, by key. */
export type DocumentValues = ReadonlyMap<string, Uint8Array[]>;

export interface DocumentComparison {
  /** 'missing': the room's document is empty or deleted. */
  readonly state: 'missing' | 'changed' | 'present';
  /** Whether all updates of the backup could be read. */
  readonly isWhole: boolean;
  /** All texts and values that the backup shows, and its texts alone. */
  readonly content: string;
  readonly words: string;
  /** Stores an update after which the document shows just what the backup shows. */
  write(store: Store<unknown>['bytes'], node: string): Promise<void>;
}

interface DocumentTools {
  /** Await it before the other methods get these values. It loads a migration if they need one. */
  prepare(prefix: string, values: DocumentValues): Promise<void>;
  compare(prefix: string, saved: DocumentValues, present: DocumentValues): DocumentComparison;
  /** All texts and values that the document or one of its conflicts shows. Undefined if some of its updates cannot be read. */
  contentOf(prefix: string, values: DocumentValues): string | undefined;
  /** The content as plain text, for people. */
  textOf(prefix: string, values: DocumentValues): string;
}

/** It is global, since the inspector has its own copy of the package. */
const key: unique symbol = Symbol.for(`tabring.document-tools.${internalsVersion}`);
const page: typeof globalThis & { [key]?: DocumentTools } = globalThis;

export function provideDocumentTools(tools: DocumentTools): void {
  page[key] = tools;
}

export const documentTools = (): DocumentTools | undefined => page[key];

/** The prefix of the document, if the key has a form that a provider writes. */
export const documentOf = (key: string): string | undefined =>
  /^(yjs\/[^/]+\/)(?:\d+|[\da-f]{24}\/[^/]+|(?:deleted|restored)-[\d-]+)$/.exec(key)?.[1];

export const documentNameOf = (prefix: string): string =>
  prefix.slice(allDocuments.length, -1).replace(/%2[5F]/g, decodeURIComponent);

/** Gathers keys by the prefix of their document. */
export class Documents extends Map<string, Map<string, Uint8Array[]>> {
  /** Returns false if the key belongs to no document. */
  take(key: string, values: Uint8Array[]): boolean {
    const prefix = documentOf(key);
    if (prefix !== undefined && values.length > 0) this.set(prefix, (this.get(prefix) ?? new Map()).set(key, values));
    return prefix !== undefined;
  }
}
