import { writeFileSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { run as keep } from './keep.ts';
import { type KeptStatus, writeStatus } from './kept-status.ts';
import { run as status } from './status.ts';

vi.mock('node:fs', { spy: true });

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  process.exitCode = undefined;
  await rm(folder, { recursive: true });
});

test('a wrong link is refused at once, as an argument and from the environment', async () => {
  const cut = 'https://shop.example/#/r/~calm-cove-x2f7/cart/main?s=AAEC';
  await expect(keep([cut])).rejects.toThrow(/cut short/);
  await expect(keep(['https://shop.example/#/r/kitchen', './data'])).rejects.toThrow(/"\.\/data" is not used/);
  vi.stubEnv('TABRING_LINK', cut);
  await expect(keep([])).rejects.toThrow(/cut short/);
  vi.stubEnv('TABRING_LINK', ' ');
  await expect(keep([])).rejects.toThrow(/there is no link/);
  vi.stubEnv('TABRING_ICE_SERVERS', 'stun:stun.example');
  await expect(keep(['https://shop.example/#/r/kitchen'])).rejects.toThrow(/must be JSON/);
});

test('the status says whether each kept node runs, and what it holds', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const ask = async (): Promise<string> => {
    log.mockClear();
    await status(['--data', folder]);
    return log.mock.calls.join('\n');
  };
  await expect(ask()).rejects.toThrow(/no node has run/);
  const kitchen: KeptStatus = {
    room: 'kitchen',
    pid: 7,
    at: Date.now(),
    state: 'open',
    holds: '2 keys',
    alarms: ['Oh.'],
  };
  writeStatus(join(folder, 'a.sqlite'), kitchen);
  expect(await ask()).toBe('kitchen is running (process 7): 2 keys\n  Oh.');
  expect(process.exitCode).toBeUndefined();
  writeStatus(join(folder, 'b.sqlite'), { ...kitchen, room: 'killed', at: 0, alarms: [] });
  await writeFile(join(folder, 'c.sqlite.json'), '');
  expect(await ask()).toContain('killed has not run since 1970-01-01T00:00:00.000Z: 2 keys');
  expect(process.exitCode).toBe(1);
});

const running = (): KeptStatus => ({
  room: 'kitchen',
  pid: process.pid,
  at: Date.now(),
  state: 'open',
  holds: '2 keys',
  alarms: [],
});

function refuse(): never {
  throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
}

async function printedStatus(): Promise<string> {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  log.mockClear();
  await status(['--data', folder]);
  return log.mock.calls.join('\n');
}

test('the status is written in place if the disk takes no new file', async () => {
  const file = join(folder, 'a.sqlite');
  writeStatus(file, { ...running(), at: 0, alarms: ['long '.repeat(1000)] });
  vi.mocked(writeFileSync).mockImplementationOnce(refuse);
  writeStatus(file, running());
  expect(await printedStatus()).toMatch(/^kitchen is running .*\n {2}The disk of this node is full/);
});

test('a node that can only touch its status still runs', async () => {
  const file = join(folder, 'a.sqlite');
  writeStatus(file, { ...running(), at: 0 });
  vi.mocked(writeFileSync).mockImplementationOnce(refuse).mockImplementationOnce(refuse);
  writeStatus(file, running());
  expect(await printedStatus()).toMatch(/^kitchen is running .*\n.*cannot write its status/);
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 20_000);
  expect(await printedStatus()).toContain('has not run since');
});

test('the status escapes what could steer a terminal', async () => {
  writeStatus(join(folder, 'a.sqlite'), { ...running(), room: 'a\u001b[2J\nb', alarms: ['Key "\u009b\u202e"'] });
  expect(await printedStatus()).toMatch(/^a\\u001b\[2J\\u000ab is running .*\n {2}Key "\\u009b\\u202e"$/);
});
