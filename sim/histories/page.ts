/** The application of a history: a list, a text and photos in a sealed room. It uses only the public API, and fills the ledger. */
import { Doc } from 'yjs';
import { FileError, type FileReference, openFiles } from '../../src/files/index.ts';
import {
  type Collection,
  json,
  openCollection,
  openStore,
  openSync,
  pageInvitation,
  type Store,
  type StoreOptions,
  type SyncState,
} from '../../src/index.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import { type Edit, isHarmed, type Ledger } from './ledger.ts';
import type { Log } from './log.ts';
import { clock } from './platform/clock.ts';
import type { Tab } from './platform/tab.ts';

export const roomName = 'list';

/** In ms. A device must have on disk what a running tab has shown for so long, whatever its connection does. */
export const storedAfterMs = 1000;

interface Item {
  readonly title: string;
  readonly photo?: FileReference;
  readonly count?: number;
}

/** Counters are items too. Each increment adds another power of two, so a count shows which increments have reached its tab. */
const counters = { prefix: 'counter-', bits: 50 };

export type PageOptions = Partial<StoreOptions<unknown>>;

interface Records {
  readonly ledger: Ledger;
  readonly log: Log;
}

/** An odd period makes all chunks differ. */
const bytesOf = ({ name }: Edit, size: number) => Buffer.alloc(size, name.padEnd(251, '.'));

/** Resolves with undefined if the tab ends before it shows its list and its text. */
export function loadPage(
  tab: Tab,
  given: PageOptions,
  records: Records,
  onStore: (store: Store<unknown>) => void,
): Promise<Page | undefined> {
  return tab.do(async () => {
    const options = { ...pageInvitation(roomName, { sealed: true }), ...given, codec: json<unknown>() };
    const store = await openStore(options);
    records.log.note(`${tab.name} has opened its store`);
    onStore(store);
    const provider = new TabringProvider(store, 'note', new Doc());
    provider.on('error', (error) => store.closed.aborted || records.log.failed(error));
    const [list] = await Promise.all([openCollection<Item>(store, 'items/'), provider.doc.whenLoaded]);
    return new Page(tab, { options, store, list, provider }, records);
  });
}

export class Page {
  readonly tab: Tab;
  readonly options: StoreOptions<unknown>;
  readonly store: Store<unknown>;
  readonly list: Collection<Item>;
  readonly provider: TabringProvider;
  readonly shownAt = clock.now;
  editedAt = clock.now;
  /** Whether the changes of a lost phone's finder may have reached this tab. */
  isExposed = false;
  /** Whether the tab has an earlier invitation. The room may leave out what others confirm to it. */
  isOutdated = (): boolean => false;
  readonly #ledger: Ledger;
  readonly #log: Log;
  readonly #own: Edit[] = [];

