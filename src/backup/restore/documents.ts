/**
 * A Yjs document is stored under several keys, and restoring only some of them could show a text that never existed. So this file collects the
 * backup's lines by document, checks that none is missing, and restores each document as a whole.
 *
 * Undoing later edits needs `tabring/yjs`. A program without it can only copy the stored updates, and does so only if the room has no later
 * update of the document.
 */
import type { Store } from '../../api/api.ts';
import { dotName } from '../../core/ids.ts';
import {
  allDocuments,
  Documents,
  type DocumentValues,
  documentOf,
  documentTools,
} from '../../store/extensions/document-tools.ts';
import {
  generationBegunBy,
  originOf,
  trailerOf,
  withoutTrailer,
  withTrailer,
} from '../../store/extensions/trailers.ts';
import { isAmong } from '../room-file/changes.ts';
import { hasUpdates } from '../room-file/document-parts.ts';
import type { ParsedLine } from '../room-file/parse.ts';
import { shortened } from './labels.ts';
import { type Comparison, Unrestorable } from './run.ts';

const damaged = () => new Unrestorable('damaged', 'the backup lacks a part of this document: open another backup');
const needsYjs =
  "restoring an edited document requires Yjs: import 'tabring/yjs', or for the command, run `npm install yjs`";

export interface DocumentTarget {
  readonly store: Pick<Store<unknown>, 'bytes' | 'view' | 'closed' | 'keys' | 'getCopy'>;
  readonly signal: AbortSignal | undefined;
  /** Stores a value beside the key's others. */
  readonly add: Store<unknown>['bytes']['put'];
}

/** The documents of a backup. */
export class SavedDocuments {
  readonly all = new Documents();
  /** The prefixes of the documents with a damaged line. Their other updates may show a text that never existed. */
  readonly #damaged = new Set<string | undefined>();
  /** By prefix, the number of parts that the export has counted. */
  readonly #parts = new Map<string | undefined, number>();
  /** By key, the origin of its versions, unless its line was edited. */
  readonly #origins = new Map<string, string>();
  #lastKey = '';

  /** Takes each line of the backup. Returns whether it is a usable line of a document. */
  take(parsed: ParsedLine): boolean {
    // The keys are in order, so a line without a key may belong to the previous line's document. If the export has counted that document's parts,
    // the count shows a loss, and this guess is not needed.
    this.#lastKey = parsed.key ?? parsed.likelyKey ?? this.#lastKey;
    const prefix = documentOf(this.#lastKey);
    if ('problem' in parsed) this.#damaged.add(prefix);
    if (parsed.parts) this.#parts.set(prefix, Math.max(parsed.parts, this.#parts.get(prefix) ?? 0));
    if (parsed.isLast || parsed.parts) this.#lastKey = '';
    if (!('content' in parsed)) return false;
    const { key, values, history, isUntouched } = parsed.content;
    if (!this.all.take(key, values)) return false;
    const dots = history.live.map(({ dot }) => dotName(dot));
    if (isUntouched) this.#origins.set(key, originOf(dots, values.map(trailerOf)));
    return true;
  }

  /** The prefixes of all documents, including those that have only damaged lines. */
  get prefixes(): string[] {
    return [...new Set([...this.all.keys(), ...this.#damaged])].flatMap((prefix) => prefix ?? []);
  }

  /** Undefined for the remains of a deleted document. Throws an Unrestorable. */
  async compare(prefix: string, target: DocumentTarget): Promise<Comparison | undefined> {
    const saved = this.all.get(prefix);
    const parts = [...(saved?.keys() ?? [])].filter(hasUpdates).length;
    if (parts < (this.#parts.get(prefix) ?? 0)) throw damaged();
    if (saved === undefined || parts === 0) return undefined;
    if (this.#damaged.has(prefix)) throw damaged();
    const present = await valuesInRoom(prefix, target);
    const tools = documentTools();
    if (!tools) return compareWithoutYjs(saved, this.#origins, present, target);
    for (const values of [saved, present]) await tools.prepare(prefix, values);
    const { state, isWhole, content, words, write } = tools.compare(prefix, saved, present);
    // The backup has all lines, but its room could not read some updates. Such content may fill a missing document, but replaces nothing.
    if (!isWhole && state !== 'missing') throw damaged();
    return {
      state,
      content,
      shown: { excerpt: shortened(words) },
      flaw: isWhole ? undefined : damaged(),
      write: () => write({ ...target.store.bytes, put: target.add }, target.store.view().self.id),
    };
  }
}

/** `origins`: by key, the origin of the backup's versions. A rewrite of just those versions is no edit ([YJS-3]). */
function compareWithoutYjs(
  saved: DocumentValues,
  origins: ReadonlyMap<string, string>,
  present: DocumentValues,
  { add }: DocumentTarget,
): Comparison {
  const isRewrite = (key: string, value: Uint8Array): boolean =>
    origins.has(key) && trailerOf(value)?.replaced === origins.get(key);
  const hasValue = (values: readonly Uint8Array[], value: Uint8Array): boolean =>
    isAmong([withoutTrailer(value)], values.map(withoutTrailer));
  if (updatesIn(present).some(({ key, value }) => !isRewrite(key, value) && !hasValue(saved.get(key) ?? [], value)))
    throw new Unrestorable('needs-yjs', needsYjs);

  // If the document was deleted since the backup, providers may drop a rewrite whose trailer does not follow that deletion ([YJS-14]).
  const generation = generationOf(present) > generationOf(saved) ? generationOf(present) : 0;
  const isSafe = (value: Uint8Array): boolean => {
    const trailer = trailerOf(value);
    return !trailer?.replaced || trailer.generation >= generation;
  };
  const copyOf = (value: Uint8Array): Uint8Array =>
    generation > 0 ? withTrailer(withoutTrailer(value), { ...trailerOf(value), generation }) : value;
  const lacking = updatesIn(saved).filter(({ key, value }) => {
    const values = present.get(key)?.filter(isSafe) ?? [];
    return !values.some((each) => isRewrite(key, each)) && !hasValue(values, value);
  });
  return {
    state: lacking.length > 0 ? 'missing' : 'present',
    content: [...saved.values()]
      .flat()
      .map((value) => new TextDecoder().decode(value))
      .join(' '),
    async write() {
      for (const { key, value } of lacking) await add(key, copyOf(value));
    },
  };
}

const updatesIn = (document: DocumentValues) =>
  [...document].flatMap(([key, values]) => (hasUpdates(key) ? values.map((value) => ({ key, value })) : []));

const generationOf = (document: DocumentValues): number => Math.max(0, ...[...document.keys()].map(generationBegunBy));

export async function valuesInRoom(prefix: string, { store, signal }: Omit<DocumentTarget, 'add'>) {
  const [stored, options] = [new Map<string, Uint8Array[]>(), signal && { signal }];
  if (documentTools() === undefined) {
    for await (const key of store.keys({ prefix, ...options }))
      stored.set(key, (await store.getCopy(key, options)).values);
    return stored;
  }
  const watch = store.bytes.watchPrefix(prefix, { hold: true, within: allDocuments, ...options });
  for await (const { changes, status } of watch) {
    for (const [key, { values }] of changes) stored.set(key, values);
    if (status !== 'loading') return new Map([...stored].filter(([, values]) => values.length > 0));
  }
  throw signal?.reason ?? store.closed.reason;
}
