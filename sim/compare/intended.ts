/** The differences from the last release that are meant. Recording a release empties this list. */
import { sep } from 'node:path';
import type { Transform } from '../histories/bundle.ts';
import type { Difference } from './differences.ts';
import { type Fact, idOf } from './outcome.ts';

interface Intended {
  /** The first words of its line in the changelog. */
  readonly changelog: string;
  readonly covers: (difference: Difference) => boolean;
}

const hasItemCall = ({ sequence }: Difference, ...names: string[]): boolean =>
  sequence?.kind === 'item' && sequence.calls.some(({ name }) => names.includes(name));

/** The values of each field in what an item shows, such as `[count=10 title=a,b]`. */
const fieldsIn = ({ value }: Fact): Map<string, string[]> =>
  new Map(
    Array.from(`${value}`.matchAll(/(\w+)=([\w,]*)/g), ([, name = '', values = '']) => [name, values.split(',')]),
  );

/** Whether the item has only gained titles, and differs otherwise in these fields at most. */
function differsOnlyIn({ sequence, before, after }: Difference, ...names: string[]): boolean {
  const [had, has] = [fieldsIn(before), fieldsIn(after)];
  const areAgreed = [before, after].every(({ value }) => /^\[[^\]]+\]$/.test(`${value}`));
  const isKept = (name: string): boolean =>
    names.includes(name) ||
    (name === 'title'
      ? (had.get(name) ?? []).every((title) => has.get(name)?.includes(title))
      : `${had.get(name)}` === `${has.get(name)}`);
  return sequence?.kind === 'item' && areAgreed && [...had.keys(), ...has.keys()].every(isKept);
}

const typistsIn = ({ sequence }: Difference): number =>
  new Set(sequence?.calls.flatMap(({ name, by }) => (name === 'typing' ? by : []))).size;

const isSeedCutOff = ({ sequence, outcomes }: Difference): boolean =>
  outcomes.after.some(
    (fact) => fact.sequence === sequence?.id && fact.call === 'seed' && fact.value === 'the page closes first',
  );

/** Another aspect of the same call. */
const aspectOf = (call: Fact, aspect: Fact['aspect'], facts: readonly Fact[]): Fact['value'] | undefined =>
  facts.find((fact) => idOf(fact) === idOf({ ...call, aspect }))?.value;

/** Whether the page ends before a call does, and the release has ended that call at most 20 ms sooner. */
const isJustCutOff = ({ before, after, outcomes }: Difference): boolean =>
  after.value === 'the page closes first' &&
  Number(aspectOf(after, 'time', outcomes.after)) - Number(aspectOf(before, 'time', outcomes.before)) <= 20;

/** Whether a call takes less time, or had not ended in the release when the run was over. */
const endsSooner = ({ before, after }: Difference): boolean =>
  after.aspect === 'time' ? after.value < before.value : after.aspect === 'result' && before.value === 'never ends';

/** Whether a call ends sooner or with its quorum, or a read finds the key's final value sooner. */
function isGain({ sequence, before, after, outcomes }: Difference): boolean {
  if (after.aspect === 'time') return after.value < before.value;
  if (after.aspect === 'quorum') return after.value === 'met';
  const isFinal = (fact: Fact): boolean =>
    fact.sequence === sequence?.id && fact.aspect === 'content' && fact.value === after.value;
  return after.aspect === 'result' && outcomes.before.some(isFinal) && outcomes.after.some(isFinal);
}

/** Whether a text is deleted on all devices of both builds, and the deleting device's `Doc` has kept what it keeps in the release. */
const differsOnlyInDeletedText = ({ sequence, before, after }: Difference): boolean =>
  before.isDeleted === true &&
  after.isDeleted === true &&
  (sequence?.calls ?? []).some(
    ({ name, by }) => name === 'deleteDocument' && `${after.value}`.includes(`${by} ${before.value}`),
  );

/** Whether a read lacks only the writes that were called after it. The nth call of a sequence puts or appends the nth letter. */
function endsBeforeLaterWrites({ sequence, before, after }: Difference): boolean {
  const later = [...'abcdefgh'].slice(Number.parseInt(after.name, 10), sequence?.calls.length);
  const [, found] = /^\[(.+)\]$/.exec(`${before.value}`) ?? [];
  const earlier = found
    ?.split(' ')
    .map((value) => [...value].filter((letter) => !later.includes(letter)).join(''))
    .filter((value) => value !== '');
  return after.aspect === 'result' && earlier !== undefined && after.value === `[${earlier.join(' ')}]`;
}

/**
 * Shortcuts and waits that this build has deleted. They moved the time of all later events, and an excuse for that would hide real differences.
 * So the release plays without them.
 */
