/** What the server and its keeper learn of examples/board, in a sealed room and in an ordinary one. */
import { hkdfSync } from 'node:crypto';
import { mkdtemp, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContext, expect } from '@playwright/test';
import { createSealedSecret, createSecret, keeperSecretOf } from '../../src/index.ts';
import { type RingTab, type TabRing, test } from '../../src/testing/playwright.ts';
import { add, cardsOf, packedCommand } from './board.ts';
import { buildBoard, buildUnsealedBoard } from './builds.ts';
import { project } from './pack.ts';

const titles = ['a surprise party', 'the key is under the mat', 'a ring for Alex'] as const;
const name = 'Ada Lovelace';

/** Runs in each page. Passes on all that the page sends to the server or to a peer, with one character for each byte. */
function recordSends(): void {
  const record: (channel: string, bytes: string) => void = Reflect.get(globalThis, 'record');
  for (const channel of [WebSocket, RTCDataChannel]) {
    const { send } = channel.prototype;
    channel.prototype.send = function (this: unknown, data: unknown) {
      const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : new Uint8Array(data as ArrayBuffer);
      record(
        this instanceof WebSocket ? 'WebSocket' : 'links',
        Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''),
      );
      Reflect.apply(send, this, [data]);
    };
  }
}

async function filesIn(folder: string): Promise<string> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((file) => readFile(join(file.parentPath, file.name), 'latin1'));
  return (await Promise.all(files)).join('\n');
}

async function expectTitles({ page }: RingTab, expected: readonly string[]): Promise<void> {
  const fields = cardsOf(page).getByLabel('Title');
  const shown = () => fields.evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ value }) => value).sort());
  await expect.poll(shown, { timeout: 60_000 }).toEqual(expected.toSorted());
}

/**
 * Two devices use a kept board through a rotation and a restart of the server. Then a third one finds all cards at the keeper alone.
 * Returns both secrets, and all that the server's machine has got or written.
 */
async function workOnBoard(ring: TabRing, board: string, secret: string) {
  const seen = { WebSocket: '', links: '', requests: '', files: '', log: '' };
  const folder = await mkdtemp(join(project(), 'sealed-'));
  const command = packedCommand();
  const options = ['--static', board, '--keep', join(folder, 'rooms')];
  const recording = {
    NODE_OPTIONS: `--import ${new URL('record-links.mjs', import.meta.url)}`,
    LINKS_FILE: join(folder, 'links'),
  };
  await using first = await command.serve(options, recording);

  const newDevice = async (): Promise<BrowserContext> => {
    const device = await ring.newContext();
    await device.exposeFunction('record', (channel: keyof typeof seen, bytes: string) => {
      seen[channel] += bytes;
    });
    await device.addInitScript(recordSends);
    device.on('request', (request) => {
      seen.requests += JSON.stringify([request.url().split('#')[0], request.headers(), request.postData()]);
    });
    return device;
  };
  const visit = (device: BrowserContext, secret: string) =>
    ring.openIn(device, { url: `${first.url}/#/r/~board?s=${secret}` });
  const closeWhenKept = async (tab: RingTab, expected: readonly string[]): Promise<void> => {
    await expectTitles(tab, expected);
    await expect(cardsOf(tab.page)).toHaveAttribute('aria-busy', 'false');
    await tab.store.evaluate((store) => store.keep());
    await ring.closeTab(tab);
  };

  const ada = await visit(await newDevice(), secret);
  await add(ada, titles[0]);
  await ada.store.evaluate((store) => store.keep());
  const ben = await visit(await newDevice(), secret);
  await expectTitles(ben, titles.slice(0, 1));
  await ada.page.getByLabel('Your name').fill(name);
  await expect(ben.page.getByRole('list', { name: 'Who is here' })).toContainText(name);

  const next = await ada.store.evaluate((store) => store.rotate());
  await expect.poll(() => ben.page.url()).toContain(next);
  await add(ben, titles[1]);
  for (const tab of [ada, ben]) await closeWhenKept(tab, titles.slice(0, 2));
  // A crash leaves SQLite's journal behind, which is searched too.
  await first.stop('SIGKILL');
  seen.files += await filesIn(join(folder, 'rooms'));

  // A page at another port has other databases.
  await using second = await command.serve(options, { ...recording, PORT: new URL(first.url).port });
  const fresh = await visit(await newDevice(), next);
  await expectTitles(fresh, titles.slice(0, 2));
  await add(fresh, titles[2]);
  await closeWhenKept(fresh, titles);
  // The device of the rotation still finds the room by the old link.
  await closeWhenKept(await visit(ada.page.context(), secret), titles);
  await second.stop('SIGTERM');
  seen.files += await filesIn(join(folder, 'rooms'));
  seen.links += await readFile(recording.LINKS_FILE, 'latin1');
  seen.log = first.log + second.log + (await command.run('status', '--data', join(folder, 'rooms')));
  return { next, seen };
}

/** The root of a sealed secret and the keys that it gives, as bytes and in the usual encodings. */
function dataKeysOf(secret: string): string[] {
  const root = secret.slice(-43);
  const keyFor = (use: string) =>
    Buffer.from(hkdfSync('sha256', root, 'tabring/1', JSON.stringify([use, '', '~board']), 32));
  const keys = [Buffer.from(root, 'base64url'), keyFor('sealed values'), keyFor('sealed presence')];
  return keys.flatMap((key) =>
    (['latin1', 'hex', 'base64', 'base64url'] as const).map((encoding) => key.toString(encoding)),
  );
}

const placesOf = (seen: Readonly<Record<string, string>>, text: string): string[] =>
  Object.keys(seen).filter((place) => seen[place]?.includes(text));

test('[SEAL-2] [SEAL-3] the keeper of a sealed board gets no text and no data key, through a rotation and a restart', {
  tag: '@ci',
}, async ({ ring }) => {
  const secret = createSealedSecret();
  const { next, seen } = await workOnBoard(ring, await buildBoard(), secret);
  for (const text of [...titles, name, ...dataKeysOf(secret), ...dataKeysOf(next)])
    expect(placesOf(seen, text), text).toEqual([]);
  // Only the first request to keep the room has a secret as plain text ([SEC-24]).
  expect(placesOf(seen, keeperSecretOf(secret))).toContain('WebSocket');
  expect(placesOf(seen, keeperSecretOf(next))).toEqual(['links', 'files']);
});

test('[SEAL-2] the keeper of an ordinary board gets all text, and the secret', async ({ ring }) => {
  const { next, seen } = await workOnBoard(ring, await buildUnsealedBoard(), createSecret());
  for (const title of titles) expect(placesOf(seen, title), title).toEqual(['links', 'files']);
  expect(placesOf(seen, name)).toContain('links');
  expect(placesOf(seen, next)).toEqual(['links', 'files']);
});
