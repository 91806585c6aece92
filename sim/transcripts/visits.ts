/** The stories of a phone's visits. */
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { holder } from '../scenarios/prefix.fixture.ts';
import { dataCenter, InternetConnection } from '../world/internet-connection.ts';
import { nodeName } from '../world/names.ts';
import type { TranscriptStory } from './stage.ts';

export const stories: readonly TranscriptStory[] = [
  {
    name: 'visit',
    title: 'A phone visits its keeper',
    rules: '[PREFIX-14] [AE-14]',
    about: `The phone a holds a list, and k is its keeper. Each has an item that the other lacks. A round trip takes 200 ms.
One round trip after the link is up, the phone has the keeper's item, and the ack of its own.`,
    nodes: 1,
    setup: { syncedBy: 'keeper' },
    prepare(cluster, words) {
      const { world } = cluster;
      const [phone, keeper] = [cluster.host(0), world.addKeptNode(keeperZone)];
      words.call(keeper.id, 'k');
      cluster.restart(keeper);
      holder(cluster, phone).until('live');
      world.network.connections.set(keeper.id, new InternetConnection(dataCenter));
      world.network.connections.set(
        phone.id,
        new InternetConnection({ up: 2, down: 10, roundTripMs: 200, bufferMs: 250 }),
      );
    },
    tell({ cluster, say }) {
      const [phone, keeper] = [cluster.host(0), cluster.host(1)];
      say('The phone is offline. Both sides get an item, and the phone closes.');
      cluster.isolate(phone, 'wall');
      cluster.until(() => cluster.status(keeper, phone) === 'unreachable', 'the verdict');
      cluster.put(keeper, 'todo/milk', 'milk');
      cluster.put(phone, 'todo/bread', 'bread');
      cluster.world.stop(phone, 'close');
      cluster.heal();
      say('The phone opens its list. Its first messages have its item, and the checksums of the list.');
      cluster.world.start(phone);
      const list = holder(cluster, phone);
      cluster.until(() => cluster.status(phone, keeper) === 'up', 'the link');
      const linkedAt = cluster.world.now;
      list.shows(['todo/bread=bread', 'todo/milk=milk']);
      cluster.until(() => cluster.arrivals('stored', linkedAt).some(({ to }) => to === phone.id), 'the ack');
      say(`Round trips since the link came up: ${Math.round((cluster.world.now - linkedAt) / 200)}.`);
    },
  },
  {
    name: 'first-visit',
    title: 'A new phone gets the list',
    rules: '[HOLD-1]',
    about: `The keeper k has a list, and the phone c has never been in the room. A round trip takes 200 ms.
The keeper's first answer has the ring. The phone then joins, and asks for the list.`,
    nodes: 1,
    setup: { syncedBy: 'keeper' },
    prepare(cluster, words) {
      const { world } = cluster;
      const keeper = world.addKeptNode(keeperZone);
      words.call(nodeName(2), 'c');
      words.call(keeper.id, 'k');
      cluster.restart(keeper);
      for (const item of ['bread', 'milk']) cluster.put(keeper, `todo/${item}`, item);
      world.network.connections.set(keeper.id, new InternetConnection(dataCenter));
    },
    tell({ cluster, say }) {
      const { world } = cluster;
      world.stop(cluster.host(0), 'close');
      const phone = world.addHost();
      world.network.connections.set(
        phone.id,
        new InternetConnection({ up: 2, down: 10, roundTripMs: 200, bufferMs: 250 }),
      );
      say('The phone opens the page.');
      world.start(phone);
      cluster.until(() => phone.joined, 'the join');
      holder(cluster, phone).shows(['todo/bread=bread', 'todo/milk=milk']);
      const linkedAt = cluster.sent.find(({ from }) => from === phone.id)?.at ?? 0;
      say(`Round trips since the link came up: ${Math.round((cluster.world.now - linkedAt) / 200)}.`);
    },
  },
];
