/** `tabring keep` as it is shipped, in a process of its own. Nodes in this process stand for tabs. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { buildCli } from '../../scripts/build-cli.mjs';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import { createSealedSecret, createSecret, json, openSync, revokeInvitation } from '../../src/index.ts';
import { openNode } from '../../src/node/open-node.ts';

/** A folder in which the command finds the package for WebRTC. */
const built = fileURLToPath(new URL('../../node_modules/.cache/tabring-cli-keep', import.meta.url));
const main = join(built, 'main.js');
const patience = { timeout: 60_000, interval: 200 };

let server: RunningServer;
let data: string;
const children: ChildProcess[] = [];

beforeAll(async () => {
  buildCli(built);
  server = await startServer({});
});
afterAll(async () => {
  await server.close();
  await rm(built, { recursive: true });
});
beforeEach(async () => {
  data = await mkdtemp(join(tmpdir(), 'tabring-'));
});
afterEach(async () => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  await rm(data, { recursive: true, force: true });
});

const linkWith = (secret: string): string => `${server.url}/#/r/~kitchen?s=${secret}`;
const openTab = (link: string) => openNode<unknown>(link, { codec: json(), join: 'now' });

/** Resolves when the node is open. */
async function keep(link: string) {
  const child = spawn(process.execPath, [main, 'keep', link, '--data', data], { stdio: ['ignore', 'pipe', 'inherit'] });
  children.push(child);
  const ended = once(child, 'exit');
  let log = '';
  child.stdout.setEncoding('utf8').on('data', (more) => {
    log += more;
  });
  const logs = (wanted: string) => expect.poll(() => log, patience).toContain(wanted);
  await logs('members up');
  const stop = (): Promise<unknown[]> => {
    child.kill('SIGTERM');
    return ended;
  };
  return { child, logs, stop };
}

