/** Compares two builds on the programs of some seeds. */
import { type Builds, type Difference, differencesOf, kindOf } from './differences.ts';
import { drawProgram } from './program.ts';
import { shrink } from './shrink.ts';

/** Wrong content has many causes. So it is only the same as a shown difference if it also has that one's calls, in their order. */
function repeats(difference: Difference, shown: Difference): boolean {
  if (kindOf(difference) !== kindOf(shown)) return false;
  if (difference.before.aspect !== 'content') return true;
  const missing = (shown.sequence?.calls ?? []).map(({ name }) => name);
  for (const { name } of difference.sequence?.calls ?? []) if (name === missing[0]) missing.shift();
  return missing.length === 0;
}

/** For each seed, yields the smallest form of each difference that no earlier seed has shown. */
export async function* compare(
  builds: Builds,
  seeds: Iterable<number>,
  isWanted: (difference: Difference) => boolean,
): AsyncGenerator<readonly [seed: number, found: Difference[]]> {
  const shown: Difference[] = [];
  const isNew = (difference: Difference): boolean =>
    isWanted(difference) && !shown.some((earlier) => repeats(difference, earlier));
  for (const seed of seeds) {
    const found: Difference[] = [];
    for (const difference of await differencesOf(builds, drawProgram(seed), isNew)) {
      // The report of a sequence has all its facts.
      const isTold = found.some(({ sequence }) => sequence && sequence.id === difference.sequence?.id);
      if (isTold || !isNew(difference)) continue;
      const smallest = await shrink(builds, difference, isWanted);
      shown.push(smallest);
      found.push(smallest);
    }
    yield [seed, found];
  }
}
