import { expect, test } from 'vitest';
import type { NodeView } from '../../src/index.ts';
import { FixtureStore, type Scene } from '../fixtures/fixture-store.ts';
import { nameMembers } from '../words/animals.ts';
import { Connecting, withoutExpectedAlarm } from './connecting.ts';
import { health } from './health.ts';
import { roomModel } from './room-model.ts';

const peer = 'fixturebbbbb';
const { name } = nameMembers([])(peer);

function viewOf(other: Scene['members'][number], isCut = false, more: Partial<Scene> = {}): NodeView {
  const store = new FixtureStore({ members: [{ status: 'up' }, other], ...more });
  if (isCut) store.faults.cut([peer]);
  return store.view();
}

const up = viewOf({ status: 'up' });
const cut = viewOf({ status: 'up' }, true);
const silent = viewOf({ status: 'unreachable' });
const heard = viewOf({ status: 'suspect', heardMsAgo: 100 });

/** The status line after the last of these views, each with its second. */
function after(...views: [NodeView, number][]): string {
  const tracker = new Connecting();
  const said = views.map(([taken, second]) => {
    const connecting = tracker.note(taken, 1000 * second);
    const { level, sentence } = health(roomModel(withoutExpectedAlarm(taken, connecting), { connecting }));
    return `${level}: ${sentence}`;
  });
  return said.at(-1) ?? '';
}

const connecting = `connecting: Connecting to ${name}…`;
const oneWay = `degraded: 1 of 2 tabs connected · ${name} does not receive what this tab sends`;
const away = `degraded: 1 of 2 tabs connected · ${name} out of reach`;

test('after a heal, a tab that does not answer yet is no alarm', () => {
  const isolated = viewOf({ status: 'unreachable' }, false, { alarms: [{ code: 'isolated', message: '' }] });
  for (const view of [silent, heard, isolated]) expect(after([cut, 0], [view, 1])).toBe(connecting);
  // After a short cut it still counts as up, but owes the answers that the cut has dropped.
  expect(after([cut, 0], [up, 1], [heard, 2])).toBe(connecting);
});

test('a link that stays broken after a heal is reported', () => {
  expect(after([cut, 0], [heard, 1], [heard, 12])).toBe(oneWay);
  expect(after([cut, 0], [silent, 1], [silent, 12])).toBe(away);
});

test('a link that breaks is reported at once', () => {
  expect(after([up, 0], [heard, 1])).toBe(oneWay);
  expect(after([up, 0], [silent, 1])).toBe(away);
  expect(after([cut, 0], [up, 1], [up, 6], [heard, 7])).toBe(oneWay);
});

test('a tab that is heard again is connecting, but only once if it never answers', () => {
  expect(after([up, 0], [silent, 1], [heard, 60])).toBe(connecting);
  expect(after([up, 0], [silent, 1], [heard, 60], [silent, 70], [heard, 80])).toBe(oneWay);
});

test('a page that has just opened is connecting to the members, unless they are closed', () => {
  const unheard = (view: NodeView) => ({
    ...view,
    members: view.members.map((member) => ({ ...member, heardMsAgo: undefined })),
  });
  expect(after([unheard(silent), 0])).toBe(connecting);
  expect(after([unheard(viewOf({ status: 'unreachable', closed: true })), 0])).toBe(`good: Only you · ${name} closed`);
});

test('a tab is not alone while other tabs are opening', () => {
  const alone = new FixtureStore({ members: [{ status: 'up' }] }).view();
  const links = (['open', 'connecting', 'connecting'] as const).map((state, at) => ({ peer: `new${at}`, state }));
  expect(after([alone, 0], [{ ...alone, links }, 1])).toBe('connecting: Connecting to 3 tabs…');
});
