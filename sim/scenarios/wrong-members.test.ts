/** Wrong claims of a member about keys: by a bug, an old build, or a lie ([VER-8]). */
import { describe, expect, test } from 'vitest';
import { defaultTimes } from '../../src/core/config.ts';
import { checkpointOf } from '../../src/core/dynamo/ring/history.ts';
import { joinSeen, type Seen, seenOf } from '../../src/core/dynamo/version/seen.ts';
import type { Version } from '../../src/core/dynamo/version/state.ts';
import type { Actor, Dot } from '../../src/core/ids.ts';
import { limits } from '../../src/core/limits.ts';
import type { Message, MessageOf } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import { bytesOf } from '../world/text.ts';
import { Cluster, must } from './cluster.ts';
import { PrefixWatcher } from './prefix.fixture.ts';

const [a, b] = ['aaaaaaaaaa', 'bbbbbbbbbb'];

function version(dot: Dot, text: string): Version {
  const value = bytesOf(text);
  return { dot, size: value.length, time: 0, value };
}

/** The last member sends these versions to that one, and claims that more was seen. */
function tell(cluster: Cluster, host: Host, live: readonly Version[], more: Seen = []): void {
  const dots = live.map(({ dot }) => dot);
  const about = { id: 1, key: 'cart', hintFor: [], reason: 'sync', strict: true } as const;
  const message = { type: 'store', seen: joinSeen(seenOf(dots, 0), more), live, ...about } as const;
  host.feed({ type: 'message', from: cluster.host(4).id, message });
}

/** The number as four letters, in the same order. */
const letters = (count: number): string =>
  [12, 8, 4, 0].map((shift) => 'abcdefghijklmnop'.charAt((count >>> shift) & 15)).join('');

const ownersOf = (cluster: Cluster): Host[] => cluster.owners('cart');

/** Any node can replace all versions, and then all nodes read the new one. */
function expectUsable(cluster: Cluster): void {
  const { second, outsider } = cluster.roles('cart');
  cluster.settle();
  const { context } = cluster.get(outsider, 'cart', 3);
  expect(cluster.put(outsider, 'cart', 'z', { context, w: 3 }).quorum).toBe('met');
  expect(cluster.read(second, 'cart', 3)).toEqual(['z']);
  cluster.settle();
}

test('[VER-8] if two writes have one name, all owners keep the same one, and its value', () => {
  for (const values of [
    ['apple', 'pear'],
    ['fig', 'plum'],
  ] as const) {
    const cluster = new Cluster(5);
    const owners = ownersOf(cluster);
    for (const [at, host] of owners.entries()) tell(cluster, host, [version([a, 1], values[at % 2] ?? '')]);
    const states = () => owners.map((host) => JSON.stringify(host.core?.state('cart')));
    cluster.until(() => new Set(states()).size === 1, 'one state');
    cluster.settle();
    const reads = owners.map((host) => cluster.read(host, 'cart', 1).join());
    expect(new Set(reads).size).toBe(1);
    expect(values).toContain(reads[0]);
    expectUsable(cluster);
  }
});

test('[VER-8] while a write with the same name replaces a version on disk, a watcher gets no value of the wrong one', () => {
  const cluster = new Cluster(5);
  const { first, outsider } = cluster.roles('cart');
  cluster.cut([first], cluster.except(first, outsider));
  tell(cluster, first, [version([a, 1], 'fig')]);
  cluster.wait(100);
  cluster.freeze(first);
  tell(cluster, first, [version([a, 1], 'apple')]);
  new PrefixWatcher(cluster, outsider, 'cart');
  cluster.wait(500);
  const versions = cluster
    .sends('prefix-fetched', 0)
    .flatMap(({ message }) => message.states.flatMap(({ live }) => live));
  expect(versions.filter(({ size, value }) => value && value.length !== size)).toEqual([]);
});

describe('a message with more than any honest node says', () => {
  test('[VER-8] of 30,000 versions leaves a key that can be written and read', () => {
    const cluster = new Cluster(5);
    const { first } = cluster.roles('cart');
    const count = 30_000;
    const many = (by: Actor): Version[] => Array.from({ length: count }, (_, at) => version([by, at + 1], 'x'));
    tell(cluster, first, many(a));
    // All of them are replaced, by as many others.
    tell(cluster, first, many(b), [[a, 0, [1, count]]]);
    expect(cluster.put(first, 'cart', 'z', { ...cluster.get(first, 'cart', 1), w: 3 }).quorum).toBe('met');
    expect(cluster.read(first, 'cart', 3)).toEqual(['z']);
  });

  test.each([
    ['now', 0],
    ['in a thousand years', 3.15e10],
  ])('[VER-5] [VER-8] of 30,000 writers that were seen %s leaves a key that can be written and read', (_, at) => {
    const cluster = new Cluster(5);
    const writers = (letter: string): Seen =>
      Array.from({ length: 30_000 }, (_, i) => [letter.repeat(6) + letters(i), at, [1, 1]] as const);
    for (const [i, host] of ownersOf(cluster).entries())
      tell(cluster, host, [version([a, i + 1], `${i}`)], writers('cde'.charAt(i)));
    expectUsable(cluster);
  });

  test('[HINT-1] of thousands of absent owners is stored as a plain copy', () => {
    const cluster = new Cluster(5);
    const { outsider } = cluster.roles('cart');
    for (const letter of 'bcd') {
      const hintFor = Array.from({ length: 4000 }, (_, at) => `${letter.repeat(8)}${letters(at)}`);
      const state = { seen: seenOf([[a, 1]], 0), live: [version([a, 1], 'x')] };
      const message = { type: 'store', id: 1, key: 'cart', ...state, hintFor, reason: 'put', strict: true } as const;
      outsider.feed({ type: 'message', from: cluster.host(4).id, message });
    }
    outsider.feed({ type: 'message', from: cluster.host(4).id, message: { type: 'fetch', id: 2, key: 'cart' } });
    cluster.settle();
    expect(cluster.read(outsider, 'cart', 3)).toEqual(['x']);
  });
});

