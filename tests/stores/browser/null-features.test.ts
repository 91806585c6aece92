/** The DOM of a test has some features of a browser as null. */
import { expect, test, vi } from 'vitest';
import { signaling } from '../../../src/browser/page.fixture.ts';
import { eraseRoom, json, openStore } from '../../../src/index.ts';

const open = (room: string) => openStore({ room, signaling, codec: json() });

test.each([
  ['navigator', { locks: null, storage: null, serviceWorker: null, connection: null, permissions: null }],
  ['BroadcastChannel', null],
  ['Worker', null],
  ['history', null],
  ['sessionStorage', null],
  ['localStorage', null],
])('a store works and is erased without a warning if %s is %j', async (name, value) => {
  const warn = vi.spyOn(console, 'warn');
  vi.stubGlobal(name, value);
  const store = await open(name);
  await store.put('k', 'tea');
  expect((await store.get('k')).values).toEqual(['tea']);
  expect(await store.persist()).toBe(false);
  await store.close();
  await eraseRoom({ room: name, signaling }, { force: true });
  expect(warn).not.toHaveBeenCalled();
});
