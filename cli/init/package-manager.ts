/** The package manager of a new project. One manager cannot install over the node_modules of another. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

const lockfiles = { pnpm: 'pnpm-lock.yaml', yarn: 'yarn.lock', bun: 'bun.lock' };
const others = ['pnpm', 'yarn', 'bun'] as const;

export type PackageManager = 'npm' | (typeof others)[number];

/** The manager that runs this command. Users of all managers type `npx`, so then a lockfile in the folder decides. */
export function packageManagerFor(folder: string): PackageManager {
  const running = others.find((name) => process.env.npm_config_user_agent?.startsWith(`${name}/`));
  return running ?? others.find((name) => existsSync(join(folder, lockfiles[name]))) ?? 'npm';
}

/** The files that a manager needs beside a new package.json. */
export const managerFiles: Readonly<Partial<Record<PackageManager, Readonly<Record<string, string>>>>> = {
  // Without this file, pnpm 10 installs the project above instead, if that has one.
  pnpm: { 'pnpm-workspace.yaml': 'packages:\n  - .\n' },
  // Without a lockfile, Yarn refuses a project below another one. Vite advises against Yarn's default linker.
  yarn: { 'yarn.lock': '', '.yarnrc.yml': 'nodeLinker: node-modules\n' },
};
