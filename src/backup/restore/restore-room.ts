/**
 * `restoreRoom` brings back the content of a backup. Merging the old versions into the room would not do that, because later edits and
 * deletions supersede them. So it compares each item, file and document with the room, and makes new writes (docs/design/restores.md).
 *
 * The invariants: each of them either stays unchanged or ends up as in the backup, and the report counts it or names it as a problem. A restore
 * stores no progress, so an interrupted one is simply repeated.
 */

import type { Store } from '../../api/api.ts';
import { checkFilter } from '../../api/options.ts';
import { allFiles, isChunk } from '../../core/file-keys.ts';
import { latestName, nameKey } from '../../room/names/stored-name.ts';
import { announceRestore } from '../../store/extensions/announce-restore.ts';
import { documentNameOf, documentOf } from '../../store/extensions/document-tools.ts';
import { isUpToDate } from '../../store/extensions/up-to-date.ts';
import { attachmentsOf } from '../../store/internals.ts';
import type { FileSource } from '../room-file/lines.ts';
import { OtherFileError } from '../room-file/other-file.ts';
import { type ParsedLine, parseBackup } from '../room-file/parse.ts';
import type { KeyLine } from '../room-file/record.ts';
import { AddedThings } from './added.ts';
import type { AddedEntry, FetchedDay, RestoreCounts, RestoreOptions, RestoreProblem, RestoreReport } from './api.ts';
import { SavedDocuments } from './documents.ts';
import { RestoredFiles } from './files.ts';
import { restoreItem } from './items.ts';
import { shortened } from './labels.ts';
import { References } from './references.ts';
import { itemsAtOnce, messageOf, type Run, restoreThing } from './run.ts';
import { contentOf } from './snapshot-content.ts';

/**
 * Brings back the items, files and Yjs documents of a file of `exportRoom` or a snapshot of `fetchDay`, into its own room or another one.
 * Things that the backup lacks stay, except those in `remove`. It resolves when all writes are stored, at least on this device, and may be
 * repeated. Show the `problems` of its report to the user.
 *
 * Rejects with an OtherFileError if the file is no export, with a ClosedError or the signal's reason, and with a TypeError for wrong
 * arguments. With a snapshot, it also rejects as `fetchDay` does.
 */
export async function restoreRoom(
  store: Store<unknown>,
  backup: FileSource | FetchedDay,
  options: RestoreOptions = {},
): Promise<RestoreReport> {
  const attachments = attachmentsOf(store, 'restoreRoom');
  if (typeof backup !== 'string' && Object(backup) !== backup)
    throw new TypeError(
      'restoreRoom: the second argument is not a file: pass a File, a stream, or the lines of an export',
    );
  checkFilter('restoreRoom', options, 'only');
  const {
    dryRun = false,
    keepChanges = false,
    only,
    listAdded = false,
    remove,
    onProgress,
    signal = new AbortController().signal,
    ...others
  } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(
      `restoreRoom has no option "${unknown}": use dryRun, keepChanges, only, listAdded, remove, onProgress or signal`,
    );
  if (typeof dryRun !== 'boolean' || typeof keepChanges !== 'boolean' || typeof listAdded !== 'boolean')
    throw new TypeError('restoreRoom: dryRun, keepChanges and listAdded must be true or false');
  if (remove !== undefined && !(Array.isArray(remove) && remove.every(isAddedEntry)))
    throw new TypeError(
      'restoreRoom: remove must be an array of entries: take them from `added`, after a dry run with listAdded',
    );
  const chosen = only === undefined ? undefined : chosenBy(only, keepChanges);

  const none = (): RestoreCounts => ({ missing: 0, changed: 0, present: 0 });
  const report: RestoreReport = {
    items: none(),
    files: none(),
    documents: none(),
    entries: [],
    problems: [],
    room: { name: undefined, isOther: undefined },
    isIncomplete: false,
    keys: 0,
    wasCurrent: await isUpToDate(store, signal),
  };
  const references = new References();
  const run = { store, port: attachments.files(), signal, dryRun, keepChanges, chosen, report, references };
  if (!dryRun) await announceRestore(store, signal);
  const steps = restoreLines(run, backup, { listAdded, remove });
  for await (const keys of dryRun ? steps : attachments.unsynced().saving.importing(steps)) {
    report.keys += keys;
    onProgress?.(report.keys);
  }
  return report;
}

const isAddedEntry = (entry: Partial<AddedEntry> | null): boolean =>
  typeof entry?.key === 'string' && typeof entry.checksum === 'string';

