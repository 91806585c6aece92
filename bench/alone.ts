/** A page with a store and nothing else, so the cost of the demo's interface is not counted as the store's. */
import { json, openStore } from '../src/index.ts';

const signaling = new URL('/', location.href);
signaling.protocol = 'ws:';
const tabring = await openStore({ room: location.hash.slice(1) || 'opening', signaling, codec: json<unknown>() });
Object.assign(globalThis, { tabring });
