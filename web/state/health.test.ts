import { expect, test } from 'vitest';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import { nameMembers } from '../words/animals.ts';
import { alarmTitle } from './alarm-words.ts';
import type { CutState } from './cut-control.ts';
import { health } from './health.ts';
import { linkOf, reachOf } from './reachability.ts';
import { roomModel } from './room-model.ts';

const talksToAll: CutState = { cut: new Set(), endsAt: undefined, splitting: false, isLate: false };

const nameOf = (letter: string): string => nameMembers([])(`fixture${letter.repeat(5)}`).name;

const viewOf = (statuses: Scene['members'][number]['status'][], more: Partial<Scene> = {}) =>
  new FixtureStore({ members: statuses.map((status) => ({ status })), ...more }).view();

const healthOf = (statuses: Scene['members'][number]['status'][], more: Partial<Scene> = {}, cuts = talksToAll) =>
  health(roomModel(viewOf(statuses, more), { cuts }));

const saved = 'changes are saved';
const savedOnOne = 'changes are saved on 1 of 2 tabs for now';

test('a single tab is healthy, and says that it is alone', () => {
  expect(healthOf(['up'])).toEqual({ level: 'good', sentence: 'Only you', more: [] });
});

test('hidden members are reachable, those that left do not count', () => {
  expect(healthOf(['up', 'hidden', 'up', 'left'])).toEqual({ level: 'good', sentence: '3 tabs connected', more: [] });
});

test('[MEM-7] a visitor says that it visits, and members that are out do not count', () => {
  expect(healthOf(['up', 'up', 'out'], { visits: true })).toEqual({
    level: 'good',
    sentence: '3 tabs connected',
    more: ['1 visitor: only the members of the ring store data', 'this tab is a visitor'],
  });
  expect(healthOf(['up', 'unreachable'], { visits: true }).sentence).toContain('2 of 3 tabs connected');
});

test('[MEM-7] a member counts its visitors, too: more tabs may be open than there are nodes that keep the data', () => {
  expect(healthOf(['up', 'up'], { visitors: 2 })).toEqual({
    level: 'good',
    sentence: '4 tabs connected',
    more: ['2 visitors: only the members of the ring store data'],
  });
  const cuts = { ...talksToAll, cut: new Set(['visitoraaaaa']) };
  expect(healthOf(['up', 'up'], { visitors: 2 }, cuts).more).toContainEqual(expect.stringMatching(/^1 visitor/));
});

test('[PUT-4] a visitor stores only where no member is within reach, and an island of one has too few copies', () => {
  expect(healthOf(['up', 'unreachable', 'unreachable'], { visits: true }).more).toContain(savedOnOne);
  expect(healthOf(['unreachable', 'unreachable'], { visits: true }).more).toContain(savedOnOne);
  const alarms = [
    { code: 'no-links', message: 'Another tab is in this room, and no connection could be made.' },
  ] as const;
  expect(healthOf(['up'], { alarms }).more).toContain(savedOnOne);
});

test('a suspected member is not green', () => {
  expect(healthOf(['up', 'up', 'suspect'])).toEqual({
    level: 'degraded',
    sentence: `2 of 3 tabs connected · no answer from ${nameOf('c')} right now`,
    more: [saved],
  });
});

test('the sentence has the most urgent trouble alone; the others and the waiting hints are in the details', () => {
  expect(healthOf(['up', 'up', 'unreachable', 'suspect'], { hints: 3 })).toEqual({
    level: 'degraded',
    sentence: `2 of 4 tabs connected · ${nameOf('c')} out of reach`,
    more: [`no answer from ${nameOf('d')} right now`, saved, '3 copies held for absent tabs'],
  });
});

test('[NET-2] tabs that said goodbye are closed, and that is no trouble', () => {
  const closed = Array.from({ length: 9 }, () => ({ status: 'unreachable', closed: true }) as const);
  const beside = (...statuses: Scene['members'][number]['status'][]) =>
    healthOf([], { members: [...statuses.map((status) => ({ status })), ...closed], hints: 3 });
  expect(beside('up', 'hidden', 'hidden')).toEqual({
    level: 'good',
    sentence: '3 tabs connected · 9 tabs closed',
    more: [saved, '3 copies held for absent tabs'],
  });
  expect(beside('up')).toMatchObject({ level: 'good', sentence: 'Only you · 9 tabs closed' });
  expect(beside('up').more).toContain(savedOnOne);
  expect(beside('up', 'up', 'unreachable')).toMatchObject({
    level: 'degraded',
    sentence: `2 of 3 tabs connected · ${nameOf('c')} out of reach`,
    more: ['9 tabs closed', saved, '3 copies held for absent tabs'],
  });
});

test('[ID-2] a tab of this browser is closed also if its goodbye was lost, unless a command has killed it', () => {
  const view = viewOf(['up', 'up', 'suspect'], { heirs: [2] });
  expect(health(roomModel(view))).toMatchObject({
    level: 'good',
    sentence: `2 tabs connected · ${nameOf('c')} closed`,
  });
  const outage = { kind: 'kill', isFor: () => true, endsAt: 1000 } as const;
  const levels = [0, 2000, 60_000].map((now) => health(roomModel(view, { outage, now })).level);
  expect(levels).toEqual(['degraded', 'degraded', 'good']);
});

