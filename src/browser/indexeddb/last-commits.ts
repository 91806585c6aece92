/**
 * A browser may drop the transactions that are under way when their page ends. `localStorage` takes a text at once, so from `pagehide` on
 * it has a copy of those commits. The database's next owner commits what the browser has dropped ([STO-44]). Firefox drops every such
 * commit, but stores a single record. So there, a copy that does not fit into `localStorage` becomes a note of the database.
 *
 * The invariant: a copy counts only until the database has its last record, or a later opening. So it never replaces a newer write.
 */
import type { Dot } from '../../core/ids.ts';
import type { Opened, Write, WriteBatch } from '../../core/storage.ts';
import { withStorage } from '../../room/invitations/with-storage.ts';
import { fromBase64, toBase64 } from '../../wire/base64.ts';
import { checksumOf } from './checksums.ts';
import { changeOf, commit } from './commit.ts';
import { Damage } from './damage.ts';
import { Log } from './log.ts';
import { lastCommitsNote, readStoredNotes } from './notes.ts';
import type { Row } from './rows.ts';
import { writeAlone, writesNeedTab } from './writing.ts';

const folder = 'tabring/last-commits/';

/** The most characters in the copies of all rooms. The largest value fits, and the application keeps two thirds of `localStorage`. */
const lengthMax = 1_500_000;

type Opening = Pick<Opened, 'storeId' | 'epoch'>;

interface Commit {
  readonly batches: readonly WriteBatch[];
  /** The number of the log's last record, once the database has this commit. */
  readonly number: number;
}

/** The commits that are under way, as one. */
type Copy = Opening & Commit;

/** The commits that an opening has under way. */
export class LastCommits {
  readonly #database: IDBDatabase;
  readonly #opening: Opening;
  readonly #isEnding: () => boolean;
  readonly #commits = new Set<Commit>();
  #hasNote = false;

  /** `isEnding`: whether the page has had its `pagehide`. */
  constructor(database: IDBDatabase, { storeId, epoch }: Opening, isEnding: () => boolean) {
    this.#isEnding = isEnding;
    this.#database = database;
    this.#opening = { storeId, epoch };
  }

  add(begun: Commit, done: Promise<void>): void {
    const ended = (): void => {
      this.#commits.delete(begun);
      this.update();
    };
    this.#commits.add(begun);
    this.update();
    done.then(ended, ended);
  }

  /** Replaces the copy, if the page is ending. */
  update(): void {
    if (!this.#isEnding()) return;
    const { name } = this.#database;
    // If the new copy is refused, the old one would lack a later commit.
    forgetLastCommits(name);
    const copy = this.#copy();
    const needsNote = copy !== undefined && !keepInStorage(name, copy) && writesNeedTab();
    // A full disk refuses the note as it would refuse the commits.
    if (needsNote || this.#hasNote)
      writeAlone(this.#database, lastCommitsNote, needsNote ? textOf(copy) : undefined).catch(() => undefined);
    this.#hasNote = needsNote;
  }

  /** Without a write of this device there is none, since other devices send theirs again. */
  #copy(): Copy | undefined {
    const batches = [...this.#commits].flatMap((each) => each.batches);
    if (keyWritesOf(batches).every(({ entry }) => entry?.serial === undefined)) return undefined;
    return { ...this.#opening, number: Math.max(...[...this.#commits].map((each) => each.number)), batches };
  }
}

const keyWritesOf = (batches: readonly WriteBatch[]) =>
  batches.flatMap((batch) => batch.writes).filter((write) => write.kind === 'key');

/** Returns whether `localStorage` has taken the copy. */
function keepInStorage(database: string, copy: Copy): boolean {
  const values = keyWritesOf(copy.batches).flatMap((write) => write.values.map(([, value]) => value));
  if (lengthOf(values) > lengthMax) return false;
  const text = textOf(copy);
  const isKept = withStorage((storage) => {
    const fits = lengthOf([text, ...copiesIn(storage)]) <= lengthMax;
    if (fits) storage.setItem(nameOf(database), text);
    return fits;
  });
  return isKept ?? false;
}

const lengthOf = (parts: readonly (string | Uint8Array)[]): number =>
  parts.reduce((sum, { length }) => sum + length, 0);

const copiesIn = (storage: Storage): string[] =>
  Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '')
    .filter((name) => name.startsWith(folder))
    .map((name) => storage.getItem(name) ?? '');

export const forgetLastCommits = (database: string): void =>
  withStorage((storage) => storage.removeItem(nameOf(database)));

/** For the database's owner, before it takes its epoch. The copy stays, for the case that the opening fails. */
export async function commitDropped(database: IDBDatabase): Promise<void> {
  const dropped = await droppedIn(database);
  if (dropped) await commit(dropped.log, { ...dropped.change, isStrict: true }, () => undefined);
}

/** For other tabs: the rows that the database's next owner will commit. */
export const droppedRowsOf = async (database: IDBDatabase): Promise<readonly Row[]> =>
  (await droppedIn(database))?.change.rows ?? [];

async function droppedIn(database: IDBDatabase) {
  const inStorage = withStorage((storage) => storage.getItem(nameOf(database.name)));
  const [inNote] = writesNeedTab() ? await readStoredNotes(database, [lastCommitsNote]) : [];
  const copies = [inStorage, inNote].flatMap((text) => copyIn(text) ?? []);
  if (copies.length === 0) return undefined;
  const log = new Log(database, new Damage());
  const [[storeId, epoch]] = await Promise.all([readStoredNotes(database, ['storeId', 'epoch']), log.readKeys()]);
  const dropped = copies.find(
    (copy) => storeId === copy.storeId && Number(epoch) <= copy.epoch && log.lastNumber < copy.number,
  );
  // An earlier one of these commits may be in the log already. Appending it again, with the later ones, gives the same rows.
  return dropped && { log, change: changeOf(log, dropped.batches) };
}

/** It ends in the room's prefix, by which `eraseRoom` finds it. */
const nameOf = (database: string): string => folder + database.replace(/^(.*\/)(.*)$/s, '$2/$1');

/** A checksum, a space, and JSON with the values in base64. */
function textOf(copy: Copy): string {
  const withTexts = (write: Write) =>
    write.kind === 'key' ? { ...write, values: write.values.map(([dot, value]) => [dot, toBase64(value)]) } : write;
  const batches = copy.batches.map((batch) => ({ ...batch, writes: batch.writes.map(withTexts) }));
  const json = JSON.stringify({ ...copy, batches });
  return `${checksumOf('', json)} ${json}`;
}

/** Undefined if the text is missing or damaged. */
function copyIn(text: unknown): Copy | undefined {
  const [, checksum, json] = /^(\S+) (.*)$/s.exec(typeof text === 'string' ? text : '') ?? [];
  if (json === undefined || Number(checksum) !== checksumOf('', json)) return undefined;
  return JSON.parse(json, (name, field) =>
    name === 'values' ? field.map(([dot, value]: [Dot, string]) => [dot, fromBase64(value)]) : field,
  );
}
