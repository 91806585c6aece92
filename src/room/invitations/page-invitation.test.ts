import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isInvitationSkipped, setInvitationSkipped } from '../../api/followed-link.ts';
import { createSecret, keysOf } from '../secret/keys.ts';
import { createSealedSecret, keeperSecretOf, withNextEpoch } from '../secret/sealed-secret.ts';
import { createInvitation, formatInvitation, InvitationError } from './invitation.ts';
import { Keyring } from './keyring.ts';
import { markLoggedOut } from './logged-out.ts';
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
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function visit(hash: string, options?: PageInvitationOptions) {
  address.hash = hash;
  return pageInvitation('board', options);
}

const knownSecrets = () => new Set(new Keyring('board').all().map(({ secret }) => secret));

test('the maker of a room is not invited after a reload, and another browser is', () => {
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
])('the page %s with the base %s keeps its address', (page, base) => {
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

test.each(['', '#/', '#settings'])('the hash %j leads to the last room, with its newest secret', (hash) => {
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
])('a link with %s opens no room, and changes nothing', (_, hash) => {
  visit('');
  const before = new Map(items);
  expect(() => visit(hash)).toThrow(InvitationError);
  expect(items).toEqual(before);
});

test('a recovery link turns an earlier invitation of this browser into the current one', () => {
  const { room, secret = '' } = visit('');
  visit('', { newRoom: true });
  const current = withNextEpoch(withNextEpoch(secret));
  expect(visit(formatInvitation({ room, secret: keeperSecretOf(current) })).secret).toBe(current);
  expect(pageLink('board')).toContain(current);
});

test('a damaged link of a known room opens that room', () => {
  const { secret } = visit('');
  const { hash } = address;
  visit('', { newRoom: true });
  for (const damaged of [hash.toLowerCase(), hash.toUpperCase(), hash.slice(0, -30)]) {
    expect(visit(damaged).secret).toBe(secret);
    expect(address.hash).toBe(hash);
  }
});

test('an address without the secret leads to its room, and only in this browser', () => {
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

test('a browser without storage makes a room, and keeps its secret in the address', () => {
  vi.stubGlobal('localStorage', undefined);
  const { invited, secret } = visit('', { secretInAddress: false });
  expect(invited).toBe(false);
  expect(address.hash).toContain(secret);
});

test('further rooms replace no secret, also none that an earlier build has stored', () => {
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
  [{}, ['secret', 'sealed']],
  [{ sealed: false }, ['secret', 'sealed']],
  [{ atLeast: 'open' }, ['open', 'secret', 'sealed']],
  [{ sealed: true, atLeast: 'open' }, ['open', 'secret', 'sealed']],
])('with %j, a page writes only into %j rooms, linked or remembered', (options, writable) => {
  for (const [kind, link] of Object.entries(links)) {
    expect(!visit(link, options).readOnly).toBe(writable.includes(kind));
    items.set('board', link);
    inTab();
    expect(!visit('', options).readOnly).toBe(writable.includes(kind));
  }
});

test("the link of a less protected room does not take the page's plain address", () => {
  const options = { sealed: true };
  visit(links.open, options);
  const { secret, readOnly } = visit('', options);
  expect(readOnly).toBeUndefined();
  visit(links.secret, options);
  expect(visit('', options).secret).toBe(secret);
});

test('by default, the link of a public room does not make the page public', () => {
  const { secret } = visit('');
  expect(visit(links.open).readOnly).toBe(true);
  inTab();
  expect(visit('')).toMatchObject({ secret });
});

test('a page cannot demand more than its own rooms have', () => {
  expect(() => visit('', { sealed: false, atLeast: 'sealed' })).toThrow('atLeast must be one of open, secret');
});

test.each(Object.entries(links))(
  'a tab stays in its %s room at a link within the page, until that is erased',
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

test('the new secret of a room that the tab has left does not bring the tab back', () => {
  const { onSecret } = visit('');
  const { secret } = visit('', { newRoom: true });
  const successor = createSealedSecret();
  onSecret(successor);
  expect(visit(address.hash).secret).toBe(secret);
  expect(knownSecrets()).toContain(successor);
});

/** A new page imports Tabring while its address has this hash. Its router then removes the hash. */
async function load(hash: string, { type = 'navigate', reported = hash } = {}) {
  vi.stubGlobal(Symbol.for('tabring.loaded-address'), undefined);
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ name: `https://a.example/${reported}`, type } as never]);
  const window = new EventTarget();
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window));
  address.hash = hash;
  setInvitationSkipped(false);
  vi.resetModules();
  const { pageInvitation: enter } = await import('./page-invitation.ts');
  const { readInvitation } = await import('./loaded-invitation.ts');
  const { forgetRoom } = await import('../../browser/identity/room-notes.ts');
  address.hash = '';
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  warn.mockClear();
  const told = () => ({ user: isInvitationSkipped(), console: warn.mock.calls.length });
  return { enter, readInvitation, forgetRoom, window, told };
}

