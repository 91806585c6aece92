/**
 * Tabring beside its floor and other stores: the same works in the same browser, in turns. Each tab is a
 * device of its own.
 */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { quantiles, row } from '../figures.ts';
import { type Bundled, filesOf, thisCheckout } from './bundles.ts';
import { Devices } from './devices.ts';
import { listWorks } from './list-works.ts';
import { openingWorks } from './opening-works.ts';
import { serveDocuments, servePages, serveTopics } from './servers.ts';
import { serveSignaling } from './signaling.ts';
import { textWorks } from './text-works.ts';
import { type Work, works } from './works.ts';

interface Store extends Bundled {
  readonly keys: number;
  /** It has no network. */
  readonly isLocal?: true;
}

/** The figures of all runs, by row and store. */
export type Contest = Record<string, Record<string, number[]>>;

export interface ContestOptions {
  /** Names of works and of stores; all if undefined. */
  readonly only: readonly string[] | undefined;
  /** Another checkout of Tabring, which is measured too. */
  readonly beside: string | undefined;
  /** How often each store does each work; as the work says if undefined. */
  readonly times: number | undefined;
  /** Whether the packages of the checkouts are built already. */
  readonly isBuilt: boolean;
  /** Called with each figure as soon as it is measured. */
  readonly measured: (line: string) => void;
}

const tabringScripts = { keys: 'tabring.ts', list: 'tabring-list.ts', visit: 'tabring-visit.ts' };

function tabringIn(name: string, checkout: string): Store {
  const hasCollections = existsSync(join(checkout, 'src/collection'));
  const hasProvider = existsSync(join(checkout, 'src/yjs'));
  const scripts = {
    keys: tabringScripts.keys,
    ...(hasCollections && { ...tabringScripts, 'long-list': tabringScripts.list }),
    ...(hasProvider && { text: 'tabring-text.ts' }),
  };
  return { name, scripts, checkout, keys: 1000 };
}

const storesOf = (beside: string | undefined): Store[] => [
  { name: 'floor', scripts: { keys: 'floor.ts', list: 'floor-list.ts' }, keys: 1000 },
  // It sends a newcomer all keys in one message, and 1,000 of them are more than a channel takes.
  { name: 'y-webrtc', scripts: { keys: 'y-webrtc.ts', list: 'y-webrtc-list.ts', text: 'y-webrtc-text.ts' }, keys: 500 },
  { name: 'y-websocket', scripts: { 'long-list': 'y-websocket-list.ts' }, keys: 1000 },
  { name: 'pouchdb', scripts: { 'long-list': 'pouchdb-list.ts' }, keys: 1000, isLocal: true },
  tabringIn('tabring', thisCheckout),
  { name: 'tabring-yjs', scripts: { 'long-list': 'tabring-yjs-list.ts' }, checkout: thisCheckout, keys: 1000 },
  ...(beside === undefined ? [] : [tabringIn('beside', resolve(beside))]),
];

/** Those that `only` names, or all if it names none. */
function chosen<T>(all: readonly T[], nameOf: (item: T) => string, only: readonly string[] = []): readonly T[] {
  const named = all.filter((item) => only.includes(nameOf(item)));
  return named.length > 0 ? named : all;
}

const takesPart = ({ name, scripts }: Store, { page, without = [] }: Work): boolean =>
  page in scripts && !without.includes(name);

/** `folder`: for profiles. */
export async function contest(folder: string, options: ContestOptions): Promise<Contest> {
  const { only, beside, times, isBuilt, measured } = options;
  const stores = chosen(storesOf(beside), ({ name }) => name, only);
  using pages = await servePages(await filesOf(stores, isBuilt));
  using topics = await serveTopics();
  using documents = await serveDocuments();
  const origin = `http://127.0.0.1:${pages.port}`;
  const signaling = await serveSignaling(stores, origin);
  const results: Contest = {};
  try {
    const all = Object.entries({ ...works, ...listWorks, ...openingWorks, ...textWorks });
    for (const [, work] of chosen(all, ([name]) => name, only)) {
      const round = stores.filter((store) => takesPart(store, work));
      for (const store of Array.from({ length: times ?? work.times }, () => round).flat()) {
        const { name, checkout, keys, isLocal = false } = store;
        await using devices = new Devices(folder, `${origin}/${name}/${work.page}/`);
        const ofPeer = name === 'y-websocket' ? documents : topics;
        const rows = await work.run({ devices, port: checkout ? signaling.portOf(name) : ofPeer.port, keys, isLocal });
        for (const [title, figure] of Object.entries(rows)) {
          results[title] = { ...results[title], [name]: [...(results[title]?.[name] ?? []), figure] };
          measured(`${name}: ${title}: ${cellOf(figure)}`);
        }
      }
    }
  } finally {
    await signaling.close();
  }
  return results;
}

/** A store that has not done the work has no median. */
function cellOf(median: number): string {
  if (Number.isNaN(median)) return '';
  return Number.isFinite(median) ? median.toFixed(median < 100 ? 2 : 0) : 'never';
}

export function contestTable(results: Contest): string {
  const names = [...new Set(Object.values(results).flatMap((byStore) => Object.keys(byStore)))];
  const others = names.filter((name) => name !== 'tabring');
  const head = 'beside its peers, medians';
  const width = Math.max(head.length, ...Object.keys(results).map(({ length }) => length));
  const lines = Object.entries(results).map(([title, byStore]) => {
    const median = (name: string): number => quantiles(byStore[name] ?? []).p50;
    const ratios = others.map((name) => median('tabring') / median(name));
    const ratioCells = ratios.map((ratio) => (ratio > 0 && Number.isFinite(ratio) ? ratio.toFixed(2) : ''));
    return row([title.padEnd(width), ...names.map(median).map(cellOf), ...ratioCells]);
  });
  return [row([head.padEnd(width), ...names, ...others.map((name) => `/ ${name}`)]), ...lines].join('\n');
}
