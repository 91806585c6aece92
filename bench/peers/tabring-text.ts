/** Tabring's provider for Yjs, with all settings at their defaults. */
import { openStore } from '../../src/index.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import { measureText } from './text-page.ts';

await measureText(async (room, signaling, doc) => {
  const store = await openStore({ room, signaling, iceServers: [] });
  return new TabringProvider(store, 'text', doc).flush;
});
