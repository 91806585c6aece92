import { expect, test } from 'vitest';
import { nameMembers } from '../animals.ts';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import { alarmTitle } from './alarm-words.ts';
import type { CutState } from './cut-control.ts';
import { health } from './health.ts';
import { linkOf, reachOf } from './reachability.ts';

const talksToAll: CutState = { cut: new Set(), endsAt: undefined, splitting: false, isLate: false };

const nameOf = (letter: string): string => nameMembers([])(`fixture${letter.repeat(5)}`).name;

const healthOf = (statuses: Scene['members'][number]['status'][], more: Partial<Scene> = {}, cuts = talksToAll) =>
  health(new FixtureStore({ members: statuses.map((status) => ({ status })), ...more }).view(), cuts);

test('a single tab is healthy, and says that it is alone', () => {
  expect(healthOf(['up'])).toEqual({ level: 'good', sentence: 'Only you' });
});

test('hidden members are reachable, those that left do not count', () => {
  expect(healthOf(['up', 'hidden', 'up', 'left'])).toEqual({
    level: 'good',
    sentence: '3 tabs connected',
  });
});

test('[MEM-7] a visitor says that it visits, and members that are out do not count', () => {
  expect(healthOf(['up', 'up', 'out'], { visits: true })).toEqual({
    level: 'good',
    sentence: 'Connected to 2 tabs as a visitor',
  });
  expect(healthOf(['up', 'unreachable'], { visits: true }).sentence).toContain('Connected to 1 of 2 tabs as a visitor');
});

test('[MEM-7] a member counts its visitors, too: more tabs may be open than there are nodes that keep the data', () => {
  expect(healthOf(['up', 'up'], { visitors: 2 })).toEqual({
    level: 'good',
    sentence: '2 tabs connected; 2 visitors',
  });
  const cuts = { ...talksToAll, cut: new Set(['visitoraaaaa']) };
  expect(healthOf(['up', 'up'], { visitors: 2 }, cuts).sentence).toContain('; 1 visitor');
});

test('[PUT-4] a visitor stores only where no member is within reach, and an island of one has too few copies', () => {
  const one = 'changes are saved on 1 of 2 tabs for now';
  expect(healthOf(['up', 'unreachable', 'unreachable'], { visits: true }).sentence).toContain(one);
  expect(healthOf(['unreachable', 'unreachable'], { visits: true }).sentence).toContain(one);
  const alarms = [
    { code: 'no-links', message: 'Another tab is in this room, and no connection could be made.' },
  ] as const;
  expect(healthOf(['up'], { alarms }).sentence).toContain(one);
});

test('a suspected member is not green', () => {
  expect(healthOf(['up', 'up', 'suspect'])).toEqual({
    level: 'degraded',
    sentence: `2 of 3 tabs connected; changes are saved; no answer from ${nameOf('c')} just now`,
  });
});

test('an unreachable member makes it amber, with the hints that wait', () => {
  expect(healthOf(['up', 'up', 'unreachable'], { hints: 3 })).toEqual({
    level: 'degraded',
    sentence: `2 of 3 tabs connected; changes are saved; ${nameOf('c')} out of reach; 3 copies held for absent tabs`,
  });
});

test('a node that this tab cuts is out of reach at once', () => {
  const cuts = { ...talksToAll, cut: new Set(['fixturebbbbb']) };
  expect(healthOf(['up', 'up', 'up'], {}, cuts)).toEqual({
    level: 'degraded',
    sentence: `2 of 3 tabs connected; changes are saved; cut off from ${nameOf('b')}`,
  });
});

test('[PUT-4] whether keys are writable is counted: W nodes that can take a write', () => {
  expect(healthOf(['up', 'unreachable', 'unreachable'])).toMatchObject({
    level: 'degraded',
    sentence: expect.stringContaining('changes are saved on 1 of 2 tabs for now'),
  });
  expect(healthOf(['up', 'unreachable', 'unreachable', 'suspect']).sentence).toContain('1 of 2 tabs');
  expect(healthOf(['up', 'up', 'unreachable', 'unreachable']).sentence).toContain('changes are saved');
});

