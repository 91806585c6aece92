/** The page of sealing.ts: a store and a list in the room whose secret is in the address. */
import { type Collection, json, openCollection, openStore } from '../src/index.ts';

declare global {
  /** The list, and when its store began to open and it was shown, in ms since the page was requested. */
  var sealing: { readonly list: Collection<object>; readonly beganAt: number; readonly shownAt: number };
}

const signaling = location.origin.replace('http', 'ws');
const beganAt = performance.now();
const tabring = await openStore({ room: 'sealing', secret: location.hash.slice(1), signaling, codec: json<unknown>() });
const list = await openCollection<object>(tabring, 'todo/');
const shown = [...list.snapshot().items.values()].length;
Object.assign(globalThis, { tabring, sealing: { list, beganAt, shownAt: performance.now() } });
console.log(`shown ${shown}`);
