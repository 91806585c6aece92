// Compiled without the DOM library.
import { json, type NodeStoreOptions, openStore, SignalingError, type Store } from 'tabring/node';

const options: NodeStoreOptions<string[]> = { codec: json<string[]>(), folder: 'data', iceServers: [] };

try {
  const byName: Store<Uint8Array> = await openStore({ room: 'kitchen', signaling: 'http://127.0.0.1:7420' });
  await byName.close();
  await using store = await openStore('http://127.0.0.1:7420/#/r/kitchen', options);
  store.addEventListener('change', ({ detail }) => console.log(detail.key.length), { once: true });
  const { values } = await store.get('list');
  console.log(values[0]?.join());
  // @ts-expect-error Without a link, the server must be named.
  await openStore({ room: 'kitchen' });
} catch (error) {
  if (error instanceof SignalingError) console.log(error.reason);
}
