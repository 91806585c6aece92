import { describe, expect, test } from 'vitest';
import { limits } from '../../src/core/limits.ts';
import type { NodeView, RingConfig } from '../../src/index.ts';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import { nameMembers } from '../words/animals.ts';
import { preview } from './settings-preview.ts';

type Status = Scene['members'][number]['status'];

const up = (count: number): Status[] => Array.from({ length: count }, () => 'up');

/** The made-up ring has N, R and W of 3, 2 and 2; its unreachable nodes have been silent for 48 s. */
function effects(statuses: Status[], change: Partial<RingConfig>, visitors = 0): string[] {
  return effectsIn(new FixtureStore({ members: statuses.map((status) => ({ status })), visitors }).view(), change);
}

/** Three tabs on slow connections. */
function slowView(): NodeView {
  const view = new FixtureStore({ members: up(3).map((status) => ({ status })) }).view();
  const get = { count: 214, p50: 21, p95: 42, p99: 65, p999: 126 };
  return {
    ...view,
    metrics: { ...view.metrics, get },
    members: view.members.map((member) => ({ ...member, rttMs: 600 })),
  };
}

function effectsIn(view: NodeView, change: Partial<RingConfig>): string[] {
  return Object.values(preview(view, nameMembers(view.members), change))
    .flat()
    .map(({ text, isWarning }) => (isWarning ? `! ${text}` : text));
}

describe('the preview of a change of settings', () => {
  test('[CFG-1] for more copies names how many are made, how much a node stores, and how many may be away', () => {
    expect(effects(up(5), { n: 4, w: 3 })).toEqual([
      '3 → 4 copies: about 25% of all copies are new. A tab then stores 80% of all keys on average, not 60%.',
      'A save waits for 3 tabs: with 5 tabs, two may be away.',
      'A read waits for 2 answers: with 5 tabs, three may be away.',
    ]);
  });

  test('in a room with visitors, does not call the members all of its tabs', () => {
    expect(effects(up(5), { w: 3 }, 3)).toEqual(['A save waits for 3 nodes: with 5 nodes, two may be away.']);
  });

  test('[CFG-1] for fewer copies names how many go', () => {
    expect(effects([...up(5), 'left'], { n: 2, r: 1 })).toEqual([
      '3 → 2 copies: about 33.3% of all copies are dropped, once the remaining owners have them. A tab then stores 40% of all keys on average, not 60%.',
      'A save waits for 2 tabs: with 5 tabs, three may be away.',
      'A read waits for 1 answer: with 5 tabs, four may be away.',
    ]);
  });

  test('[PUT-4] with fewer members than copies, each member stores all keys', () => {
    expect(effects(up(3), { n: 5, w: 5 })).toEqual([
      '3 → 5 copies: nothing moves now, because each of 3 tabs stores all keys. That needs 5 tabs.',
      'A save waits for 3 tabs: with 3 tabs, none may be away.',
      'A read waits for 2 answers: with 3 tabs, one may be away.',
    ]);
    expect(effects(up(1), { w: 3 })).toEqual(['A save waits for 1 tab.']);
  });

  test('warns of quorums that do not overlap, that one node makes, and that are out of reach now', () => {
    expect(effects(up(4), { w: 1 })).toEqual([
      'A save waits for 1 tab: with 4 tabs, three may be away.',
      '! R + W is not more than N: a read may miss the latest save.',
      '! A save completes with one copy. If that tab is lost before others have it, the change is lost.',
    ]);
    expect(effects(['up', 'unreachable', 'hidden'], { r: 3 })).toEqual([
      'A read waits for 3 answers: with 3 tabs, none may be away.',
      '! Only 2 tabs of 3 can be reached now: a read would reach too few tabs.',
    ]);
  });

  test('compares a hedge with the times of this tab’s gets', () => {
    expect(effectsIn(slowView(), { hedgeAfterMs: 10 })[0]).toMatch(/^! .* more than half of this tab’s reads/);
    expect(effectsIn(slowView(), { hedgeAfterMs: 30 })[0]).toContain('more than 5%');
    expect(effectsIn(slowView(), { hedgeAfterMs: 50 })[0]).toContain('1% to 5%');
    expect(effects(up(3), { hedgeAfterMs: 300 })[0]).toContain('fewer than 1%');
    expect(effects(up(3), { requestTimeoutMs: 500, hedgeAfterMs: 500 }).slice(1)).toEqual([
      '! This is not shorter than the request timeout: no other tab is asked in time.',
      'A request without enough answers times out after 500 ms, not 4 s.',
    ]);
  });

  test('compares suspicion with the slowest link', () => {
    expect(effects(up(3), { suspectAfterMs: 6000 })).toEqual([
      'A silent tab is suspected after 6 s, not 1.8 s: requests wait for it longer before other tabs stand in.',
    ]);
    expect(effectsIn(slowView(), { suspectAfterMs: 1000 })[1]).toContain('healthy tabs would be suspected');
  });

  test('[DEL-2] [MEM-1] names the tabs that are away for longer than deletions are remembered, or than nodes are kept', () => {
    const away: Status[] = ['up', 'unreachable', 'up'];
    const second = nameMembers([])('fixturebbbbb').name;
    expect(effects(away, { reapMemoryMs: 47_000 }).at(-1)).toBe(`! Already away for longer: ${second}.`);
    expect(effects(away, { reapMemoryMs: 49_000 })).toHaveLength(2);
    expect(effects(away, { removeAfterMs: 47_000 }).at(-1)).toBe(
      `! Away for longer, so removed immediately: ${second}.`,
    );
    expect(effects(away, { removeAfterMs: 49_000 })).toHaveLength(1);
  });

  test('has no sentence for unchanged or impossible values', () => {
    expect(effects(up(3), { n: 3, reapMemoryMs: 604_800_000 })).toEqual([]);
    for (const n of [0, 1, 2.5, Number.NaN, -1, limits.copiesMax + 1]) expect(effects(up(3), { n })).toEqual([]);
    for (const ms of [Number.NaN, 1, limits.timeMax + 1])
      expect(effects(up(3), { reapMemoryMs: ms, removeAfterMs: ms, outAfterMs: ms })).toEqual([]);
    expect(effects(up(3), { n: 99, suspectAfterMs: 6000 })).toEqual([expect.stringContaining('suspected after 6 s')]);
  });

  test('promises no more than a sloppy quorum keeps, and no end of removals that go on', () => {
    const view = new FixtureStore({ members: up(4).map((status) => ({ status })) }).view();
    Object.assign(view.ring.config, { r: 1, removeAfterMs: 60_000 });
    const { copies, forgetting } = preview(view, nameMembers(view.members), { r: 2, removeAfterMs: 0 });
    expect(copies.at(-1)?.text).toContain('finds the latest save, unless owners are away');
    expect(forgetting.at(-1)?.text).toContain('The room’s activity decides');
  });
});
