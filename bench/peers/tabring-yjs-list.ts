/** The list of Yjs in one document of `tabring/yjs`, with all settings at their defaults. */
import { Doc } from 'yjs';
import { openStore } from '../../src/index.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import { measureList } from './list-page.ts';
import { listIn } from './yjs-map.ts';

await measureList(async ({ keys: _, ...room }, changed) => {
  const doc = new Doc();
  const provider = new TabringProvider(await openStore({ ...room, iceServers: [] }), 'todos', doc);
  const list = listIn(doc, changed, provider.flush);
  await doc.whenLoaded;
  return list;
});