describe('writes that are made up in the name of a node', () => {
  /** Later than all writes of the node. So its next write seems to exist already, or to be replaced. */
  const lies: readonly (readonly [string, (actor: Actor) => readonly [Version[], Seen]])[] = [
    ['its next write was replaced', (actor) => [[version([a, 1], 'x')], [[actor, 0, [1, 1]]]]],
    [
      'all its writes ever were replaced',
      (actor) => [[version([a, 1], 'x')], [[actor, 0, [1, Number.MAX_SAFE_INTEGER]]]],
    ],
    ['its next write is there', (actor) => [[version([actor, 1], 'x')], []]],
    ['later ones are there', (actor) => [[version([actor, 2], 'x'), version([actor, 1000], 'y')], []]],
  ];

  test.each(lies)('[VER-8] hide none that it acknowledges: %s', (_, lie) => {
    const cluster = new Cluster(5);
    const { first, second, outsider } = cluster.roles('cart');
    for (const writer of [first, outsider]) {
      const [live, seen] = lie(cluster.view(writer).self.actor);
      for (const host of ownersOf(cluster)) tell(cluster, host, live, seen);
      cluster.settle();
      for (const text of ['one', 'two', 'three']) {
        const { context } = cluster.get(writer, 'cart', 3);
        expect(cluster.put(writer, 'cart', text, { context, w: 3 }).quorum).toBe('met');
        expect(cluster.read(second, 'cart', 3)).toEqual([text]);
      }
    }
    expect(cluster.put(first, 'cart', 'blind', { w: 3 }).quorum).toBe('met');
    expect(cluster.read(outsider, 'cart', 3)).toContain('blind');
  });

  test.each(lies)('[VER-8] hide none if a node that is no owner has heard of them by a read: %s', (_, lie) => {
    const cluster = new Cluster(5);
    const { second, outsider } = cluster.roles('cart');
    const [live, seen] = lie(cluster.view(outsider).self.actor);
    for (const host of ownersOf(cluster)) tell(cluster, host, live, seen);
    cluster.settle();
    cluster.get(outsider, 'cart', 3);
    for (const text of ['one', 'two']) {
      expect(cluster.put(outsider, 'cart', text, { w: 3 }).quorum).toBe('met');
      expect(cluster.read(second, 'cart', 3)).toContain(text);
    }
  });

  test('[VER-8] hide none if only a client has read them', () => {
    const cluster = new Cluster(5);
    const { first, second } = cluster.roles('cart');
    const context = { seen: [[cluster.view(first).self.actor, 0, [1, 1_000_000]] as const], live: [] };
    expect(cluster.put(first, 'cart', 'apple', { context, w: 3 }).quorum).toBe('met');
    expect(cluster.read(second, 'cart', 3)).toEqual(['apple']);
  });
});

test('[MEM-2] different checkpoints with one digest are noticed, and all members get the same table', () => {
  const cluster = new Cluster(5, { limits: { historyLength: 1 } });
  const told = cluster.host(0);
  // No member has folded more than the others: a later checkpoint would end the lie, noticed or not.
  cluster.until(() => cluster.hosts.every(({ disk }) => disk.history.length === 1), 'all to have folded all');
  const known = must(checkpointOf(told.disk.history), 'a checkpoint');
  const events = [{ ...known, owners: known.owners.map(() => 0) }];
  const tables = () => new Set(cluster.hosts.map((host) => JSON.stringify(cluster.view(host).ring.owners)));
  const before = cluster.view(told).ring.hash;
  told.feed({ type: 'message', from: cluster.host(4).id, message: { type: 'history', events } });
  cluster.until(() => cluster.view(told).ring.hash !== before, 'the lie');
  cluster.until(() => tables().size === 1, 'one table');
});

