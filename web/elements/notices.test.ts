import { expect, test } from 'vitest';
import { createInvitation, formatInvitation, SignalingError, StorageError, type SyncState } from '../../src/index.ts';
import { english } from './english.ts';
import { failureNotice, noticesOf } from './notices.ts';
import { labelOf, nicknameOf } from './room-labels.ts';

const movedTo = 'https://new.example/';

test.each<[Partial<SyncState>, string[]]>([
  [{ replaced: true, reach: 'offline' }, ['serious', 'paste']],
  [{ revoking: true, server: 'login' }, ['serious', 'logIn', 'invite', 'backup']],
  [{ keeper: 'full' }, ['serious', 'space']],
  [{ lost: true }, ['serious', 'dismissLoss', 'reload']],
  [{ branched: true }, ['card', 'branches']],
  [{ reach: 'offline' }, ['line']],
  [{ movedTo }, ['card', 'openMoved']],
  [{ movedTo, saved: 'devices', keeper: 'none' }, ['card', 'backup', 'openMoved']],
  [{ movedTo, unsynced: 1 }, ['card']],
  [{ movedTo, setAside: 1 }, ['card', 'setAside']],
  [{ movedTo, unsynced: 1, server: 'login' }, ['serious', 'backup', 'openMoved']],
])('the notice for %o is %o', (change, look) => {
  const state = { saved: 'server', unsynced: 0, reach: 'keeper', keeper: 'connected', ...change } as SyncState;
  const notices = noticesOf({ state, alarms: [], isClosed: false, hasNewVersion: false, options: undefined });
  expect(notices.map(({ weight, remedies }) => [weight, ...remedies])).toEqual([look]);
});

test.each([false, true])(
  '[YJS-15] an outdated page gets one offer to reload (a worker has the update: %s)',
  (hasNewVersion) => {
    const situation = { state: undefined, alarms: [], isClosed: false, hasNewVersion, options: undefined };
    expect(noticesOf({ ...situation, isOutdated: true })).toEqual([
      { text: 'newVersion', additions: ['outdatedText'], weight: 'serious', remedies: ['reload'] },
    ]);
  },
);

test('[YJS-15] an outdated viewer is not told that saving has stopped', () => {
  const options = { readOnly: true, secret: 'sealed.secret' };
  const situation = { state: undefined, alarms: [], isClosed: false, hasNewVersion: false, options };
  expect(noticesOf({ ...situation, isOutdated: true })[0]).toEqual({
    text: 'newVersion',
    weight: 'line',
    remedies: ['reload'],
  });
});

test('the notice of a move leads to the other rooms of the device', () => {
  const state = { saved: 'server', unsynced: 0, movedTo } as SyncState;
  const situation = { state, alarms: [], isClosed: false, hasNewVersion: false, options: undefined };
  expect(noticesOf({ ...situation, hasOtherRooms: true })).toMatchObject([
    { additions: ['movedOtherRooms'], remedies: ['openMoved', 'rooms'] },
  ]);
});

test('a refusal also names the network, since a page cannot tell who has blocked its socket', () => {
  const state = { server: 'refused' } as SyncState;
  const notices = noticesOf({ state, alarms: [], isClosed: false, hasNewVersion: false, options: undefined });
  for (const { text } of [...notices, failureNotice(new SignalingError('refused', ''))])
    expect(english[text]).toContain('try another network');
});

test('[ID-21] a copied profile is asked to reload, and not to contact the operator', () => {
  const state = { server: 'refused' } as SyncState;
  const situation = { state, alarms: [], isClosed: false, hasNewVersion: false, options: undefined };
  expect(noticesOf(situation)).toMatchObject([{ text: 'notLetIn' }]);
  expect(noticesOf({ ...situation, isCopied: true })).toMatchObject([{ text: 'copiedProfile', remedies: ['reload'] }]);
});

test.each([
  ['newer', 'newerServer', ['reload']],
  ['older', 'olderServer', []],
])('[SIG-47] beside a server that is %s, the badge says which side to update', (server, text, remedies) => {
  const state = { server, reach: 'offline' } as SyncState;
  const notices = noticesOf({ state, alarms: [], isClosed: false, hasNewVersion: false, options: undefined });
  expect(notices).toMatchObject([{ text, remedies, additions: ['staysHere'] }]);
});

test.each([
  [new SignalingError('refused', '', 'newer'), 'newerServer', 'reload'],
  [new SignalingError('refused', '', 'older'), 'olderServer', 'reload'],
  [new StorageError('', { reason: 'full' }), 'openNoSpace', 'reload'],
  [new SignalingError('refused', '', 'login'), 'needsLogin', 'logIn'],
  ['any text', 'openFailed', 'reload'],
])('a failed opening by %s has words for the user, and a button', (error, text, remedy) => {
  expect(failureNotice(error)).toMatchObject({ text, remedies: [remedy] });
});

test('an unnamed room has one nickname at all addresses, and rooms with one name differ', () => {
  const invitation = createInvitation('list');
  expect(nicknameOf(formatInvitation(invitation, movedTo))).toBe(nicknameOf(formatInvitation(invitation)));
  const rooms = [
    { name: 'Flat', link: '#/r/~list?check=00000010&s=a' },
    { name: 'Flat', link: '#/r/~list?check=0000002f&s=b' },
    { link: '#/r/caf%C3%A9' },
  ];
  expect(rooms.map((room) => labelOf(room, rooms))).toEqual(['Flat (Panda 10)', 'Flat (Zebra 11)', 'café']);
});
