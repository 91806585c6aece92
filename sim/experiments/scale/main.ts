/**
 * Measures what a ring of 10 to 1,000 nodes costs each node, and how fast news spreads.
 *
 *   npm run sim -- scale               all sizes
 *   npm run sim -- scale 10 100        only these sizes
 *
 * Exits with 1 if anything did not converge, with 2 if the sizes make no sense.
 */
import { type Figures, measure } from './measure.ts';
import type { Size } from './ring.ts';
import { tableOf } from './table.ts';

/**
 * In the second ring, 10,000 other nodes were members for a while, and went out. Visits cannot leave more than that.
 */
const rings: readonly Omit<Size, 'partitions'>[] = [
  { nodes: 10 },
  { nodes: 10, visits: 10_000 },
  ...[30, 100, 300, 1000].map((nodes) => ({ nodes })),
];
/** The seconds for which a network partition separates the halves of a ring. */
const split = 10;

/** Enough partitions for each node to own a few. */
const partitionsFor = (nodes: number): number => (nodes <= 30 ? 256 : nodes <= 100 ? 1024 : 4096);

const asked = process.argv.slice(2).map(Number);
if (asked.every((nodes) => Number.isSafeInteger(nodes) && nodes >= 4 && nodes <= 2000)) {
  const found = (asked.length > 0 ? asked.map((nodes) => ({ nodes })) : rings).map((ring) =>
    measure({ partitions: partitionsFor(ring.nodes), ...ring }, [split], (line) => process.stderr.write(`${line}\n`)),
  );
  process.stdout.write(`${tableOf(found)}\n`);
  process.exitCode = found.every(converged) ? 0 : 1;
} else {
  process.stderr.write('sizes must be whole numbers from 4 to 2000\n');
  process.exitCode = 2;
}

function converged({ join, splits: after }: Figures): boolean {
  return [join.allMs, ...after.flatMap(({ ringMs, dataMs }) => [ringMs, dataMs])].every(Number.isFinite);
}
