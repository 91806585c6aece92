/** Yjs: one map, y-webrtc between tabs, y-indexeddb on disk. A put is done when it is in memory. */
import { IndexeddbPersistence } from 'y-indexeddb';
import { WebrtcProvider } from 'y-webrtc';
import { Doc } from 'yjs';
import { measure } from './page.ts';

await measure(async (room, signaling, changed) => {
  const doc = new Doc();
  const map = doc.getMap<string>('values');
  map.observe(({ keysChanged }) => {
    for (const key of keysChanged) changed(key);
  });
  await new IndexeddbPersistence(room, doc).whenSynced;
  // Without both lists, it would call public servers.
  new WebrtcProvider(room, doc, { signaling: [signaling], peerOpts: { config: { iceServers: [] } } });
  return {
    put: async (key, value) => map.set(key, value),
    putAll: async (entries) => doc.transact(() => entries.map(([key, value]) => map.set(key, value))),
    finds: async (key) => map.has(key),
    held: () => map.size,
  };
});
