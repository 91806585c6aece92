/**
 * Makes a copied browser profile a new device ([ID-21]). Its nodes stay those of the other device: no tab opens them again, and their
 * heirs leave them in the ring. Each has a mark in localStorage, which `eraseRoom` removes by the prefix in its name.
 */
import { randomId } from '../../runtime/random-id.ts';
import { replaceZone } from '../indexeddb/profile.ts';
import { browserApis, copyMarkOf, isCopied, nodePattern, zoneName } from './identity.ts';
import { isNodeDatabase } from './stored-rooms.ts';
import { recall, remember } from './web-storage.ts';

export interface CopyWatch {
  /** Aborts when this tab's node is known to be a copy. */
  readonly copied: AbortSignal;
  /** The server has another page as this node. Since this tab has the node's lock, that page is on another device. */
  taken(): void;
  /** The profile's new zone, once this tab's node is known to be a copy. */
  newZone(): string | undefined;
}

export function watchForCopy(database: string, isFresh: boolean, released: AbortSignal): CopyWatch {
  const copied = new AbortController();
  const look = (): void => {
    if (isCopied(database)) copied.abort();
  };
  // Another tab may find out first.
  globalThis.addEventListener?.('storage', look, { signal: released });
  // A node that this tab has made is no copy. So a server that refuses every node causes no series of reloads.
  let isSettled = isFresh;
  return {
    copied: copied.signal,
    taken() {
      if (!isSettled) becomeNewDevice(database).then(look, console.warn);
      isSettled = true;
    },
    // A page in the back/forward cache misses the event.
    newZone: () => (isCopied(database) ? recall(browserApis.local, zoneName, nodePattern) : undefined),
  };
}

/** The zone comes first: a tab that sees its mark may reload at once. */
async function becomeNewDevice(own: string): Promise<void> {
  const databases = (await browserApis.databaseNames()).filter(isNodeDatabase);
  if (isCopied(own)) return;
  const zone = randomId();
  await replaceZone(zone);
  remember(browserApis.local, zoneName, zone);
  for (const database of databases) remember(browserApis.local, copyMarkOf(database), 'copied');
}