const nobody = { user: false, console: 0 };
const both = { user: true, console: 1 };

test.each(['', '#/', '#/login'])('the invitation of a page counts after a router has set %j', async (hash) => {
  visit('');
  const { room, secret } = createInvitation('board');
  const { enter, told } = await load(formatInvitation({ room, secret }));
  address.hash = hash;
  expect(enter('board')).toMatchObject({ secret, invited: true });
  expect(address.hash).toContain(secret);
  expect(told()).toEqual(nobody);
});

test("a guest's private notes do not open in the room of the invitation, and the guest is told", async () => {
  address.hash = '';
  const { secret } = pageInvitation('notes');
  const { enter, told } = await load(links.sealed);
  expect(enter('notes')).toMatchObject({ room: '~notes', secret });
  expect(told()).toEqual(both);
});

test('a hash that only the navigation entry has opens no room, and the user is told', async () => {
  const { secret } = visit('');
  inTab();
  const { enter, told } = await load('', { reported: links.sealed });
  expect(enter('board').secret).toBe(secret);
  expect(told()).toEqual(both);
});

test('a room in the address comes before the invitation with which the page was loaded', async () => {
  const { enter } = await load(links.sealed);
  address.hash = links.secret;
  expect(links.secret).toContain(enter('board').secret);
  address.hash = '';
  expect(links.secret).toContain(enter('board').secret);
});

test.each([true, false])('a new room replaces that invitation, opened before: %s', async (wasOpened) => {
  const { enter } = await load(links.sealed);
  if (wasOpened) enter('board');
  const { secret } = enter('board', { newRoom: true });
  expect(links.sealed).not.toContain(secret);
  address.hash = '';
  expect(enter('board').secret).toBe(secret);
});

test.each([true, false])('a logout ends that invitation, opened before: %s', async (wasOpened) => {
  const { room, secret = '' } = createInvitation('board');
  const { enter, forgetRoom } = await load(formatInvitation({ room, secret }));
  if (wasOpened) enter('board');
  items.clear();
  forgetRoom({ prefixes: [`tabring+secret:a.example/${keysOf(secret, '', room).room}/`] });
  expect(enter('board').secret).not.toBe(secret);
});

/** After a logout, the browser loads a page that does not call `pageInvitation` at once. Its address then changes to the invitation. */
async function changeAfterLogout(event: { hashChange: boolean; navigationType: string }) {
  const { room, secret = '' } = createInvitation('board');
  markLoggedOut({ room, secret });
  const navigation = new EventTarget();
  vi.stubGlobal('navigation', navigation);
  const page = await load('');
  address.hash = formatInvitation({ room, secret });
  navigation.dispatchEvent(Object.assign(new Event('navigate'), event, { destination: { url: address.href } }));
  return { isOpened: page.enter('board').secret === secret, ...page.told() };
}

test('an invitation that is followed within a login page opens its room again', async () => {
  expect(await changeAfterLogout({ hashChange: true, navigationType: 'push' })).toEqual({ isOpened: true, ...nobody });
});

test.each([
  { hashChange: true, navigationType: 'traverse' },
  { hashChange: false, navigationType: 'push' },
  { hashChange: false, navigationType: 'replace' },
])('the user is told if Back or a router brings the invitation of a logout: %j', async (event) => {
  expect(await changeAfterLogout(event)).toEqual({ isOpened: false, ...both });
});

