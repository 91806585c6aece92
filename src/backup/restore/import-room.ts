/**
 * `importRoom` writes the lines of an exported file into a room, and reports on each line. By default, it merges a line like the state of another
 * replica, so newer versions in the room stay ([FILE-2]). With `restore`, the file's values replace them (restored-lines.ts).
 *
 * The invariant: each imported line has one outcome, which says what the line has done to its key.
 */

import type { Receipt, Store } from '../../api/api.ts';
import { checkFilter, checkNames } from '../../api/options.ts';
import type { Batch, RequestOptions } from '../../api/request-options.ts';
import { KeyedQueue } from '../../async/keyed-queue.ts';
import { nothing } from '../../core/dynamo/version/state.ts';
import { announceRestore } from '../../store/extensions/announce-restore.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { awaitable } from '../../store/requests/batch.ts';
import { type BulkRequest, outcomesOf } from '../../store/requests/bulk-requests.ts';
import { asRestore, type CopyOptions, ofWriters } from '../../store/requests/copies.ts';
import { checkValue } from '../../store/validation.ts';
import { decodeToken } from '../../wire/token.ts';
import { type LineEffect, mergeLine, type Present, writersOf } from '../room-file/changes.ts';
import { warningOfIgnored } from '../room-file/ignored-fields.ts';
import { ImportedFiles } from '../room-file/imported-files.ts';
import type { FileSource } from '../room-file/lines.ts';
import { type ParsedLine, parseBackup, parseFile } from '../room-file/parse.ts';
import type { KeyLine } from '../room-file/record.ts';
import { isClosedError, isHalfReadError } from '../room-file/store-errors.ts';
import { RestoredLines } from './restored-lines.ts';

/** The options of `importRoom`. */
export interface ImportOptions extends RequestOptions {
  /** How many nodes must commit each key; default: the ring's W. */
  w?: number;
  /** Takes only keys that begin with this text. The other lines have no outcome. */
  prefix?: string;
  /** Makes the values of the file the present ones, also where the room has newer ones. Keys that are not in the file stay. */
  restore?: boolean;
  /** Writes nothing. The outcomes say what each line would do, and have no receipt. */
  dryRun?: boolean;
  /** With `restore`, it is called if the file is known to have only a part of its room. Default: a warning on the console. */
  onIncomplete?: (() => void) | undefined;
}

/** The outcome of one line of a file: its effect and receipt, or the reason why it was not imported. Lines count from 1. */
export type LineOutcome<R = Receipt> = { line: number; key: string | undefined } & (
  | (PromiseFulfilledResult<R> & { effect: LineEffect })
  | PromiseRejectedResult
);

type Place = Pick<LineOutcome, 'line' | 'key'>;

interface Done {
  readonly effect: LineEffect;
  readonly receipt: Receipt | undefined;
}

/** The pause in ms before a line is retried that the store has refused because it had too many requests. */
const againMs = 100;

/**
 * Merges an exported file into a room. Await the result, which rejects if a line fails, or loop over it for the outcome of each line.
 * Newer versions and deletions in the room stay, however old, unless
 * `restore` is set. A damaged line does not stop the others. A file of another kind has one outcome, with an OtherFileError. Leaving
 * the loop ends the import. At the end, each file of `tabring/files` that cannot be opened has a further, rejected outcome. With
 * `restore`, so has an empty backup, and the outcomes of Yjs documents come last.
 */
export function importRoom<T>(
  store: Store<T>,
  file: FileSource,
  options?: ImportOptions & { dryRun?: false },
): Batch<LineOutcome> & AsyncGenerator<LineOutcome, undefined>;
export function importRoom<T>(
  store: Store<T>,
  file: FileSource,
  options: ImportOptions,
): Batch<LineOutcome<Receipt | undefined>> & AsyncGenerator<LineOutcome<Receipt | undefined>, undefined>;
export function importRoom<T>(store: Store<T>, file: FileSource, options: ImportOptions = {}) {
  return awaitable('importRoom', importCounted(store, file, options));
}

/** The import counts as unsaved while it runs. */
async function* importCounted<T>(
  store: Store<T>,
  file: FileSource,
  options: ImportOptions,
): AsyncGenerator<LineOutcome<Receipt | undefined>, undefined> {
  const { saving } = attachmentsOf(store, 'importRoom').unsynced();
  checkNames('importRoom: options', options, ['prefix', 'restore', 'dryRun', 'onIncomplete', 'w', 'signal']);
  checkFilter('importRoom', options, 'prefix');
  const outcomes = importLines(store, file, options);
  yield* options.dryRun ? outcomes : saving.importing(outcomes);
}