test('several tabs that do not receive get the plural', () => {
  const deaf = { status: 'suspect', heardMsAgo: 300 } as const;
  expect(healthOf([], { members: [{ status: 'up' }, deaf, deaf] }).sentence).toContain(
    `${nameOf('b')} and ${nameOf('c')} do not receive`,
  );
});

test('a cut is said at once and only once, with its time if it has one', () => {
  const cuts = { ...talksToAll, cut: new Set(['fixturebbbbb']) };
  expect(healthOf(['up', 'up', 'up'], {}, cuts)).toEqual({
    level: 'degraded',
    sentence: `This tab is cut off from ${nameOf('b')}`,
    more: ['this side has 2 tabs', saved],
  });
  expect(healthOf(['up', 'up', 'up'], {}, { ...cuts, endsAt: 12_000 }).sentence).toBe(
    `This tab is cut off from ${nameOf('b')} for another 12 s`,
  );
});

test('[PUT-4] whether keys are writable is counted: W nodes that can take a write', () => {
  expect(healthOf(['up', 'unreachable', 'unreachable'])).toMatchObject({ level: 'degraded', more: [savedOnOne] });
  expect(healthOf(['up', 'unreachable', 'unreachable', 'suspect']).more).toContain(savedOnOne);
  expect(healthOf(['up', 'up', 'unreachable', 'unreachable']).more).toContain(saved);
});

test('a link that works one way only is named with its direction, and is not green', () => {
  const view = viewOf(['up', 'suspect', 'up']);
  const heard = (heardMsAgo: number, state: 'open' | 'closed' | 'cut') => ({
    ...view,
    members: view.members.map((member) => (member.status === 'suspect' ? { ...member, heardMsAgo } : member)),
    links: view.links.map((link) => (link.peer === 'fixturebbbbb' ? { ...link, state } : link)),
  });
  const oneWay = `${nameOf('b')} does not receive what this tab sends`;
  expect(health(roomModel(heard(300, 'open')))).toEqual({
    level: 'degraded',
    sentence: `2 of 3 tabs connected · ${oneWay}`,
    more: [saved],
  });
  expect(health(roomModel(heard(300, 'cut'))).more).toContain(oneWay);
  const reach = (of: typeof view): string[] => of.members.map((member) => reachOf(member, of, talksToAll));
  expect(reach(heard(2000, 'open'))).toEqual(['reached', 'suspect', 'reached']);
  expect(reach(heard(300, 'closed'))).toEqual(['reached', 'suspect', 'reached']);
  expect(reach(heard(2000, 'cut'))).toEqual(['reached', 'cut', 'reached']);
  // The link of a killed tab stays open for a while.
  expect(linkOf('fixturebbbbb', heard(2000, 'open'), talksToAll)).toBe('silent');
  expect(linkOf('fixturebbbbb', heard(2000, 'cut'), talksToAll)).toBe('cut');
});

test.each(['connecting', 'closed'] as const)('without the signaling server the state is not green: %s', (signaling) => {
  expect(healthOf(['up', 'up'], { signaling })).toEqual({
    level: 'degraded',
    sentence: '2 tabs connected · the server cannot be reached',
    more: [saved, 'only tabs of this browser can join for now'],
  });
  expect(healthOf(['up'], { signaling }).sentence).toBe('Only you · the server cannot be reached');
});

test('after leaving, the state is red, and says how to join again', () => {
  expect(healthOf(['left', 'up', 'up'])).toMatchObject({
    level: 'bad',
    sentence: 'This tab has left the room and saves nothing: reload the page to join again',
  });
});

test('any alarm is at least amber; a node that has stopped is red', () => {
  expect(healthOf(['up', 'up'], { alarms: [{ code: 'hints-old', message: '' }] })).toMatchObject({
    level: 'degraded',
    sentence: '2 tabs connected · Changes are waiting for absent tabs',
  });
  for (const code of ['crashed', 'taken'] as const)
    expect(healthOf(['up', 'up', 'up'], { alarms: [{ code, message: 'It stopped.' }] }).level).toBe('bad');
});

test('[STO-2] if the disk refuses, the state is amber while another node stores changes, else red', () => {
  const full = { alarms: [{ code: 'storage-full', message: 'The disk is full.' }] } as const;
  for (const others of [['up'], ['up', 'up'], ['unreachable', 'hidden']] as const) {
    expect(healthOf(['up', ...others], full)).toMatchObject({ level: 'degraded', sentence: 'This device is full' });
  }
  for (const others of [[], ['unreachable'], ['left', 'suspect']] as const) {
    expect(healthOf(['up', ...others], full)).toMatchObject({ level: 'bad', sentence: 'This device is full' });
  }
});

test('[STO-6] a disk that is nearly full, or may be cleared, or was, is a warning: this tab still stores', () => {
  for (const code of ['storage-nearfull', 'storage-evictable', 'storage-cleared'] as const) {
    expect(healthOf(['up'], { alarms: [{ code, message: 'what it says' }] })).toMatchObject({
      level: 'degraded',
      sentence: `Only you · ${alarmTitle({ code })}`,
      more: [saved],
    });
  }
  for (const code of ['storage-full', 'storage-failed', 'storage-lost', 'crashed'] as const) {
    expect(healthOf(['up'], { alarms: [{ code, message: 'what it says' }] })).toMatchObject({
      level: 'bad',
      sentence: alarmTitle({ code }),
    });
  }
});
