/** The application of all consumers that are pages: it opens a store in the room that its address names. */
import { createSecret, json, openStore } from 'tabring';

const { hash, href } = location;
const options = { room: hash.slice(1), signaling: new URL('/', href.replace('http', 'ws')), codec: json() };
globalThis.openClosedRoom = () => openStore({ ...options, secret: createSecret() });
globalThis.tabring = await openStore(options);
