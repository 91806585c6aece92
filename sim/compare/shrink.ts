/** Makes the program of a difference as small as it can be while the difference stays. */
import { type Builds, type Difference, differencesOf, kindOf } from './differences.ts';
import type { Program } from './program.ts';

/** A step is first tried with few variants, since most steps fail at once. */
const quickRounds = 2;

const without = <T>(items: readonly T[], ...dropped: T[]): T[] => items.filter((item) => !dropped.includes(item));

/** Yields each smaller program with the part that it lacks. The largest steps come first. */
function* smaller({ program, sequence }: Difference): Generator<[part: unknown, Program]> {
  const { sequences, incidents, conditions, devices } = program;
  const others = sequences.filter((other) => other !== sequence);
  const half = Math.ceil(others.length / 2);
  for (const dropped of [others, others.slice(0, half), others.slice(half)].filter(({ length }) => length > 0))
    yield [dropped.map(({ id }) => id).join(), { ...program, sequences: without(sequences, ...dropped) }];
  if (devices > 2) yield [devices, { ...program, devices: devices > 3 ? 3 : 2 }];
  for (const condition of conditions) yield [condition, { ...program, conditions: without(conditions, condition) }];
  for (const incident of incidents) yield [incident, { ...program, incidents: without(incidents, incident) }];
  if (sequence === undefined || sequence.calls.length === 1) return;
  for (const call of sequence.calls) {
    const shorter = { ...sequence, calls: without(sequence.calls, call) };
    yield [call, { ...program, sequences: sequences.map((other) => (other === sequence ? shorter : other)) }];
  }
}

export async function shrink(
  builds: Builds,
  found: Difference,
  isWanted: (difference: Difference) => boolean,
): Promise<Difference> {
  const isSame = (difference: Difference): boolean =>
    difference.sequence?.id === found.sequence?.id && kindOf(difference) === kindOf(found) && isWanted(difference);

  const tried = new Set<unknown>();
  async function step(from: Difference): Promise<Difference | undefined> {
    for (const [part, program] of smaller(from)) {
      if (tried.has(part)) continue;
      tried.add(part);
      const [difference] = await differencesOf(builds, program, isSame, quickRounds);
      if (difference) return difference;
    }
    return undefined;
  }

  const steps: Difference[] = [];
  for (let next = await step(found); next; next = await step(next)) steps.push(next);
  for (const { program } of steps.toReversed()) {
    const [confirmed] = await differencesOf(builds, program, isSame);
    if (confirmed) return confirmed;
  }
  return found;
}