describe('an answer of a node that was not asked', () => {
  const stranger = 'zzzzzzzzzzzz';

  /** As soon as the host sends a message of this type, a stranger answers it. */
  function interfere(cluster: Cluster, asker: Host, type: Message['type'], answer: (id: number) => Message): void {
    let isAnswered = false;
    cluster.world.observe({
      stepped: (host, _, { sends }) => {
        const asked = sends.find(({ message }) => message.type === type)?.message;
        if (isAnswered || host !== asker || asked === undefined || !('id' in asked)) return;
        isAnswered = true;
        const message = answer(asked.id);
        cluster.world.after(0, () => asker.feed({ type: 'message', from: stranger, message }));
      },
    });
  }

  test('[PUT-3] does not count for a put', () => {
    const cluster = new Cluster(5);
    const { first } = cluster.roles('cart');
    interfere(cluster, first, 'store', (id) => ({ type: 'stored', id, strict: true }));
    expect(cluster.put(first, 'cart', 'apple', { w: 3 }).acks).not.toContain(stranger);
  });

  test('[GET-1] does not count for a get', () => {
    const cluster = new Cluster(5);
    const { first, outsider } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    const made = { seen: seenOf([[b, 1]], 0), live: [version([b, 1], 'made up')], settled: true };
    interfere(cluster, outsider, 'fetch', (id) => ({ type: 'fetched', id, ...made }));
    const { siblings, replicas } = cluster.get(outsider, 'cart');
    expect([siblings.length, replicas.includes(stranger)]).toEqual([1, false]);
  });
});

test('[AE-1] an endless list of keys is read only once in a comparison', () => {
  const cluster = new Cluster(3, { partitions: 1 });
  const [host, liar] = [cluster.host(0), cluster.host(1)];
  cluster.put(host, 'cart', 'apple', { w: 3 });
  cluster.settle();
  let entries: MessageOf<'listed'>['entries'] = [];
  cluster.world.lies.begin(liar.id, {
    says: (message) => {
      if (message.type !== 'listed') return [message];
      if (message.entries.length > 0) entries = message.entries;
      return [{ ...message, entries, more: true }];
    },
    // The host lacks the put until a comparison brings it. Only after that is stored can it ask for the next list.
    hears: (_, message) => message.type !== 'store' || message.reason === 'sync',
  });
  const since = cluster.world.now;
  cluster.put(host, 'cart', 'pear', { ...cluster.get(host, 'cart'), w: 2 });
  cluster.wait(30_000);
  const asked = cluster.sends('list', since).filter(({ to }) => to === liar.id);
  expect(asked.length).toBeGreaterThan(0);
  expect(asked.length).toBeLessThan(30);
});

describe('[DEL-3] a member that claims more running time', () => {
  const boasts = (cluster: Cluster, liar: Host, uptime: () => number): void =>
    cluster.world.lies.begin(liar.id, {
      says: (message) => ['uptime' in message ? { ...message, uptime: uptime() } : message],
      hears: () => true,
    });

  test.each([
    ['ten years at once', () => limits.timeMax],
    ['hours, again and again', (ms: number) => ms * 4000],
  ])('makes no node forget: %s', (_, uptime) => {
    const cluster = new Cluster(5);
    const { first, third, outsider } = cluster.roles('cart');
    cluster.put(first, 'cart', 'apple', { w: 3 });
    cluster.crash(third);
    cluster.put(first, 'cart', undefined, cluster.get(first, 'cart'));
    const since = cluster.world.now;
    boasts(cluster, outsider, () => uptime(cluster.world.now - since));
    cluster.wait(240_000);
    cluster.restart(third);
    cluster.settle();
    for (const host of cluster.hosts) expect(cluster.read(host, 'cart', 3)).toEqual([]);
  });

  test.each([
    ['that joins later', 0],
    ['whose clock is ten years ahead', 10],
  ])('convinces a node %s like all others', (_, years) => {
    const cluster = new Cluster(5);
    boasts(cluster, cluster.host(4), () => limits.timeMax);
    const other = years > 0 ? cluster.host(0) : cluster.join();
    other.clock.wallOffset = years * 365 * defaultTimes.day;
    cluster.wait(20_000);
    const key = cluster.keyOwnedBy((owners) => owners.includes(other));
    const { context } = cluster.put(cluster.host(1), key, 'apple', { w: 3 });
    cluster.put(cluster.host(2), key, 'pear', { context, w: 3 });
    cluster.settle();
  });
});

test('[VER-8] a node that has handed over a made-up write of its own does not use its dot', () => {
  const cluster = new Cluster(5);
  const { first, outsider } = cluster.roles('cart');
  tell(cluster, outsider, [version([cluster.view(outsider).self.actor, 1], 'made up')]);
  cluster.until(() => cluster.onDisk(first, 'cart').length > 0, 'the hand-over');
  cluster.until(() => outsider.disk.entry('cart') === undefined, 'the drop');
  cluster.put(outsider, 'cart', 'true', { w: 3 });
  expect(cluster.read(first, 'cart', 3).toSorted()).toEqual(['made up', 'true']);
});
