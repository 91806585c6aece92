/** IndexedDB in each engine: the storage's contract, a full disk, and a browser that is killed. */
import { fileURLToPath } from 'node:url';
import { test as base, expect } from '@playwright/test';
import { bundleLibrary } from '../../tests/releases/library.ts';
import { addressOf, serveBuilds } from '../../tests/releases/served.ts';
import { bundleOf } from '../support/bundle.ts';
import { Firefox } from '../support/firefox.ts';
import { skip } from '../support/fixtures.ts';
import { type Engine, Restartable } from '../support/restartable.ts';
import { lackingPrograms, WebKit } from '../support/webkit.ts';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

const test = base.extend<object, { addresses: Record<'library' | 'contract', string> }>({
  addresses: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies from this pattern.
    async ({}, use) => {
      const files = await bundleOf(pathOf('../support/contract-page/main.ts'), {
        vitest: pathOf('../support/contract-page/vitest.ts'),
      });
      const contract = new TextDecoder().decode(files.get('/main.js'));
      const server = await serveBuilds({ library: await bundleLibrary(pathOf('../..')), contract });
      await use({ library: addressOf(server, 'library'), contract: addressOf(server, 'contract') });
      await server.close();
    },
    { scope: 'worker' },
  ],
});

declare const contract: { titles(): string[]; run(title: string): Promise<void> };

type Call = <R>(work: (text: string) => R, text: string) => Promise<Awaited<R>>;

async function expectContract(call: Call): Promise<void> {
  await expect.poll(() => call((name) => name in globalThis, 'contract')).toBe(true);
  const titles = await call(() => contract.titles(), '');
  expect(titles.length).toBeGreaterThan(15);
  const outcomeOf = (title: string) => contract.run(title).then(() => 'passed', String);
  for (const title of titles) expect.soft(await call(outcomeOf, title), title).toBe('passed');
}

test('[STO-1] [STO-2] the contract of a storage holds in WebKit', async ({ addresses }) => {
  const lacking = lackingPrograms();
  if (lacking.length > 0) return skip(`needs ${lacking.join(' and ')}`);
  await using webkit = await WebKit.start();
  await webkit.goto(addresses.contract);
  await expectContract((work, text) => webkit.evaluate(work, text));
});

function start(engine: Engine, quota?: number): Promise<Restartable> {
  const reason = engine === 'Firefox' ? Firefox.unavailable(false) : undefined;
  if (reason !== undefined) skip(reason);
  return Restartable.start(engine, quota);
}

async function openIn(browser: Restartable, address: string): Promise<void> {
  await browser.goto(address);
  await expect.poll(() => browser.evaluate(`'library' in globalThis`)).toBe(true);
  await browser.call(async (room) => {
    globalThis.tabring = await library.openStore({ room, signaling: false, codec: library.json() });
  }, 'notes');
}

/** Runs in the page: sets each key to itself and random text, one after the other. Resolves with `stored`, or the reason, for each. */
async function update([keys, length]: readonly [readonly string[], number]): Promise<string[]> {
  const ends: string[] = [];
  for (const key of keys) {
    const noise = Array.from({ length: length / 8 }, () => Math.random().toString(36).slice(2, 10)).join('');
    ends.push(
      await tabring
        .update(key, () => `${key} ${noise}`)
        .then(
          () => 'stored',
          ({ reason }) => reason,
        ),
    );
  }
  return ends;
}

/** Runs in the page: those of the keys that have their value. */
async function present(keys: readonly string[]): Promise<string[]> {
  const found = await Promise.all(keys.map((key) => tabring.get(key)));
  return keys.filter((key, at) => String(found[at]?.values[0]).startsWith(`${key} `));
}

/** Runs in the page: files of the site take all the space that is left. */
async function fillDisk(most: number): Promise<void> {
  const folder = await navigator.storage.getDirectory();
  for (let bytes = most, name = 0; bytes >= 512 && name < 100; name++) {
    try {
      const file = await (await folder.getFileHandle(`filler ${name}`, { create: true })).createWritable();
      await file.write(new Uint8Array(bytes));
      await file.close();
    } catch {
      bytes /= 2;
    }
  }
}

const keysOf = (prefix: string, length: number): string[] => Array.from({ length }, (_, at) => `${prefix}/${at}`);
const alarmsIn = (browser: Restartable) => browser.evaluate('tabring.view().alarms.map(({ code }) => code)');
const quota = 6 * 2 ** 20;

