import { expect, test } from 'vitest';
import type { SyncState } from '../../src/index.ts';
import { english } from './english.ts';
import { german } from './german.ts';
import { isAllWell, problemOf, statusOf } from './sync-words.ts';
import { Words } from './words.ts';

const well: SyncState = {
  saved: 'server',
  unsynced: 0,
  reach: 'keeper',
  keeper: 'connected',
  waiting: false,
  replaced: false,
  syncedAt: 1,
  freshness: 'current',
};

test.each([
  [{}, 'Saved on the server', true],
  [{ saving: true }, 'Saving …', false],
  [{ saved: 'device', saving: true }, 'Saving …', false],
  [{ saved: 'device' }, 'Saved on this device', false],
  [{ freshness: 'receiving' }, 'Saved on the server · receiving …', false],
  [{ freshness: 'stale' }, 'Saved on the server · may be out of date', false],
  [{ stopped: true }, 'Changes are not being saved', false],
  [{ stopped: true, saving: true }, 'Changes are not being saved', false],
  [{ lost: true }, 'Changes may be lost', false],
] as const)('with %o, the badge says "%s"', (change, text, isGreen) => {
  const state = { ...well, ...change };
  expect([statusOf(state, new Words('en')), isAllWell(state)]).toEqual([text, isGreen]);
});

test('a device that cannot save is not told to go on working, and to be alone is no problem', () => {
  const offline = { ...well, reach: 'offline' } as const;
  expect(problemOf(offline, ['isolated'])).toBe('offline');
  expect(problemOf(offline, ['storage-full'])).toBe('noSpace');
  expect(problemOf({ ...offline, blocked: true, slowDisk: true }, ['slow'])).toBe('slowDisk');
  expect(problemOf(offline, ['taken'])).toBe('stopped');
  expect(problemOf(offline, ['link-replaced'], true)).toBe('stopped');
  expect(problemOf(offline, [], true)).toBeUndefined();
  expect(problemOf({ ...well, keeper: 'full' }, ['keeper'])).toBe('serverFull');
  expect(problemOf({ ...well, keeper: 'full', refusal: 'quota' }, ['keeper'])).toBe('quotaFull');
  expect(problemOf({ ...well, keeper: 'refused', refusal: 'deleted' }, ['keeper'])).toBe('roomDeleted');
  expect(problemOf({ ...well, reach: 'nobody' }, ['storage-evictable'])).toBeUndefined();
});

test('own texts come first, then those of the language, and any `lang` is taken', () => {
  const stale = { ...well, freshness: 'stale', heardAt: new Date(2020, 1, 3).getTime() } as const;
  expect(statusOf(stale, new Words('de_AT', { savedOnServer: 'Sicher' }))).toBe('Sicher · Stand 03.02.20');
  for (const language of ['', 'fr', 'default', '{{ lang }}'])
    expect(statusOf(stale, new Words(language))).toContain('Saved on the server · last update');
});

test('each German text has the values of the English one', () => {
  const valuesIn = (texts: object) => Object.entries(texts).map(([name, text]) => [name, text.match(/\{\w+\}/g)]);
  expect(valuesIn(german)).toEqual(valuesIn(english));
});
