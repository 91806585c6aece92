/** Backups, restores, damage and a full disk, with a real keeper. Nodes in this process stand for tabs. */

import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { buildCli } from '../../scripts/build-cli.mjs';
import {
  createSealedSecret,
  createSecret,
  fetchDay,
  json,
  listDays,
  openSync,
  restoreRoom,
  revokeInvitation,
  type Store,
} from '../../src/index.ts';
import { openNode } from '../../src/node/open-node.ts';
import { openStore } from '../../src/node/script/open-store.ts';
import { sealingOf } from '../../src/room/sealed/sealing.ts';
import { type Served, Tabring } from './keeper.fixture.ts';
import { killAt } from './kill-at.fixture.ts';

const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-keeper-disk', import.meta.url));
const main = join(built, 'main.js');
const tabring = new Tabring(main);
const patience = { timeout: 60_000, interval: 100 };

let root: string;
let data: string;
let backup: string;

beforeAll(() => buildCli(built));
afterAll(() => fs.rmSync(built, { recursive: true }));
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'tabring-'));
  [data, backup] = [join(root, 'data'), join(root, "Ada's backup")];
});
afterEach(() => fs.rmSync(root, { recursive: true, force: true }));

const serve = (before?: Served) =>
  tabring.serve(['--keep', data], { TABRING_KEEPER_IDLE_MS: '0', PORT: before ? new URL(before.url).port : '0' });
const run = (...args: string[]) => tabring.run(...args, '--data', data);

const openTab = ({ url }: Served, room = 'kitchen', secret?: string) =>
  openNode<unknown>({ page: new URL(url), room, ...(secret && { secret }) }, { codec: json(), keep: true });

async function save(tab: Store<unknown>, ...keys: string[]): Promise<void> {
  await Promise.all(keys.map((key) => tab.put(key, key.padEnd(500))));
  await tab.keep();
}

async function visit(server: Served, room: string, ...keys: string[]): Promise<void> {
  await using tab = await openTab(server, room);
  await save(tab, ...keys);
}

async function remove(server: Served, key: string, secret?: string): Promise<void> {
  await using tab = await openTab(server, 'kitchen', secret);
  await tab.delete(key, { context: (await tab.get(key)).context });
  await tab.keep();
}

const filesIn = (folder: string, end: string): string[] =>
  fs
    .readdirSync(join(folder, 'rooms'))
    .filter((name) => name.endsWith(end))
    .map((name) => join(folder, 'rooms', name));
const databaseIn = (folder: string): string => filesIn(folder, '.sqlite')[0] ?? '';
const asideIn = (folder: string) => fs.readdirSync(join(folder, 'aside')).map((name) => join(folder, 'aside', name));
const many = Array.from({ length: 80 }, (_, at) => `item ${at + 10}`);

/** The keys that have a value in the folder's only room. */
function keysIn(folder: string): string[] {
  const program = `const sqlite = new (require('node:sqlite').DatabaseSync)(process.argv[1], { readOnly: true });
    sqlite.exec('pragma busy_timeout = 5000');
    JSON.stringify(sqlite.prepare('select cast(key as text) as key from entries join bytes using (key) order by 1').all().map(({ key }) => key))`;
  return JSON.parse(
    execFileSync(process.execPath, ['--no-warnings', '-p', program, databaseIn(folder)], {
      encoding: 'utf8',
      stdio: 'pipe',
    }),
  );
}

/** In place, as a disk does it. */
function zeroPageWith(path: string, key: string): void {
  const at = fs.readFileSync(path).lastIndexOf(key.padEnd(500));
  const file = fs.openSync(path, 'r+');
  fs.writeSync(file, Buffer.alloc(4096), 0, 4096, at - (at % 4096));
  fs.closeSync(file);
}

function copy(from: string, to: string): void {
  fs.rmSync(to, { recursive: true, force: true });
  fs.cpSync(from, to, { recursive: true });
}

