/**
 * A siege of the signaling server on this machine ([SIG-2]). The server, the besiegers and the honest room each have
 * their own process. The siege has a time limit, and leaves no process behind.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { Besieged, Siege } from './besiegers.ts';
import { honestRoom, type Times } from './honest.ts';

export interface SiegeOptions extends Siege {
  /** Files that the server may open; undefined: as many as this process. */
  readonly descriptors: number | undefined;
  /** How long the honest room is measured. */
  readonly forMs: number;
  /** On a slow machine, the siege goes on until its counts satisfy this, for at most `roundsMax` times `forMs`. */
  readonly isEnough?: (besieged: Besieged, times: Times) => boolean;
  /** The pause after the siege, before the last look at the memory. */
  readonly restMs: number;
}

export interface Figures extends Times {
  readonly besieged: Besieged;
  /** The server's memory in bytes: before the siege, at its end, and after the pause. */
  readonly memory: { readonly before: number; readonly during: number; readonly after: number };
}

type Told = { readonly kind: string } & Readonly<Record<string, unknown>>;

const startMs = 120_000;
const roundsMax = 20;
/** A small siege before the measured one. It makes the server load code, whose memory must not count. */
const rehearsal: Siege = { idle: 300, silent: 50, floods: 4, churn: 500 };
/** The time in which the server frees the memory of the rehearsal. */
const givenBackMs = 30_000;

function run(name: string, descriptors: number | undefined, ...options: string[]): ChildProcess {
  const file = fileURLToPath(new URL(name, import.meta.url));
  const limit = descriptors === undefined ? '' : `ulimit -n ${descriptors}; `;
  return spawn('sh', ['-c', `${limit}exec "$0" "$@"`, process.execPath, file, ...options], {
    cwd: fileURLToPath(new URL('../../..', import.meta.url)),
    // The siege measures the server's memory, so the test runner's options for V8 must not apply.
    env: { ...process.env, NODE_OPTIONS: '' },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
}

/** The next message of this kind from the process. Rejects if the process ends, or takes too long. */
async function told(child: ChildProcess, kind: string): Promise<Told> {
  const signal = AbortSignal.timeout(startMs);
  const ended = once(child, 'exit', { signal }).then(() => {
    throw new Error(`the process ended before it was ${kind}`);
  });
  for (;;) {
    const [message]: [Told] = await Promise.race([once(child, 'message', { signal }) as Promise<[Told]>, ended]);
    if (message.kind === kind) return message;
  }
}

async function memoryOf(server: ChildProcess): Promise<number> {
  const answer = told(server, 'memory');
  server.send('memory');
  return Number((await answer).rss);
}

async function countsOf(besiegers: ChildProcess): Promise<Besieged> {
  const answer = told(besiegers, 'besieged');
  besiegers.send('besieged');
  const { idle, silent, cut, joined, tried } = await answer;
  return {
    idle: Number(idle),
    silent: Number(silent),
    cut: Number(cut),
    joined: Number(joined),
    tried: Number(tried),
  };
}

const together = (first: Times, second: Times): Times => ({
  joins: [...first.joins, ...second.joins],
  relays: [...first.relays, ...second.relays],
  failed: first.failed + second.failed,
});

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null) return;
  const ended = once(child, 'exit');
  child.disconnect();
  await ended;
}

export async function siege(options: SiegeOptions): Promise<Figures> {
  const { descriptors, forMs, restMs, isEnough = () => true, ...what } = options;
  const server = run('server.ts', descriptors);
  const children = [server];
  try {
    const url = String((await told(server, 'ready')).url);
    const begin = async (besieging: Siege): Promise<ChildProcess> => {
      const begun = run('besiegers.ts', undefined, url, JSON.stringify(besieging));
      children.push(begun);
      await told(begun, 'ready');
      return begun;
    };
    if (restMs > 0) {
      const first = await begin(rehearsal);
      await honestRoom(url, 3000);
      await end(first);
      await pause(givenBackMs);
    }
    const before = await memoryOf(server);
    const besiegers = await begin(what);
    let times = await honestRoom(url, forMs);
    let besieged = await countsOf(besiegers);
    for (let round = 1; round < roundsMax && !isEnough(besieged, times); round++) {
      times = together(times, await honestRoom(url, forMs));
      besieged = await countsOf(besiegers);
    }
    const during = await memoryOf(server);
    await end(besiegers);
    await pause(restMs);
    const after = await memoryOf(server);
    return { ...times, besieged, memory: { before, during, after } };
  } finally {
    await Promise.all(children.map(end));
  }
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** The value at the quantile `q`: this share of all values is smaller. */
export function quantile(values: readonly number[], q: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))] ?? Number.NaN;
}