function chosenBy(only: NonNullable<RestoreOptions['only']>, keepChanges: boolean): Run['chosen'] {
  if (!Array.isArray(only) || !only.every((entry) => typeof entry?.key === 'string' && Array.isArray(entry.files)))
    throw new TypeError(
      "restoreRoom: only must be an array of entries: take them from the `entries` of a dry run's report",
    );
  const attached = only.flatMap(({ state, files, documents = [] }) =>
    keepChanges && state === 'changed' ? [] : [...files, ...documents],
  );
  return new Map([
    ...attached.map((key) => [key, 'missing'] as const),
    ...only.map(({ key, state }) => [key, state] as const),
  ]);
}

/** Yields the number of keys that each step has dealt with. */
async function* restoreLines(
  run: Run,
  backup: FileSource | FetchedDay,
  { listAdded, remove }: RestoreOptions,
): AsyncGenerator<number> {
  const { store, signal, report } = run;
  const [files, documents, items] = [new RestoredFiles(run), new SavedDocuments(), new Map<string, KeyLine>()];
  const restoreItems = async (): Promise<number> => {
    const lines = [...items.values()];
    items.clear();
    await Promise.all(lines.map((line) => restoreItem(run, line)));
    return lines.length;
  };
  const noteIncomplete = (): void => {
    report.isIncomplete = true;
  };
  const snapshot = contentOf(backup);
  const added = new AddedThings(run, snapshot !== undefined);
  for await (const parsed of snapshot?.lines ?? parseBackup(backup as FileSource, noteIncomplete)) {
    signal.throwIfAborted();
    noteRoom(run, parsed);
    if (listAdded || remove) added.take(parsed);
    if (documents.take(parsed)) continue;
    if ('problem' in parsed) noteDamage(run, parsed);
    if ('problem' in parsed || parsed.content.values.length === 0) continue;
    const line = parsed.content;
    if (line.key.startsWith(allFiles)) {
      if (items.size > 0) yield restoreItems();
      await files.take(line);
      yield 1;
    } else if (items.set(line.key, line).size === itemsAtOnce) {
      yield restoreItems();
    }
  }
  yield restoreItems();
  const add = (key: string, value: Uint8Array) => store.bytes.put(key, value, { signal });
  for (const [key, { size }] of documents.all) {
    const compare = () => documents.compare(key, { store, signal, add });
    await restoreThing(run, { kind: 'document', key, name: documentNameOf(key) }, compare);
    yield size;
  }
  // The files of a snapshot come last: fetching them takes longest, and the user may close the tab soon.
  yield* files.end(snapshot?.chunks);
  linkEntries(run, documents.prefixes);
  report.entries.sort((one, other) => (one.key < other.key ? -1 : 1));
  if (remove) await added.remove(remove);
  if (listAdded) await added.list();
}

function linkEntries({ references, chosen, report }: Run, documents: string[]): void {
  const { entries, problems, isIncomplete } = report;
  // A document that was edited since the backup does not come along with its item. The user must pick the document itself.
  const changed = new Set(entries.flatMap(({ key, state }) => (state === 'changed' ? key : [])));
  references.link(entries, documents, (key) => !changed.has(key));
  if (!chosen && !isIncomplete && problems.every(({ kind }) => kind === 'file')) references.markUnused(entries);
}

function noteRoom({ store, report: { room } }: Run, parsed: ParsedLine): void {
  if (parsed.key === nameKey && 'content' in parsed) room.name ??= latestName(parsed.content.values)[0] || undefined;
  if (parsed.room === undefined || room.isOther) return;
  const own = attachmentsOf(store).room();
  if (typeof parsed.room.name === 'string') room.name = shortened(parsed.room.name);
  room.isOther = parsed.room.id === own.id ? false : own.isLasting || undefined;
}

function noteDamage({ report, chosen }: Run, parsed: ParsedLine & { problem: unknown }): void {
  const { key, problem } = parsed;
  if (problem instanceof OtherFileError) throw problem;
  // Skips damaged chunks, since files.ts reports their file by its name, and things that the user has not chosen.
  if (key !== undefined && (isChunk(key) || chosen?.has(documentOf(key) ?? key) === false)) return;
  report.problems.push({ ...thingOf(parsed), reason: 'damaged', message: messageOf(problem) });
}

function thingOf({ likelyKey, key = likelyKey, line }: ParsedLine): Pick<RestoreProblem, 'kind' | 'name'> {
  if (key === undefined || key.startsWith(allFiles)) return { kind: 'line', name: String(line) };
  const prefix = documentOf(key);
  return prefix === undefined ? { kind: 'item', name: key } : { kind: 'document', name: documentNameOf(prefix) };
}