describe('backups', { timeout: 180_000 }, () => {
  test('a room is copied during writes, an unchanged one is skipped, and one moves to another keeper', async () => {
    await using server = await serve();
    await visit(server, 'garden', 'rose');
    await using tab = await openTab(server);
    await save(tab, ...many);
    let said = '';
    void run('backup', backup).then((text) => (said = text));
    for (let at = 0; said === '' && at < 100_000; at++) await tab.update('later', () => at);
    expect(said).toMatch(/2 copied, 0 unchanged, 0 failed\nexit 0$/);
    expect(filesIn(backup, '').filter((path) => fs.statSync(path).mode & 0o077)).toEqual([]);
    await visit(server, 'garden');
    await save(tab, 'tea');
    expect(await run('backup', backup)).toMatch(/1 copied, 1 unchanged, 0 failed\nexit 0$/);
    expect(await tabring.run('backup', data, '--data', backup)).toMatch(/a server has kept its rooms in.*exit 1$/s);

    data = join(root, 'other');
    await using other = await serve();
    expect(await run('restore', backup, '--room', 'kitchen')).toMatch(/Restored 1 room.*exit 0$/s);
    expect(keysIn(data)).toEqual([...many, 'later', 'tea']);
    await using fresh = await openTab(other);
    expect((await fresh.get('tea')).values).toHaveLength(1);
  });

  test('[DAY-3] [DAY-5] snapshots outlast a restore and a move, and go with a forgotten room', async () => {
    await using second = await tabring.serve(['--keep', data, '--keep-days', '7']);
    await visit(second, 'kitchen', 'tea');
    await run('backup', backup);
    await visit(second, 'kitchen', 'rum');
    await remove(second, 'rum');
    for (const command of ['restore', 'backup']) expect(await run(command, backup)).toMatch(/exit 0$/);
    expect(await run('forget', 'kitchen')).toMatch(/exit 0$/);
    expect([filesIn(data, ''), asideIn(data)]).toEqual([[], []]);

    await run('restore', backup);
    await using tab = await openTab(second);
    for (const snapshot of await listDays(tab)) await restoreRoom(tab, await fetchDay(tab, snapshot));
    await tab.keep();
    expect(keysIn(data)).toEqual(['rum', 'tea']);
  });

  test('[SYNC-12] a restore keeps a newer secret and the replaced file, and the later writes', async () => {
    await using server = await serve();
    await using before = await openTab(server, 'kitchen', createSecret());
    await save(before, 'early');
    await run('backup', backup);
    const secret = await revokeInvitation(before);
    await before.close();
    await using tab = await openTab(server, 'kitchen', secret);
    await save(tab, 'late');
    const sync = openSync(tab);
    await sync.whenSynced();
    const doubted = new Set<string>();
    sync.subscribe(() => sync.keys().forEach((key) => void doubted.add(key)));
    const records = () =>
      filesIn(data, '.room').map((path) => ({ ...JSON.parse(fs.readFileSync(path, 'utf8')), usedAt: 0, keys: 0 }));
    const revoked = records();
    // The same room has another id at another keeper.
    for (const path of filesIn(backup, '')) fs.renameSync(path, path.replace(/\w{16}(?=\.\w+$)/, '0'.repeat(16)));

    expect(await run('restore', backup)).toMatch(/Restored 1 room.*exit 0$/s);
    await expect.poll(() => [doubted.has('late'), sync.snapshot().saved], patience).toEqual([true, 'server']);
    expect(records()).toEqual(revoked);
    const newer = asideIn(data).find((path) => path.endsWith('-replaced')) ?? '';
    for (const folder of [data, newer]) expect(keysIn(folder)).toEqual(['early', 'late']);

    // A keeper with the old secret takes the newer one from a backup, and keeps it.
    data = join(root, 'other');
    for (const folder of [backup, newer, backup]) expect(await run('restore', folder)).toMatch(/exit 0$/);
    expect([records(), keysIn(data)]).toEqual([revoked, ['early', 'late']]);
  });

  test('[DAY-1] "tabring import --restore" can be undone, also seconds after the last snapshot', async () => {
    await using server = await tabring.serve(['--keep', data, '--keep-days', '7']);
    const [link, file] = [new URL('#/r/kitchen', server.url).href, join(root, 'kitchen.jsonl')];
    await using tab = await openTab(server);
    await tab.put('dose', 5);
    await tab.keep();
    expect(await tabring.run('export', link, file)).toMatch(/exit 0$/);
    await tab.update('dose', () => 2);
    await tab.keep();
    expect(await tabring.run('import', link, file, '--restore')).toMatch(/exit 0$/);
    await expect.poll(async () => (await tab.get('dose')).values, patience).toEqual([5]);
    for (const snapshot of (await listDays(tab)).slice(0, 1)) await restoreRoom(tab, await fetchDay(tab, snapshot));
    expect((await tab.get('dose')).values).toEqual([2]);
  });

  test('[DAY-5] a restore keeps a later delete, and a member can undo that without --keep-days', async () => {
    await using server = await serve();
    await visit(server, 'kitchen', 'tea');
    await run('backup', backup);
    await remove(server, 'tea');
    for (const _ of [1, 2]) expect(await run('restore', backup)).toMatch(/Go back to an earlier day.*exit 0$/s);
    expect(keysIn(data)).toEqual([]);
    await using tab = await openTab(server);
    const snapshots = await listDays(tab);
    for (const snapshot of snapshots) await restoreRoom(tab, await fetchDay(tab, snapshot));
    await tab.keep();
    expect([snapshots.length, keysIn(data)]).toEqual([1, ['tea']]);
  });

  test('[DAY-5] a tab that is open during a restore lists its snapshot, without --keep-days', async () => {
    await using server = await serve();
    await visit(server, 'kitchen', 'tea');
    await run('backup', backup);
    await remove(server, 'tea');
    await using tab = await openTab(server);
    expect(await listDays(tab)).toEqual([]);
    await run('restore', backup);
    await expect.poll(() => listDays(tab), patience).toHaveLength(1);
  });

  test('a backup outlasts an older disk, and its restore shuts the lost phone out again', async () => {
    const [image, old] = [join(root, 'image'), createSealedSecret()];
    const saveWith = async (server: Served, secret: string, key: string) => {
      await using tab = await openTab(server, '~kitchen', secret);
      await save(tab, key);
    };
    const revoke = async (server: Served) => {
      await using tab = await openTab(server, '~kitchen', old);
      return await revokeInvitation(tab);
    };
    await using first = await serve();
    await saveWith(first, old, 'early');
    await run('backup', image);
    const current = await revoke(first);
    await saveWith(first, current, 'late');
    await run('backup', backup);
    await first.stop('SIGTERM');

    copy(image, data);
    await using second = await serve();
    await saveWith(second, old, 'poison');
    expect(await run('backup', backup)).toMatch(/lacks some data from its previous backup.*tabring restore.*exit 0$/s);
    expect(await run('restore', backup, '--room', '~kitchen')).toMatch(/Restored 1 room.*exit 0$/s);
    const { names } = sealingOf({ secret: old, room: '~kitchen' });
    expect(keysIn(data)).toEqual(['early', 'late'].map((key) => names.stored(key)).sort());
    const [link = ''] = (await run('invitation', '~kitchen')).split('\n');
    expect(link).not.toContain(old.slice(-43));
    // The recovered invitation lacks the data key of the revocation.
    const recovered = current.replace('sealed.C', 'sealed.A').slice(0, -43);
    expect((await run('invitation', link, '--old', old)).split('\n')).toEqual([
      recovered,
      expect.stringContaining('reads the same values as the old one'),
      'exit 0',
    ]);
    expect(await run('invitation', link, '--old', current)).toBe(`${current}\nexit 0`);
    expect(await run('invitation', link, '--old', createSealedSecret())).toMatch(/do not belong together.*exit 1$/s);
    await second.stop('SIGTERM');

    // The lost phone revokes too, and must not get the later data by that.
    copy(image, data);
    await using third = await serve();
    await revoke(third);
    expect(await run('restore', backup)).toMatch(/is not merged with.*exit 0$/s);
    expect(
      filesIn(data, '.sqlite')
        .map((path) => fs.readFileSync(path).includes(names.stored('late')))
        .sort(),
    ).toEqual([false, true]);
  });

  test('a delete by a revoked phone is undone, also if the backup with the revocation comes last', async () => {
    const [secret, empty, revoked, wiped] = [
      createSecret(),
      join(root, 'empty'),
      join(root, 'revoked'),
      join(root, 'wiped'),
    ];
    const continueFrom = async (from: string | undefined, to: string, act: (server: Served) => Promise<unknown>) => {
      if (from) copy(from, to);
      data = to;
      await using server = await serve();
      await act(server);
      await server.stop('SIGTERM');
    };
    const inTab = (act: (tab: Store<unknown>) => Promise<unknown>) => async (server: Served) => {
      await using tab = await openTab(server, 'kitchen', secret);
      await act(tab);
    };
    await continueFrom(undefined, empty, inTab(save));
    await continueFrom(
      empty,
      backup,
      inTab((tab) => save(tab, 'photo')),
    );
    await continueFrom(empty, revoked, inTab(revokeInvitation));
    await continueFrom(backup, wiped, (server) => remove(server, 'photo', secret));
    await run('restore', backup);
    expect(keysIn(data)).toEqual([]);
    await run('restore', revoked);
    expect(keysIn(data)).toEqual(['photo']);
  });

  test('a kill at any step leaves the room and the previous backup whole', async () => {
    await using server = await serve();
    await using tab = await openTab(server);
    await save(tab, 'early');
    await run('backup', backup);
    await save(tab, 'late');
    await server.stop('SIGKILL');
    const [old, present, trial] = [['early'], ['early', 'late'], join(root, 'trial')];
    const isKilled = (step: number, ...args: string[]) =>
      spawnSync(process.execPath, ['--import', killAt(step), main, ...args]).signal !== null;

    let step = 1;
    for (; step < 30; step++) {
      copy(backup, trial);
      if (!isKilled(step, 'backup', trial, '--data', data)) break;
      const restored = join(root, `restored ${step}`);
      expect(await tabring.run('restore', trial, '--data', restored)).toMatch(/exit 0$/);
      expect([old, present]).toContainEqual(keysIn(restored));
    }
    expect([step > 3, keysIn(trial)]).toEqual([true, present]);

    for (step = 1; step < 30; step++) {
      copy(backup, trial);
      if (!isKilled(step, 'restore', data, '--data', trial)) break;
      await using next = await tabring.serve(['--keep', trial]);
      await expect.poll(() => fs.readdirSync(join(trial, 'incoming')), patience).toEqual([]);
      await next.stop('SIGTERM');
      expect(keysIn(trial)).toEqual(step === 1 ? old : present);
    }
    expect([step > 5, keysIn(trial)]).toEqual([true, present]);
  });

  test('damage passes neither into a backup nor out of it', async () => {
    await using first = await serve();
    await visit(first, 'kitchen', ...many);
    await first.stop('SIGTERM');
    await run('backup', backup);
    const bytes = fs.readFileSync(databaseIn(backup));
    bytes.write('X', bytes.lastIndexOf('item 50  '));
    fs.writeFileSync(databaseIn(backup), bytes);
    expect(await run('restore', backup)).toMatch(/is not restored.*is damaged.*exit 1$/s);
    expect(await run('backup', backup)).toMatch(/1 copied.*exit 0$/s);

    zeroPageWith(databaseIn(data), 'item 50');
    expect(await run('backup', backup)).toMatch(/1 failed.*is damaged.*exit 1$/s);
    await using second = await serve();
    await visit(second, 'kitchen');
    expect(await run('backup', backup)).toMatch(/lacks some data from its previous backup.*exit 0$/s);
    expect(await run('restore', backup)).toMatch(/exit 0$/);
    expect(keysIn(data)).toEqual(many);

    for (const aside of asideIn(backup)) fs.rmSync(aside, { recursive: true });
    for (const record of filesIn(backup, '.room')) fs.rmSync(record);
    data = join(root, 'other');
    expect(await run('restore', backup)).toMatch(/is damaged or missing.*exit 1$/s);
    expect(await tabring.run('restore', backup, '--data', '')).toMatch('--data is empty');
  });
});

