/** A list of Yjs, with y-webrtc between tabs. */
import { WebrtcProvider } from 'y-webrtc';
import { measureList } from './list-page.ts';
import { openYjsList } from './yjs-list.ts';

// Without both lists, the provider would call public servers.
await measureList(({ room, signaling }, changed) =>
  openYjsList(
    room,
    changed,
    (doc) => new WebrtcProvider(room, doc, { signaling: [signaling], peerOpts: { config: { iceServers: [] } } }),
  ),
);
