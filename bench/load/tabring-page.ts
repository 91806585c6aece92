/** A member of a ring with the standard settings: N = 3, R = W = 2, strict commits. */
import { json, openStore } from '../../src/index.ts';
import type { Visit } from '../peers/contender.ts';
import { offerLoad } from './open-loop.ts';

const { room, signaling }: Visit = JSON.parse(decodeURIComponent(location.hash.slice(1)));
const store = await openStore({ room, signaling, codec: json<string>(), iceServers: [], join: 'now' });

offerLoad({
  tabs() {
    const { members, links } = store.view();
    const linked = links.filter(({ state }) => state === 'open').length;
    return Math.min(linked + 1, members.filter(({ status }) => status === 'up').length);
  },
  get: (key) => store.get(key),
  put: (key, value) => store.put(key, value),
});
