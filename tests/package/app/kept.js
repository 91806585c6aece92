import { createSecret, json, openStore } from 'tabring';

const secret = location.hash.split('?s=')[1] ?? createSecret(); // each user makes a room of their own
location.hash = `/r/~notes?s=${secret}`;

const store = await openStore({ room: '~notes', secret, codec: json() });
store.keep().catch((error) => console.warn(error.reason, error.message)); // not awaited: the page works offline too
globalThis.tabring = store;
