/** Tabring with its standard settings: N = 3, R = W = 2, strict commits. Each tab owns keys at once. */
import { json, openStore } from '../../src/index.ts';
import { measure } from './page.ts';

await measure(async (room, signaling, changed) => {
  const store = await openStore({ room, signaling, codec: json<string>(), iceServers: [], join: 'now' });
  store.addEventListener('change', ({ detail }) => changed(detail.key));
  // `view()` costs more than the other stores' count, and is asked as often.
  const held = new Set<string>();
  store.addEventListener('change', ({ detail }) => held.add(detail.key));
  for await (const { key } of store.held()) held.add(key);
  return {
    put: (key, value) => store.put(key, value),
    async putAll(entries) {
      for await (const outcome of store.putMany(entries)) if (outcome.status === 'rejected') throw outcome.reason;
    },
    finds: async (key) => (await store.get(key)).found === 'value',
    held: () => held.size,
    copies: { ofEach: 3, here: () => store.view().keys },
  };
});
