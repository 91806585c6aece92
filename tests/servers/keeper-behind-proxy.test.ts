/** A recipe of docs/OPERATION.md: one process behind a proxy with TLS, on machines without node-datachannel. */
import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { lackOf, type ProxyName, startProxy } from '../../e2e/support/proxies.ts';
import manifest from '../../package.json' with { type: 'json' };
import { buildCli } from '../../scripts/build-cli.mjs';
import { createSealedSecret, formatInvitation, json } from '../../src/index.ts';
import { openNode } from '../../src/node/open-node.ts';
import { Tabring } from './keeper.fixture.ts';

let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'tabring-'));
  buildCli(join(folder, 'cli'));
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  for (const name of Object.keys(manifest.dependencies)) {
    const path = join('node_modules', name);
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await symlink(resolve(path), join(folder, path));
  }
  await mkdir(join(folder, 'page'));
  await writeFile(join(folder, 'page/index.html'), '<!doctype html>');
});
afterAll(() => rm(folder, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

for (const name of ['nginx', 'caddy'] satisfies ProxyName[]) {
  test(`[LINK-6] behind ${name}, check, import and export reach the keeper without WebRTC`, async ({ skip }) => {
    const lack = lackOf(name);
    if (lack !== undefined) return skip(lack);
    const tabring = new Tabring(join(folder, 'cli/main.js'));
    const options = ['--static', join(folder, 'page'), '--keep', join(folder, name)];
    await using server = await tabring.serve(options, { TABRING_PROXIES: '127.0.0.1' });
    await using proxy = await startProxy(name, [new URL(server.url).host]);
    vi.stubEnv('NODE_EXTRA_CA_CERTS', proxy.certificate);
    expect(await tabring.run('check', proxy.url)).toMatch(/^ok +keeper +accepts WebSocket connections.*\nexit 0$/m);

    const invitation = { room: '~kitchen', secret: createSealedSecret() };
    const link = formatInvitation(invitation, proxy.url);
    const file = join(folder, `${name}.jsonl`);
    const photo = randomBytes(300_000).toString('hex');
    await using tab = await openNode<unknown>(formatInvitation(invitation, server.url), { codec: json(), keep: false });
    await tab.put('photo', photo);
    expect(await tabring.run('export', link, file)).toMatch(/npm install node-datachannel.*exit 1$/s);

    await tab.keep();
    expect(await tabring.run('export', link, file)).toMatch(/exit 0$/);
    await writeFile(file, (await readFile(file, 'utf8')).replace('"photo"', '"copy"'));
    const imported = await tabring.run('import', link, file);
    expect(imported).toMatch(/exit 0$/);
    expect(imported).not.toContain('node-datachannel');
    expect((await tab.get('copy')).values).toEqual([photo]);
  });
}
