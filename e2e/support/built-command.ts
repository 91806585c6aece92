/** Bundles the command `tabring` once before the tests. From its source, each start would take three seconds more. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildCli } from '../../scripts/build-cli.mjs';

const variable = 'TABRING_BUILT_COMMAND';

/** The file that Node.js runs. */
export function builtCommand(): string {
  const file = process.env[variable];
  if (file === undefined) throw new Error('the command is built by the global set-up');
  return file;
}

export default async function buildCommand(): Promise<() => Promise<void>> {
  // There, the command finds the packages that it imports.
  const cache = fileURLToPath(new URL('../../node_modules/.cache', import.meta.url));
  await mkdir(cache, { recursive: true });
  const folder = await mkdtemp(join(cache, 'tabring-command-'));
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  buildCli(folder);
  process.env[variable] = join(folder, 'main.js');
  return () => rm(folder, { recursive: true, force: true });
}
