/** A difference in words: its program, and what the users see on each build. */
import { type Difference, kindOf } from './differences.ts';
import { type Fact, idOf, wordsOf } from './outcome.ts';
import type { Call, Incident } from './program.ts';

const incidentWords = ({ name, atMs, forMs }: Incident): string =>
  `${name} at ${atMs} ms${forMs > 0 ? ` for ${forMs} ms` : ''}`;

const callWords = ({ by, name, gapMs, isAwaited }: Call): string =>
  `${gapMs > 0 ? `${gapMs} ms later ` : ''}${by}: ${isAwaited ? 'await ' : ''}${name}`;

/** One line for each call of the sequence, and for each look at its subject. */
function linesOf(facts: readonly Fact[], { before, sequence }: Difference): Map<string, string> {
  const lines = new Map<string, string>();
  const shown = facts.filter((fact) => (sequence ? fact.sequence === sequence.id : idOf(fact) === idOf(before)));
  for (const fact of shown.toSorted((one, other) => one.name.localeCompare(other.name)))
    lines.set(fact.name, [lines.get(fact.name) ?? [], wordsOf(fact)].flat().join(', '));
  return lines;
}

export function reportOf(difference: Difference): string {
  const { program, sequence, outcomes } = difference;
  const others = program.sequences.length - (sequence ? 1 : 0);
  const room = [`${program.devices} devices`, ...program.conditions, ...program.incidents.map(incidentWords)];
  if (others > 0) room.push(`${others} other ${others === 1 ? 'sequence' : 'sequences'}`);
  const [before, after] = [linesOf(outcomes.before, difference), linesOf(outcomes.after, difference)];
  return [
    kindOf(difference),
    `  ${room.join('; ')}`,
    ...(sequence
      ? [
          `  ${sequence.exists ? 'an existing' : 'a new'} subject, from ${sequence.atMs} ms: ${sequence.calls.map(callWords).join('; ')}`,
        ]
      : []),
    ...[...before].map(
      ([name, words]) => `    ${name}: ${words}${after.get(name) === words ? '' : `  →  ${after.get(name)}`}`,
    ),
  ].join('\n');
}
