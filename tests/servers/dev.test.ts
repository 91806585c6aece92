/** `npm run dev`, started by hand. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { root } from '../repository/declarations.ts';

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0)) await end();
});

/** Makes sure that a port is taken; `0` is any free one. A port that was taken before is as good. */
async function take(port: number): Promise<number> {
  const other = createServer();
  await new Promise<void>((resolve) => other.once('error', resolve).listen(port, '127.0.0.1', resolve));
  ends.push(() => other.close());
  const address = other.address();
  return address !== null && typeof address === 'object' ? address.port : port;
}

/** Returns what the command prints until that matches, or until it ends. */
async function said(environment: Record<string, string>, wanted: RegExp): Promise<string> {
  const vite = spawn(process.execPath, ['node_modules/vite/bin/vite.js'], {
    cwd: root,
    env: { ...process.env, PORT: '', HOST: '', NO_COLOR: '1', ...environment },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = once(vite, 'close');
  let text = '';
  const matches = new Promise<void>((resolve) => {
    for (const stream of [vite.stdout, vite.stderr]) {
      stream.on('data', (part) => {
        text += String(part);
        if (wanted.test(text)) resolve();
      });
    }
  });
  await Promise.race([matches, ended]);
  vite.kill();
  await ended;
  return text;
}

test('npm run dev says if its port is taken, and where the data of that address is', async () => {
  await take(5173);
  expect(await said({}, /start again/)).toMatch(
    /Port 5173 is taken.*does not show the data of http:\/\/127\.0\.0\.1:5173/,
  );
}, 60_000);

test('npm run dev uses no other port than the requested one', async () => {
  const port = await take(0);
  const text = await said({ PORT: String(port) }, /Local:/);
  expect(text).toContain(`Port ${port} is already in use`);
  expect(text).not.toContain('Local:');
}, 60_000);
