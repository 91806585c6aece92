import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { forgetRoom } from '../../browser/identity/room-notes.ts';
import { createSecret, keysOf } from '../secret/keys.ts';
import { createSealedSecret, keeperSecretOf, withNextEpoch } from '../secret/sealed-secret.ts';
import { createInvitation, formatInvitation, InvitationError } from './invitation.ts';
import { Keyring } from './keyring.ts';
import { readInvitation } from './loaded-invitation.ts';
import { type PageInvitationOptions, pageInvitation, pageLink } from './page-invitation.ts';

const address = new URL('https://a.example/app/?lang=de');
const items = new Map<string, string>();

const storageOf = (items: Map<string, string>) => ({
  getItem: items.get.bind(items),
  setItem: items.set.bind(items),
  removeItem: items.delete.bind(items),
  key: (at: number) => [...items.keys()][at],
  get length() {
    return items.size;
  },
});

/** Continues in the tab with this session storage, or in a new one. */
function inTab(session = new Map<string, string>()) {
  vi.stubGlobal('sessionStorage', storageOf(session));
  return session;
}

beforeEach(() => {
  items.clear();
  vi.stubGlobal('localStorage', storageOf(items));
  inTab();
  vi.stubGlobal('location', address);
  const replaceState = (_: unknown, __: string, to: string): void => {
    address.href = new URL(to, address).href;
  };
  vi.stubGlobal('history', { replaceState });
});
afterEach(() => void vi.unstubAllGlobals());

function visit(hash: string, options?: PageInvitationOptions) {
  address.hash = hash;
  return pageInvitation('board', options);
}

const knownSecrets = () => new Set(new Keyring('board').all().map(({ secret }) => secret));

test('[INV-2] the maker of a room is not invited after a reload, and another browser is', () => {
  const { room, secret, invited } = visit('');
  expect([room, invited]).toEqual(['~board', false]);
  expect(address.href).toBe(formatInvitation({ room, secret }, 'https://a.example/app/?lang=de'));
  expect(visit(address.hash)).toMatchObject({ secret, invited: false });
  items.clear();
  expect(visit(address.hash)).toMatchObject({ secret, invited: true });
});

test.each([
  ['https://a.example//', 'https://a.example//'],
  ['https://a.example//app/?lang=de', 'https://a.example//app/?lang=de'],
  ['https://a.example/app/', 'https://cdn.example/'],
  ['https://ada:word@a.example/app/', 'https://ada:word@a.example/app/'],
])('[INV-2] [SIG-41] the page %s with the base %s keeps its address', (page, base) => {
  const shown = new URL(page);
  shown.searchParams.append('tabring-login', '1');
  const document = { URL: shown.href };
  vi.stubGlobal('document', document);
  vi.stubGlobal('location', Object.assign(shown, { username: '', password: '' }));
  const replaceState = (_: unknown, __: string, to: string): void => {
    document.URL = new URL(to, base).href;
  };
  vi.stubGlobal('history', { replaceState });
  const invitation = pageInvitation('board');
  expect(document.URL).toBe(formatInvitation(invitation, page));
});

test.each(['', '#/', '#settings'])('[INV-2] the hash %j leads to the last room, with its newest secret', (hash) => {
  const secret = createSealedSecret();
  visit('').onSecret(secret);
  expect(address.hash).toContain(secret);
  inTab();
  expect(visit(hash)).toMatchObject({ secret });
});

test.each([
  ['a cut secret', '#/r/~board?s=abc'],
  ['no secret', '#/r/~board'],
  ['no name', '#/r/'],
  ['small letters', formatInvitation(createInvitation('board')).toLowerCase()],
  ['capital letters', formatInvitation(createInvitation('board')).toUpperCase()],
  ["a keeper's secret", `#/r/~board?s=${keeperSecretOf(createSealedSecret())}`],
])('[INV-2] a link with %s opens no room, and changes nothing', (_, hash) => {
  visit('');
  const before = new Map(items);
  expect(() => visit(hash)).toThrow(InvitationError);
  expect(items).toEqual(before);
});

test('[KEEP-36] a recovery link turns an earlier invitation of this browser into the current one', () => {
  const { room, secret = '' } = visit('');
  visit('', { newRoom: true });
  const current = withNextEpoch(withNextEpoch(secret));
  expect(visit(formatInvitation({ room, secret: keeperSecretOf(current) })).secret).toBe(current);
  expect(pageLink('board')).toContain(current);
});

test('[INV-2] a damaged link of a known room opens that room', () => {
  const { secret } = visit('');
  const { hash } = address;
  visit('', { newRoom: true });
  for (const damaged of [hash.toLowerCase(), hash.toUpperCase(), hash.slice(0, -30)]) {
    expect(visit(damaged).secret).toBe(secret);
    expect(address.hash).toBe(hash);
  }
});

