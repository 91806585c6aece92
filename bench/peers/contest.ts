/**
 * Tabring beside its floor and beside y-webrtc: the same works in the same browser, in turns. Each tab is a device of
 * its own.
 */
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { startServer } from '../../signaling-server/server.ts';
import { quantiles, row } from '../figures.ts';
import { Devices } from './devices.ts';
import { servePages, serveTopics } from './servers.ts';
import { works } from './works.ts';

const here = fileURLToPath(new URL('.', import.meta.url));

interface Store {
  readonly name: string;
  readonly script: string;
  /** For Tabring: the checkout whose package is built and measured. */
  readonly checkout?: string;
  readonly keys: number;
}

/** Milliseconds by row and store. */
export type Contest = Record<string, Record<string, number[]>>;

export interface ContestOptions {
  /** Names of works and of stores; all if undefined. */
  readonly only: readonly string[] | undefined;
  /** Another checkout of Tabring, which is measured too. */
  readonly beside: string | undefined;
}

const storesOf = (beside: string | undefined): Store[] => [
  { name: 'floor', script: 'floor.ts', keys: 1000 },
  // It sends a newcomer all keys in one message, and 1,000 of them are more than a channel takes.
  { name: 'y-webrtc', script: 'y-webrtc.ts', keys: 500 },
  { name: 'tabring', script: 'tabring.ts', checkout: resolve(here, '../..'), keys: 1000 },
  ...(beside === undefined ? [] : [{ name: 'beside', script: 'tabring.ts', checkout: resolve(beside), keys: 1000 }]),
];

/** The scripts of a store's page, by their paths. */
async function scriptsOf({ name, script, checkout }: Store): Promise<[string, Uint8Array][]> {
  if (checkout) execFileSync(process.execPath, ['scripts/build-lib.mjs'], { cwd: checkout });
  const built = (file: string): string => join(checkout ?? '', 'lib/src', file);
  const ofCheckout: Plugin = {
    name: 'checkout',
    setup: ({ onResolve }) => onResolve({ filter: /\/src\/index\.ts$/ }, () => ({ path: built('index.js') })),
  };
  const { outputFiles } = await build({
    entryPoints: { main: join(here, script), ...(checkout && { 'clock-worker': built('browser/clock-worker.js') }) },
    ...(checkout && { plugins: [ofCheckout] }),
    outdir: `/${name}`,
    write: false,
    bundle: true,
    splitting: true,
    format: 'esm',
    minify: true,
  });
  return outputFiles.map(({ path, contents }) => [path, contents]);
}

/** Those that `only` names, or all if it names none. */
function chosen<T>(all: readonly T[], nameOf: (item: T) => string, only: readonly string[] = []): readonly T[] {
  const named = all.filter((item) => only.includes(nameOf(item)));
  return named.length > 0 ? named : all;
}

/** `folder`: for profiles. */
export async function contest(folder: string, { only, beside }: ContestOptions): Promise<Contest> {
  const stores = chosen(storesOf(beside), ({ name }) => name, only);
  using pages = await servePages(new Map((await Promise.all(stores.map(scriptsOf))).flat()));
  using topics = await serveTopics();
  const origin = `http://127.0.0.1:${pages.port}`;
  const signaling = await startServer({ origins: [origin] });
  const results: Contest = {};
  try {
    for (const [, { run, times }] of chosen(Object.entries(works), ([name]) => name, only))
      for (const { name, checkout, keys } of Array.from({ length: times }, () => stores).flat()) {
        await using devices = new Devices(folder, `${origin}/${name}/`);
        const rows = await run({ devices, port: (checkout ? signaling : topics).port, keys });
        for (const [title, ms] of Object.entries(rows))
          results[title] = { ...results[title], [name]: [...(results[title]?.[name] ?? []), ms] };
      }
  } finally {
    await signaling.close();
  }
  return results;
}

export function contestTable(results: Contest): string {
  const names = Object.keys(Object.values(results)[0] ?? {});
  const lines = Object.entries(results).map(([title, byStore]) => {
    const median = (name: string): number => quantiles(byStore[name] ?? []).p50;
    const cells = names.map(median).map((ms) => (Number.isFinite(ms) ? ms.toFixed(ms < 100 ? 2 : 0) : 'never'));
    const ratio = median('tabring') / median('floor');
    return row([title, ...cells, Number.isFinite(ratio) ? ratio.toFixed(2) : '']);
  });
  return [row(['beside its peers, p50 ms', ...names, '/ floor']), ...lines].join('\n');
}
