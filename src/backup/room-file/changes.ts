/**
 * Decides what a line of a file writes, and what that does to its key. The invariant: a new write never takes a name that the room
 * has seen with another meaning. The merge would drop its value, and still remove the versions that it replaces.
 */

import type { KeyCopy } from '../../api/request-options.ts';
import { tombstone } from '../../collection/item/markers.ts';
import { covers, includes, joinSeen, type Seen, seenOf } from '../../core/dynamo/version/seen.ts';
import { type KeyContext, merge, nothing, versionAt } from '../../core/dynamo/version/state.ts';
import { isChunk } from '../../core/file-keys.ts';
import { type Actor, compareDots, type Dot } from '../../core/ids.ts';
import { randomId } from '../../runtime/random-id.ts';
import { encodeToken } from '../../wire/token.ts';
import { checksumOf, type KeyLine, nameOf } from './record.ts';

/**
 * The effect of a line on its key. The first four change the room.
 *
 * - 'added': the key had no value.
 * - 'replaced': the values of the line take the place of those in the room.
 * - 'sibling': the room has a value that the line had not seen. It stays, beside the values of the line.
 * - 'deleted': the line removes values, and brings none.
 * - 'same': the room has these values already.
 * - 'newer': the room has changed or deleted the key since, and that stays.
 */
export type LineEffect = 'added' | 'replaced' | 'sibling' | 'deleted' | 'same' | 'newer';

/** A key as the room has it. */
export interface Present {
  readonly context: KeyContext;
  /** Undefined if they are too large to read, or do not decrypt. */
  readonly values: Uint8Array[] | undefined;
}

export interface Change {
  readonly effect: LineEffect;
  /** Also for a line that changes nothing: its receipt then says which nodes have the key. */
  readonly copy: KeyCopy;
}

type Content = Pick<KeyLine, 'key' | 'values'>;

interface State {
  readonly context: KeyContext;
  readonly values: Uint8Array[];
}

/** The line arrives as the state of another replica would ([FILE-2]). Throws a TypeError if the line cannot be a write. */
export function mergeLine(line: KeyLine, present: Present): Change {
  const isSame = haveSameValues(line, present);
  const state = line.isUntouched ? { context: line.history, values: line.values } : editOf(line, present);
  // Even an edit brings nothing back ([FILE-13]). The nodes get the deletion, since some may not know of it.
  if (!isSame && [line.history, state.context].some((versions) => areDeleted(versions, present)))
    return { ...unchanged(line, present), effect: 'newer' };
  // A new write of the same value would only be a sibling of itself.
  if (isSame && !line.isUntouched && line.values.length > 0) return unchanged(line, present);
  const effect = effectOf(present.context, state.context) ?? (isSame ? 'same' : 'newer');
  return { effect, copy: copyOf(line.key, state) };
}

/** Whether the key is deleted, and its deletion has seen these versions. A seeded item is deleted by a tombstone. */
function areDeleted({ live }: KeyContext, { context, values }: Present): boolean {
  const isTombstone = (value: Uint8Array): boolean =>
    value.length === tombstone.length && new TextDecoder().decode(value) === tombstone;
  const isGone = ({ dot }: { dot: Dot }): boolean => covers(context.seen, dot) && !versionAt(context.live, dot);
  return live.length > 0 && values?.every(isTombstone) === true && live.every(isGone);
}

/** The writers of the versions that the line has had, and of those that its edit may write. The room may have reaped any of them. */
export function writersOf(line: KeyLine): Actor[] {
  const edits = line.isUntouched ? [] : ['', JSON.stringify(line.history.seen)].flatMap((end) => namedWith(line, end));
  return [...new Set([...line.history.live, ...edits].map(({ dot: [writer] }) => writer))];
}