test('[INV-2] an address without the secret leads to its room, and only in this browser', () => {
  const hidden = { secretInAddress: false };
  const made = createInvitation('board');
  const { onSecret } = visit(formatInvitation(made), hidden);
  const { hash } = address;
  expect(hash).toMatch(/^#\/r\/~board\?check=\w{8}$/);
  expect(pageLink('board')).toBe(formatInvitation(made, address));
  const successor = createSealedSecret();
  onSecret(successor);
  expect(address.hash).not.toContain('s=');
  expect(pageLink('board')).toContain(successor);
  expect(visit(hash, hidden).secret).toBe(made.secret);
  items.clear();
  expect(() => visit(hash, hidden)).toThrow(InvitationError);
});

test('[INV-2] a browser without storage makes a room, and keeps its secret in the address', () => {
  vi.stubGlobal('localStorage', undefined);
  const { invited, secret } = visit('', { secretInAddress: false });
  expect(invited).toBe(false);
  expect(address.hash).toContain(secret);
});

test('[INV-4] further rooms replace no secret, also none that an earlier build has stored', () => {
  const [made, last, invited] = [createSealedSecret(), createSecret(), createSealedSecret()];
  items.set('tabring/made/board', `#/r/~board?s=${made}`).set('board', `#/r/~board?s=${last}`);
  visit(`#/r/~board?s=${invited}`);
  const { secret } = visit(address.hash, { newRoom: true });
  expect(knownSecrets()).toEqual(new Set([made, last, invited, secret]));
});

const links = {
  open: '#/r/board',
  secret: `#/r/~board?s=${createSecret()}`,
  sealed: `#/r/~board?s=${createSealedSecret()}`,
};

test.each<[PageInvitationOptions, string[]]>([
  [{ sealed: true }, ['sealed']],
  [{ atLeast: 'sealed' }, ['sealed']],
  [{}, ['open', 'secret', 'sealed']],
  [{ sealed: false }, ['open', 'secret', 'sealed']],
  [{ atLeast: 'secret' }, ['secret', 'sealed']],
  [{ sealed: true, atLeast: 'open' }, ['open', 'secret', 'sealed']],
])('[INV-5] with %j, a page writes only into %j rooms, linked or remembered', (options, writable) => {
  for (const [kind, link] of Object.entries(links)) {
    expect(!visit(link, options).readOnly).toBe(writable.includes(kind));
    items.set('board', link);
    inTab();
    expect(!visit('', options).readOnly).toBe(writable.includes(kind));
  }
});

test("[INV-5] the link of a less protected room does not take the page's plain address", () => {
  const options = { sealed: true };
  visit(links.open, options);
  const { secret, readOnly } = visit('', options);
  expect(readOnly).toBeUndefined();
  visit(links.secret, options);
  expect(visit('', options).secret).toBe(secret);
});

test('[INV-5] a page cannot demand more than its own rooms have', () => {
  expect(() => visit('', { sealed: false, atLeast: 'sealed' })).toThrow('atLeast must be one of open, secret');
});

test.each(Object.entries(links))(
  '[INV-2] a tab stays in its %s room at a link within the page, until that is erased',
  (_, link) => {
    const session = inTab();
    visit(link, { sealed: true });
    const invitation = pageLink('board');
    inTab();
    visit('', { newRoom: true });
    inTab(session);
    address.hash = '#help';
    expect(pageLink('board')).toBe(invitation);
    visit('#help', { sealed: true });
    expect(address.href).toBe(invitation);
    expect([...session.values()].join()).not.toContain('s=');

    items.clear();
    address.hash = '#help';
    expect(() => pageLink('board')).toThrow(InvitationError);
    expect(visit('#help').invited).toBe(false);
  },
);

test('[INV-2] the new secret of a room that the tab has left does not bring the tab back', () => {
  const { onSecret } = visit('');
  const { secret } = visit('', { newRoom: true });
  const successor = createSealedSecret();
  onSecret(successor);
  expect(visit(address.hash).secret).toBe(secret);
  expect(knownSecrets()).toContain(successor);
});

/** The entries of the type `first-input`. */
const inputs: object[] = [];

/** A new page, which was loaded with this hash. */
function load(hash: string, type = 'navigate'): void {
  vi.stubGlobal(Symbol.for('tabring.loaded-invitation'), undefined);
  const navigation = [{ name: `https://a.example/${hash}`, type }];
  inputs.length = 0;
  vi.stubGlobal('performance', { getEntriesByType: (kind: string) => (kind === 'navigation' ? navigation : inputs) });
}

/** As `load`, but the page also imports Tabring anew. Its router then removes the hash. */
async function loadAndRoute(hash: string, type: string): Promise<typeof pageInvitation> {
  load(hash, type);
  vi.resetModules();
  const imported = await import('./page-invitation.ts');
  address.hash = '';
  return imported.pageInvitation;
}

test.each(['', '#/', '#/login'])('[INV-6] the invitation of a page counts after a router has set %j', (hash) => {
  visit('');
  const { room, secret } = createInvitation('board');
  load(formatInvitation({ room, secret }));
  expect(visit(hash)).toMatchObject({ secret, invited: true });
  expect(address.hash).toContain(secret);
});

test('[INV-6] a room in the address comes before the invitation with which the page was loaded', () => {
  load(links.sealed);
  expect(visit(links.open).room).toBe('board');
  expect(visit('').room).toBe('board');
});

test.each([true, false])('[INV-6] a new room replaces that invitation, opened before: %s', (wasOpened) => {
  load(links.sealed);
  if (wasOpened) visit('');
  const { secret } = visit('', { newRoom: true });
  expect(links.sealed).not.toContain(secret);
  expect(visit('').secret).toBe(secret);
});

test.each([true, false])('[INV-6] a logout ends that invitation, opened before: %s', (wasOpened) => {
  const { room, secret = '' } = createInvitation('board');
  load(formatInvitation({ room, secret }));
  address.hash = '';
  if (wasOpened) visit('');
  items.clear();
  forgetRoom({ prefixes: [`tabring+secret:a.example/${keysOf(secret, '', room).room}/`] });
  expect(visit('').secret).not.toBe(secret);
});

test('[INV-6] a damaged invitation that a router has removed is refused until the page removes it', () => {
  load('#/r/~board?s=abc');
  expect(() => visit('')).toThrow(InvitationError);
  expect(() => visit(address.hash)).toThrow(InvitationError);
  expect(visit('').invited).toBe(false);
});

test('[INV-6] an invitation that the page has read and removed is not opened, and the console says so once', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  load(links.sealed);
  const { secret } = readInvitation(`https://a.example/${links.sealed}`);
  for (const call of [1, 2]) expect(visit('').secret, `call ${call}`).not.toBe(secret);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('has not opened the invitation'));
  warn.mockRestore();
});

