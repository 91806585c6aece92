/** The differences from the last release that are meant. Recording a release empties this list. */
import type { Difference } from './differences.ts';
import type { CallName } from './program.ts';

interface Intended {
  /** The first words of its line in the changelog. */
  readonly changelog: string;
  readonly covers: (difference: Difference) => boolean;
}

const has = ({ sequence }: Difference, ...names: CallName[]): boolean =>
  sequence?.calls.some(({ name }) => names.includes(name)) ?? false;

const stalls = ({ program }: Difference): boolean =>
  program.incidents.some(({ name }) => name !== 'arrival' && name !== 'reload');

/** The calls on an item that has not loaded; none for any other subject. */
const earlyCalls = ({ program, sequence }: Difference): CallName[] =>
  program.conditions.includes('loading') ? (sequence?.calls ?? []).map(({ name }) => name) : [];

const callsOnNewItem = ({ sequence }: Difference): CallName[] =>
  sequence?.kind === 'item' && !sequence.exists ? sequence.calls.map(({ name }) => name) : [];

const hasSetBehind = (names: readonly CallName[]): boolean => names[0] !== 'set' && names.includes('set');

export const intended: readonly Intended[] = [
  {
    changelog: 'An `update` or `delete` says `under` if its read has given up on silent tabs',
    covers: (difference) =>
      stalls(difference) &&
      difference.after.value === 'under' &&
      ['update', 'delete'].includes(`${difference.after.call}`),
  },
  {
    changelog: 'Batch jobs wait for tabs that stall',
    covers: (difference) => stalls(difference) && has(difference, 'getMany', 'putMany', 'copy', 'export', 'import'),
  },
  {
    changelog: 'The edits of an item that is still loading end as if they had run one after the other',
    covers: (difference) =>
      (earlyCalls(difference).length > 1 && has(difference, 'delete')) ||
      // An edit that waits for a delete sends its messages later, so a call on another item gives up later.
      (stalls(difference) && difference.sequence?.kind === 'item' && difference.after.value === 'met'),
  },
  {
    changelog: 'A `set` waits for an earlier seed or edit of fields that is loading its item',
    covers: (difference) =>
      hasSetBehind(earlyCalls(difference)) ||
      // The tab also tries to load an item that does not exist. The `set` used to cut that short, so the edit fails later now.
      (stalls(difference) && difference.after.aspect === 'time' && hasSetBehind(callsOnNewItem(difference))),
  },
];
