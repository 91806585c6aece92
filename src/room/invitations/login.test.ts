import { afterEach, expect, test, vi } from 'vitest';
import { goToLogin } from './login.ts';
import { pageInvitation } from './page-invitation.ts';

afterEach(() => vi.unstubAllGlobals());

function show(address: string | URL): void {
  vi.stubGlobal('location', Object.assign(new URL(address, 'https://shop.example/'), { assign: show }));
}

test.each([
  ['/?lang=de&tabring-login=1', '?lang=de'],
  ['/?tabring-login=direct&lang=de', '?lang=de'],
  ['/#_=_', ''],
])('a login sees no secret, and its return to %s leads to the same room', (returned, search) => {
  const notes = new Map<string, string>();
  vi.stubGlobal('sessionStorage', {
    getItem: notes.get.bind(notes),
    setItem: notes.set.bind(notes),
    removeItem: notes.delete.bind(notes),
  });
  vi.stubGlobal('history', { replaceState: (_: unknown, __: string, address: string) => show(address) });
  show('/?lang=de');
  const { secret } = pageInvitation('list');
  goToLogin();
  expect(location.href).toMatch(/\?lang=de&tabring-login=\d+$/);
  show(returned);
  expect([pageInvitation('list').secret, location.search, notes.has('tabring/before-login')]).toEqual([
    secret,
    search,
    false,
  ]);
});

test('a page with its own router keeps its hash, which may be its only invitation', async () => {
  vi.resetModules();
  vi.stubGlobal('sessionStorage', { setItem: () => undefined });
  show('/#/r/kitchen');
  (await import('./login.ts')).goToLogin();
  expect(location.href).toMatch(/tabring-login=\d+#\/r\/kitchen$/);
});
