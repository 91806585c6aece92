/** The operator's commands against a keeper on workerd. */
import { randomBytes } from 'node:crypto';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Workerd, type WorkerdOptions } from '../../e2e/support/workerd.ts';
import { buildCli } from '../../scripts/build-cli.mjs';
import { ann, bob } from '../../signaling-server/pair.fixture.ts';
import { openFiles } from '../../src/files/index.ts';
import {
  createSealedSecret,
  createSecret,
  fetchDay,
  keeperSecretOf,
  listDays,
  openCollection,
  openSync,
  restoreRoom,
  revokeInvitation,
} from '../../src/index.ts';
import { nameAtServer } from '../../src/keeper/same-room.ts';
import { addressOf } from '../../src/network/namespace.ts';
import { TestClient } from '../../src/server/test-client.ts';
import { Tabring } from './keeper.fixture.ts';
import { keepKeys, openTab, type Place, valuesIn } from './kept-tabs.fixture.ts';

const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-operator', import.meta.url));
const tabring = new Tabring(join(built, 'main.js'));
const token = 'the-token-of-the-operator';

async function start({ variables, ...options }: WorkerdOptions = {}): Promise<Workerd> {
  const workerd = await Workerd.start({
    ...options,
    hasKeeper: true,
    variables: { TABRING_OPERATOR_TOKEN: token, ...variables },
  });
  onTestFinished(() => workerd.close());
  return workerd;
}

async function succeed(keeper: Workerd | string, ...args: string[]): Promise<string> {
  const output = await tabring.run(...args, '--data', typeof keeper === 'string' ? keeper : keeper.url);
  expect(output).toMatch(/exit 0$/);
  return output;
}

const newFolder = () => mkdtemp(join(built, 'folder-'));
const newRoom = (secret = createSecret()) => ({ room: '~kitchen', secret });

async function backUp(keeper: Workerd | string): Promise<string> {
  const backup = await newFolder();
  await succeed(keeper, 'backup', backup);
  return backup;
}

async function deleteKey(workerd: Workerd, place: Place, key: string): Promise<void> {
  await using tab = await openTab(workerd, place);
  await tab.delete(key, { context: (await tab.get(key)).context });
  await tab.keep();
}

const call = ({ url }: Workerd, method: string, argument: unknown, bearer = token) =>
  fetch(`${url}/tabring-operator/${method}`, {
    method: 'POST',
    headers: { Authorization: `Bearer ${bearer}`, Connection: 'close' },
    body: JSON.stringify(argument),
  });

