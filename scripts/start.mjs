/**
 * `npm start`: sets up, builds the demo page, and serves it as `tabring serve` does. Each build runs in its own
 * process, so the server does not keep its memory.
 */
import './setup.mjs';
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const args = process.argv.slice(2);

/** @param {string[]} command */
function build(...command) {
  const { status } = spawnSync(process.execPath, command, { cwd: root, stdio: 'inherit' });
  if (status !== 0) process.exit(1);
}

build('scripts/build-cli.mjs');
const { help, optionsIn, run } = await import(new URL('../lib/cli/serve.js', import.meta.url).href);

if (args.includes('--help') || args.includes('-h')) {
  console.log(`Usage: npm start -- [OPTIONS]

Builds the demo page, and serves it with the options of "tabring serve".

${help}`);
} else {
  try {
    optionsIn(args);
    console.log('Building the page …');
    build('node_modules/vite/bin/vite.js', 'build', '--logLevel', 'warn');
    await run(args, `${root}/dist`);
  } catch (error) {
    console.error(`Tabring did not start: ${error instanceof Error ? error.message : error}`);
    console.error('"npm start -- --help" lists the options.');
    process.exitCode = 1;
  }
}