describe('the folders of a script', { timeout: 180_000 }, () => {
  test('writes carry over to a new secret while another folder has the same room open', async () => {
    await using server = await serve();
    const open = (name: string, secret: string) =>
      openStore({
        room: '~kitchen',
        secret,
        signaling: server.url,
        folder: join(root, name),
        codec: json(),
        keep: true,
      });
    const old = createSealedSecret();
    await using revoking = await open('a', old);
    await save(revoking, 'tea');
    await (await open('b', old)).close();
    const secret = await revokeInvitation(revoking);
    await using behind = await open('b', old);
    await behind.put('milk', 1);
    await behind.close();
    await using invited = await open('b', secret);
    for (const store of [invited, revoking])
      await expect.poll(async () => (await store.get('milk')).values, patience).toEqual([1]);
  });
});

describe('a failing disk', { timeout: 180_000 }, () => {
  test('[SEC-21] rotate() names an unconfirmed revocation as the reason why it rejects', async () => {
    await using server = await serve();
    await using tab = await openTab(server, 'kitchen', createSecret());
    await save(tab, 'tea');
    // The keeper writes a record under this name first.
    for (const record of filesIn(data, '.room')) fs.mkdirSync(`${record}.new`);
    await expect(revokeInvitation(tab)).rejects.toThrow('the keeper could not store');
    await expect(tab.rotate()).rejects.toThrow('until the keeper confirms the pending revocation');
  });

  test('[KEEP-9] rotate() resolves only when the disk has the new secret, and changes nothing while the disk fails', async () => {
    await using server = await serve();
    const drafts = () => filesIn(data, '.room').map((record) => `${record}.new`);
    const onSecret = vi.fn().mockImplementationOnce(() => {
      for (const draft of drafts()) fs.mkdirSync(draft);
    });
    const invitation = { page: new URL(server.url), room: 'kitchen', secret: createSecret() };
    await using tab = await openNode<unknown>(invitation, { codec: json(), keep: true, onSecret });
    await save(tab, 'tea');
    const error = await tab.rotate().catch((error) => error);
    expect(error).toMatchObject({ reason: 'failed', message: expect.stringContaining('has a new invitation') });
    const first = error.secret;
    expect(inspect(error)).not.toContain(first);
    await expect(tab.rotate()).rejects.toThrow('is still valid');
    expect(onSecret.mock.calls.map(([secret]) => secret)).toEqual([first]);
    for (const draft of drafts()) fs.rmdirSync(draft);
    const secret = await tab.rotate();
    const stored = () => filesIn(data, '.room').map((path) => JSON.parse(fs.readFileSync(path, 'utf8')).secret);
    expect(stored()).toEqual([secret]);
  });

  test('[KEEP-9] rotate() rejects if the server has ended just after the last rotation', async () => {
    await using server = await serve();
    const room = { room: '~kitchen', secret: createSealedSecret(), signaling: server.url };
    await using tab = await openStore({ ...room, codec: json<unknown>(), keep: true });
    await save(tab, 'tea');
    await tab.rotate();
    // The tab still takes the keeper to be up.
    await Promise.all([server.stop('SIGKILL'), expect(tab.rotate()).rejects.toMatchObject({ reason: 'unreachable' })]);
    await tab.close({ force: true });
  });

  test('the status tells a keeper that cannot write its report from a killed one', async () => {
    fs.mkdirSync(join(data, 'keeper.report.new'), { recursive: true });
    await using server = await serve();
    expect(await run('status')).toMatch(/The keeper is running: .*no recent report.*exit 1$/s);
    await server.stop('SIGKILL');
    expect(await run('status')).toMatch(/^The keeper is not running: .*\nexit 1$/);
  });

  test.each([
    ['SIGKILL', true],
    ['SIGTERM', false],
  ] as const)('after %s, the status doubts its key counts: %s', async (signal, doubts) => {
    await using server = await serve();
    await visit(server, 'kitchen', 'tea');
    await server.stop(signal);
    await expect.poll(() => run('status'), patience).toContain('is not running');
    expect((await run('status')).includes('did not stop cleanly')).toBe(doubts);
  });

  test('[RETRY-9] a room whose database did not open takes the keys of its idle tab after the repair', async () => {
    await using first = await serve();
    await using tab = await openTab(first);
    await save(tab, 'tea');
    await first.stop('SIGTERM');
    const log = `${databaseIn(data)}-wal`;
    fs.mkdirSync(log);
    await using second = await serve(first);
    await expect.poll(() => second.metric('tabring_kept_rooms_failed'), patience).toBe(1);
    await tab.put('milk', 1);
    fs.rmdirSync(log);
    await openSync(tab).whenSynced();
    expect(keysIn(data)).toEqual(['milk', 'tea']);
  });

  test('[KEEP-33] a damaged file is reported and set aside, and a tab refills the room', async () => {
    await using first = await serve();
    await using tab = await openTab(first);
    await save(tab, ...many);
    await first.stop('SIGTERM');
    zeroPageWith(databaseIn(data), 'item 50');
    const damaged = fs.readFileSync(databaseIn(data));
    for (const record of filesIn(data, '.room')) fs.truncateSync(record);
    await using second = await serve(first);
    await expect.poll(() => second.metric('tabring_kept_rooms_damaged'), patience).toBe(1);
    await expect.poll(() => keysIn(data), { ...patience, interval: 500 }).toEqual(many);
    expect(second.log).toMatch(/its record is damaged.*its file is damaged.*has saved 7\d keys/s);
    expect(await run('status')).toMatch(/1 room.*its file was damaged.*files take \d+ kB in .*aside.*exit 0$/s);
    expect(asideIn(data).map((aside) => damaged.equals(fs.readFileSync(databaseIn(aside))))).toEqual([true]);
    await tab.close();
    await run('forget', 'kitchen');
    expect([...asideIn(data), ...filesIn(data, '')]).toEqual([]);
  });

  test('on a full disk, the server starts, says so, and has its rooms read and backed up', async ({ skip }) => {
    fs.mkdirSync(data);
    if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=4m', 'tmpfs', data]).status !== 0)
      skip('a small disk needs Linux and root');
    try {
      await using first = await serve();
      await visit(first, 'kitchen', 'tea');
      await first.stop('SIGTERM');
      expect(() => fs.writeFileSync(join(data, 'filler'), Buffer.alloc(5_000_000))).toThrow('ENOSPC');
      await using second = await serve();
      const health = async () => (await fetch(`${second.url}/healthz`)).text();
      await using tab = await openTab(second);
      expect((await tab.get('tea')).values).toHaveLength(1);
      expect((await tab.put('milk', 1)).kept).not.toBe(true);
      expect(await health()).toMatch(/^keeper: its disk is full/);
      const status = await run('status');
      expect(status).toMatch(/The keeper is running.*its disk is full.*exit 1$/s);
      expect(status).not.toMatch('this tab');
      expect(await tabring.run('check', second.url)).toMatch(/FAIL +keeper +its disk is full/);
      expect(await run('backup', backup)).toMatch(/exit 0$/);
      expect(keysIn(backup)).toEqual(['tea']);

      fs.rmSync(join(data, 'filler'));
      await openSync(tab).whenSynced();
      await expect.poll(health, patience).toBe('ok\n');
    } finally {
      spawnSync('umount', ['--lazy', data]);
    }
  });
});
