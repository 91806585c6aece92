/** Documents that 1.4.0 has restored. README.md describes them. */
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { brotliDecompressSync } from 'node:zlib';
import type { Doc } from 'yjs';

export interface RestoredDocument {
  readonly story: string;
  /** The export of each device. The devices have not met since their last edits. */
  readonly exports: readonly string[];
  /** The document in a 1.4.0 tab that has all of them. */
  readonly shown: ReturnType<typeof shownBy>;
}

export const documentName = 'notes';
const documentsFile = new URL('tabring-1.4.0.documents.json.br', import.meta.url);

export const recordedDocuments = (): RestoredDocument[] =>
  JSON.parse(brotliDecompressSync(readFileSync(documentsFile)).toString());

/** Yjs may split a run of equally formatted text, which no editor shows. */
function runsOf(delta: readonly { insert: unknown; attributes?: object }[]): object[] {
  const runs: (typeof delta)[number][] = [];
  for (const { insert, attributes = {} } of delta) {
    const last = runs.at(-1);
    if (
      typeof insert === 'string' &&
      typeof last?.insert === 'string' &&
      isDeepStrictEqual(last.attributes, attributes)
    )
      last.insert += insert;
    else runs.push({ insert, attributes });
  }
  return runs;
}

export const shownBy = (doc: Doc) => ({
  text: runsOf(doc.getText('text').toDelta()),
  page: doc.getXmlFragment('page').toString(),
  cards: doc.getMap('cards').toJSON(),
});
