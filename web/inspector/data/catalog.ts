/** The tables that a store has, and the source of the one that is shown. Invariant: at most one watch runs, and none while the inspector is hidden. */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { isCommandKey } from '../../../src/api/command-keys.ts';
import { allRecords } from '../../../src/core/file-keys.ts';
import { allDocuments } from '../../../src/store/extensions/document-tools.ts';
import type { OpenCollection } from '../../../src/store/extensions/open-collection.ts';
import { attachmentsOf, faultPortOf } from '../../../src/store/internals.ts';
import type { Inspected } from '../../ring/inspected.ts';
import { isGroup } from '../../ring/key-groups.ts';
import { readerOf } from './row-readers.ts';
import { CollectionSource, type Source, WatchedSource } from './source.ts';

export interface Table {
  readonly prefix: string;
  readonly name: string;
  /** The word for one row. */
  readonly noun: 'item' | 'document' | 'file' | 'key';
  readonly collection?: OpenCollection;
}

const builtIn: readonly Table[] = [
  { prefix: allDocuments, name: 'Documents', noun: 'document' },
  { prefix: allRecords, name: 'Files', noun: 'file' },
];
/** Further prefixes are only in the list of all keys. */
const prefixesMax = 30;
/** In ms. This node's keys are searched for prefixes when their number changes, and otherwise after this time. */
const searchMs = 3000;

const prefixOf = (key: string): string =>
  key.startsWith(allRecords) ? allRecords : key.slice(0, key.indexOf('/') + 1);
const isOfApplication = (prefix: string): boolean => !/^($|yjs\/|tabring\.)/.test(prefix) && !isCommandKey(prefix);

type Host = Pick<ReactiveControllerHost, 'addController' | 'requestUpdate'>;
type Session = Pick<Inspected, 'store' | 'view' | 'embedded'>;

export class Catalog implements ReactiveController {
  readonly #host: Host;
  #found = { at: 0, news: '', prefixes: new Set<string>() };
  #source: Source | undefined;
  #watching = new AbortController();

  constructor(host: Host) {
    this.#host = host;
    host.addController(this);
  }

  hostDisconnected(): void {
    this.#watching.abort();
  }

  /** The page's collections, then the documents and files, then the other prefixes of which this node stores keys. */
  tables({ store, view }: Session): Table[] {
    const open = new Map(Array.from(attachmentsOf(store).collections(), (each) => [each.prefix, each]));
    const taken = [...open.keys()];
    const news = [view.keys, ...taken].join();
    if (news !== this.#found.news || performance.now() > this.#found.at + searchMs) {
      const keys = faultPortOf(store)
        .keys()
        .filter((key) => !taken.some((prefix) => key.startsWith(prefix)));
      this.#found = { at: performance.now(), news, prefixes: new Set(keys.map(prefixOf)) };
    }
    const { prefixes } = this.#found;
    const others = [...prefixes].filter(isOfApplication).sort().slice(0, prefixesMax);
    return [
      ...Array.from(
        open,
        ([prefix, collection]): Table => ({ prefix, name: prefix || '(no prefix)', noun: 'item', collection }),
      ),
      ...builtIn.filter(({ prefix }) => prefixes.has(prefix)),
      ...others.map((prefix): Table => ({ prefix, name: prefix, noun: 'key' })),
    ];
  }

  /** Ends the source of any other table. */
  open(table: Table | undefined, { store, embedded }: Session): Source | undefined {
    const isSame = this.#source?.prefix === table?.prefix && this.#source?.collection === table?.collection;
    if (!embedded || embedded.hidden.aborted || (isSame && !this.#watching.signal.aborted)) return this.#source;
    this.#watching.abort();
    this.#watching = new AbortController();
    if (!table || table.collection) {
      this.#source = table?.collection && new CollectionSource(table.collection);
      return this.#source;
    }
    const { signal } = this.#watching;
    embedded.hidden.addEventListener('abort', () => this.#watching.abort(), { signal });
    const source = new WatchedSource(table.prefix, readerOf(table.prefix));
    void source.follow(store, signal, () => this.#host.requestUpdate());
    this.#source = source;
    return source;
  }
}

/** The table that says most about a key. A plain key needs none, unless its table is `shown` anyway. */
export function tableOf(key: string, tables: readonly Table[], shown: Table | undefined): Table | undefined {
  const plain = shown?.noun === 'key' ? [shown] : [];
  const candidates = isGroup(key) ? builtIn : [...tables.filter(({ collection }) => collection), ...plain];
  return candidates.filter(({ prefix }) => key.startsWith(prefix)).sort((a, b) => b.prefix.length - a.prefix.length)[0];
}
