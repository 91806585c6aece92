/**
 * Versions of a key that stand side by side, few or many. States of any size travel, the large ones in parts ([VER-4]).
 */
import { describe, expect, test } from 'vitest';
import type { GetOutcome } from '../../src/core/client-requests.ts';
import { copiedWrite } from '../../src/core/dynamo/version/copy.ts';
import { sizeOf } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import { Cluster, must } from './cluster.ts';
import { onBothCores } from './dynamo-alone.fixture.ts';

/** Each node writes `each` siblings of the key alone, and then the cut heals. */
function apart(cluster: Cluster, each: number, value: (writer: number, at: number) => string): void {
  const { hosts } = cluster;
  for (const host of hosts) cluster.isolate(host);
  const isAlone = (host: Host) => hosts.every((other) => other === host || cluster.status(host, other) !== 'up');
  cluster.until(() => hosts.every(isAlone), 'all to be alone');
  hosts.forEach((host, writer) => {
    for (let at = 0; at < each; at++) cluster.put(host, 'hot', value(writer, at), { w: 1 });
  });
  cluster.heal();
  cluster.until(() => cluster.agreed(), 'all to be linked');
}

/** A ring of six, whose nodes have written 60 siblings of 6,000 bytes apart: more than two messages hold. */
function inParts(readBytes = 1_000_000): { cluster: Cluster; owner: Host; stranger: Host } {
  const cluster = new Cluster(6, { limits: { partBytes: 3000, answerBytes: 1000, readBytes } });
  apart(cluster, 10, (writer, at) => `${writer}.${at}`.padEnd(100));
  cluster.settle();
  const owner = must(cluster.owners('hot')[0], 'an owner');
  const stranger = must(cluster.others('hot').at(-1), 'another node');
  return { cluster, owner, stranger };
}

/** After one put with this context, no sibling is left anywhere. */
function expectCure(cluster: Cluster, host: Host, { context }: GetOutcome): void {
  cluster.put(host, 'hot', 'one', { context });
  cluster.settle();
  for (const each of cluster.hosts) expect(cluster.read(each, 'hot', 3)).toEqual(['one']);
}

