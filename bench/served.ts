/** Builds and serves the measured page for the time of a benchmark, and leaves nothing behind. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { startServer } from '../signaling-server/server.ts';

/**
 * `page`: a folder with a build to measure; without it, this source is built. `run` gets the address of the page and a
 * folder for profiles. Ends the process if all this takes longer than `ms`.
 */
export async function withPage(
  page: string | undefined,
  ms: number,
  run: (url: string, folder: string) => Promise<void>,
): Promise<void> {
  await withFolder(ms, async (folder) => {
    const dist = page ?? (await buildDemo(join(folder, 'page')));
    const server = await startServer({ dist });
    try {
      await run(server.url, folder);
    } finally {
      await server.close();
    }
  });
}

/** Gives `run` a new folder, and deletes it afterwards. Ends the process if `run` takes longer than `ms`. */
export async function withFolder(ms: number, run: (folder: string) => Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'tabring-bench-'));
  const tidy = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  const limit = setTimeout(() => {
    console.error(`the benchmark took longer than ${ms / 1000} s and was given up`);
    tidy();
    process.exit(1);
  }, ms);
  try {
    await run(folder);
  } finally {
    clearTimeout(limit);
    tidy();
  }
}

async function buildDemo(outDir: string): Promise<string> {
  const root = fileURLToPath(new URL('..', import.meta.url));
  await build({ root, logLevel: 'warn', build: { outDir, emptyOutDir: true } });
  return outDir;
}
