/** The script of `npm start`. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const script = fileURLToPath(new URL('../../scripts/start.mjs', import.meta.url));
const start = (...args: string[]) => spawnSync(process.execPath, [script, ...args], { encoding: 'utf8' });

test('npm start lists its options, and refuses others, before it builds the page', () => {
  expect(start('--help')).toMatchObject({ status: 0, stdout: expect.stringMatching(/Usage: npm start.*--port/s) });
  expect(start('--prot', '80')).toMatchObject({
    status: 1,
    stdout: expect.not.stringContaining('Building'),
    stderr: expect.stringMatching(/'--prot'.*npm start -- --help/s),
  });
}, 60_000);