export const deletedShortcuts = [
  {
    changelog: 'A device that opens a room for the first time shows its first list one round trip later',
    file: 'src/core/hold/first-keys.ts',
    find: 'parts.env.options.asksForFirstKeys === true',
    replace: 'false',
  },
  {
    changelog: 'A delete no longer waits half a second for an edit of fields',
    file: 'src/store/requests/write-order.ts',
    find: 'isLocal && line.isAsking',
    replace: 'line.isAsking',
  },
];

export const withoutDeletedShortcuts: Transform = (text, path) =>
  deletedShortcuts
    .filter(({ file }) => path.replaceAll(sep, '/').endsWith(file))
    .reduce((changed, { find, replace }) => changed.replace(find, replace), text);

export const intended: readonly Intended[] = [
  {
    changelog: 'Gets and puts that come together share',
    covers: (difference) =>
      difference.sequence?.kind === 'key' &&
      (isGain(difference) || endsBeforeLaterWrites(difference) || isJustCutOff(difference)),
  },
  {
    changelog: 'Single gets and puts take turns with those of `putMany`',
    covers: (difference) =>
      difference.program.conditions.some((condition) => condition === 'import' || condition === 'busy page') &&
      (endsSooner(difference) || (difference.sequence?.kind === 'batch' && endsBeforeLaterWrites(difference))),
  },
  {
    // A stalled peer commits an edit together with the deletion that follows it, so its `Doc` never shows that edit.
    changelog: 'Gets and puts that come together share',
    covers: differsOnlyInDeletedText,
  },
  {
    // The programs' prefixes have no slash. Such a watch is live only when it has caught up with the writes of all other keys.
    changelog: 'End the prefixes of new sealed rooms with a slash',
    covers: ({ program, after }) =>
      program.conditions.includes('sealed') &&
      after.call === 'watchPrefix' &&
      (after.aspect === 'time' || after.aspect === 'result'),
  },
  {
    changelog: 'To end a conflict, call `conflicts(id)` before you patch the field',
    // If two users type, the last title is chance, and the conflicts that stay make each variant differ.
    covers: (difference) => differsOnlyIn(difference, ...(typistsIn(difference) > 1 ? ['title'] : [])),
  },
  {
    // A set of this program unsets the other fields.
    changelog: 'To start a count again, `patch` the number',
    covers: (difference) =>
      hasItemCall(difference, 'set') &&
      hasItemCall(difference, 'increment', 'add', 'remove') &&
      differsOnlyIn(difference, 'count', 'tags'),
  },
  {
    // A set of this program unsets the fields that a seed or an earlier edit of its tab has given.
    changelog: 'To keep a field, leave it in your `set`',
    covers: (difference) =>
      difference.program.conditions.includes('loading') &&
      hasItemCall(difference, 'set', 'seed') &&
      (hasItemCall(difference, 'unset')
        ? differsOnlyIn(difference, 'note')
        : hasItemCall(difference, 'seed') &&
          hasItemCall(difference, 'set') &&
          differsOnlyIn(
            difference,
            'note',
            ...(hasItemCall(difference, 'add') ? ['tags'] : []),
            ...(hasItemCall(difference, 'increment') ? ['count'] : []),
          )),
  },
  {
    // A later edit's put leaves sooner, so it may miss a fault, or meet one.
    changelog: "The pause between an item's puts follows its size",
    covers: ({ program, sequence, after }) =>
      sequence?.kind === 'item' &&
      sequence.calls.length > 1 &&
      program.incidents.length > 0 &&
      after.aspect === 'quorum',
  },
  {
    // A delete of an item that has not loaded says `under` only if it leaves together with a later set. Alone, it fails in the release too.
    changelog: 'A delete of an item ends the pauses of earlier edits',
    covers: (difference) =>
      hasItemCall(difference, 'set') &&
      difference.after.call === 'delete' &&
      difference.after.value === 'UnreachableError' &&
      aspectOf(difference.before, 'quorum', difference.outcomes.before) === 'under',
  },
  {
    changelog: 'Await a `seed` if it must be on the disk',
    covers: (difference) =>
      hasItemCall(difference, 'seed') &&
      (['result', 'quorum', 'time'].includes(difference.after.aspect) ||
        (difference.after.aspect === 'after a reload' && isSeedCutOff(difference)) ||
        (hasItemCall(difference, 'delete') && difference.before.value === 'nothing')),
  },
  {
    changelog: "A guest's seed is not stored beside the room's item",
    // A patch waits behind such a `remove`, and then replaces the item's title, as it does without a seed.
    covers: (difference) =>
      hasItemCall(difference, 'seed') &&
      differsOnlyIn(
        difference,
        'note',
        ...(hasItemCall(difference, 'remove') ? ['tags', ...(hasItemCall(difference, 'patch') ? ['title'] : [])] : []),
      ),
  },
];
