/**
 * Finds where two builds differ. Many facts depend on chance, such as the order of two messages. So a program is played in several
 * variants, and a fact differs only if no variant on one build gives what any variant gives on the other.
 */
import { type Aspect, areAlike, type Fact, idOf, type Run, wordsOf } from './outcome.ts';
import type { Program, Sequence } from './program.ts';

interface Build {
  ask(run: Run): Promise<readonly Fact[]>;
}

export interface Builds {
  readonly release: Build;
  readonly build: Build;
}

/** The fact and the outcomes are those of the first variant. */
export interface Difference {
  readonly program: Program;
  readonly sequence: Sequence | undefined;
  readonly before: Fact;
  readonly after: Fact;
  readonly outcomes: { readonly before: readonly Fact[]; readonly after: readonly Fact[] };
}

/** A fact that is a coin toss passes for a difference once in 2 ** (2 * variants - 1) times. */
const variants = 8;

/** The most serious come first. */
const aspects: readonly Aspect[] = ['content', 'after a reload', 'state', 'traffic', 'result', 'quorum', 'time'];

const playOnBoth = ({ release, build }: Builds, program: Program, variant: number) =>
  Promise.all([release.ask({ program, variant }), build.ask({ program, variant })]);

const byId = (facts: readonly Fact[]): Map<string, Fact> => new Map(facts.map((fact) => [idOf(fact), fact]));

/** Plays further variants only while a wanted difference is left. */
export async function differencesOf(
  builds: Builds,
  program: Program,
  isWanted: (difference: Difference) => boolean,
  rounds = variants,
): Promise<Difference[]> {
  const [before, after] = await playOnBoth(builds, program, 0);
  const runs = { before: [byId(before)], after: [byId(after)] };
  const differs = ({ before: fact }: Difference): boolean => {
    const seenIn = (all: Map<string, Fact>[]): Fact[] => all.flatMap((facts) => facts.get(idOf(fact)) ?? []);
    const [earlier, later] = [seenIn(runs.before), seenIn(runs.after)];
    // A quorum is missing if its call has failed, and the result tells that.
    if (earlier.length + later.length < 2 * runs.before.length) return false;
    return earlier.every((one) => later.every((other) => !areAlike(one, other)));
  };

  let left = before
    .flatMap((fact): Difference[] => {
      const other = runs.after[0]?.get(idOf(fact));
      const sequence = program.sequences.find(({ id }) => id === fact.sequence);
      return other ? [{ program, sequence, before: fact, after: other, outcomes: { before, after } }] : [];
    })
    .filter((difference) => differs(difference) && isWanted(difference));
  for (let variant = 1; variant < rounds && left.length > 0; variant++) {
    const [earlier, later] = await playOnBoth(builds, program, variant);
    runs.before.push(byId(earlier));
    runs.after.push(byId(later));
    left = left.filter(differs);
  }
  return left.toSorted((one, other) => aspects.indexOf(one.before.aspect) - aspects.indexOf(other.before.aspect));
}

const isFailure = ({ value }: Fact): boolean => /Error$|^never ends$|^the page closes/.test(`${value}`);

function changeOf({ before, after, outcomes, sequence }: Difference): string {
  const { aspect } = before;
  if (aspect === 'time')
    return `${sequence ? 'a call' : 'a new device'} is ${after.value < before.value ? 'quicker' : 'slower'}`;
  if (aspect === 'quorum') return `a call says ${after.value} instead of ${before.value}`;
  if (aspect === 'traffic') return `it ends ${wordsOf(after)}`;
  if (aspect === 'state') return 'a device says something else';
  if (aspect === 'result') {
    if (isFailure(before) === isFailure(after))
      return isFailure(after) ? 'a call fails in another way' : 'a read finds something else';
    return isFailure(after) ? 'a call fails' : 'a call no longer fails';
  }
  const lengths = `${after.value}`.length - `${before.value}`.length;
  const content = lengths === 0 ? 'other content' : lengths > 0 ? 'more content' : 'less content';
  if (aspect === 'after a reload') return `${content} after a reload`;
  const isWarned = outcomes.after.some(
    (fact) => fact.sequence === sequence?.id && (fact.value === 'under' || isFailure(fact)),
  );
  return `${content} in the end${isWarned ? '' : ', although no call fails or says under'}`;
}

/** Differences of one kind are shown once. */
export const kindOf = (difference: Difference): string =>
  `${difference.sequence?.kind ?? 'room'}: ${changeOf(difference)}`;
