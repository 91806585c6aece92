/** A list of Yjs, with y-websocket to a server. */
import { WebsocketProvider } from 'y-websocket';
import { measureList } from './list-page.ts';
import { openYjsList } from './yjs-list.ts';

await measureList(({ room, signaling }, changed) =>
  openYjsList(room, changed, (doc) => new WebsocketProvider(signaling, room, doc)),
);
