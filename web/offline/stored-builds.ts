/**
 * The files of all builds in one cache, with notes that say which build each tab and worker uses. Invariant: a file stays while a note
 * names it. The cache and its keys are Workbox's.
 */

import type { BuiltFile } from '../../src/wire/revision.ts';
import { scope, worker } from './globals.ts';

/** The keys of its files. If several have one address, the first counts. */
export type Build = readonly string[];

type User = 'installing' | 'installed' | 'active' | `tab/${string}`;

interface Note {
  readonly build: Build;
  readonly writtenAt: number;
}

export const cacheName = `workbox-precache-v2-${scope}`;
const revisionQuery = '?__WB_REVISION__=';
const notes = `${scope}.tabring/`;
/** In ms. The browser does not list a tab whose page is still on its way. */
const loadingMs = 20_000;

export const keyOf = ({ url, revision }: BuiltFile): string => url + revisionQuery + revision;

export function fileOf(key: string): BuiltFile {
  const [url = '', revision = ''] = key.split(revisionQuery);
  return { url, revision };
}

export const keyIn = (build: Build, url: string): string | undefined => build.find((key) => fileOf(key).url === url);

/** A cache that cannot be read counts as empty, so the page then comes from the network. */
export const stored = async (key: string | undefined): Promise<Response | undefined> =>
  key === undefined ? undefined : caches.match(key, { cacheName }).catch(() => undefined);

const allKeys = async (): Promise<string[]> => (await (await caches.open(cacheName)).keys()).map(({ url }) => url);

/** Oldest first. */
export const storedFiles = async (): Promise<Build> =>
  (await allKeys().catch(() => [])).filter((key) => !key.startsWith(notes));

const read = async (key: string): Promise<Note | undefined> => (await stored(key))?.json().catch(() => undefined);

export const buildOf = async (user: User): Promise<Build | undefined> => (await read(notes + user))?.build;

export async function note(user: User, build: Build): Promise<void> {
  const written: Note = { build, writtenAt: Date.now() };
  await inTurn((cache) => cache.put(notes + user, Response.json(written)));
}

export const forget = (user: User): Promise<void> => inTurn((cache) => cache.delete(notes + user));

/** Deletes the notes of closed tabs, and all files that neither a note nor `kept` names. */
export function sweep(kept: Build = []): Promise<void> {
  return inTurn(async (cache) => {
    const keys = await allKeys();
    const clients = await worker.clients.matchAll({ type: 'all', includeUncontrolled: true });
    const open = new Set(clients.map(({ id }) => `${notes}tab/${id}`));
    const needed = new Set(kept);
    for (const key of keys.filter((each) => each.startsWith(notes))) {
      const { build = [], writtenAt = 0 } = (await read(key)) ?? {};
      const isClosed = key.startsWith(`${notes}tab/`) && !open.has(key) && Date.now() - writtenAt > loadingMs;
      if (!isClosed) for (const each of [key, ...build]) needed.add(each);
    }
    for (const key of keys) if (!needed.has(key)) await cache.delete(key);
  });
}

/** The workers of two builds run side by side. */
async function inTurn(change: (cache: Cache) => Promise<unknown>): Promise<void> {
  await navigator.locks.request(cacheName, async () => change(await caches.open(cacheName)));
}
