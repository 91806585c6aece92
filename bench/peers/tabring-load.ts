/** A member of the ring, for the load of open-loop.ts. */
import { json, openStore } from '../../src/index.ts';
import type { Arrival, Visit } from './contender.ts';

const script = performance.now();
const { room, signaling }: Visit = JSON.parse(decodeURIComponent(location.hash.slice(1)));
globalThis.tabring = await openStore({ room, signaling, codec: json(), iceServers: [], join: 'now' });
console.log(JSON.stringify({ script, all: performance.now() } satisfies Arrival));