/** The values of the line replace all that the room and the line have seen. */
export function replaceKey(line: Omit<KeyLine, 'isUntouched'>, present: Present): Change {
  if (haveSameValues(line, present) && present.context.seen.length > 0) return unchanged(line, present);
  // A node that is away may remember any name that could be derived, so the name is random.
  const writer = nameOf(randomId());
  const versions = line.values.map((value, at): Version => ({ dot: [writer, at + 1], value }));
  const replaced = joinSeen(present.context.seen, line.history.seen);
  // A deletion has a name too, so that there is something to store for a key that nobody has seen.
  return changeTo(line.key, writeOf(joinSeen(replaced, seenOf([[writer, 1]], 0)), versions), present);
}

/** The key keeps its values. If it has none to repeat, the receipt is that of a deletion which replaces nothing. */
export function leaveKey(line: Content, present: Present): Change {
  const { context, values } = present.values ? present : { context: nothing, values: [] };
  const { copy } = replaceKey({ key: line.key, values: values ?? [], history: nothing }, { context, values });
  return { effect: haveSameValues(line, present) ? 'same' : 'newer', copy };
}

export const changeTo = (key: string, state: State, present: Present): Change => ({
  effect: effectOf(present.context, state.context) ?? 'same',
  copy: copyOf(key, state),
});

/** Undefined if the merge leaves the versions as they are. */
function effectOf(present: KeyContext, arriving: KeyContext): LineEffect | undefined {
  const { live } = merge(present, arriving);
  if (live === present.live) return undefined;
  if (present.live.length === 0) return 'added';
  if (live.length === 0 || arriving.live.length === 0) return 'deleted';
  return live.every(({ dot }) => versionAt(arriving.live, dot)) ? 'replaced' : 'sibling';
}

function unchanged({ key, values }: Content, present: Present): Change {
  return { effect: 'same', copy: copyOf(key, { context: present.context, values: present.values ?? values }) };
}

export function isAmong(values: readonly Uint8Array[], others: readonly Uint8Array[]): boolean {
  const checksums = new Set(others.map((value) => checksumOf([value])));
  return values.every((value) => checksums.has(checksumOf([value])));
}

/** In any order of siblings, and of the members of objects. */
export function haveSameValues({ key, values }: Content, { values: others }: Present): boolean {
  if (others?.length !== values.length) return false;
  const isSameAt = (value: Uint8Array, at: number): boolean => {
    const other = others[at];
    return other?.length === value.length && other.every((byte, place) => byte === value[place]);
  };
  const checksums = (all: readonly Uint8Array[]): string =>
    all
      .map((value) => checksumOf([value]))
      .sort()
      .join();
  return values.every(isSameAt) || (!isChunk(key) && checksums(values) === checksums(others));
}

/**
 * The write of an edited or new line. It is named by the key, the value and the history. So the same line is the same write each
 * time, and a value that a later export gets again is a new one.
 */
function editOf(line: KeyLine, present: Present): State {
  const { seen } = line.history;
  if (line.values.length + seen.length === 0)
    throw new TypeError(
      'it marks the key as deleted, but does not say which versions: delete the key in the room, or restore the file',
    );
  // A room may have this edit under a name without the history, as the first imports gave it. The line then keeps that name.
  const earlier = namedWith(line, '');
  const known = present.context.seen;
  const wasImported = includes(known, seen) && earlier.every(({ dot }) => covers(known, dot) && !covers(seen, dot));
  return writeOf(seen, wasImported || seen.length === 0 ? earlier : namedWith(line, JSON.stringify(seen)));
}

function namedWith({ key, values }: Content, suffix: string): Version[] {
  const byWriter = new Map(values.map((value) => [nameOf(`${key} ${checksumOf([value])}${suffix}`), value]));
  return Array.from(byWriter, ([writer, value]) => ({ dot: [writer, 1], value }));
}

interface Version {
  readonly dot: Dot;
  readonly value: Uint8Array;
}

/** These versions in the place of all that was seen. */
function writeOf(seen: Seen, versions: readonly Version[]): State {
  const live = versions.toSorted((one, other) => compareDots(one.dot, other.dot));
  const dots = live.map(({ dot }) => dot);
  return {
    context: { seen: joinSeen(seen, seenOf(dots, 0)), live },
    values: live.map(({ value }) => value),
  };
}

const copyOf = (key: string, { context, values }: State): KeyCopy => ({ context: encodeToken(key, context), values });
