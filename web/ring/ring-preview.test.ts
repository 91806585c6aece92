import { expect, test } from 'vitest';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import type { Planned } from './ring-after.ts';
import { ringPreview } from './ring-preview.ts';

type Status = Scene['members'][number]['status'];

const second = 'fixturebbbbb';
const viewOf = (statuses: readonly Status[]) =>
  new FixtureStore({ members: statuses.map((status) => ({ status })) }).view();
const names = (id: string) => ({ id, name: id.slice(-1), initials: '', code: '', label: '', slot: 0 });
const told = (planned: Planned, ...statuses: Status[]): string[] =>
  ringPreview(viewOf(statuses), names, planned).map(({ text, isWarning }) => (isWarning ? `! ${text}` : text));

test('before a node leaves, the preview names the keys that move, their new owners, and keys with fewer copies', () => {
  const leave = { kind: 'leave', node: second } as const;
  expect(told(leave, 'up', 'up', 'up', 'up')).toEqual(['75% of all keys move: 25% to a, 25% to d, and 25% to c.']);
  expect(told(leave, 'up', 'up', 'up')).toEqual(['No key moves.', '! Each key then has 2 copies, not 3.']);
  expect(told({ ...leave, node: 'fixtureaaaaa' }, 'up')).toEqual([
    '! No other tab can take over: all keys are deleted.',
  ]);
});

test('before an absent node is removed, the preview names the keys of which it may have the last copy', () => {
  const remove = { kind: 'remove', node: second } as const;
  expect(told(remove, 'up', 'unreachable', 'up', 'up')).toHaveLength(1);
  expect(told(remove, 'up', 'unreachable', 'unreachable', 'unreachable', 'up').at(-1)).toBe(
    '! For 18% of all keys, no other tab with a copy can be reached: data stored only on b will be lost.',
  );
});

test('before a node is killed, the preview names the keys that lack an owner, and those that only it has', () => {
  const kill = { kind: 'kill', node: second } as const;
  const [moves, ...warnings] = told(kill, 'up', 'up', 'up', 'up');
  expect(moves).toMatch(/^No key moves. While that tab is away, 75% of all keys lack an owner,/);
  expect(warnings).toEqual([]);
  expect(told(kill, 'up', 'up', 'unreachable', 'unreachable', 'up').at(-1)).toBe(
    '! 18% of all keys cannot be read meanwhile: only b has them.',
  );
});

test('before a weight is changed, the preview names the new share of the node', () => {
  const [kept, moved] = told({ kind: 'weight', node: second, weight: 2 }, 'up', 'up', 'up', 'up');
  expect(kept).toBe('b then stores 91% of all keys, not 75%.');
  expect(moved).toMatch(/^38% of all keys move: 16% to b, /);
  expect(told({ kind: 'weight', node: second, weight: 2 }, 'up', 'up')).toEqual(['No key moves.']);
});
