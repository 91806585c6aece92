/** An application with a collection, files and Yjs documents in a kept, sealed room. It runs in the page of any build that has these. */
import type { Page } from '@playwright/test';
import type * as Y from 'yjs';
import type * as FilesEntry from '../../src/files/index.ts';
import type { Collection, Sync } from '../../src/index.ts';
import type * as YjsEntry from '../../src/yjs/index.ts';

type Tab = Pick<Page, 'evaluate'>;

export interface Card {
  readonly title: string;
  readonly likes?: number;
  readonly tags?: readonly string[];
  readonly file?: FilesEntry.FileReference;
}

const noteNames = ['recipes', 'diary/März 🥕', 'book'] as const;
type NoteName = (typeof noteNames)[number];

declare global {
  var household: {
    readonly cards: Collection<Card>;
    readonly files: FilesEntry.Files;
    readonly notes: Readonly<Record<NoteName, YjsEntry.TabringProvider>>;
    readonly sync: Sync;
  };
}

/** All that the application shows. */
export interface Shown {
  readonly cards: Readonly<Record<string, Card>>;
  /** By the id of their card: name, type and SHA-256, or the error. */
  readonly files: Readonly<Record<string, string>>;
  /** The texts; of a long one, its SHA-256. */
  readonly notes: Readonly<Record<string, string>>;
  /** The siblings of a plain key. */
  readonly theme: readonly unknown[];
}

/** Opens the room of the address, or else the one that the browser remembers, or else a new one. Resolves with its invitation as a hash. */
export async function openHousehold(page: Page, address: string): Promise<string> {
  // A browser does not load a page again if only the hash differs.
  await page.goto('about:blank');
  await page.goto(address);
  await page.waitForFunction(() => 'library' in globalThis);
  return startHousehold(page);
}

/** The same in a page that has loaded the library. With `newRoom`, it opens an empty room of that name. */
export function startHousehold(page: Tab, newRoom?: string): Promise<string> {
  return page.evaluate(
    async ([names, newRoom]) => {
      const whole = library as typeof library & typeof FilesEntry & typeof YjsEntry & { Y: typeof Y };
      const invitation = newRoom ? whole.createInvitation(newRoom) : whole.pageInvitation('household');
      globalThis.tabring = await whole.openStore({ ...invitation, codec: whole.json(), keep: true });
      const providers = names.map((name) => [name, new whole.TabringProvider(tabring, name, new whole.Y.Doc())]);
      globalThis.household = {
        cards: await whole.openCollection<Card>(tabring, 'card/'),
        files: whole.openFiles(tabring),
        notes: Object.fromEntries(providers),
        sync: whole.openSync(tabring),
      };
      return whole.formatInvitation(invitation);
    },
    [noteNames, newRoom] as const,
  );
}

export const shownIn = (page: Tab) => (): Promise<Shown> =>
  page.evaluate(async () => {
    const hashOf = async (blob: Blob) =>
      btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer()))));
    const describe = async (file: File) => `${file.name} ${file.type} ${await hashOf(file)}`;
    const { items } = household.cards.snapshot();
    const files: Record<string, string> = {};
    for (const [id, { file }] of items) if (file) files[id] = await household.files.get(file).then(describe, String);
    const notes: Record<string, string> = {};
    for (const [name, { doc }] of Object.entries(household.notes)) {
      const text = doc.getText().toString();
      notes[name] = text.length > 1000 ? await hashOf(new Blob([text])) : text;
    }
    const theme = (await tabring.get('theme')).values.toSorted();
    return { cards: Object.fromEntries(items), files, notes, theme };
  });

export const savedIn = (page: Tab) => () => page.evaluate(() => household.sync.snapshot().saved);
export const isReplacedIn = (page: Tab) => () => page.evaluate(() => household.sync.snapshot().replaced);
export const unsyncedCardsIn = (page: Tab) => () =>
  page.evaluate(() => [...household.cards.snapshot().unsynced].sort());

/** Adds a card with a file of this many bytes. */
export async function attach(page: Tab, id: string, length: number): Promise<void> {
  await page.evaluate(
    async ([id, length]) => {
      const bytes = Uint8Array.from({ length }, (_, at) => (at + length) % 251);
      const file = await household.files.put(new File([bytes], `${id}.png`, { type: 'image/png' }));
      await household.cards.set(id, { title: id, file });
    },
    [id, length] as const,
  );
}

/** Stores one update of a note. Without `at`, the text goes to its end. */
export const write = (page: Tab, name: NoteName, text: string, at?: number): Promise<void> =>
  page.evaluate(
    ([name, text, at]) => {
      const { doc, flush } = household.notes[name];
      doc.getText().insert(at ?? doc.getText().length, text);
      return flush();
    },
    [name, text, at] as const,
  );

export const invitationIn = (page: Tab): Promise<string> => page.evaluate(() => location.hash);

/** Adds a card with a file, a line of text, a tag and a like. */
export async function edit(page: Tab, name: string): Promise<void> {
  await attach(page, name, 2000 + name.length);
  await write(page, 'recipes', `${name}\n`);
  await page.evaluate(async (name) => {
    await household.cards.add('tea', 'tags', name);
    await household.cards.increment('tea', 'likes');
  }, name);
}

export const exportedBy = (page: Tab): Promise<string> =>
  page.evaluate(async () => {
    let text = '';
    for await (const line of library.exportRoom(tabring)) text += line;
    return text;
  });
