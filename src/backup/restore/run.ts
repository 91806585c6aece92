/**
 * Items, files and documents (together: *things*) must all obey the options `dryRun`, `keepChanges` and `only` in the same way, and appear in the
 * report. So each kind only compares its backup with the room, and `restoreThing` decides whether to write. `Run` is the state that
 * all parts of one call of `restoreRoom` share.
 */
import type { Store } from '../../api/api.ts';
import type { Context } from '../../api/request-options.ts';
import type { Fields } from '../../collection/json.ts';
import type { Search } from '../../core/client-requests.ts';
import type { FilePort } from '../../store/extensions/file-port.ts';
import { isClosedError, isHalfReadError } from '../room-file/store-errors.ts';
import type { RestoreCounts, RestoreEntry, RestoreProblem, RestoreReport } from './api.ts';
import type { References } from './references.ts';

export const itemsAtOnce = 32;

export interface Run {
  readonly store: Store<unknown>;
  readonly port: FilePort;
  readonly signal: AbortSignal;
  readonly dryRun: boolean;
  readonly keepChanges: boolean;
  /** By key, the state in which the user has seen each chosen thing. Undefined if the user has chosen everything. */
  readonly chosen: ReadonlyMap<string, RestoreEntry['state']> | undefined;
  readonly report: RestoreReport;
  readonly references: References;
}

/** How an item, a file or a document of the backup compares with the room. */
export interface Comparison {
  readonly state: keyof RestoreCounts;
  readonly shown?: Partial<Pick<RestoreEntry, 'name' | 'excerpt'>>;
  /** The backup's content as text. */
  readonly content?: string;
  /** Set only for an item. */
  readonly fields?: Fields;
  /** Set if only a part can come back. */
  readonly flaw?: Unrestorable | undefined;
  /** Makes the thing as it is in the backup. */
  write(): Promise<unknown>;
}

export class Unrestorable extends TypeError {
  readonly reason: RestoreProblem['reason'];

  constructor(reason: RestoreProblem['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export const editedSincePreview = () => new Error('it was edited since the preview: open the backup again');

/** Compares one thing, and writes it if the user wants that. A failure goes into the report, and stops nothing else. */
export async function restoreThing(
  run: Run,
  { kind, key, name }: Pick<RestoreEntry, 'kind' | 'key' | 'name'>,
  compare: () => Promise<Comparison | undefined>,
): Promise<void> {
  const { dryRun, keepChanges, chosen, report, references } = run;
  if (chosen && !chosen.has(key)) return;
  try {
    const found = await compare();
    if (found === undefined) return;
    const { state, shown, content = '', fields, flaw } = found;
    references.addContent(key, content, fields);
    const replaces = state === 'changed' && !keepChanges;
    if (replaces && chosen?.get(key) === 'missing') throw editedSincePreview();
    if (!dryRun && (replaces || state === 'missing')) await found.write();
    report[`${kind}s`][state] += 1;
    if (state !== 'present') report.entries.push({ kind, key, name, state, files: [], ...shown });
    if (flaw) throw flaw;
  } catch (error) {
    noteFailure(run, { kind, name }, error);
  }
}

/** Adds the error to the report's problems. Throws it instead if the whole restore must end. */
export function noteFailure(
  { signal, report }: Run,
  { kind, name }: Pick<RestoreEntry, 'kind' | 'name'>,
  error: unknown,
): void {
  // The code 'keep' is that of a KeepError: the restore of a snapshot cannot go on without the keeper.
  if (signal.aborted || isClosedError(error) || Object(error).code === 'keep') throw error;
  const reason = error instanceof Unrestorable ? error.reason : 'failed';
  report.problems.push({ kind, name, reason, message: messageOf(error) });
}

/** Reads a key of the room. `values` is undefined if the values are too large to read, or do not decrypt. */
export async function read(
  { port, signal }: Run,
  key: string,
  search: Search = 'everywhere',
): Promise<{ values: Uint8Array[] | undefined; context: Context }> {
  try {
    return await port.search(key, search, signal);
  } catch (error) {
    if (!isHalfReadError(error)) throw error;
    return { values: undefined, context: error.context };
  }
}
