/**
 * The least that the platform needs: a bare channel to each other tab, and relaxed commits. When a channel opens, each end
 * sends all that it has. There are no acknowledgements, no versions and no repair.
 */
import { meshOf } from './floor-mesh.ts';
import { measure } from './page.ts';

type Entries = readonly (readonly [key: string, value: string])[];

/** Entries of one message. */
const batch = 50;

await measure(async (room, signaling, changed) => {
  const values = new Map<string, string>();
  const send = (channel: RTCDataChannel, entries: Entries): void => {
    for (let at = 0; at < entries.length; at += batch) channel.send(JSON.stringify(entries.slice(at, at + batch)));
  };
  const opening = indexedDB.open(room, 1);
  opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('values'));
  await new Promise((resolve) => opening.addEventListener('success', resolve));
  let committed = 0;
  const commit = async (entries: Entries): Promise<void> => {
    const transaction = opening.result.transaction('values', 'readwrite', { durability: 'relaxed' });
    for (const [key, value] of entries) {
      values.set(key, value);
      transaction.objectStore('values').put(value, key);
      changed(key);
    }
    await new Promise((resolve) => transaction.addEventListener('complete', resolve));
    committed += entries.length;
  };
  const channels = meshOf(room, signaling, (channel) => {
    channel.addEventListener('message', ({ data }) => {
      const news = (JSON.parse(data) as Entries).filter(([key]) => !values.has(key));
      if (news.length > 0) void commit(news);
    });
    send(channel, [...values]);
  });
  const putAll = (entries: Entries): Promise<unknown> => {
    for (const channel of channels()) send(channel, entries);
    return commit(entries);
  };
  return {
    put: (key, value) => putAll([[key, value]]),
    putAll,
    finds: async (key) => values.has(key),
    held: () => values.size,
    committed: () => committed,
  };
});
