/**
 * A browser may drop the transactions that are under way when their page ends. `localStorage` takes a text at once, so from `pagehide` on
 * it has a copy of those commits. The database's next owner commits what the browser has dropped ([STO-44]).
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
import { readRecords } from './reading.ts';
import type { Row } from './rows.ts';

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
  readonly #database: string;
  readonly #opening: Opening;
  readonly #isEnding: () => boolean;
  readonly #commits = new Set<Commit>();

  /** `isEnding`: whether the page has had its `pagehide`. */
  constructor(database: string, { storeId, epoch }: Opening, isEnding: () => boolean) {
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

  /** Replaces the copy, if the page is ending. Without a write of this device there is none, since other devices send theirs again. */
  update(): void {
    if (!this.#isEnding()) return;
    // If the new copy is refused, the old one would lack a later commit.
    forgetLastCommits(this.#database);
    const batches = [...this.#commits].flatMap((each) => each.batches);
    const writes = batches.flatMap((batch) => batch.writes).filter((write) => write.kind === 'key');
    const values = writes.flatMap((write) => write.values.map(([, value]) => value));
    if (lengthOf(values) > lengthMax || writes.every(({ entry }) => entry?.serial === undefined)) return;
    const number = Math.max(...[...this.#commits].map((each) => each.number));
    const text = textOf({ ...this.#opening, number, batches });
    withStorage((storage) => {
      if (lengthOf([text, ...copiesIn(storage)]) <= lengthMax) storage.setItem(nameOf(this.#database), text);
    });
  }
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
  const copy = withStorage((storage) => copyIn(storage.getItem(nameOf(database.name))));
  if (copy === undefined) return undefined;
  const log = new Log(database, new Damage());
  const [[storeId, epoch]] = await Promise.all([
    readRecords(database, [
      ['notes', 'storeId'],
      ['notes', 'epoch'],
    ]),
    log.readKeys(),
  ]);
  const isDropped = storeId === copy.storeId && Number(epoch) <= copy.epoch && log.lastNumber < copy.number;
  // An earlier one of these commits may be in the log already. Appending it again, with the later ones, gives the same rows.
  return isDropped ? { log, change: changeOf(log, copy.batches) } : undefined;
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
function copyIn(text: string | null): Copy | undefined {
  const [, checksum, json] = /^(\S+) (.*)$/s.exec(text ?? '') ?? [];
  if (json === undefined || Number(checksum) !== checksumOf('', json)) return undefined;
  return JSON.parse(json, (name, field) =>
    name === 'values' ? field.map(([dot, value]: [Dot, string]) => [dot, fromBase64(value)]) : field,
  );
}