async function tabring(...args: readonly string[]): Promise<string> {
  const child = spawn(process.execPath, [main, ...args], { stdio: ['ignore', 'pipe', 'ignore'] });
  const [said, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  return `${said}exit ${code}`;
}

const status = (): Promise<string> => tabring('status', '--data', data);

const databases = async (): Promise<string[]> => (await readdir(data)).filter((name) => /\.sqlite(-wal)?$/.test(name));

describe('a kept node', { timeout: 180_000 }, () => {
  test('outlives its terminal and the reader of its log, and ends with one file', async () => {
    const link = linkWith(createSecret());
    const { child, stop } = await keep(link);
    child.stdout.destroy();
    child.kill('SIGHUP');
    await using tab = await openTab(link);
    // The node logs this, and the end.
    await tab.rotate();
    await expect.poll(status, patience).toContain('has been replaced');
    expect(await stop()).toEqual([0, null]);
    expect(await databases()).toHaveLength(1);
  });

  test('outlives the npm script that has started it in the background', async () => {
    const log = join(data, 'log');
    const link = `${server.url}/#/r/deployed`;
    const script = `"${process.execPath}" "${main}" keep '${link}' --data "${data}" > "${log}" 2>&1 & echo $!; read line`;
    const env = { ...process.env, npm_lifecycle_event: 'deploy', npm_lifecycle_script: script };
    const shell = spawn('sh', ['-c', script], { env, stdio: ['pipe', 'pipe', 'ignore'] });
    const pid = Number(await once(shell.stdout, 'data'));
    try {
      await expect.poll(() => readFile(log, 'utf8'), patience).toContain('members up');
      shell.stdin.end();
      await once(shell, 'exit');
      await using tab = await openTab(link);
      await tab.put('list', ['tea']);
      await expect.poll(status, patience).toMatch(/is running .*1 key,/);
    } finally {
      process.kill(pid, 'SIGKILL');
    }
  });

  test('[SEAL-3] keeps a sealed room through a rotation by a link that cannot read, and stores no more of a whole one', async () => {
    const secret = createSealedSecret();
    const [blind = ''] = (await tabring('keeper-link', linkWith(secret))).split('\n');
    const first = await keep(blind);
    await using tab = await openTab(linkWith(secret));
    await expect.poll(async () => (await tab.put('list', 'a surprise party')).kept, patience).toBe(true);
    await expect(tabring('export', blind)).resolves.toBe('exit 1');
    await first.stop();

    const second = await keep(linkWith(secret));
    await second.logs('tabring keeper-link');
    await expect.poll(() => tab.view().links.some(({ state }) => state === 'open'), patience).toBe(true);
    const fresh = linkWith(await tab.rotate());
    await second.logs('this node now uses the new one');
    await tab.close();
    expect(await tabring('export', fresh)).toContain('a surprise party');
    await second.stop();
    const files = await Promise.all((await readdir(data)).map((name) => readFile(join(data, name), 'latin1')));
    for (const hidden of ['a surprise party', secret.slice(-43)]) expect(files.join()).not.toContain(hidden);
    expect(await databases()).toHaveLength(1);
  });

  test('follows a new link while it runs, and starts with either one', async () => {
    const old = linkWith(createSecret());
    await using tab = await openTab(old);
    const first = await keep(old);
    const fresh = linkWith(await tab.rotate());
    await first.logs('has been replaced');
    await first.stop();
    for (const link of [old, fresh]) {
      const again = await keep(link);
      await expect.poll(status, patience).toContain('2 of 2 members up');
      await again.stop();
    }
    expect((await readdir(data, { withFileTypes: true })).filter((entry) => entry.isSymbolicLink())).toEqual([]);
    expect(await databases()).toHaveLength(1);
  });

  test('says that its link may be old, and brings its data along to the new one', async () => {
    const old = linkWith(createSecret());
    await using tab = await openTab(old);
    await (await keep(old)).stop();
    const fresh = linkWith(await tab.rotate());

    const second = await keep(old);
    await second.logs('may have been replaced');
    await using latecomer = await openNode<unknown>(old, { codec: json(), join: 'visit' });
    await latecomer.put('only here', 1);
    await latecomer.close();
    await second.stop();

    const third = await keep(fresh);
    await third.logs('has taken over');
    expect((await tab.get('only here')).values).toEqual([1]);
    expect(await status()).toMatch(/^kitchen is running [^\n]*\n( .*\n)*exit 0$/);
    await third.stop();
    const fourth = await keep(old);
    await fourth.logs('this node now uses the new one');
    await fourth.stop();
    expect(await databases()).toHaveLength(1);
  });

  test('[SEC-22] brings the room to the invitation of an empty device that has revoked the old one', async () => {
    const old = linkWith(createSecret());
    const first = await keep(old);
    await using lost = await openNode<unknown>(old, { codec: json(), join: 'visit' });
    await lost.put('only here', 1);
    await lost.close();
    await first.stop();
    await using tab = await openTab(old);
    await (await keep(linkWith(await revokeInvitation(tab)))).logs('has taken over');
    expect((await tab.get('only here')).values).toEqual([1]);
  });

  test('[SEC-29] a script doubts what the device that it shuts out has confirmed', async () => {
    const old = linkWith(createSecret());
    await using script = await openTab(old);
    await using lost = await openNode(old, { join: 'now', zone: 'phone' });
    await script.put('list', 1);
    await openSync(script).whenSynced();
    await lost.close();
    await revokeInvitation(script);
    await expect.poll(() => openSync(script).snapshot().unsynced).toBe(1);
  });

  test('[SEC-22] sets its file aside if it has met a device under a revoked invitation', async () => {
    const old = linkWith(createSecret());
    await using tab = await openTab(old);
    const fresh = linkWith(await revokeInvitation(tab));
    const first = await keep(old);
    await using lost = await openNode<unknown>(old, { codec: json(), join: 'visit' });
    await lost.put('of the finder', 1);
    await first.stop();
    const second = await keep(fresh);
    await second.logs('aside');
    expect((await tab.get('of the finder')).values).toEqual([]);
    await second.stop();
    expect(await databases()).toHaveLength(2);
  });

  test('leaves another room of the same name alone', async () => {
    await (await keep(linkWith(createSecret()))).stop();
    const link = linkWith(createSecret());
    await using tab = await openTab(link);
    const other = await keep(link);
    await tab.put('list', ['tea']);
    await expect.poll(status, patience).toContain('1 key, 2 of 2 members up');
    await other.stop();
    expect(await databases()).toHaveLength(2);
  });

  test('opens the folder of an earlier build, which has a symbolic link for the new secret', async () => {
    const recorded = await readFile(new URL('../releases/tabring-4fdff1c0.kept.sqlite.gz', import.meta.url));
    await writeFile(join(data, 'kitchen-13d436f7.sqlite'), gunzipSync(recorded));
    await symlink('kitchen-13d436f7.sqlite', join(data, 'kitchen-8ce99b42.sqlite'));
    const old = linkWith('EdTWg9ewODEtmdfAxPOym4eikxfcJtLn-UZOqyLdHTY');
    const fresh = linkWith('MngjI-KlNroyn_mwt7PGpidkSvcnncPDM8Jn0gSPOLU');
    for (const link of [old, fresh]) {
      const kept = await keep(link);
      await using visitor = await openNode<unknown>(fresh, { codec: json(), join: 'visit' });
      await expect.poll(async () => (await visitor.get('list')).values, patience).toEqual([['tea']]);
      await kept.stop();
    }
  });
});
