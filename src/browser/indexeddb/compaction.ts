/**
 * Moves rows from the log into the segments, so that an opening reads little, and replaced rows take no space ([STO-41]). Each step
 * is one strict transaction, which replaces a few segments, or deletes the oldest records of the log. Commits go on meanwhile, and wait for one step at most.
 *
 * The invariant: a row stays in the log until its segment has it, and no longer than the later rows of its key. Applying the log to newer
 * segments gives the same rows, so a tab may end after any step. The next compaction does not write those segments again.
 */
import { sleep } from '../../async/sleep.ts';
import { placeIn } from '../../core/basics/sorted.ts';
import { COMMIT_MS, turnsToYield } from '../../core/batching/pace.ts';
import { gone, type Log, type LogRecord, merge } from './log.ts';
import { deleteRecords, divide, recordBytes, weightOf } from './records.ts';
import { deletes, hasEntry, type Row } from './rows.ts';
import { nameOf, type SegmentKey } from './schema.ts';
import { type Span, spanFor, spansOf } from './segments.ts';
import { writeAtOnce } from './writing.ts';

/** The most that one step takes: full records or segments, and rows. */
interface Budget {
  readonly records: number;
  readonly rows: number;
}

const budgets = {
  usual: { records: 8, rows: 500 },
  /** A browser may need space for all that a transaction writes, whatever it deletes. In Chromium, even a refused one takes space if it is large. */
  tight: { records: 1, rows: 200 },
};

/** While commits come, a step takes this many records for each that they append: just enough to end before the next compaction is due. */
const BUSY_RECORDS = { perAppended: 5, least: 2 };

/**
 * Paces all work on the log. `step` does the first of the items that it gets, and resolves with their number. While commits come, the work
 * yields to them after each step ([OVR-6]), and its steps follow their size. So small commits wait for short steps, however many they are,
 * and large ones cannot outrun the work.
 */
async function inSteps<T>(
  log: Log,
  items: readonly T[],
  isTight: boolean,
  step: (left: readonly T[], budget: Budget) => Promise<number>,
): Promise<void> {
  const { usual, tight } = budgets;
  for (let done = 0, budget = usual, pauseMs = 0; done < items.length;) {
    const before = log.appendedWeight;
    if (pauseMs > 0) await sleep(pauseMs);
    const since = performance.now();
    done += await step(items.slice(done), isTight ? tight : budget);
    const ms = performance.now() - since;
    const appended = (log.appendedWeight - before) / recordBytes;
    const records = Math.max(BUSY_RECORDS.least, Math.ceil(BUSY_RECORDS.perAppended * appended));
    budget = appended > 0 ? { records, rows: Math.max(1, Math.round(appended)) * usual.rows } : usual;
    pauseMs = appended > 0 ? Math.min(COMMIT_MS, ms * turnsToYield(ms)) : 0;
  }
}

/** Rows of the log, and the span that gets them. A database without segments has none. */
interface Share {
  readonly span: Span | undefined;
  readonly rows: readonly Row[];
}

/** Empties the log. `isTight`: the disk is full. Rejects if it refuses a step. */
export async function compact(log: Log, isTight: boolean): Promise<void> {
  const records = [...log.records];
  const rows = presentRows(
    log,
    records.flatMap((record) => record.rows),
  );
  await moveToSegments(log, rows, isTight);
  await inSteps(log, records, isTight, (left, budget) => dropOldest(log, left, budget));
  log.forget(rows);
}

/** Deletes the first of these records, with which the log begins. Resolves with their number. */
async function dropOldest(log: Log, records: readonly LogRecord[], budget: Budget): Promise<number> {
  const keys: IDBValidKey[] = [];
  let weight = 0;
  for (const { key, rows } of records) {
    if (weight >= budget.records * recordBytes) break;
    weight += weightOf(rows);
    keys.push(key);
  }
  await writeAtOnce(log.database, ['entries', 'spares', 'damaged'], true, (transaction) => {
    // The range includes a commit that the browser has stored, although it has reported a failure.
    const last = keys.findLast((key) => typeof key === 'number' && !log.damaged.has(nameOf(key)));
    if (last !== undefined) deleteRecords(transaction, IDBKeyRange.upperBound(last));
    for (const key of keys) if (log.damaged.has(nameOf(key))) deleteRecords(transaction, key);
    log.damage.storeWith(transaction);
  });
  log.records = log.records.slice(keys.length);
  for (const key of keys) log.damaged.delete(nameOf(key));
  return keys.length;
}

/** Compacts only the deleted keys, so that their values leave the disk ([STO-46]). Rejects if the disk refuses a step. */
export async function purge(log: Log, isTight: boolean): Promise<void> {
  const rows = presentRows(
    log,
    log.records.flatMap((record) => record.rows.filter(deletes)),
  );
  if (rows.length === 0) return;
  const keys = new Set(rows.map(({ key }) => key));
  const records = log.records.filter((record) => record.rows.some(({ key }) => keys.has(key)));
  await moveToSegments(log, rows, isTight);
  await inSteps(log, records, isTight, (left, budget) => strip(log, left.slice(0, budget.records), keys));
  log.forget(rows);
}

