/** An empty folder outside of the repository, and programs that run there as if started by hand. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** The environment without the options that `npm test` passes on. */
export const environment = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_')));

/** The same without colours, which Playwright turns on, and without npm's requests that install nothing. */
export const plainEnvironment = {
  ...environment,
  FORCE_COLOR: undefined,
  NO_COLOR: '1',
  npm_config_audit: 'false',
  npm_config_update_notifier: 'false',
};

/** Runs a program with further variables. Returns what it prints, and rejects with that if it fails. */
export function runWith(variables: NodeJS.ProcessEnv, cwd: string, file: string, ...parameters: readonly string[]) {
  return execute(file, parameters, { cwd, env: { ...plainEnvironment, ...variables } }).catch(({ message, stdout }) => {
    throw new Error(`${message}\n${stdout}`);
  });
}

/** Returns what the program prints on standard output. */
export const run = async (cwd: string, file: string, ...parameters: readonly string[]): Promise<string> =>
  (await runWith({}, cwd, file, ...parameters)).stdout;

/** The folder has only a package.json. */
export async function emptyFolder(use: (folder: string) => Promise<void>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'tabring-empty-'));
  await writeFile(join(folder, 'package.json'), '{ "name": "empty", "private": true, "type": "module" }');
  await use(folder);
  await rm(folder, { recursive: true, force: true });
}
