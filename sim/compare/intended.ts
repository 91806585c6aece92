/** The differences from the last release that are meant. Recording a release empties this list. */
import type { Difference } from './differences.ts';
import type { Call, CallName } from './program.ts';

interface Intended {
  /** The first words of its line in the changelog. */
  readonly changelog: string;
  readonly covers: (difference: Difference) => boolean;
}

const isValue = ({ name }: Call): boolean => name === 'set' || name === 'seed';

const isDelete = ({ name }: Call): boolean => name === 'delete';

const isFieldEdit = (call: Call): boolean => !isValue(call) && !isDelete(call);

const itemCallsOf = ({ sequence }: Difference): readonly Call[] => (sequence?.kind === 'item' ? sequence.calls : []);

/** Whether a user makes a call of the first kind, and later one of the second. */
const hasPair = (
  calls: readonly Call[],
  isFirst: (call: Call) => boolean,
  isSecond: (call: Call) => boolean,
): boolean =>
  calls.some(
    (call, at) => isFirst(call) && calls.slice(at + 1).some((later) => later.by === call.by && isSecond(later)),
  );

const isQuicker = ({ before, after }: Difference): boolean => before.aspect === 'time' && after.value < before.value;

/** The values in the text of an item, each with its field, as `tags=a`. Undefined unless all devices show the same item, or none. */
function valuesIn(content: string): string[] | undefined {
  if (content === 'nothing') return [];
  const fields = /^\[([^[\]]*)\]$/.exec(content)?.[1]?.split(' ');
  return fields?.flatMap((field) => {
    const [name, values = ''] = field.split('=');
    return values.split(',').flatMap((value) => (value === '' ? [] : `${name}=${value}`));
  });
}

const fieldsOfCalls: Partial<Record<CallName, string>> = {
  patch: 'title',
  typing: 'title',
  increment: 'count',
  add: 'tags',
};

/** The fields of the edits that this build has refused. No receipt has promised their values. */
const refusedFields = ({ outcomes, sequence }: Difference): string[] =>
  outcomes.after.flatMap(({ sequence: id, call, value }) =>
    id === sequence?.id && call && value === 'MissingItemError' ? (fieldsOfCalls[call] ?? []) : [],
  );

/** Whether this build's item has each value of the release's, apart from the `refused` fields. */
function losesNothing({ before, after }: Difference, refused: readonly string[] = []): boolean {
  if (before.aspect !== 'content' && before.aspect !== 'after a reload') return false;
  const [had, has] = [valuesIn(`${before.value}`), valuesIn(`${after.value}`)];
  return (
    had !== undefined &&
    has !== undefined &&
    had.every((value) => has.includes(value) || refused.some((field) => value.startsWith(`${field}=`)))
  );
}

