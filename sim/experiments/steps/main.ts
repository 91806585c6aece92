/**
 * Measures the longest single step of each kind of background work, with many keys of that kind.
 *
 *   npm run sim -- steps             100,000 keys
 *   npm run sim -- steps 20000       so many
 *
 * Each kind of work is done five times, and the shortest time of each step counts. Exits with 1 if a step took longer
 * than 10 ms, with 2 if the number makes no sense. The times of folding a whole history follow, which have no bound.
 */
import { kinds, type ManyKeys, manyKeys, peer, self } from '../../world/many-keys.ts';
import { folds, timeOf } from './folds.ts';

type Run = ReturnType<typeof manyKeys>;

/** Milliseconds. */
const bound = 10;
const runs = 5;

interface Kind extends Omit<ManyKeys, 'keys'> {
  readonly name: string;
  /** The work that is measured, besides opening. */
  readonly work: (run: Run) => void;
}

const handOver = ({ parts, step, until }: Run): void => {
  step({ type: 'peer-up', peer });
  const extras = parts.env.inventory.extras();
  for (const partition of extras) parts.handOff.cover(peer, partition, parts.replica.revision(partition));
  until(() => parts.env.inventory.extras().length === 0);
};

const compare = ({ parts, step }: Run): void => {
  step({ type: 'peer-up', peer });
  const roots = Array.from({ length: 256 }, (_, partition) => [partition, ''] as const);
  const message = {
    type: 'compare',
    id: 1,
    uptime: parts.env.clocks.uptime,
    roots,
    strict: false,
  } as const;
  step({ type: 'message', from: peer, message });
};

const works: readonly Kind[] = [
  { name: 'opening', entry: kinds.live, members: [self], work: () => undefined },
  { name: 'first comparison', entry: kinds.live, members: [self, peer], n: 2, work: compare },
  { name: 'handing over', entry: kinds.live, members: [peer, self], work: handOver },
  {
    name: 'hints, and old ones',
    entry: kinds.hint,
    members: [peer, self],
    times: { hintScan: 1000, hintAge: 1000 },
    work: ({ parts, until }) => until(() => parts.env.now > 10_000),
  },
  {
    name: 'forgetting deletions',
    entry: kinds.deleted,
    members: [self],
    times: { reapMemory: 1000, day: 1000 },
    work: ({ parts, until }) => until(() => parts.replica.isEmpty),
  },
];

/** The ms of each step of the work, or of opening. If other programs have held a step up, its processor time counts. */
function measure(kind: Kind, keys: number): number[] {
  const steps: number[] = [];
  const run = manyKeys({ ...kind, keys }, (step) => {
    const began = performance.now();
    const used = process.cpuUsage();
    const ready = step();
    const { user, system } = process.cpuUsage(used);
    steps.push(Math.min(performance.now() - began, (user + system) / 1000));
    return ready;
  });
  run.until(() => run.parts.replica.isOpen);
  if (kind.name !== 'opening') steps.length = 0;
  kind.work(run);
  return steps;
}

/** Every run does the same work. So the shortest time of a step is its cost, and the rest is due to the machine. */
function longest(kind: Kind, keys: number): number {
  const least = measure(kind, keys);
  for (let run = 1; run < runs; run++) {
    measure(kind, keys).forEach((ms, at) => {
      least[at] = Math.min(ms, least[at] ?? ms);
    });
  }
  return least.reduce((most, ms) => Math.max(most, ms), 0);
}

function print(name: string, ms: number): void {
  process.stdout.write(`${name.padEnd(44)}${ms.toFixed(1).padStart(8)} ms\n`);
}

const keys = Number(process.argv[2] ?? 100_000);
if (Number.isSafeInteger(keys) && keys > 0) {
  for (const kind of works) {
    const ms = longest(kind, keys);
    print(kind.name, ms);
    if (ms > bound) process.exitCode = 1;
  }
  for (const fold of folds) {
    const ms = Math.min(...Array.from({ length: runs }, () => timeOf(fold)));
    print(`folding ${fold.joins} joins, ${fold.partitions} partitions, N = ${fold.n}`, ms);
  }
} else {
  process.stderr.write('the number of keys must be a whole number, at least 1\n');
  process.exitCode = 2;
}
