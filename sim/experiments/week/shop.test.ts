import { describe, expect, test } from 'vitest';
import { defaultOptions, defaultTimes } from '../../../src/core/config.ts';
import { RingNode } from '../../../src/core/node.ts';
import { makePlan } from '../../world/plan.ts';
import { World } from '../../world/world.ts';
import { CornerShop } from './shop.ts';
import { minute, second, type Visit } from './visits.ts';

const came = (profile: number, about: Partial<Visit> = {}): Visit => ({
  at: 0,
  until: 60 * minute,
  profile,
  endsBy: 'close',
  closings: [about.until ?? 60 * minute],
  reloadAt: undefined,
  sleeps: [],
  cleared: false,
  ...about,
});

function opened(heirAfter: number, ...visits: readonly Visit[]): { world: World; shop: CornerShop } {
  const times = { ...defaultTimes, ping: 5 * second, suspectAfter: 20 * second, stalledAfter: minute };
  const node = { ...defaultOptions, join: 'now', partitions: 8, times } as const;
  const world = new World({ ...makePlan(1, 1, 0), node, zones: 99 }, (options) => new RingNode(options));
  return { world, shop: new CornerShop(world, { length: 60 * minute, visits, cuts: [] }, heirAfter, () => undefined) };
}

describe('the tabs of a shop', () => {
  const others = [came(1), came(2), came(3)];

  test('[ID-2] only a tab of the same profile hands over what a closed tab leaves', () => {
    const alone = came(4, { until: 2 * minute });
    const { world } = opened(30 * second, ...others, came(5), came(5, { at: second, until: minute }), alone);
    world.pass(minute + 29 * second);
    const closed = world.hosts.filter(({ state }) => state === 'down');
    expect(closed).toHaveLength(1);
    world.pass(10 * second);
    expect(closed[0]?.state).toBe('gone');
    world.pass(minute);
    expect(world.hosts.map(({ state }) => state).toSorted()).toEqual(['down', 'gone', 'up', 'up', 'up', 'up']);
    expect(world.violations).toEqual([]);
  });

  test('[ID-2] a tab that opens it again in time has its node', () => {
    const again = came(5, { at: minute + 20 * second });
    const { world } = opened(30 * second, ...others, came(5), came(5, { at: second, until: minute }), again);
    world.pass(3 * minute);
    expect(world.hosts.map(({ state }) => state)).toEqual(['up', 'up', 'up', 'up', 'up']);
  });

  test('[ID-2] with 0, there are no heirs', () => {
    const { world } = opened(0, ...others, came(5), came(5, { at: second, until: minute }));
    world.pass(3 * minute);
    expect(world.hosts.filter(({ state }) => state === 'down')).toHaveLength(1);
  });

  test('a sleeping tab does nothing, and goes on after it', () => {
    const { world, shop } = opened(0, ...others, came(4, { sleeps: [{ at: minute, until: 3 * minute }] }));
    world.pass(2 * minute);
    expect([shop.tabs.size, shop.awake().length]).toEqual([4, 3]);
    world.pass(2 * minute);
    expect(shop.awake()).toHaveLength(4);
  });

  test('a cleared profile comes back with nothing', () => {
    const { world } = opened(0, ...others, came(4, { until: minute }), came(4, { at: 2 * minute, cleared: true }));
    world.pass(3 * minute);
    expect(world.hosts.map(({ state }) => state)).toEqual(['up', 'up', 'up', 'gone', 'up']);
  });
});
