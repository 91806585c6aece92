/**
 * A phone brings an offline edit to a kept room, over a link with round trips of 100 ms. Both nodes are in this page, with links and
 * disks in memory. The page reports the ms from the opening of the link until the keeper has the edit.
 */
import type { TransportPort } from '../../src/api/ports.ts';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { openCollection, openStore } from '../../src/index.ts';
import { MemoryDisk, MemoryHub, MemoryStorage } from '../../src/testing/index.ts';
import type { Arrival } from './contender.ts';

const oneWayMs = 50;
const items = 1000;
/** In ms. Within this time two nodes have ended their repairs. */
const restMs = 2500;

const script = performance.now();
const hub = new MemoryHub();
const disks = { keeper: new MemoryDisk(), phone: new MemoryDisk() };
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
let linkedAt = 0;

function slowTransport(): TransportPort {
  const transport = hub.transport();
  const [start, send] = [transport.start.bind(transport), transport.send.bind(transport)];
  transport.start = (self, handlers) =>
    start(self, {
      ...handlers,
      up(peer) {
        linkedAt = performance.now();
        handlers.up(peer);
      },
    });
  transport.send = (...message) => void setTimeout(() => send(...message), oneWayMs);
  return transport;
}

function open(node: keyof typeof disks) {
  const ports = { transport: slowTransport(), storage: new MemoryStorage(disks[node]) };
  const zone = node === 'keeper' ? keeperZone : node;
  return openStore({ room: 'kept', signaling: 'ws://127.0.0.1:1', join: 'now', zone, ports });
}

async function openPhone() {
  const store = await open('phone');
  return { store, list: await openCollection(store, 'todo/') };
}

const keeper = await open('keeper');
const first = await openPhone();
await Promise.all(Array.from({ length: items }, (_, at) => first.list.set(`${at}`, { title: 'tea' })));
await sleep(restMs);
await keeper.close();
await first.list.patch('0', { title: 'jam' });
await first.store.close();

const awake = await open('keeper');
const isKept = new Promise<void>((resolve) => {
  awake.addEventListener('change', ({ detail }) => detail.key === 'todo/0' && resolve());
});
await openPhone();
await isKept;
console.log(JSON.stringify({ script, all: performance.now() - linkedAt } satisfies Arrival));