test.each([
  ['a login page has set it before the import', '', both],
  ['the reload has brought it', links.sealed, nobody],
])('who is told of the invitation of a logout if %s', async (_, reported, expected) => {
  const { room, secret = '' } = visit(links.sealed);
  markLoggedOut({ room, secret });
  const { enter, told } = await load(links.sealed, { type: 'reload', reported });
  address.hash = links.sealed;
  expect(enter('board').secret).not.toBe(secret);
  expect(told()).toEqual(expected);
});

test('the user is told if a router removes the invitation of a logout before the import, and puts it back', async () => {
  const { room, secret = '' } = visit(links.sealed);
  markLoggedOut({ room, secret });
  const { enter, told } = await load('', { reported: links.sealed });
  address.hash = links.sealed;
  expect(enter('board').secret).not.toBe(secret);
  expect(told()).toEqual(both);
});

/** Logs out of a room, clears the tab's storage, and loads the page with the room's invitation. */
async function loadAfterLogout(type: string, answer: boolean) {
  const before = await load(links.sealed);
  address.hash = links.sealed;
  const { room, secret = '' } = before.enter('board');
  markLoggedOut({ room, secret });
  inTab();
  const confirm = vi.fn(() => answer);
  vi.stubGlobal('confirm', confirm);
  const { enter } = await load(links.sealed, { type });
  address.hash = links.sealed;
  return { isOpened: enter('board').secret === secret, questions: confirm.mock.calls.length };
}

test.each([true, false])('after a reload the user is asked, and says %s', async (answer) => {
  expect(await loadAfterLogout('reload', answer)).toEqual({ isOpened: answer, questions: 1 });
});

test('Back opens no room and asks nothing, even in a tab without its storage', async () => {
  expect(await loadAfterLogout('back_forward', true)).toEqual({ isOpened: false, questions: 0 });
});

test('a damaged invitation that a router has removed is refused until the page removes it', async () => {
  const { enter } = await load('#/r/~board?s=abc');
  for (const call of [1, 2]) expect(() => enter('board'), `call ${call}`).toThrow('cut short');
  address.hash = '';
  expect(enter('board').invited).toBe(false);
});

test('an invitation that the page has read and removed is not opened, and the console says so once', async () => {
  const { enter, readInvitation, told } = await load(links.sealed);
  const { secret } = readInvitation(`https://a.example/${links.sealed}`);
  for (const call of [1, 2]) expect(enter('board').secret, `call ${call}`).not.toBe(secret);
  expect(told()).toEqual({ user: false, console: 1 });
});

test.each([
  ['reload', 'board of Ben'],
  ['back_forward', 'board of Ben'],
  ['reload', 'board'],
  ['back_forward', 'board'],
])("after a %s, the next account, with the name %j, does not get the tab's last room", async (type, name) => {
  const { secret } = visit('');
  if (name === 'board') {
    items.clear();
    inTab();
  }
  const { enter } = await load(address.hash, { type });
  expect(enter(name).secret).not.toBe(secret);
});

test('an invitation that the user pastes into the address bar counts for one reload', async () => {
  const first = await load('');
  first.enter('board');
  first.window.dispatchEvent(Object.assign(new Event('hashchange'), { newURL: `https://a.example/${links.sealed}` }));
  expect(links.sealed).toContain((await load(links.sealed, { type: 'reload' })).enter('board').secret);
  items.clear();
  expect(links.sealed).not.toContain((await load(links.sealed, { type: 'reload' })).enter('board').secret);
});

test('a reload under a router stays in a less protected room', async () => {
  visit(links.open);
  const { enter, told } = await load(address.hash, { type: 'reload' });
  expect(enter('board')).toMatchObject({ room: 'board', readOnly: true });
  expect(told()).toEqual(nobody);
});

test('an invitation comes before the room of a login that the user has abandoned', async () => {
  const session = inTab();
  visit('');
  session.set('tabring/before-login', address.hash);
  expect(links.sealed).toContain((await load(links.sealed)).enter('board').secret);
});
