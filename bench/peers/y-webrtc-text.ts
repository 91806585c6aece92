/** Yjs with y-webrtc between tabs, and y-indexeddb on disk. */
import { IndexeddbPersistence } from 'y-indexeddb';
import { WebrtcProvider } from 'y-webrtc';
import { measureText } from './text-page.ts';

await measureText(async (room, signaling, doc) => {
  const disk = new IndexeddbPersistence(room, doc);
  // Without both lists, the provider would call public servers.
  new WebrtcProvider(room, doc, { signaling: [signaling], peerOpts: { config: { iceServers: [] } } });
  await disk.whenSynced;
  // It has no receipts. A later write is the nearest thing.
  return () => disk.set('stored', 1);
});
