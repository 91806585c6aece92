/**
 * `npm run bench -- keeper`: the memory of `tabring serve --keep` with many rooms, and how long a fresh tab waits for a room that
 * is asleep. The floor is the same tab in a room that is open.
 *
 *   --rooms N     kept rooms; their files are copies of one room that a tab has filled
 *   --open N      rooms with a tab that writes once a second; these tabs are nodes of this process
 *   --keys N      keys of each room, with 200 bytes each
 *   --seconds N   how long the open rooms are written to
 *   --wakes N     sleeping rooms that a fresh tab enters; with 0, no browser is needed
 */
import { execFileSync } from 'node:child_process';
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { type Browser, chromium } from '@playwright/test';
import { launchOptions } from '../e2e/support/launch.ts';
import { buildCli } from '../scripts/build-cli.mjs';
import { json, type Store } from '../src/index.ts';
import { KeeperFolder } from '../src/keeper/node/folder.ts';
import { newRoomId } from '../src/keeper/record.ts';
import { openNode } from '../src/node/open-node.ts';
import { type Served, Tabring } from '../tests/servers/keeper.fixture.ts';
import { buildAlone } from './build-alone.ts';
import { quantiles, row } from './figures.ts';
import { withFolder } from './served.ts';

const { values } = parseArgs({
  options: {
    rooms: { type: 'string', default: '1000' },
    open: { type: 'string', default: '50' },
    keys: { type: 'string', default: '500' },
    seconds: { type: 'string', default: '30' },
    wakes: { type: 'string', default: '10' },
  },
});
const rooms = Number(values.rooms);
const open = Number(values.open);
const keys = Number(values.keys);
const seconds = Number(values.seconds);
const wakes = Number(values.wakes);
if (!(wakes >= 0 && open >= wakes && rooms >= open + wakes && keys > 0 && seconds > 0))
  throw new RangeError(`--open must be at least ${wakes}, and --rooms at least ${wakes} more`);

/** A folder in which the command finds its packages. */
const built = fileURLToPath(new URL('../node_modules/.cache/tabring-cli-bench', import.meta.url));
const value = 'x'.repeat(198);

const openTab = ({ url }: Served, room: number): Promise<Store<string>> =>
  openNode<string>(`${url}/#/r/room-${room}`, { codec: json() });

/** Fills room 0, and copies it. A node's file does not know the name of its room. */
async function makeRooms(command: Tabring, path: string): Promise<void> {
  await using server = await command.serve(['--keep', path]);
  {
    await using tab = await openTab(server, 0);
    const entries = Array.from({ length: keys }, (_, at) => [`key ${at}`, value] as const);
    for await (const { status } of tab.putMany(entries))
      if (status !== 'fulfilled') throw new Error('a put has failed');
    await tab.keep();
  }
  await server.stop('SIGTERM');
  const folder = new KeeperFolder(path);
  const [[first, record] = []] = folder.records();
  if (first === undefined || record === undefined) throw new Error('the first room was not kept');
  for (let room = 1; room < rooms; room++) {
    const id = newRoomId();
    copyFileSync(folder.databasePath(first), folder.databasePath(id));
    folder.save(id, { ...record, room: `room-${room}` });
  }
}

/** Resident memory, in MB. */
const memoryOf = ({ pid }: Served): number =>
  (1024 * Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' }))) / 1e6;

/** The ms from the start of a navigation in a new profile until a get has returned a value of the room. */
async function firstGetMs(browser: Browser, { url }: Served, room: number): Promise<number> {
  const page = await browser.newPage();
  await page.goto(`${url}/alone.html#room-${room}`);
  await page.waitForFunction('globalThis.tabring', undefined, { polling: 5 });
  const ms = await page.evaluate<number>(
    "tabring.get('key 0').then(({ values }) => (values.length > 0 ? performance.now() : -1))",
  );
  await page.close();
  if (ms < 0) throw new Error(`the first get in room ${room} has found nothing`);
  return ms;
}

async function measureWakes(server: Served): Promise<void> {
  const browser = await chromium.launch(launchOptions);
  const asleep: number[] = [];
  const awake: number[] = [];
  try {
    for (let at = 0; at < wakes; at++) {
      asleep.push(await firstGetMs(browser, server, open + at));
      awake.push(await firstGetMs(browser, server, at));
    }
  } finally {
    await browser.close();
  }
  console.log(row(['first get of a fresh tab', 'p50 ms', 'max ms']));
  for (const [name, samples] of Object.entries({ 'room asleep': asleep, 'room open (floor)': awake }))
    console.log(row([name, quantiles(samples).p50.toFixed(0), Math.max(...samples).toFixed(0)]));
}

await withFolder(600_000, async (folder) => {
  buildCli(built);
  const command = new Tabring(join(built, 'main.js'));
  const page = join(folder, 'page');
  const kept = join(folder, 'kept');
  await buildAlone(page);
  copyFileSync(join(page, 'alone.html'), join(page, 'index.html'));
  await makeRooms(command, kept);

  const startedAt = performance.now();
  await using server = await command.serve(['--static', page, '--keep', kept]);
  console.log(row([`start with ${rooms} rooms, ms`, (performance.now() - startedAt).toFixed(0)]));
  console.log(row(['all asleep, MB', memoryOf(server).toFixed(0)]));

  const tabs: Store<string>[] = [];
  for (let room = 0; room < open; room++) tabs.push(await openTab(server, room));
  let most = 0;
  let keptPuts = 0;
  for (let second = 0; second < seconds; second++) {
    const puts = Promise.all(tabs.map((tab) => tab.update(`key ${second % keys}`, () => value)));
    const [receipts] = await Promise.all([puts, sleep(1000)]);
    keptPuts += receipts.filter((receipt) => receipt.kept).length;
    most = Math.max(most, memoryOf(server));
  }
  console.log(row([`${await server.metric('tabring_kept_rooms_open')} open, most MB`, most.toFixed(0)]));
  console.log(row(['receipts with kept', `${keptPuts}/${seconds * open}`]));
  if (wakes > 0) await measureWakes(server);
  await Promise.all(tabs.map((tab) => tab.close()));
  await server.stop('SIGTERM');
  rmSync(built, { recursive: true });
});
