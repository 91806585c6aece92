/** A build that plays programs. The platform and the programs are always this checkout's; only `src` is the build's. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { bundle, type Transform } from '../histories/bundle.ts';
import { BundledProcess } from '../histories/process.ts';
import type { Fact, Run } from './outcome.ts';

export const root = join(import.meta.dirname, '../..');

/** Its source is recorded in tests/releases, so the comparison needs no history of git. */
export const lastRelease = '2.0.0';

function unpackLastRelease(folder: string): string {
  execFileSync('tar', ['-xzf', join(root, `tests/releases/tabring-${lastRelease}.src.tar.gz`), '-C', folder]);
  return folder;
}

/** @param checkout a folder with `src`; by default, that of the last release */
export const startBuild = (checkout?: string, transform?: Transform): Promise<BundledProcess<Run, Fact[]>> =>
  BundledProcess.start((folder) =>
    bundle(folder, transform, {
      entry: join(import.meta.dirname, 'worker.ts'),
      checkout: checkout ?? unpackLastRelease(folder),
    }),
  );
