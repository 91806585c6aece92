/**
 * `npm run siege`: two sieges of the signaling server on this machine, of some two minutes each. The first has 9,000
 * idle sockets. The second has 1,500 silent connections to a server that may open 1,024 files. Both have floods, and
 * 3,500 clients a second that join and leave.
 *
 * Prints the latencies of an honest room, and the server's memory before the siege, at its end, and a minute later.
 * Exits with 1 if the p99 of joins reaches 150 ms or that of relays 100 ms, or if the memory stays more than a fifth
 * above its first value.
 */
import { type Figures, quantile, type SiegeOptions, siege } from './siege.ts';

const goals = { joinMs: 150, relayMs: 100, memory: 1.2 };
const long = { forMs: 30_000, restMs: 60_000, floods: 32, churn: 3500 };
const sieges: readonly (SiegeOptions & { readonly name: string })[] = [
  { name: '9,000 idle sockets', ...long, idle: 9000, silent: 0, descriptors: undefined },
  { name: '1,500 silent connections at 1,024 files', ...long, idle: 0, silent: 1500, descriptors: 1024 },
];

const mb = (bytes: number): string => `${Math.round(bytes / 1_048_576)} MB`;
const told = (values: readonly number[]): string =>
  `p50 ${quantile(values, 0.5).toFixed(1)}, p99 ${quantile(values, 0.99).toFixed(1)}, longest ${Math.max(...values).toFixed(1)} ms`;

/** The goals that were missed. */
function failures({ joins, relays, failed, memory }: Figures): string[] {
  return [
    ...(quantile(joins, 0.99) < goals.joinMs ? [] : ['joins are slow']),
    ...(quantile(relays, 0.99) < goals.relayMs ? [] : ['relays are slow']),
    ...(failed === 0 ? [] : [`${failed} joins were refused`]),
    ...(memory.after < goals.memory * memory.before ? [] : ['the server has not freed its memory']),
  ];
}

for (const { name, ...options } of sieges) {
  const figures = await siege(options);
  const { besieged, joins, relays, memory } = figures;
  const { idle, silent, cut, joined, tried } = besieged;
  console.log(`${name}, ${options.floods} floods, ${options.churn} joins a second asked for`);
  console.log(`  held: ${idle} idle, ${silent} silent (${cut} cut); ${joined} of ${tried} joined and left`);
  console.log(`  an honest room: ${joins.length} joins, ${told(joins)}; ${relays.length} relays, ${told(relays)}`);
  console.log(
    `  memory: ${mb(memory.before)} before, ${mb(memory.during)} at the end, ${mb(memory.after)} a minute later`,
  );
  const wrong = failures(figures);
  if (wrong.length > 0) {
    console.log(`  goals missed: ${wrong.join(', ')}`);
    process.exitCode = 1;
  }
}