export const intended: readonly Intended[] = [
  {
    // These calls no longer wait for the item. So they cannot fail for its absence, they leave the values that they have not seen,
    // and their puts may meet a fault that used to be over by then.
    changelog: 'A `set` or a `seed` never waits for the network',
    covers(difference) {
      const calls = itemCallsOf(difference);
      const hasWaited = calls.some(({ name }) => name === 'seed') || hasPair(calls, isFieldEdit, isValue);
      const { aspect, value } = difference.after;
      return (
        hasWaited && (isQuicker(difference) || value === 'resolves' || aspect === 'quorum' || losesNothing(difference))
      );
    },
  },
  {
    changelog: 'An edit of fields after a `delete` of its item fails at once',
    covers(difference) {
      const calls = itemCallsOf(difference);
      // Typing goes on after the next calls.
      const isAfterDelete =
        hasPair(calls, isDelete, isFieldEdit) || hasPair(calls, ({ name }) => name === 'typing', isDelete);
      const refused = refusedFields(difference);
      const isRefused = difference.after.aspect === 'result' && difference.after.value === 'MissingItemError';
      return isAfterDelete && (isQuicker(difference) || isRefused || losesNothing(difference, refused));
    },
  },
  {
    // In a stall, a delete says `under` in both builds. Only beside such an edit of another item, which had to wait, did the release's end later.
    changelog: 'An edit of fields after a `delete` of its item fails at once',
    covers: ({ program, sequence, after }) =>
      after.aspect === 'quorum' &&
      after.call === 'delete' &&
      program.incidents.some(({ name }) => name === 'own stall') &&
      program.sequences.some(
        (other) => other.id !== sequence?.id && other.kind === 'item' && hasPair(other.calls, isDelete, isFieldEdit),
      ),
  },
  {
    // The release made such an edit only after its read, when another user had deleted the item again. Now the delete has not seen the edit.
    changelog: 'An edit of fields that waits for its item is made when the item arrives',
    covers(difference) {
      const calls = itemCallsOf(difference);
      const isOvertaken = calls.some(
        (edit) => isFieldEdit(edit) && calls.some(({ name, by }) => name === 'delete' && by !== edit.by),
      );
      const wasMissing = difference.outcomes.before.some(({ value }) => value === 'MissingItemError');
      const { aspect, value } = difference.after;
      const isEarlier = isQuicker(difference) || value === 'resolves' || aspect === 'quorum';
      return isOvertaken && wasMissing && (isEarlier || losesNothing(difference));
    },
  },
  {
    changelog: 'The puts of an item leave at other moments',
    covers(difference) {
      const calls = itemCallsOf(difference);
      const deletes = calls.filter(isDelete);
      const isRace = deletes.some(({ by }) => calls.some((call) => call.by !== by && !isDelete(call)));
      // In their order, one user's calls leave no item. The edits of fields after the last delete are refused.
      const last = calls.findLast((call) => !isFieldEdit(call));
      const endsDeleted = last !== undefined && isDelete(last) && calls.every(({ by }) => by === last.by);
      const isRefusal =
        difference.after.aspect === 'time' &&
        difference.outcomes.after.some(
          ({ sequence, name, value }) =>
            sequence === difference.sequence?.id && name === difference.after.name && value === 'MissingItemError',
        );
      const { call, value } = difference.after;
      // Only a delete that leaves together with a later write says `under` if the nodes are away. Neither deletes anything.
      const leavesAlone = call === 'delete' && value === 'UnreachableError' && hasPair(calls, isDelete, isValue);
      return (isRace && losesNothing(difference)) || (endsDeleted && (value === 'nothing' || isRefusal)) || leavesAlone;
    },
  },
  {
    // Whether a delete without a receipt outlasts a reload is open. The writes after it must stay.
    changelog: 'So a last `delete` before a reload now takes effect',
    covers({ sequence, before, after, outcomes }) {
      const cutOff = outcomes.after.find(
        (fact) => fact.sequence === sequence?.id && fact.call === 'delete' && fact.value === 'the page closes first',
      );
      if (sequence?.kind !== 'key' || cutOff === undefined) return false;
      if (after.aspect === 'result') return after.call === 'get' && after.value === 'deleted';
      const laterMarks = [...'abcd'.slice(Number.parseInt(cutOff.name, 10))];
      const stays = (mark: string): boolean => !`${before.value}`.includes(mark) || `${after.value}`.includes(mark);
      return /^\[[a-do ]*\]$/.test(`${after.value}`) && laterMarks.every(stays);
    },
  },
  {
    // The key gains the mark of that update, which also joins its siblings. All other marks stay.
    changelog: 'An `update` that a reload cuts off may be stored',
    covers({ sequence, before, after, outcomes }) {
      const cutOff = outcomes.after.find(
        (fact) => fact.sequence === sequence?.id && fact.call === 'update' && fact.value === 'the page closes first',
      );
      if (sequence?.kind !== 'key' || cutOff === undefined) return false;
      if (after.aspect !== 'content' && after.aspect !== 'after a reload') return false;
      const [mark = '', ...later] = 'abcd'.slice(Number.parseInt(cutOff.name, 10) - 1);
      // The read after the reload races with the later calls. Their marks count in the end.
      const ignored = [' ', ...(after.aspect === 'content' ? [] : later)];
      const marksIn = (content: string): string =>
        [...new Set(content)]
          .filter((each) => !ignored.includes(each))
          .sort()
          .join('');
      const [had, has] = [`${before.value}`, `${after.value}`];
      return /^\[[a-do ]*\]$/.test(has) && !had.includes(mark) && marksIn(has) === marksIn(had + mark);
    },
  },
];
