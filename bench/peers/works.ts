/** The works of the contest on plain keys. Each is done once by one store, and gives the figures of its rows. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { quantiles } from '../figures.ts';
import type { KeysArrival, Visit } from './contender.ts';
import type { Devices } from './devices.ts';
import { proxyTo } from './servers.ts';

export interface Entrant {
  readonly devices: Devices;
  /** The port of its signaling server. */
  readonly port: number;
  /** A tab that joins finds so many keys. */
  readonly keys: number;
  /** The store has no network, so no new tab gets its data. */
  readonly isLocal: boolean;
}

/** Infinite for something that never happened. */
export type Rows = Readonly<Record<string, number>>;

export interface Work {
  /** The kind of page that a store needs for it. */
  readonly page: 'keys' | 'list' | 'long-list' | 'visit' | 'text';
  readonly run: (entrant: Entrant) => Promise<Rows>;
  /** How often each store does the work. */
  readonly times: number;
  /** The stores that cannot do it. */
  readonly without?: readonly string[];
}

export const newRoom = (port: number): Visit => ({
  room: crypto.randomUUID(),
  signaling: `ws://127.0.0.1:${port}`,
  keys: 0,
});

const rallies = { warming: 100, measured: 300 };

/** Two tabs write in turns, each when it has seen the write of the other. */
async function seen({ devices, port }: Entrant): Promise<Rows> {
  const rally = async ([side, count]: readonly [number, number]): Promise<number[]> => {
    const times: number[] = [];
    for (let at = 0; at < count; at++) {
      const start = performance.now();
      const answer = contest.changeOf(`${1 - side}-${at} 0`);
      if (side === 0) void contest.write(`0-${at}`, 1);
      await answer;
      if (side === 1) void contest.write(`1-${at}`, 1);
      times.push((performance.now() - start) / 2);
    }
    return times;
  };
  const [one, other] = await devices.linked(newRoom(port), 2);
  const count = rallies.warming + rallies.measured;
  const answering = other?.evaluate(rally, [1, count] as const);
  // Calls to one page are answered in order: after this one, the other tab listens.
  await other?.evaluate(() => undefined);
  const [times = []] = await Promise.all([one?.evaluate(rally, [0, count] as const), answering]);
  return { 'a write is seen in another tab, ms': quantiles(times.slice(rallies.warming)).p50 };
}

async function arrive({ devices, port, keys }: Entrant): Promise<Rows> {
  const room = newRoom(port);
  const founder = await devices.open<KeysArrival>(room);
  await founder.page.evaluate((keys) => contest.write('there', keys), keys);
  const { arrival } = await devices.open<KeysArrival>({ ...room, keys });
  return {
    'a new tab runs its script, ms': founder.arrival.script,
    'first put of a new room, ms': founder.arrival.put,
    'a joining tab: first read, ms': arrival.first,
    'a joining tab: all keys, ms': arrival.all,
  };
}

const bulkKeys = 2000;

/** One tab writes many keys at once. Both tabs run on one machine, so their clocks can be compared. */
async function bulk({ devices, port }: Entrant): Promise<Rows> {
  const [writer, other] = await devices.linked(newRoom(port), 2);
  if (writer === undefined || other === undefined) throw new Error('there are two tabs');
  // The ring of a new tab is still settling.
  await sleep(500);
  const committing = other.evaluate(async (keys) => {
    const { committed = () => keys } = contest.replica;
    for (let tries = 0; committed() < keys; tries++) {
      if (tries === 3000) return Number.POSITIVE_INFINITY;
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    return performance.timeOrigin + performance.now();
  }, bulkKeys);
  const writing = writer.evaluate(async (keys) => {
    const entries = contest.entries('bulk', keys);
    const start = performance.timeOrigin + performance.now();
    await contest.replica.putAll(entries);
    return { start, end: performance.timeOrigin + performance.now() };
  }, bulkKeys);
  const [{ start, end }, committedAt] = await Promise.all([writing, committing]);
  return { '2,000 keys in bulk on two disks, ms': Math.max(end, committedAt) - start };
}

const cutMs = 6000;
const healMs = 12_000;
/** Each of the four tabs writes so many keys during a cut. */
const cutKeys = 250;

/** Whether each of so many keys has its copies, and no more. */
async function areEqual(pages: readonly Page[], keys: number): Promise<boolean> {
  const look = () => [contest.replica.copies?.here() ?? contest.replica.held(), contest.replica.copies?.ofEach];
  const counts = await Promise.all(pages.map((page) => page.evaluate(look)));
  const held = counts.reduce((sum, [here = 0]) => sum + here, 0);
  return held === keys * (counts[0]?.[1] ?? pages.length);
}

/** The ms until the tabs are equal, and stay so: the sum of their keys also fits for a moment while keys move. */
async function untilEqual(pages: readonly Page[], keys: number): Promise<number> {
  const start = performance.now();
  for (let since = Number.POSITIVE_INFINITY; performance.now() - start < healMs; await sleep(25)) {
    since = (await areEqual(pages, keys)) ? Math.min(since, performance.now()) : Number.POSITIVE_INFINITY;
    if (performance.now() - since > 250) return since - start;
  }
  return Number.POSITIVE_INFINITY;
}

const heal =
  (row: string, cutsServer: boolean) =>
  async ({ devices, port }: Entrant): Promise<Rows> => {
    using proxy = await proxyTo(port);
    const pages = await devices.linked(newRoom(proxy.port), 4);
    await untilEqual(pages, 1);
    const over = sleep(cutMs);
    proxy.cut(cutsServer);
    await Promise.all(pages.map((page) => page.evaluate(() => wires.cut())));
    await sleep(500);
    await Promise.all(
      pages.map((page, at) => page.evaluate(([at, keys]) => contest.write(`${at}`, keys), [at, cutKeys] as const)),
    );
    await over;
    if (await areEqual(pages, 1 + 4 * cutKeys)) throw new Error('writes have passed the cut');
    proxy.cut(false);
    const [ms] = await Promise.all([
      untilEqual(pages, 1 + 4 * cutKeys),
      ...pages.map((page) => page.evaluate(() => wires.heal())),
    ]);
    return { [row]: ms };
  };

export const works: Readonly<Record<string, Work>> = {
  seen: { page: 'keys', run: seen, times: 1 },
  arrive: { page: 'keys', run: arrive, times: 5 },
  // y-webrtc sends a transaction in one message, and a channel does not take this one.
  bulk: { page: 'keys', run: bulk, times: 3, without: ['y-webrtc'] },
  cut: { page: 'keys', run: heal('equal after a cut, ms', false), times: 1 },
  outage: { page: 'keys', run: heal('equal after an outage, ms', true), times: 1 },
};