test.each([
  ['reload', 'another name'],
  ['back_forward', 'another name'],
  ['reload', 'cleared storage'],
])("[INV-6] after a %s, the next account, with %s, does not get the tab's last room", async (type, kind) => {
  const { secret } = visit('');
  const enter = await loadAndRoute(address.hash, type);
  if (kind === 'cleared storage') {
    items.clear();
    inTab();
  }
  expect(enter(kind === 'another name' ? 'board of Ben' : 'board').secret).not.toBe(secret);
});

test.each([
  ['reload', ['first-input']],
  ['back_forward', ['first-input']],
  ['reload', []],
])(
  '[INV-6] after a logout that clears the storage and a %s, the next login gets no room, with %j',
  async (type, known) => {
    using warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    const { secret } = visit('');
    items.clear();
    inTab();
    const enter = await loadAndRoute(address.hash, type);
    vi.stubGlobal('PerformanceObserver', { supportedEntryTypes: known });
    vi.stubGlobal('navigator', { userActivation: { hasBeenActive: true } });
    if (known.length > 0) inputs.push({});
    expect(enter('board').secret).not.toBe(secret);
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('has not opened the invitation'));
  },
);

test.each([
  ['navigate', 'this page'],
  ['reload', 'the page before'],
])('[INV-6] an invitation counts after the load type %s, and a click in %s', async (type, clicked) => {
  const enter = await loadAndRoute(links.sealed, type);
  vi.stubGlobal('PerformanceObserver', { supportedEntryTypes: ['first-input'] });
  vi.stubGlobal('navigator', { userActivation: { hasBeenActive: true } });
  if (clicked === 'this page') inputs.push({});
  expect(links.sealed).toContain(enter('board').secret);
});

test('[INV-6] after the Back button, a login by one click gets no room, though the browser has not recorded it yet', async () => {
  using _warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  const enter = await loadAndRoute(links.sealed, 'back_forward');
  page.dispatchEvent(new Event('pointerdown'));
  expect(links.sealed).not.toContain(enter('board').secret);
});

test("[INV-6] a link to the tab's last room is an invitation, and so is a pasted one after a reload", async () => {
  const { secret } = visit('');
  expect((await loadAndRoute(address.hash, 'navigate'))('board of Ben').secret).toBe(secret);
  expect(links.sealed).toContain((await loadAndRoute(links.sealed, 'reload'))('board').secret);
});

test('[INV-6] [INV-5] a reload under a router stays in a less protected room', async () => {
  visit(links.open, { sealed: true });
  const enter = await loadAndRoute(address.hash, 'reload');
  expect(enter('board', { sealed: true })).toMatchObject({ room: 'board', readOnly: true });
});

test('[INV-6] [SIG-41] an invitation comes before the room of a login that the user has abandoned', () => {
  const session = inTab();
  visit('');
  session.set('tabring/before-login', address.hash);
  load(links.sealed);
  expect(links.sealed).toContain(visit('').secret);
});