  constructor(tab: Tab, parts: Pick<Page, 'options' | 'store' | 'list' | 'provider'>, { ledger, log }: Records) {
    this.tab = tab;
    this.options = parts.options;
    this.store = parts.store;
    this.list = parts.list;
    this.provider = parts.provider;
    this.#ledger = ledger;
    this.#log = log;
    log.note(`${tab.name} shows its list, as node ${this.store.view().self.id}`);
    let said = '';
    openSync(this.store).subscribe(({ saved, unsynced, reach, freshness }) => {
      const says = `${tab.name} says: saved ${saved}, ${unsynced} unsynced, reach ${reach}, ${freshness}`;
      if (says !== said) log.note(says);
      said = says;
      this.#believeState();
    });
    tab.atEnd(() => this.#believeState());
  }

  get isOpen(): boolean {
    return this.tab.state === 'running' && !this.store.closed.aborted;
  }

  get state(): SyncState {
    return this.tab.call(() => openSync(this.store).snapshot());
  }

  /** Without the counters. */
  get items(): ReadonlyMap<string, Item> {
    const { items } = this.tab.call(() => this.list.snapshot());
    return new Map([...items].filter(([id]) => !id.startsWith(counters.prefix)));
  }

  /** `counter`: each count is a sum of increments that tabs have made. */
  get increments(): Edit[] {
    const shown: Edit[] = [];
    for (let first = 0; first < this.#ledger.increments.length; first += counters.bits) {
      const made = this.#ledger.increments.slice(first, first + counters.bits);
      const count = this.tab.call(() => this.list.get(counters.prefix + first)?.count ?? 0);
      if (count < 0 || count >= 2 ** made.length)
        this.#log.report('counter', `${this.tab.name} counts ${count}, which is no sum of the increments`);
      shown.push(...made.filter((_, bit) => (BigInt(count) >> BigInt(bit)) & 1n));
    }
    return shown;
  }

  /** With those that have lost a conflict. */
  titlesOf(id: string): Edit[] {
    const titles = this.tab.call(() => [this.list.get(id)?.title ?? [], this.list.conflicts(id).title ?? []]);
    return titles.flat().map((title) => this.#ledger.named(title));
  }

  /** Each passage of the text is one edit, such as `<text7    >`. */
  get passages(): { readonly edit: Edit; readonly index: number; readonly length: number }[] {
    const found = this.provider.doc
      .getText()
      .toString()
      .matchAll(/<(\w+) *>/g);
    return [...found].map(({ 0: { length }, 1: name = '', index }) => ({
      edit: this.#ledger.named(name),
      index,
      length,
    }));
  }

  get shown(): Set<Edit> {
    const titles = [...this.items.keys()].flatMap((id) => this.titlesOf(id));
    return new Set([...titles, ...this.increments, ...this.passages.map(({ edit }) => edit)]);
  }

  add(fields: Omit<Item, 'title'> = {}): Promise<Edit> {
    return this.#edit('title', [], ({ name }) => this.list.set(`of-${name}`, { title: name, ...fields }));
  }

  rename(id: string): Promise<Edit> {
    return this.#edit('title', this.titlesOf(id), ({ name }) => this.list.patch(id, { title: name }));
  }

  delete(id: string): Promise<Edit> {
    return this.#edit('delete', this.titlesOf(id), () => this.list.delete(id));
  }

  /** If the tab lacks the current counter, it seeds that first. */
  async count(): Promise<void> {
    const { length } = this.#ledger.increments;
    const bit = length % counters.bits;
    const id = counters.prefix + (length - bit);
    if (!this.tab.call(() => this.list.get(id))) {
      this.editedAt = clock.now;
      await this.tab.do(() => this.list.seed(id, { title: '', count: 0 }).catch(this.#failed));
      // Another tab may have taken the bit meanwhile.
      if (this.isOpen && this.tab.call(() => this.list.get(id))) await this.count();
      return;
    }
    await this.#edit('increment', [], () => this.list.increment(id, 'count', 2 ** bit));
  }

  type(length = 10): Promise<Edit> {
    const text = this.provider.doc.getText();
    return this.#edit('text', [], ({ name }) => text.insert(text.length, `<${name.padEnd(length)}>`));
  }

  erase({ edit, index, length }: Page['passages'][number]): Promise<Edit> {
    return this.#edit('delete', [edit], () => this.provider.doc.getText().delete(index, length));
  }

  /** Puts a file, and then an item that names it. */
  async addPhoto(size: number): Promise<Edit> {
    const photo = await this.#edit('photo', [], async (edit) => {
      edit.file = await openFiles(this.store).put(new File([bytesOf(edit, size)], edit.name, { type: 'image/jpeg' }));
    });
    if (photo.file && this.isOpen) photo.item = await this.add({ photo: photo.file });
    return photo;
  }

  deletePhoto(file: FileReference): Promise<Edit> {
    return this.#edit('delete', [this.#ledger.named(file.name)], () => openFiles(this.store).delete(file));
  }

  /** Resolves with whether the tab has got the photo. */
  async openPhoto(photo: Edit): Promise<boolean> {
    const { file, name } = photo;
    if (file === undefined) return false;
    const bytes = await this.tab.do(async () => {
      try {
        return await (await openFiles(this.store).get(file)).arrayBuffer();
      } catch (error) {
        const mayBeGone = photo.mayBeFreed !== undefined || photo.isOfFinder || (this.isExposed && isHarmed(photo));
        if (!(error instanceof FileError && (error.reason === 'unreachable' || mayBeGone))) this.#failed(error);
        return undefined;
      }
    });
    this.#log.note(`${this.tab.name} ${bytes ? 'shows' : 'has not got'} ${name}`);
    if (bytes === undefined) return false;
    if (!bytesOf(photo, file.size).equals(Buffer.from(bytes))) this.#log.report('lost', `${name} has other bytes`);
    this.storesSoon(photo);
    return true;
  }

  /** Resolves with false if the tab or its store ends first. */
  async whenSynced(): Promise<boolean> {
    const edits = [...this.#own];
    const wait = () => openSync(this.store).whenSynced();
    const isSynced = await this.tab.do(() => wait().then(() => true, this.#failed));
    if (isSynced) this.#synced(edits);
    return isSynced === true;
  }

  /** The device must have the edit if this tab goes on for a moment. */
  storesSoon(edit: Edit): void {
    const { resumedAt } = this.tab;
    clock.after(storedAfterMs, () => {
      if (this.isOpen && this.tab.resumedAt === resumedAt) this.#ledger.stored(edit, this.tab.device);
    });
  }

  /** If `write` returns a promise, that is the product's word that the edit is stored. */
  async #edit(kind: Edit['kind'], replaces: Edit[], write: (edit: Edit) => unknown): Promise<Edit> {
    const { tab } = this;
    const edit = this.#ledger.add(kind, tab.device, replaces);
    this.#log.note(`${tab.name} writes ${[edit, ...replaces].map(({ name }) => name).join(' over ')}`);
    this.#log.count(kind);
    if (kind === 'title' || kind === 'delete' || kind === 'increment') this.editedAt = clock.now;
    this.storesSoon(edit);
    await tab.do(async () => {
      const writing = write(edit);
      this.#own.push(edit);
      if (writing instanceof Promise) await writing.then(() => this.#ledger.stored(edit, tab.device), this.#failed);
    });
    return edit;
  }

  /** The oracle takes the sync state at its word. */
  #believeState(): void {
    if (this.store.closed.aborted) return;
    const { saving, saved, reach } = this.state;
    const { device, startedAt } = this.tab;
    if (saving === false) for (const edit of this.#own) this.#ledger.stored(edit, device);
    if (saved !== 'server' && saved !== 'devices') return;
    // An open tab cannot know that the device which confirmed its edits was a private window, and is gone for good.
    this.#synced(this.#own.filter(({ madeAt }) => saved === 'server' || madeAt >= this.#ledger.witnessLostAt));
    // Only a tab that reaches the keeper knows whether that has lost the edits of earlier visits.
    if (reach === 'keeper')
      this.#synced(this.#ledger.atHand(device, startedAt).filter(({ author }) => author === device));
  }

  #synced(edits: readonly Edit[]): void {
    if (!this.isOutdated()) for (const edit of edits) this.#ledger.synced(edit);
  }

  readonly #failed = (error: unknown): void => {
    if (!this.store.closed.aborted) this.#log.failed(error);
  };
}
