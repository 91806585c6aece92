/** A page with a store and no interface. `bare.html#/r/kitchen` opens the same room as the shop at `#/r/kitchen`. */
import { json, openStore } from '../../../src/index.ts';
import { allowOwnScripts } from '../../../web/shell/trusted-types.ts';

// Under the shop's security policy, the store's clock needs this to start its worker.
allowOwnScripts();

const room = location.hash.replace('#/r/', '');
const signaling = location.origin.replace('http', 'ws');
void openStore({ room, signaling, codec: json<unknown>() }).then((tabring) => Object.assign(globalThis, { tabring }));