test('a link that works one way only is named with its direction, and is not green', () => {
  const view = new FixtureStore({ members: [{ status: 'up' }, { status: 'suspect' }, { status: 'up' }] }).view();
  const heard = (heardMsAgo: number, state: 'open' | 'closed' | 'cut') => ({
    ...view,
    members: view.members.map((member) => (member.status === 'suspect' ? { ...member, heardMsAgo } : member)),
    links: view.links.map((link) => (link.peer === 'fixturebbbbb' ? { ...link, state } : link)),
  });
  for (const state of ['open', 'cut'] as const) {
    expect(health(heard(300, state), talksToAll)).toEqual({
      level: 'degraded',
      sentence: `2 of 3 tabs connected; changes are saved; ${nameOf('b')} does not receive what this tab sends`,
    });
  }
  const reach = (of: typeof view): string[] => of.members.map((member) => reachOf(member, of, talksToAll));
  expect(reach(heard(2000, 'open'))).toEqual(['reached', 'suspect', 'reached']);
  expect(reach(heard(300, 'closed'))).toEqual(['reached', 'suspect', 'reached']);
  expect(reach(heard(2000, 'cut'))).toEqual(['reached', 'cut', 'reached']);
  // The link of a killed tab stays open for a while.
  expect(linkOf('fixturebbbbb', heard(2000, 'open'), talksToAll)).toBe('silent');
  expect(linkOf('fixturebbbbb', heard(2000, 'cut'), talksToAll)).toBe('cut');
});

test.each(['connecting', 'closed'] as const)('without the signaling server the state is not green: %s', (signaling) => {
  const away = 'the server cannot be reached: only tabs of this browser can join for now';
  expect(healthOf(['up', 'up'], { signaling })).toEqual({
    level: 'degraded',
    sentence: `2 tabs connected; changes are saved; ${away}`,
  });
  expect(healthOf(['up'], { signaling })).toEqual({
    level: 'degraded',
    sentence: `Only you; changes are saved; ${away}`,
  });
});

test('after leaving, the state is red, and says how to join again', () => {
  expect(healthOf(['left', 'up', 'up'])).toEqual({
    level: 'bad',
    sentence: 'This tab has left the room and saves nothing: reload the page to join again',
  });
});

test('any alarm is at least amber; a node that has stopped is red', () => {
  expect(healthOf(['up', 'up'], { alarms: [{ code: 'hints-old', message: '' }] })).toMatchObject({
    level: 'degraded',
    sentence: expect.stringContaining('1 alarm'),
  });
  for (const code of ['crashed', 'taken'] as const)
    expect(healthOf(['up', 'up', 'up'], { alarms: [{ code, message: 'It stopped.' }] }).level).toBe('bad');
});

test('[STO-2] if the disk refuses, the state is amber while another node stores changes, else red', () => {
  const full = { alarms: [{ code: 'storage-full', message: 'The disk is full.' }] } as const;
  for (const others of [['up'], ['up', 'up'], ['unreachable', 'hidden']] as const) {
    expect(healthOf(['up', ...others], full)).toEqual({ level: 'degraded', sentence: 'This device is full' });
  }
  for (const others of [[], ['unreachable'], ['left', 'suspect']] as const) {
    expect(healthOf(['up', ...others], full)).toEqual({ level: 'bad', sentence: 'This device is full' });
  }
});

test('[STO-5] [STO-6] a disk that is nearly full, or may be cleared, or was, is a warning: this tab still stores', () => {
  for (const code of ['storage-nearfull', 'storage-evictable', 'storage-cleared'] as const) {
    expect(healthOf(['up'], { alarms: [{ code, message: 'what it says' }] })).toEqual({
      level: 'degraded',
      sentence: 'Only you; changes are saved; 1 alarm',
    });
  }
  for (const code of ['storage-full', 'storage-failed', 'storage-lost', 'crashed'] as const) {
    expect(healthOf(['up'], { alarms: [{ code, message: 'what it says' }] })).toEqual({
      level: 'bad',
      sentence: alarmTitle({ code }),
    });
  }
});