/** Writes these records of the log again, without the rows of these keys. Resolves with their number. */
async function strip(log: Log, records: readonly LogRecord[], keys: ReadonlySet<string>): Promise<number> {
  const left = new Map(records.map(({ key, rows }) => [key, rows.filter((row) => !keys.has(row.key))]));
  // The next opening would take their rows for newer than those in the segments.
  const doubtful = [...log.doubtful];
  await writeAtOnce(log.database, ['entries', 'spares', 'damaged'], true, (transaction) => {
    for (const key of [...doubtful, ...records.map(({ key }) => key)]) deleteRecords(transaction, key);
    log.damage.storeWith(transaction);
    for (const [key, rows] of left) if (rows.length > 0) log.add(transaction, key, rows, log.damage.note);
  });
  for (const key of doubtful) log.doubtful.delete(key);
  for (const { key } of records) log.damaged.delete(nameOf(key));
  log.records = log.records
    .map(({ key, rows }) => ({ key, rows: left.get(key) ?? rows }))
    .filter(({ key, rows }) => rows.length > 0 || log.damaged.has(nameOf(key)));
  return records.length;
}

/** Writes the damaged segments again, with the rows that are left of them. */
export async function mend(log: Log): Promise<void> {
  for (const span of log.spans.filter((each) => isDamaged(log, each))) await replaceSegments(log, [{ span, rows: [] }]);
}

/** The tail's row for each key of these rows, sorted. */
export const presentRows = (log: Log, rows: readonly Row[]): Row[] =>
  [...new Set(rows.map(({ key }) => key))].sort().flatMap((key) => log.tail.get(key) ?? []);

/** Takes the result of `presentRows`, and leaves the log as it is. Rejects if the disk refuses a step. */
export const moveToSegments = (log: Log, rows: readonly Row[], isTight: boolean): Promise<void> =>
  inSteps(log, rows, isTight, async (left, budget) => {
    const shares = sharesOf(log.spans, left.slice(0, budget.rows), budget);
    await replaceSegments(log, shares);
    return rowsOf(shares).length;
  });

const rowsOf = (shares: readonly Share[]): Row[] => shares.flatMap(({ rows }) => rows);

const isDamaged = (log: Log, { segments }: Span): boolean =>
  log.damaged.size > 0 && segments.some((key) => log.damaged.has(nameOf(key)));

/** Shares out the first of the sorted rows. */
function sharesOf(spans: readonly Span[], rows: readonly Row[], budget: Budget): Share[] {
  const shares: Share[] = [];
  for (let at = 0, row = rows[0]; row && shares.length < budget.records; row = rows[at]) {
    const span = spanFor(spans, row.key);
    const end =
      span === undefined || span === spans.at(-1) ? rows.length : placeIn(rows, ({ key }) => key <= span.last);
    shares.push({ span, rows: rows.slice(at, end) });
    at = end;
  }
  return shares;
}

async function replaceSegments(log: Log, shares: readonly Share[]): Promise<void> {
  const { database, damage, earlier } = log;
  const changes = (await Promise.all(shares.map((share) => mergedShare(log, share)))).flat();
  if (changes.length === 0 && !earlier) return;
  const replaced = new Set(changes.flatMap(({ span }) => span?.segments ?? []));
  const segments = changes
    .flatMap(({ rows }) => divide(rows))
    .map((rows): [SegmentKey, Row[]] => [[log.nextNumber(), rows[0]?.key ?? '', rows.at(-1)?.key ?? ''], rows]);
  const stores = ['entries', 'spares', 'damaged', ...(earlier?.stores ?? [])];
  const replacing = writeAtOnce(database, stores, true, (transaction) => {
    // Deletions come first, so that the browser can use their space.
    for (const key of replaced) deleteRecords(transaction, key);
    earlier?.remove(transaction, rowsOf(shares));
    damage.storeWith(transaction);
    for (const [key, rows] of segments) log.add(transaction, key, rows, damage.note);
  }).then(() => {
    const kept = log.spans.flatMap((span) => span.segments).filter((key) => !replaced.has(key));
    log.spans = spansOf([...kept, ...segments.map(([key]) => key)]);
    for (const key of replaced) log.damaged.delete(nameOf(key));
  });
  log.replacing = replacing.catch(() => undefined);
  await replacing;
}

/** The span's new rows, or nothing if its segment has them already. */
async function mergedShare(log: Log, { span, rows: newer }: Share): Promise<Share[]> {
  const older = span ? ((await log.rowsIn([span])) ?? gone()) : [];
  const rows = merge(newer, older).filter(hasEntry);
  const isSame = ({ bytes }: Row, at: number): boolean => {
    const before = older[at]?.bytes;
    return (
      bytes === before || (bytes.length === before?.length && bytes.every((byte, place) => byte === before[place]))
    );
  };
  const isUnchanged = rows.length === older.length && rows.every(isSame) && !(span && isDamaged(log, span));
  return isUnchanged ? [] : [{ span, rows }];
}
