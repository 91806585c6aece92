/** The keeper in Vite's development server. tests/package/examples.spec.ts runs it with real tabs. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createLogger, createServer, resolveConfig } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { TestClient } from '../server/test-client.ts';
import { tabring } from './vite.ts';

function project(...files: string[]): string {
  const root = mkdtempSync(join(tmpdir(), 'tabring (vite) '));
  onTestFinished(() => rmSync(root, { recursive: true, maxRetries: 5 }));
  for (const file of ['package.json', ...files]) {
    mkdirSync(join(root, file, '..'), { recursive: true });
    writeFileSync(join(root, file), '{}');
  }
  return root;
}

async function serve(root: string, keep: boolean | string) {
  const lines: string[] = [];
  const note = (line: string) => void (line.startsWith('[tabring]') && lines.push(line));
  const customLogger = { ...createLogger('silent'), info: note, warnOnce: note };
  const at = { host: '127.0.0.1', port: 0 };
  const server = await createServer({
    root,
    configFile: false,
    customLogger,
    plugins: [tabring({ keep })],
    server: at,
  });
  onTestFinished(() => server.close());
  await server.listen();
  const url = () => `http://127.0.0.1:${Object(server.httpServer?.address()).port}`;
  const welcome = async () => (await TestClient.join(url(), 'r', 'aaaaaaaaaaaa')).hear();
  return { server, lines, url, welcome };
}

test.for([
  [true, 'node_modules/.vite/tabring-rooms'],
  ['rooms', 'rooms'],
] as const)('with keep: %s, the folder is neither served nor watched', async ([keep, folder]) => {
  const file = `${folder}/rooms/a.json`;
  const root = project(file, `${folder}/keeper.lock`, 'src/rooms/a.json');
  const { server, url } = await serve(root, keep);
  const statusOf = async (path: string) => (await fetch(`${url()}/${path}`)).status;
  expect(await statusOf('src/rooms/a.json')).toBe(200);
  for (const path of [file, `${file}?import&raw`, `@fs${root}/${file}`]) expect(await statusOf(path)).toBe(403);
  const watched = () => Object.keys(server.watcher.getWatched());
  await expect.poll(watched).toContain(join(root, 'src/rooms'));
  expect(watched()).not.toContain(join(root, folder, 'rooms'));
  const usual = await resolveConfig({ root, configFile: false }, 'serve');
  expect(server.config.server.fs.deny).toEqual(expect.arrayContaining(usual.server.fs.deny));
});

test('the keeper outlasts a restart, and git ignores its folder', { timeout: 60_000 }, async () => {
  const root = project('rooms/.gitignore');
  const { server, lines, welcome } = await serve(root, 'rooms');
  expect(await welcome()).toHaveProperty('keeper');
  await server.restart();
  expect(await welcome()).toHaveProperty('keeper');
  expect([lines, readFileSync(join(root, 'rooms/.gitignore'), 'utf8')]).toEqual([[], '{}\n*\n']);
});

test.for(['public/rooms', 'dist', '.', 'src'])('the folder %s is refused', async (keep) => {
  await expect(serve(project('src/main.js'), keep)).rejects.toThrow('a folder of its own');
});