for (const engine of ['Chromium', 'Firefox'] as const) {
  test(`[STO-1] [STO-2] the contract of a storage holds in ${engine}`, async ({ addresses }) => {
    await using browser = await start(engine);
    await browser.goto(addresses.contract);
    await expectContract((work, text) => browser.call(work, text));
  });

  test(`[STO-1] [STO-30] [STO-45] in ${engine}, a full disk says so, keeps what it has acknowledged, and takes deletes`, async ({
    addresses,
  }) => {
    await using browser = await start(engine, quota);
    await openIn(browser, addresses.library);
    // The folder of `fillDisk` itself takes space.
    await browser.evaluate('navigator.storage.getDirectory()');
    const [notes, photos] = [keysOf('note', 20), keysOf('photo', 12)];
    await browser.call(update, [notes, 400] as const);
    const ends = await browser.call(update, [[...photos, 'photo/0'], 900_000] as const);
    expect(new Set(ends)).toEqual(new Set(['stored', 'full']));
    const stored = photos.filter((_, at) => ends[at] === 'stored');

    await browser.restart('quit');
    await openIn(browser, addresses.library);
    expect(await browser.call(present, [...notes, ...photos])).toEqual([...notes, ...stored]);
    expect(await alarmsIn(browser)).not.toContain('records-lost');

    // Firefox frees its journal after each refusal, so the store alone leaves space. Beside other files, Chromium lets it exceed the quota.
    if (engine === 'Firefox') await browser.call(fillDisk, quota);
    expect(await browser.call(update, [keysOf('more', 14), 100_000] as const)).toContain('full');
    for (const length of [10_000, 1000]) await browser.call(update, [keysOf(`more ${length}`, 12), length] as const);
    await browser.call(
      async (keys) => {
        for (const key of keys) await tabring.delete(key);
      },
      [...notes.slice(10), ...stored],
    );
    await expect.poll(() => browser.call(update, [['again'], 400] as const), { timeout: 60_000 }).toEqual(['stored']);
    await openIn(browser, addresses.library);
    expect(await browser.call(present, [...notes, ...photos, 'again'])).toEqual([...notes.slice(0, 10), 'again']);
  });

  test(`[STO-44] in ${engine}, a put at the end of the page is stored`, async ({ addresses }) => {
    await using browser = await start(engine);
    await openIn(browser, addresses.library);
    await browser.call(async (key) => {
      await tabring.get(key);
      addEventListener('pagehide', () => void tabring.put(key, `${key} ${'x'.repeat(200_000)}`));
    }, 'last words');
    await browser.reload();
    await openIn(browser, addresses.library);
    expect(await browser.call(present, ['last words'])).toEqual(['last words']);
  });

  test(`[STO-1] [STO-41] ${engine} is killed while it writes and compacts, and has each acknowledged write`, async ({
    addresses,
  }) => {
    await using browser = await start(engine);
    const acknowledged: string[] = [];
    for (const visit of ['first', 'second']) {
      await openIn(browser, addresses.library);
      const written = browser.call(async (visit) => {
        const keys: string[] = [];
        let hasCompacted = false;
        const { add } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.add = function (record, key) {
          hasCompacted ||= Array.isArray(key);
          return add.call(this, record, key);
        };
        const write = async (key: string): Promise<void> => {
          await tabring.put(key, `${key} ${'x'.repeat(keys.length % 7 === 0 ? 5000 : 400)}`);
          keys.push(key);
        };
        // The writers go on until the browser is killed.
        await new Promise<void>((resolve, reject) => {
          const writer = async (_: unknown, lane: number): Promise<void> => {
            for (let at = 0; at < 2000; at++) {
              await write(`${at}/${lane}/${visit}`);
              if (hasCompacted) resolve();
            }
            throw new Error('the log was never compacted');
          };
          Promise.all(Array.from({ length: 8 }, writer)).catch(reject);
        });
        return [...keys];
      }, visit);
      acknowledged.push(...(await written));
      await browser.restart('kill');
    }
    await openIn(browser, addresses.library);
    expect(await browser.call(present, acknowledged)).toEqual(acknowledged);
    expect(await alarmsIn(browser)).not.toContain('records-lost');
  });
}

for (const [trouble, count, length, isStorageFull] of [
  ['with over 1 MiB', 100, 15_000, false],
  ['while localStorage is full', 1, 100, true],
] as const)
  test(`[STO-44] in Firefox, puts at the end of the page are stored ${trouble}`, async ({ addresses }) => {
    await using browser = await start('Firefox');
    await openIn(browser, addresses.library);
    const keys = keysOf('last', count);
    await browser.call(
      async ([keys, length, isStorageFull]) => {
        await tabring.update('first', () => 'first words');
        for (let size = isStorageFull ? 2 ** 22 : 0, name = 0; size >= 1 && name < 200; name++)
          try {
            localStorage.setItem(`${name}`, 'x'.repeat(size));
          } catch {
            size /= 2;
          }
        addEventListener('pagehide', () => {
          for (const key of keys) void tabring.put(key, `${key} ${'x'.repeat(length)}`);
        });
      },
      [keys, length, isStorageFull] as const,
    );
    await browser.reload();
    await openIn(browser, addresses.library);
    expect(await browser.call(present, ['first', ...keys])).toEqual(['first', ...keys]);
  });