describe('against a Worker', () => {
  beforeAll(() => buildCli(built));
  beforeEach(() => void vi.stubEnv('TABRING_OPERATOR_TOKEN', token));
  afterAll(async () => {
    vi.unstubAllEnvs();
    await rm(built, { recursive: true });
  });

  test('a sealed room with photos and snapshots moves to Node.js and back, with no device online', async () => {
    const variables = { TABRING_KEEPER_DAYS: '14' };
    const [first, place] = [await start({ variables }), newRoom(createSealedSecret())];
    // Together, they take more than one page.
    const [staying, deleted] = [randomBytes(900_000), randomBytes(900_000)];
    await using writer = await openTab(first, place, { keep: true });
    const one = await openFiles(writer).put(new File([staying], 'staying.jpg'));
    const other = await openFiles(writer).put(new File([deleted], 'deleted.jpg'));
    const cards = await openCollection(writer, 'card/');
    await cards.set('receipt', { photo: other });
    await writer.keep();
    await cards.delete('receipt');
    await openFiles(writer).delete(other);
    await writer.keep();
    const snapshots = await listDays(writer);
    await writer.close();

    const [backup, folder] = [await backUp(first), await newFolder()];
    expect(await succeed(first, 'backup', backup)).toContain('0 copied, 1 unchanged');
    await succeed(folder, 'restore', backup);
    await using server = await tabring.serve(['--keep', folder], variables);
    const second = await start({ variables });
    await succeed(second, 'restore', await backUp(folder));

    for (const host of [server, second]) {
      await using tab = await openTab(host, place);
      const bytesOf = async (file: typeof one) => Buffer.from(await (await openFiles(tab).get(file)).arrayBuffer());
      expect(staying.equals(await bytesOf(one))).toBe(true);
      expect(await listDays(tab)).toEqual(snapshots);
      const list = await openCollection<{ photo: typeof one }>(tab, 'card/');
      for (const snapshot of snapshots) await restoreRoom(tab, await fetchDay(tab, snapshot));
      await expect.poll(() => list.snapshot().items.size).toBe(1);
      expect(deleted.equals(await bytesOf(list.snapshot().items.get('receipt')?.photo ?? one))).toBe(true);
    }
  });

  test('a backup keeps unseen writes, a restore only adds, and its repetition writes nothing', async () => {
    const [workerd, place] = [await start(), newRoom()];
    await keepKeys(workerd, place, ['deleted', 'early']);
    const older = await backUp(workerd);
    await keepKeys(workerd, place, ['unseen']);
    const backup = await backUp(workerd);
    await succeed(workerd, 'forget', place.room);
    await succeed(workerd, 'restore', older);
    await deleteKey(workerd, place, 'deleted');
    await using open = await openTab(workerd, place);
    await open.put('later', 'later');
    await open.keep();
    expect(await succeed(workerd, 'backup', backup)).toContain('lacks some data from its previous backup');
    await succeed(workerd, 'restore', backup);
    await open.put('open', 'open');
    await open.keep();
    await expect.poll(() => listDays(open), { timeout: 30_000 }).not.toEqual([]);
    await open.close();
    expect(await valuesIn(workerd, place)).toEqual(['early', 'later', 'open', 'unseen']);
    const latest = await backUp(workerd);
    await workerd.useUp('rows written');
    await succeed(workerd, 'restore', latest);
  });

  test('backups from both sides of a revocation give the same room in any order', async () => {
    const [workerd, old] = [await start(), newRoom(createSealedSecret())];
    const forget = () => succeed(workerd, 'forget', old.room);
    await keepKeys(workerd, old, ['early', 'victim']);
    const before = await backUp(workerd);
    await forget();
    await keepKeys(workerd, old, ['refilled']);
    await using member = await openTab(workerd, old);
    const next = newRoom(await revokeInvitation(member));
    await member.close();
    const revoked = await backUp(workerd);
    await forget();
    await succeed(workerd, 'restore', before);
    await keepKeys(workerd, old, ['poison']);
    await deleteKey(workerd, old, 'victim');
    const poisoned = await backUp(workerd);

    for (const order of [
      [before, poisoned, revoked],
      [revoked, poisoned, before],
    ]) {
      await forget();
      for (const backup of order) await succeed(workerd, 'restore', backup);
      expect(await valuesIn(workerd, next)).toEqual(['early', 'refilled', 'victim']);
      await expect(keepKeys(workerd, old, [])).rejects.toThrow('was replaced');
    }
    expect(await succeed(workerd, 'status')).toMatch(/1 room.*~kitchen: \w+, 3 keys/s);
    expect(await succeed(workerd, 'invitation', old.room)).toContain(keeperSecretOf(next.secret));

    // The keeper has the room twice, and the backup shows that.
    await forget();
    await succeed(workerd, 'restore', before);
    await keepKeys(workerd, next, ['twin']);
    expect(await succeed(workerd, 'restore', revoked)).toContain('Restored 1 room');
    expect(await valuesIn(workerd, next)).toEqual(['early', 'refilled', 'twin', 'victim']);
  });

  test('a restore that a deployment interrupts leaves the room as it was', async () => {
    const [workerd, place] = [await start(), newRoom()];
    await keepKeys(workerd, place, ['tea']);
    const { id } = (await (await call(workerd, 'list', { after: '' })).json()).result[0];
    const size = async () => (await (await call(workerd, `describe?id=${id}`, null)).json()).result.bytes;
    const asked = { format: 3, page: { rows: [['meta', 'filler', 'x'.repeat(500_000)]], isLast: false } };
    const { result: transfer } = await (await call(workerd, `stage?id=${id}`, asked)).json();
    expect(await size()).toBeGreaterThan(500_000);
    await workerd.restart();
    expect(await (await call(workerd, `stage?id=${id}`, { ...asked, transfer })).text()).toContain('was interrupted');
    expect(await size()).toBeLessThan(500_000);
    expect(await valuesIn(workerd, place)).toEqual(['tea']);
  });

  test('a request to keep a room during its transfer does not take the keeper from its tabs', async () => {
    const [workerd, room] = [await start(), 'kitchen'];
    await keepKeys(workerd, { room }, ['tea']);
    await workerd.restart();
    const { id } = (await (await call(workerd, 'list', { after: '' })).json()).result[0];
    expect((await call(workerd, `stage?id=${id}`, { format: 3, page: { rows: [], isLast: false } })).ok).toBe(true);
    const name = nameAtServer({ app: '', room });
    const { href } = addressOf({ signaling: workerd.url, room: name });
    const withKeeper = { peers: expect.arrayContaining([expect.objectContaining({ takesSockets: true })]) };
    const client = await TestClient.join(href, name, ann);
    expect(await client.hear()).toMatchObject(withKeeper);
    client.say({ type: 'keep', id: 1, app: '', room });
    expect(await client.hear()).toMatchObject({ type: 'keep-answer', id: 1 });
    expect(await (await TestClient.join(href, name, bob)).hear()).toMatchObject(withKeeper);
  });

  test("an account's deleted room stays deleted on the next host, until it is restored", async () => {
    const first = await start({ main: fileURLToPath(new URL('worker-with-hook.fixture.ts', import.meta.url)) });
    const [place, folder, second] = [newRoom(), await newFolder(), await start()];
    await fetch(`${first.url}/ada`, { method: 'PUT', body: '{}' });
    await keepKeys({ url: `${first.url}/?user=ada` }, place, ['tea']);
    await first.useUp('rows written');
    expect(await valuesIn({ url: `${first.url}/?user=ada` }, place)).toEqual(['tea']);
    await first.useUp('');
    const before = await backUp(first);
    await succeed(first, 'forget', place.room);
    await succeed(folder, 'restore', await backUp(first));
    await succeed(second, 'restore', await backUp(folder));
    await using server = await tabring.serve(['--keep', folder]);
    for (const host of [server, second]) await expect(keepKeys(host, place, [])).rejects.toThrow('was deleted');
    await using open = await openTab(server, place, { keep: true });
    await expect.poll(() => openSync(open).snapshot().refusal).toBe('deleted');
    // First only the keepers know of the deletion, and then the backup does too.
    for (const keeper of [folder, second])
      expect(await succeed(keeper, 'restore', before)).toContain('was once deleted');
    expect(await succeed(second, 'restore', before)).not.toContain('was once deleted');
    expect(await succeed(first, 'backup', before)).toContain('was deleted from its account');
    expect(await succeed(second, 'restore', before)).toContain('was once deleted');
    await expect.poll(() => openSync(open).snapshot()).toMatchObject({ keeper: 'connected', refusal: undefined });
    for (const host of [server, second]) expect(await valuesIn(host, place)).toEqual(['tea']);

    // A tombstone that stayed, or came again, would refuse the room after it has expired.
    await succeed(folder, 'restore', before);
    expect(await readdir(join(folder, 'deleted'))).toEqual([]);
    expect((await (await call(second, 'tombstones', '')).json()).result).toEqual([]);
  });

  test.each([
    ['no token', '', '', 404, 'commands are off'],
    ['a short token', 'short', 'short', 404, 'commands are off'],
    ['another token', `${token}!`, '', 403, 'token is wrong'],
  ])('a Worker with %s lets no call reach an object', async (_, own, given, status, text) => {
    const workerd = await Workerd.start({ hasKeeper: true, variables: own ? { TABRING_OPERATOR_TOKEN: own } : {} });
    onTestFinished(() => workerd.close());
    for (const method of ['list', 'forget', 'restore', 'read?id=0123456789abcdef'])
      expect((await call(workerd, method, {}, given)).status).toBe(status);
    const backup = await newFolder();
    expect(await tabring.run('backup', backup, '--data', workerd.url)).toMatch(new RegExp(`${text}.*exit 1$`, 's'));
    expect([await workerd.constructions(), await readdir(backup)]).toEqual([0, []]);
  });

  test('health, status and check name a used-up plan, and a backup needs no writes', async () => {
    const workerd = await start();
    const health = async () => (await fetch(`${workerd.url}/healthz`, { headers: { Connection: 'close' } })).text();
    await keepKeys(workerd, newRoom(), ['tea']);
    await workerd.restart();
    await workerd.useUp('rows written');
    expect(await health()).toMatch(/^keeper: .*plan's written rows are used up/);
    expect(await tabring.run('status', '--data', workerd.url)).toMatch(/written rows.*~kitchen.*exit 1$/s);
    expect(await succeed(workerd, 'backup', await newFolder())).toContain('1 copied');
    await workerd.useUp('volume of requests');
    expect(await tabring.run('check', workerd.url)).toMatch(/^FAIL +keeper .*plan's requests are used up/m);
    await workerd.useUp('');
    expect(await health()).toBe('ok\n');
  });
});