async function* importLines<T>(
  store: Store<T>,
  file: FileSource,
  options: ImportOptions,
): AsyncGenerator<LineOutcome<Receipt | undefined>, undefined> {
  const { prefix = '', restore = false, dryRun = false, onIncomplete = warnOfIncompleteFile, ...ofWrites } = options;
  if (typeof prefix !== 'string' || typeof restore !== 'boolean' || typeof dryRun !== 'boolean')
    throw new TypeError('importRoom: prefix must be a string, and restore and dryRun must be true or false');
  if (typeof onIncomplete !== 'function') throw new TypeError('importRoom: onIncomplete must be a function');
  const ofReads = options.signal ? { signal: options.signal } : {};
  const ofCopies: CopyOptions = { ...ofWrites, [asRestore]: restore };
  // If exports were concatenated, a key has several lines. Each is compared with the room only after the previous one is done.
  const turns = new KeyedQueue();
  const files = new ImportedFiles(async (key) => (await read(store, key, ofReads)).values ?? []);
  const restored = new RestoredLines({
    store,
    dryRun,
    signal: options.signal,
    read: (key) => read(store, key, ofReads),
    write: (key, copy) => store.putCopy(key, copy, ofCopies),
  });

  /** The lines to import now. A damaged line without a key passes the `prefix` filter, since its key may have had that prefix. */
  async function* lines(): AsyncGenerator<ParsedLine> {
    const warnOfIgnored = warningOfIgnored();
    for await (const parsed of restore ? parseBackup(file, onIncomplete) : parseFile(file)) {
      if (restore) warnOfOtherRoom(store, parsed);
      if (parsed.key?.startsWith(prefix) === false) continue;
      warnOfIgnored(parsed);
      if (!(restore && restored.holdsBack(parsed))) yield parsed;
    }
  }

  async function apply(at: number, line: KeyLine, signal: AbortSignal, came: (bytes: number) => void): Promise<Done> {
    // Checked here, so that a dry run also reports the values that a put would refuse.
    line.values.forEach(checkValue);
    const present = await read(store, line.key, { signal, ...(!restore && { [ofWriters]: writersOf(line) }) });
    came(Math.max(sizeOf(line.values), sizeOf(present.values ?? [])));
    const { effect, copy } = restore ? await restored.changeOf(line, present) : mergeLine(line, present);
    const receipt = dryRun ? undefined : await store.putCopy(line.key, copy, { ...ofCopies, signal });
    const staying = ['same', 'newer', 'sibling'].includes(effect) ? (present.values ?? []) : [];
    files.took(at, line.key, effect === 'same' || effect === 'newer' ? staying : [...staying, ...line.values]);
    return { effect, receipt };
  }

  const take = (parsed: ParsedLine): BulkRequest<Done> => ({
    key: { line: parsed.line, key: parsed.key } satisfies Place,
    async request(signal, came) {
      if ('problem' in parsed) throw parsed.problem;
      const { content } = parsed;
      // Reports the size before the next line is taken, so that fewer lines are in flight if they are long.
      came(sizeOf(content.values));
      return turns.run(content.key, () => apply(parsed.line, content, signal, came), { signal });
    },
  });

  if (restore && !dryRun) await announceRestore(store, options.signal);
  const outcomes = outcomesOf(lines(), {
    signals: [options.signal],
    requests: { isBusy: false, room: () => new Promise((resolve) => setTimeout(resolve, againMs)) },
    answerBytes: 1_048_576,
    take,
  });
  for await (const outcome of outcomes) {
    const place = outcome.key as Place;
    if (outcome.status === 'fulfilled') {
      yield { ...place, status: 'fulfilled', value: outcome.value.receipt, effect: outcome.value.effect };
    } else if (isClosedError(outcome.reason)) {
      throw outcome.reason;
    } else {
      yield { ...place, status: 'rejected', reason: outcome.reason };
    }
  }
  for await (const file of files.unreadable()) yield { ...file, status: 'rejected' };
  yield* restored.documents();
}

function warnOfIncompleteFile(): void {
  console.warn(
    'Warning: this backup has only a part of its room. Unless you picked its lines, copy or export it again.',
  );
}

/** Only a warning: a user may restore a backup into another room on purpose ([BACK-9]). */
function warnOfOtherRoom(store: object, { room }: ParsedLine): void {
  const own = room && attachmentsOf(store).room();
  if (own === undefined || own.id === room?.id) return;
  const verb = own.isLasting ? 'is' : 'may be';
  console.warn(`Warning: this backup ${verb} from another room. All members of this room will see what you restore.`);
}

const sizeOf = (values: readonly Uint8Array[]): number => values.reduce((sum, { length }) => sum + length, 0);

async function read<T>(store: Store<T>, key: string, options: CopyOptions): Promise<Present> {
  try {
    const { context, values } = await store.getCopy(key, options);
    return { context: decodeToken(context, key) ?? nothing, values };
  } catch (error) {
    if (!isHalfReadError(error)) throw error;
    return { context: decodeToken(error.context, key) ?? nothing, values: undefined };
  }
}