onBothCores((isAlone) => {
  describe('a state whose parts take a while', () => {
    const long = (text: string): string => text.padEnd(20_000);
    const limits = { partBytes: 30_000, answerBytes: 1000 };

    /** Both nodes have 'old'. While they are apart, the sender writes a sibling of it, and then its replacement. */
    function rewritten(at: number, more: { readonly isSiblingDeleted?: true; readonly waitingBytes?: number } = {}) {
      const { isSiblingDeleted, ...bounds } = more;
      const cluster = new Cluster(2, { replication: { n: 2, r: 1, w: 1 }, limits: { ...limits, ...bounds } });
      const [sender, receiver] = [cluster.host(at), cluster.host(1 - at)];
      const old = cluster.put(sender, 'hot', 'old', { w: 2 });
      const shared = isSiblingDeleted && cluster.put(sender, 'hot', long('sibling'), { w: 2 });
      cluster.cut([sender], [receiver]);
      cluster.until(() => cluster.status(sender, receiver) !== 'up', 'the suspicion');
      if (shared) cluster.put(receiver, 'hot', undefined, shared);
      else cluster.put(sender, 'hot', long('sibling'));
      cluster.put(sender, 'hot', long('replacement'), old);
      if (shared) cluster.put(sender, 'hot', long('another'));
      cluster.heal();
      cluster.world.network.limit(sender.id, receiver.id, 20);
      const begun = cluster.world.now;
      const values = () =>
        (['store', 'offer', 'loaded'] as const)
          .flatMap((type) => cluster.arrivals(type, begun))
          .flatMap(({ message, to }) => (to === receiver.id ? message.live.filter((each) => 'value' in each) : []));
      const sizes = () => receiver.disk.entry('hot')?.live.map(({ size }) => size);
      const atReceiver = () => cluster.read(receiver, 'hot').map((value) => value.trim());
      return { cluster, sender, receiver, values, sizes, atReceiver };
    }

    test.each([0, 1])('[VER-4] changes nothing if its sender dies between two parts, and goes on later (%i)', (at) => {
      const { cluster, sender, values, atReceiver } = rewritten(at);
      cluster.until(() => values().length > 0, 'the first part');
      cluster.crash(sender);
      cluster.wait(10_000);
      expect(atReceiver()).toEqual(['old']);
      cluster.restart(sender);
      cluster.settle();
      expect(values()).toHaveLength(2);
      expect(atReceiver().toSorted()).toEqual(['replacement', 'sibling']);
    });

    test.each([0, 1])(
      '[VER-4] [REAP-9] never leaves its key empty, even if its first version is deleted (%i)',
      (at) => {
        const { cluster, sizes, atReceiver } = rewritten(at, { isSiblingDeleted: true });
        const states = new Set<string>();
        cluster.until(() => states.add(String(sizes())) && sizes()?.length === 2, 'both new versions');
        expect([...states]).toEqual(['3', '20000,20000']);
        expect(atReceiver().toSorted()).toEqual(['another', 'replacement']);
      },
    );

    test('[VER-4] is stored whole by an owner that loads it for a get', () => {
      const { cluster, sender, receiver, values, sizes } = rewritten(0);
      cluster.until(() => cluster.status(receiver, sender) === 'up', 'the link');
      cluster.beginGet(receiver, 'hot', 2);
      const states = new Set<string>();
      cluster.until(() => states.add(String(sizes())) && sizes()?.length === 2, 'both new versions');
      expect([...states]).toEqual(['3', '20000,20000']);
      expect(cluster.arrivals('loaded').length * values().length).toBeGreaterThan(0);
    });

    test('[VER-4] arrives even if it is longer than the memory for waiting values, and drops nothing early', () => {
      const { cluster, sizes } = rewritten(0, { waitingBytes: 10_000 });
      const states = new Set<string>();
      cluster.until(() => states.add(String(sizes())) && String(sizes()) === '20000,20000', 'both new versions');
      expect([...states]).toEqual(['3', '3,20000', '20000,20000']);
    });
  });

  describe('a key with many siblings', () => {
    if (!isAlone)
      test('[VER-16] of 25 raises an alarm that names it, until they are merged', () => {
        const cluster = new Cluster(3);
        const host = cluster.host(0);
        for (let i = 0; i < 24; i++) cluster.put(host, 'cart', `${i}`);
        cluster.wait(1000);
        expect(cluster.view(host).alarms).toEqual([]);
        cluster.put(host, 'cart', 'one more');
        cluster.wait(1000);
        expect(cluster.view(host).alarms).toMatchObject([
          { code: 'siblings', message: expect.stringContaining('cart') },
        ]);
        cluster.put(host, 'cart', 'all', cluster.get(host, 'cart'));
        cluster.wait(1000);
        expect(cluster.view(host).alarms).toEqual([]);
      });

    test('[VER-6] of 100 refuses the next put of a writer that has not read, and takes repairs', () => {
      const cluster = new Cluster(3);
      const [a, b, c] = [cluster.host(0), cluster.host(1), cluster.host(2)];
      cluster.isolate(a);
      for (let i = 0; i < 60; i++) for (const host of [a, b]) cluster.begin(host, 'cart', `${i} at ${host.id}`);
      cluster.wait(5000);
      cluster.heal();
      cluster.settle();
      expect(cluster.dots(c, 'cart')).toHaveLength(120);
      expect(cluster.outcome(cluster.begin(b, 'cart', 'blind'))).toMatchObject({ ok: false, error: 'siblings' });
      expect(cluster.dots(c, 'cart')).toHaveLength(120);
      cluster.put(c, 'cart', 'all', cluster.get(c, 'cart', 3));
      cluster.settle();
      expect(cluster.read(b, 'cart', 3)).toEqual(['all']);
    });

    test('[VER-6] [COPY-1] takes a copy in which one writer has more siblings than a put may pile up', () => {
      const origin = new Cluster(1);
      for (const value of ['apple', 'pear', 'plum']) origin.put(origin.host(0), 'cart', value);
      const { context, siblings } = origin.get(origin.host(0), 'cart');
      const cluster = new Cluster(3, { limits: { siblingsMax: 2 } });
      // The last sibling meets the two that the first put has left.
      for (const versions of [siblings.slice(0, 2), siblings.slice(2)]) {
        const write = copiedWrite(context, versions);
        const reply = cluster.answer(cluster.host(1), { kind: 'put', key: 'cart', w: 3, ...write });
        expect(reply).toMatchObject({ outcome: { ok: true, quorum: 'met' } });
      }
      expect(cluster.dots(cluster.host(2), 'cart')).toHaveLength(3);
    });

    test('[VER-6] takes one put of each tab that writes at the same time, also above the limit for one writer', () => {
      const cluster = new Cluster(6, { limits: { siblingsMax: 2 } });
      const puts = cluster.hosts.map((host) => cluster.begin(host, 'cart', host.id));
      for (const put of puts) expect(cluster.outcome(put)).toMatchObject({ ok: true, quorum: 'met' });
      cluster.settle();
      expect(cluster.read(cluster.host(0), 'cart')).toHaveLength(6);
    });

    test('[VER-6] that has refused a put refuses its message again, even after the siblings were merged', () => {
      const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 }, limits: { siblingsMax: 2 } });
      const [[owner], [other]] = [cluster.owners('cart'), cluster.others('cart')] as [[Host], [Host]];
      for (const value of ['apple', 'pear']) cluster.put(other, 'cart', value);
      expect(cluster.outcome(cluster.begin(other, 'cart', 'plum'))).toMatchObject({ ok: false, error: 'siblings' });
      const refused = must(cluster.sends('store').at(-1), 'the refused message');
      cluster.put(owner, 'cart', 'both', cluster.get(owner, 'cart'));
      cluster.world.network.send(other.id, owner.id, refused.message);
      cluster.wait(1000);
      expect(cluster.read(other, 'cart')).toEqual(['both']);
    });

    test('[VER-6] of 540, written apart, is read whole by any node, and one put with the context merges them', () => {
      const cluster = new Cluster(6);
      apart(cluster, 90, (writer, at) => `${writer}.${at}`);
      cluster.settle();
      const stranger = must(cluster.others('hot').at(-1), 'another node');
      for (const host of [must(cluster.owners('hot')[0], 'an owner'), stranger]) {
        const begun = cluster.world.now;
        const { siblings, quorum } = cluster.get(host, 'hot');
        expect([siblings.length, quorum]).toEqual([540, 'met']);
        expect(cluster.world.now - begun).toBeLessThan(400);
      }
      expectCure(cluster, stranger, cluster.get(stranger, 'hot'));
    });
  });

  describe('a state that is longer than a message', () => {
    test('[VER-4] travels to owners and readers in parts', () => {
      const { cluster, owner, stranger } = inParts();
      expect(cluster.dots(owner, 'hot')).toHaveLength(60);
      for (const host of [owner, stranger]) {
        const { siblings, quorum, lacksSiblings } = cluster.get(host, 'hot');
        expect([siblings.length, quorum, lacksSiblings]).toEqual([60, 'met', undefined]);
      }
      const sizes = cluster.sent.map(({ message }) => {
        if (message.type !== 'store' && message.type !== 'offer' && message.type !== 'loaded') return 0;
        return sizeOf(message.live.filter((version) => 'value' in version));
      });
      expect(Math.max(...sizes)).toBeGreaterThan(1000);
      expect(Math.max(...sizes)).toBeLessThanOrEqual(3000);
      expectCure(cluster, stranger, cluster.get(stranger, 'hot'));
    });

    test('[VER-4] is loaded once, even if three owners have named it', () => {
      const { cluster, stranger } = inParts();
      const begun = cluster.world.now;
      expect(cluster.get(stranger, 'hot', 3).siblings).toHaveLength(60);
      const loaded = cluster.sends('loaded', begun).flatMap(({ message }) => message.live);
      expect(loaded).toHaveLength(60);
    });

    test('[AE-1] is not sent between owners that have it', () => {
      const { cluster } = inParts();
      const begun = cluster.world.now;
      cluster.wait(30_000);
      expect([...cluster.sends('store', begun), ...cluster.sends('load', begun)]).toEqual([]);
    });

    test.each([true, false])(
      '[GET-1] is read whole while it changes (a put that replaces all of it: %s)',
      (replaces) => {
        const { cluster, stranger } = inParts();
        const { context } = cluster.get(stranger, 'hot');
        const asked = cluster.beginGet(stranger, 'hot', 1);
        const begun = cluster.world.now;
        cluster.until(() => cluster.sends('load', begun).length > 0, 'the question for a part');
        const source = cluster.of(must(cluster.sends('load', begun)[0], 'a question').to);
        cluster.begin(source, 'hot', 'new', replaces ? { context } : {});
        cluster.until(() => asked.replies.length > 0, 'the answer');
        const [reply] = asked.replies;
        if (reply?.kind !== 'get') throw new Error('no answer to a get');
        expect(reply.outcome.quorum).toBe('met');
        // Either everything from before the put, or everything after it.
        expect(replaces ? [1, 60] : [60, 61]).toContain(reply.outcome.siblings.length);
      },
    );

    test('[VER-4] is read from another owner if the first one dies after a part', () => {
      const { cluster, stranger } = inParts();
      const begun = cluster.world.now;
      const asked = cluster.beginGet(stranger, 'hot');
      cluster.until(() => cluster.arrivals('loaded', begun).length > 0, 'the first part');
      cluster.crash(cluster.of(must(cluster.arrivals('loaded', begun)[0], 'a part').from));
      cluster.until(() => asked.replies.length > 0, 'the answer');
      expect(asked.replies).toMatchObject([{ outcome: { siblings: { length: 60 } } }]);
      expect(asked.replies).not.toMatchObject([{ outcome: { lacksSiblings: true } }]);
    });

    test('[VER-6] is shown in part to a reader that is cut off, with a context by which a put replaces all of it', () => {
      const { cluster, stranger } = inParts();
      const begun = cluster.world.now;
      const asked = cluster.beginGet(stranger, 'hot');
      cluster.until(() => cluster.arrivals('loaded', begun).length > 0, 'the first part');
      cluster.isolate(stranger);
      cluster.until(() => asked.replies.length > 0, 'the answer');
      const [reply] = asked.replies;
      if (reply?.kind !== 'get') throw new Error('no answer to a get');
      expect(reply.outcome).toMatchObject({ lacksSiblings: true, quorum: 'under' });
      expect(reply.outcome.siblings.length).toBeGreaterThan(0);
      cluster.heal();
      expectCure(cluster, stranger, reply.outcome);
    });

    if (!isAlone)
      test('[VER-6] is shown in part to gets and watches if it is more than a reader gathers', () => {
        const { cluster, owner, stranger } = inParts(3000);
        const watching = cluster.ask(stranger, { kind: 'watch', key: 'hot' });
        for (const host of [owner, stranger]) {
          const { siblings, lacksSiblings } = cluster.get(host, 'hot');
          expect(lacksSiblings).toBe(true);
          expect(siblings.length).toBeGreaterThan(0);
          expect(siblings.length).toBeLessThan(60);
        }
        cluster.until(() => watching.replies.length > 0, 'the watcher to be told');
        expect(watching.replies[0]).toMatchObject({ kind: 'watch', outcome: { lacksSiblings: true } });
        expectCure(cluster, stranger, cluster.get(stranger, 'hot'));
        expect(watching.replies.at(-1)).toMatchObject({ outcome: { siblings: [{}] } });
      });

    if (!isAlone)
      test('[WATCH-1] is told whole to a watcher', () => {
        const { cluster, stranger } = inParts();
        const watching = cluster.watch(stranger, 'hot');
        cluster.until(() => watching.latest() !== undefined, 'the watcher to be told');
        expect(watching.latest()).toHaveLength(60);
      });
  });

  test('[AE-1] a listing of many keys comes in several messages', () => {
    const cluster = new Cluster(3, { limits: { listBytes: 2000 }, partitions: 1 });
    const keys = Array.from({ length: 100 }, (_, at) => `key${at}`);
    for (const key of keys) cluster.put(cluster.host(0), key, key);
    cluster.settle();
    const begun = cluster.world.now;
    const host = cluster.host(1);
    cluster.wipe(host);
    cluster.settle();
    expect(keys.filter((key) => cluster.dots(host, key).length === 0)).toEqual([]);
    expect(cluster.sends('listed', begun).some(({ message }) => message.more)).toBe(true);
  });
});
