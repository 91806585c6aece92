/** Two real keepers, and `tabring move` between them. Nodes in this process stand for tabs. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { buildCli } from '../../scripts/build-cli.mjs';
import { json, listDays, openSync, revokeInvitation } from '../../src/index.ts';
import { KeeperFolder } from '../../src/keeper/node/folder.ts';
import { Share } from '../../src/keeper/node/labels/share.ts';
import { nameAtServer } from '../../src/keeper/same-room.ts';
import { openNode } from '../../src/node/open-node.ts';
import { joinOf, TestClient } from '../../src/server/test-client.ts';
import { type Served, Tabring } from './keeper.fixture.ts';
import { repeatRevocation } from './kept-tabs.fixture.ts';
import { killAt } from './kill-at.fixture.ts';
import { roomWithin } from './labels.fixture.ts';

const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-several-keepers', import.meta.url));
const main = join(built, 'main.js');
const tabring = new Tabring(main);
const [lower, upper] = ['000-7ff', '800-fff'];
const succeeds = /exit 0$/;

type Room = ReturnType<typeof roomWithin>;

let root: string;
let one: string;
let two: string;

beforeAll(() => buildCli(built));
afterAll(() => fs.rmSync(built, { recursive: true }));
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'tabring-'));
  [one, two] = [join(root, 'one'), join(root, 'two')];
});
afterEach(() => fs.rmSync(root, { recursive: true, force: true }));

const serve = (folder: string) => tabring.serve(['--keep', folder, '--keep-days', '7']);
const moving = (from: string, to: string, labels = upper) => ['move', labels, '--data', from, '--to', to];
const roomsIn = (folder: string) => [...new KeeperFolder(folder).records().values()].map((record) => record?.room);
const labelsOf = (folder: string): string => new Share(new KeeperFolder(folder)).labels().text;

/** `server` stands for the proxy's choice. */
const openTab = (room: Room, server: () => Served) =>
  openNode<unknown>(
    { page: new URL('capacitor://localhost/'), ...room },
    { codec: json(), keep: true, signaling: () => server().url },
  );

async function joinAt({ url }: Served, room: Room): Promise<TestClient> {
  const client = await TestClient.open(url);
  client.say(joinOf({ room: nameAtServer({ app: '', ...room }), id: 'aaaaaaaaaaaa', instance: 'a' }));
  return client;
}

async function answerTo(client: TestClient): Promise<object> {
  const message = await client.hear();
  return message.type === 'keep-answer' ? message : answerTo(client);
}

const welcomeAt = async (server: Served, room: Room) => (await joinAt(server, room)).hear();

test('[KEEP-54] a room moves between running keepers with its data, snapshots and revocation', async () => {
  const [garden, lost] = [roomWithin(lower, 'garden'), roomWithin(upper, 'kitchen')];
  await using first = await serve(one);
  await using second = await serve(two);
  let chosen = first;
  await using gardener = await openTab(garden, () => first);
  await using ada = await openTab(lost, () => chosen);
  await Promise.all([ada.put('tea', 1), ada.put('rum', 2), ada.put('ale', 0)]);
  await ada.keep();
  await ada.delete('ale', { context: (await ada.get('ale')).context });
  await ada.keep();
  const kitchen = { ...lost, secret: await revokeInvitation(ada) };
  await Promise.all([ada.keep(), gardener.keep()]);
  const snapshots = await listDays(ada);
  expect(snapshots).toHaveLength(1);
  const backup = join(root, 'backup');
  await tabring.run('backup', backup, '--data', one);

  expect(await tabring.run(...moving(one, two))).toMatch(/Moved 1 room.*one: 000-7ff.*two: 800-fff\nexit 0$/s);
  expect(await (await joinAt(first, kitchen)).closed()).toBe(1013);
  expect(await (await joinAt(second, garden)).closed()).toBe(1013);
  await expect.poll(() => first.log).toContain('this keeper has 000-7ff');
  expect(await welcomeAt(second, lost)).toMatchObject({ keeper: { isReplaced: true } });
  {
    await using ben = await openTab(kitchen, () => second);
    expect([(await ben.get('tea')).values, (await ben.get('rum')).values]).toEqual([[1], [2]]);
    expect(await listDays(ben)).toEqual(snapshots);
  }
  await Promise.all([ada.put('gin', 3), gardener.put('rose', 1)]);
  chosen = second;
  for (const sync of [ada, gardener].map((tab) => openSync(tab)))
    await expect.poll(() => sync.snapshot().saved, { timeout: 60_000 }).toBe('server');
  expect([roomsIn(one), roomsIn(two)]).toEqual([['garden'], ['kitchen']]);

  await tabring.run('backup', backup, '--data', one);
  const restored = join(root, 'restored');
  expect(await tabring.run('restore', backup, '--data', restored)).toMatch(/Left out 1 room.*exit 0$/s);
  expect([roomsIn(restored), labelsOf(restored)]).toEqual([['garden'], lower]);
});

test('an invitation whose successor has another label stays void at the keeper of its label', async () => {
  await using first = await serve(one);
  async function revoke(room: Required<Room>, { secret }: Required<Room>) {
    const client = await joinAt(first, room);
    await client.hear();
    client.say({ type: 'keep', id: 1, app: '', ...room });
    await answerTo(client);
    return repeatRevocation(first, room, secret, Date.now());
  }
  const [ofMoved, ofStaying] = [roomWithin(lower, 'moves'), roomWithin(upper, 'stays')];
  await revoke(ofMoved, roomWithin(upper, 'moves'));
  await revoke(ofStaying, roomWithin(lower, 'stays'));
  expect(await tabring.run(...moving(one, two))).toMatch(succeeds);
  await using second = await serve(two);
  for (const welcome of [await welcomeAt(first, ofMoved), await welcomeAt(second, ofStaying)])
    expect(welcome).toMatchObject({ keeper: { isReplaced: true } });
  expect(await revoke(roomWithin(lower, 'late'), roomWithin(upper, 'late'))).toBe('failed');
});

test('a room that two keepers have begun is merged by a move, also after a kill', async () => {
  const kitchen = roomWithin(upper, 'kitchen');
  await using first = await serve(one);
  await using second = await serve(two);
  for (const [key, server] of Object.entries({ tea: first, rum: second })) {
    await using tab = await openTab(kitchen, () => server);
    await tab.put(key, 1);
    await tab.keep();
  }
  spawnSync(process.execPath, ['--import', killAt(7), main, ...moving(one, two)]);
  expect(await tabring.run('status', '--data', two)).toMatch(/repeat "tabring move 800-fff --data .*exit 1$/s);
  for (const server of [first, second]) expect(await (await joinAt(server, kitchen)).closed()).toBe(1013);
  expect(await tabring.run(...moving(one, two))).toMatch(succeeds);
  await using ben = await openTab(kitchen, () => second);
  for (const key of ['tea', 'rum']) expect((await ben.get(key)).values).toEqual([1]);
  await expect.poll(() => roomsIn(two)).toEqual(['kitchen']);
});
