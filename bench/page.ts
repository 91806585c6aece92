/**
 * `npm run bench -- page`: times of the demo page and of the transport. Playwright runs them, and gets all options.
 *
 *   --list     names the measurements
 *   -g TEXT    runs those with this text in their title
 */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';

const playwright = createRequire(import.meta.url).resolve('@playwright/test/cli');
const args = [playwright, 'test', '-c', import.meta.dirname, ...process.argv.slice(2)];
process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
