/** Watchers and readers while the nodes that have their key go away. */
import { describe, expect, test } from 'vitest';
import type { GetOutcome } from '../../src/core/client-requests.ts';
import { type Asked, Cluster, valuesOf } from './cluster.ts';
import { SmallCrowd } from './crowd.fixture.ts';

const long = (text: string): string => text.padEnd(100_000);

const watchReplies = ({ replies }: Asked) => replies.flatMap((reply) => (reply.kind === 'watch' ? [reply] : []));
const latestOf = (asked: Asked): string =>
  valuesOf(watchReplies(asked).at(-1)?.outcome.siblings ?? [])
    .map((value) => value.trim())
    .join();
const saysNever = ({ context, quorum }: GetOutcome): boolean => context.seen.length === 0 && quorum === 'met';

describe('if the node that has named a long value closes before it has sent it', () => {
  /** Only `first` has the new value, and the watcher has just asked it for that. */
  function closedWhileLoading() {
    const cluster = new Cluster(5, { limits: { hintBytes: 0 } });
    const { first, second, outsider } = cluster.roles('cart');
    const asked = cluster.ask(outsider, { kind: 'watch', key: 'cart' });
    const old = cluster.put(first, 'cart', long('old'), { w: 3 });
    cluster.until(() => latestOf(asked) === 'old', 'the first value');
    cluster.cut([first], cluster.except(first, outsider));
    cluster.wait(4000);
    const since = cluster.world.now;
    cluster.begin(first, 'cart', long('new'), { ...old, w: 1 });
    cluster.until(() => cluster.sends('load', since).length > 0, 'the watcher to ask for the value');
    cluster.crash(first);
    cluster.heal();
    cluster.wait(15_000);
    return { cluster, first, second, asked };
  }

  test('[WATCH-7] the watcher keeps the old value, and gets the new one when the node is back', () => {
    const { cluster, first, asked } = closedWhileLoading();
    expect(latestOf(asked)).toBe('old');
    cluster.restart(first);
    cluster.until(() => latestOf(asked) === 'new', 'the new value', 2000);
    expect(watchReplies(asked).filter(({ outcome }) => outcome.lacksSiblings)).toEqual([]);
  });

  test('[WATCH-7] the watcher gets later writes of other nodes', () => {
    const { cluster, second, asked } = closedWhileLoading();
    cluster.put(second, 'cart', long('later'), cluster.get(second, 'cart'));
    cluster.until(() => latestOf(asked) === 'later', 'the later value', 2000);
    expect(watchReplies(asked).filter(({ outcome }) => outcome.lacksSiblings)).toEqual([]);
  });
});

test('[WATCH-5] fallback nodes that know nothing of a key do not say that it has no value', () => {
  const cluster = new Cluster(5, { times: { outAfter: 0 } });
  const { first, second, third, outsider } = cluster.roles('cart');
  cluster.put(first, 'cart', 'apple', { w: 3 });
  for (const owner of [first, second, third]) cluster.crash(owner);
  const asked = cluster.ask(outsider, { kind: 'watch', key: 'cart' });
  cluster.wait(20_000);
  expect(watchReplies(asked).filter(({ outcome, isSettled }) => isSettled || saysNever(outcome))).toEqual([]);
});

test('[WATCH-5] [GET-13] a new only owner whose disk has refused a write does not answer for the old owner', () => {
  const cluster = new Cluster(2, { replication: { n: 1, r: 1, w: 1 }, times: { outAfter: 0 } });
  const old = cluster.host(0);
  const keys = Array.from({ length: 100 }, (_, at) => `key${at}`).filter((key) => cluster.owners(key)[0] === old);
  for (const key of keys) cluster.put(old, key, 'apple');
  cluster.crash(old);
  const heir = cluster.join();
  const [refused = '', ...watched] = keys.filter((key) => cluster.owners(key)[0] === heir);
  heir.disk.full = true;
  cluster.outcome(cluster.begin(heir, refused, 'pear'));
  heir.disk.full = false;
  const watches = watched.map((key) => cluster.ask(heir, { kind: 'watch', key }));
  cluster.wait(20_000);
  expect(watches.flatMap(watchReplies).filter(({ outcome }) => saysNever(outcome))).toEqual([]);
  cluster.restart(old);
  cluster.until(() => watches.every((asked) => latestOf(asked) === 'apple'), 'the values of the old owner');
});

test.each([1, 2])(
  '[WATCH-5] [GET-6] if all members of a crowd close, no visitor is told that a key has no value (seed %i)',
  (seed) => {
    const crowd = new SmallCrowd(6, { seed, times: { outAfter: 40_000 } });
    const keys = Array.from({ length: 24 }, (_, at) => `key${at}`);
    for (const key of keys) crowd.put(crowd.host(0), key, 'apple', { w: 3 });
    const { visitors } = crowd;
    const watches = visitors.flatMap((host, at) =>
      keys.slice(at, at + 3).map((key) => crowd.ask(host, { kind: 'watch', key })),
    );
    crowd.wait(12_000);
    for (const member of crowd.members) crowd.world.stop(member, 'close');
    for (let round = 0; round < 18; round++) {
      crowd.wait(5000);
      // These writes give the new owners something to hand over when further tabs join.
      if (round % 6 === 2)
        for (const key of keys) crowd.begin(crowd.world.live()[0] ?? crowd.host(0), `${key} ${round}`, 'pear');
      if (round % 6 === 3) crowd.world.start(crowd.world.addHost());
      const reader = visitors[round % visitors.length] ?? crowd.host(0);
      expect(keys.filter((key) => saysNever(crowd.get(reader, key)))).toEqual([]);
    }
    expect(crowd.members.length).toBeGreaterThan(2);
    const claims = watches.flatMap(watchReplies).filter(({ outcome }) => outcome.siblings.length === 0);
    expect(claims.filter(({ outcome, isSettled }) => isSettled || saysNever(outcome)).length).toBe(0);
  },
);
