/**
 * Short visits on slow lines, with the real provider and files. A seed draws the visits, which end in a crash at any moment. Rooms of odd
 * seeds have a keeper. `SEEDS=20` runs more of them. sim/mutants/files.ts has bugs that these checks must find.
 */
import { expect, test, vi } from 'vitest';
import { allRecords } from '../core/file-keys.ts';
import { Random } from '../core/random.ts';
import { openSync, releasePrefix } from '../index.ts';
import { newDisk, until, within } from '../store/store.fixture.ts';
import { type MemoryDisk, MemoryHub } from '../testing/index.ts';
import { TabringProvider } from '../yjs/index.ts';
import { editorOf, longText, newDoc } from '../yjs/provider.fixture.ts';
import { chunksOn, close, type Device, device, keeperOn, onLine, pass, photo, room } from './files.fixture.ts';
import { type FileReference, openFiles, openTransfers } from './index.ts';

const seeds = Array.from({ length: Number(process.env.SEEDS ?? 2) }, (_, at) => at + 1);
const visits = 14;

interface Upload {
  readonly file: FileReference;
  readonly by: MemoryDisk;
  state: 'stored' | 'synced' | 'checked';
}

class Household {
  readonly #hub = new MemoryHub();
  readonly #random: Random;
  readonly #kept: MemoryDisk | undefined;
  readonly #disks: MemoryDisk[] = [];
  /** The phone that opens no file. */
  readonly #bystander = newDisk();
  readonly #uploads: Upload[] = [];
  readonly #syncedMarks: string[] = [];
  #marks = 0;

  constructor(seed: number) {
    this.#random = new Random(seed);
    this.#kept = seed % 2 === 1 ? newDisk() : undefined;
    vi.spyOn(Math, 'random').mockReturnValue(0.5);
  }

  #oneOf<T>(...choices: [T, ...T[]]): T {
    return this.#random.pick(choices, 1)[0] ?? choices[0];
  }

  async #withKeeper(work: () => Promise<void>): Promise<void> {
    const keeper = this.#kept && (await keeperOn(this.#hub, this.#kept, onLine(this.#hub, this.#kept, 4)));
    await work();
    if (keeper) await within(keeper.close());
    // Messages that were on their way are lost.
    await pass(60_000);
  }

  found(): Promise<void> {
    return this.#withKeeper(async () => {
      const bystander = await device(this.#hub, this.#bystander, { join: 'now' });
      const { devices } = await room(3, this.#hub);
      this.#disks.push(...devices.map(({ disk }) => disk));
      await close(bystander, ...devices);
    });
  }

  visit(): Promise<void> {
    return this.#withKeeper(async () => {
      const hub = this.#oneOf(true, true, true, true, false) ? this.#hub : new MemoryHub();
      const tabs: Device[] = [];
      for (const disk of this.#random.pick(this.#disks, this.#kept ? this.#oneOf(1, 1, 2) : 2))
        tabs.push(await device(hub, disk, onLine(hub, disk, this.#oneOf(0.5, 1, 5))));
      const uses = Promise.all(
        tabs.flatMap((tab) => [this.#type(tab), this.#useFiles(tab)]).map((use) => use.catch(unlessEnded)),
      );
      await pass(this.#oneOf(2500, 4100, 6300, 12_000));
      await within(Promise.all([uses, ...tabs.map(({ store }) => store.faults.crash())]));
    });
  }

  async #type({ store }: Device): Promise<void> {
    const provider = new TabringProvider(store, 'notes', newDoc());
    provider.on('error', unlessEnded);
    await provider.whenSynced;
    const text = provider.doc.getText();
    for (let left = this.#oneOf(0, 5, 20); left > 0 && !store.closed.aborted; left--) {
      const mark = `<${this.#marks++}>`;
      text.insert(text.length, mark + longText(this.#oneOf(10, 10, 10, 1000)));
      openSync(store)
        .whenSynced()
        .then(() => this.#syncedMarks.push(mark), unlessEnded);
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
  }

  async #useFiles({ store, files, disk }: Device): Promise<void> {
    if (this.#uploads.length === 0 || this.#oneOf(true, false, false, false))
      this.#uploads.push({ file: await files.put(photo(3.5)), by: disk, state: 'stored' });
    for (const { file } of this.#random.pick(this.#uploads, 1)) files.get(file).catch(unlessEnded);
    await openSync(store).whenSynced();
    for (const upload of this.#uploads) if (upload.by === disk && upload.state === 'stored') upload.state = 'synced';
  }

  /** Opens each witness alone. */
  async check(): Promise<void> {
    for (const disk of this.#kept ? [this.#kept] : this.#disks) {
      const due = this.#uploads.filter(({ state, by }) => state === 'synced' && by !== disk);
      if (due.length === 0 && !this.#kept) continue;
      const store = this.#kept ? await keeperOn(new MemoryHub(), disk) : (await device(new MemoryHub(), disk)).store;
      if (this.#kept) expect(this.#lacking((await editorOf(store)).read()), 'synced text is on the keeper').toEqual([]);
      for (const upload of due)
        if (await within(openFiles(store).get(upload.file).catch(unlessEnded))) upload.state = 'checked';
      // A keeper holds no prefix.
      if (this.#kept) await within(Promise.all(['yjs/', allRecords].map((prefix) => releasePrefix(store, prefix))));
      await within(store.close());
    }
    const unopened = this.#uploads.filter(({ state }) => state === 'synced').map(({ file }) => file);
    expect(unopened, 'a synced file opens without its uploader').toEqual([]);
  }

  #lacking(text: string): string[] {
    return this.#syncedMarks.filter((mark) => !text.includes(mark));
  }

  meet(): Promise<void> {
    return this.#withKeeper(async () => {
      const bystander = await device(this.#hub, this.#bystander);
      const tabs: Device[] = [];
      for (const disk of this.#disks) tabs.push(await device(this.#hub, disk));
      for (const { store } of tabs) await within(openSync(store).whenSynced());
      await within(Promise.all(tabs.flatMap(({ files }) => this.#uploads.map(({ file }) => files.get(file)))));
      expect(
        tabs.flatMap(({ store }) => openTransfers(store).snapshot()),
        'each transfer ends',
      ).toEqual([]);
      expect(this.#lacking((await editorOf(bystander.store)).read())).toEqual([]);
      expect(this.#syncedMarks).not.toEqual([]);
      await until(() => chunksOn(this.#bystander).length === (this.#kept ? 0 : 4 * this.#uploads.length));
      await close(bystander, ...tabs);
    });
  }
}

/** The end of a visit, and a file on a closed phone, are no faults. */
function unlessEnded(error: Error & { reason?: string }): void {
  if (error.name !== 'ClosedError' && error.reason !== 'unreachable') throw error;
}

test.each(seeds)(
  '[BLOB-11] [YJS-3] synced text and files outlast short visits (seed %d)',
  { timeout: 120_000 },
  async (seed) => {
    const household = new Household(seed);
    await household.found();
    for (let visit = 0; visit < visits; visit++) {
      await household.visit();
      await household.check();
    }
    await household.meet();
  },
);
