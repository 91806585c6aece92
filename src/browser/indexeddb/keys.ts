/** Turns the rows of a log into the entries and values that a node reads ([STO-7]). */
import { nextTask } from '../../async/next-task.ts';
import { bytesOf } from '../../core/basics/bytes.ts';
import { placeIn } from '../../core/basics/sorted.ts';
import { dotName } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import type { Found, Read, StoredEntries } from '../../core/storage.ts';
import { checksumOf } from './checksums.ts';
import type { Log } from './log.ts';
import { decode, entriesOf, hasEntry, type Row } from './rows.ts';
import type { Span } from './segments.ts';

/** Entries that are decoded in one task. */
const partLength = 500;

/** The entry and these values of a key. A damaged one is missing. `isOwner`: no other tab drops values, so a missing one is damage too. */
export async function readKey(log: Log, { key, dots, withEntry }: Read, isOwner: boolean): Promise<Found> {
  const names = dots.map(dotName);
  const last = log.tail.get(key);
  // The long values are asked for at once, so that no later commit drops them first.
  const known = last?.kind === 'live' ? decode(last).values : undefined;
  const readLong = (name: string) => ArrayBuffer.isView(known?.get(name)) || log.reads.read(['values', [key, name]]);
  const [row, long] = await Promise.all([log.find(key), Promise.all(names.map(readLong))]);
  if (row === undefined || !hasEntry(row)) return { entry: undefined, values: dots.map(() => undefined) };
  const { entry, values } = decode(row);
  const found = names.map((name, at) => {
    const value = values.get(name);
    if (value === undefined || ArrayBuffer.isView(value)) return value?.slice();
    const bytes = bytesOf(long[at]);
    const checksum = checksumOf(key, bytes);
    if (bytes && checksum === (value.checksum ?? checksum)) return bytes;
    const mayBeDropped = long[at] === undefined && (!isOwner || log.tail.get(key) !== last);
    const finding = { name: key, checksum: checksumOf(name, checksum), bytes: bytes ? [bytes] : [] };
    if (!mayBeDropped) log.damage.found({ ...finding, serials: [entry.serial ?? 0] });
    return undefined;
  });
  return { entry: withEntry ? entry : undefined, values: found };
}

export class Entries {
  readonly #log: Log;
  /** The prefixes that were read to their end, each with the sorted keys of its deleted entries, which are left to `all`. */
  readonly #given = new Map<string, readonly string[]>();

  constructor(log: Log) {
    this.#log = log;
  }

  /** With their short values, and without deleted keys. */
  async *ofPrefix(prefix: string): AsyncGenerator<StoredEntries, void> {
    const deleted: string[] = [];
    for await (const rows of inParts(
      this.#log.scan({ from: prefix, to: prefix + '\uffff'.repeat(limits.storedKeyBytes) }),
    )) {
      for (const { kind, key } of rows) if (kind === 'deleted') deleted.push(key);
      yield entriesOf(rows.filter(({ kind }) => kind === 'live'));
    }
    this.#given.set(prefix, deleted);
  }

  /** All entries but those that `ofPrefix` has given. Held keys come with their short values, since a list may show them. */
  async *all(holds: readonly string[]): AsyncGenerator<StoredEntries, void> {
    const isGiven = ({ first, last }: Span): boolean =>
      [...this.#given].some(
        ([prefix, deleted]) =>
          first.startsWith(prefix) &&
          last.startsWith(prefix) &&
          placeIn(deleted, (key) => key < first) === placeIn(deleted, (key) => key <= last),
      );
    for await (const rows of inParts(this.#log.scan({ from: '' }, isGiven))) {
      const given = [...this.#given.keys()];
      const wanted = rows.filter((row) => row.kind === 'deleted' || !isUnder(given, row));
      if (wanted.length > 0) yield entriesOf(wanted, (row) => isUnder(holds, row));
    }
  }
}

const isUnder = (prefixes: readonly string[], { key }: Row): boolean =>
  prefixes.some((prefix) => key.startsWith(prefix));

/** The rows that have entries. Rows from the tail need no read, so this lets other tasks run between the parts ([OVR-5]). */
async function* inParts(scan: AsyncIterable<Row[]>): AsyncGenerator<Row[], void> {
  for await (const all of scan) {
    const rows = all.filter(hasEntry);
    for (let at = 0; at < rows.length; at += partLength) {
      if (at > 0) await nextTask();
      yield rows.slice(at, at + partLength);
    }
  }
}
