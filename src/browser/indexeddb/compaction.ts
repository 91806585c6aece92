/**
 * Merges the log into the pages, so that an opening reads little, and replaced rows take no space ([STO-41]). Each step replaces a few
 * pages in one strict transaction, and the last one also deletes the log. Commits go on meanwhile, and wait for one step at most.
 *
 * The invariant: the log stays until the pages have all its rows. Applying it to newer pages gives the same rows, so a tab may end after
 * any step. The next compaction does not write those pages again.
 */
import { placeIn } from '../../core/basics/sorted.ts';
import type { Change } from './commit.ts';
import { gone, type Log, merge } from './log.ts';
import { placeOf, type Span, spansOf } from './pages.ts';
import { addRecord, deleteRecords, divide } from './records.ts';
import { byKey, hasEntry, type Row } from './rows.ts';
import { nameOf, type PageKey } from './schema.ts';
import { isFull, writeAtOnce } from './writing.ts';

/** The most that one step takes. */
interface Budget {
  readonly spans: number;
  readonly rows: number;
}

const budgets = {
  usual: { spans: 16, rows: 2000 },
  /** For each record that commits have appended since the last step. So steps are as short as commits, and the log cannot outrun them. */
  busy: { spans: 2, rows: 400 },
  /** A browser may need space for all that a transaction writes, whatever it deletes. */
  tight: { spans: 1, rows: 200 },
  none: { spans: Number.POSITIVE_INFINITY, rows: Number.POSITIVE_INFINITY },
};

/** Resolves when the next step may begin, with the name of its budget. */
export type Turn = () => Promise<'usual' | 'busy' | 'tight'>;

/** Rows of the log, and the span that gets them. A database without pages has none. */
interface Share {
  readonly span: Span | undefined;
  readonly rows: readonly Row[];
}

/** The last step of a compaction commits this change together with its pages. */
type Finish = Pick<Change, 'stores' | 'fill'>;

/** Rejects if the disk refuses a step. `change`: the last step commits it too. */
export async function compact(log: Log, turn: Turn, change?: Change): Promise<void> {
  const { records, earlier } = log;
  const merged = records.map(({ key }) => key);
  const rows = [...log.tail.values()].sort(byKey);
  const fill = (transaction: IDBTransaction): void => {
    // The range includes a commit that the browser has stored, although it has reported a failure.
    const last = merged.findLast((key) => typeof key === 'number' && !log.damaged.has(nameOf(key)));
    if (last !== undefined) deleteRecords(transaction, IDBKeyRange.upperBound(last));
    for (const key of merged) if (log.damaged.has(nameOf(key))) deleteRecords(transaction, key);
    earlier?.finish(transaction);
    change?.fill(transaction);
  };
  const refused: Row[] = [];
  let recordsBefore = records.length;
  const nextShares = async (done: number): Promise<Share[]> => {
    const name = await turn();
    const times = name === 'busy' ? Math.max(1, log.records.length - recordsBefore) : 1;
    const budget = { spans: times * budgets[name].spans, rows: times * budgets[name].rows };
    recordsBefore = log.records.length;
    return sharesOf(log.spans, rows.slice(done, done + budget.rows), budget);
  };
  let shares = await nextShares(0);
  for (let done = rowsOf(shares).length; done < rows.length; done += rowsOf(shares).length) {
    await step(log, shares).catch((error: unknown) => {
      // Later steps may free space, and so does the deletion of the log.
      if (!isFull(error)) throw error;
      refused.push(...rowsOf(shares));
    });
    shares = await nextShares(done);
  }
  const lastRows = merge(change?.rows.toSorted(byKey) ?? [], refused.concat(rowsOf(shares)));
  await step(log, sharesOf(log.spans, lastRows, budgets.none), { stores: change?.stores ?? [], fill });
  if (change) log.damage.note = change.note;
  log.earlier = undefined;
  log.records = log.records.slice(merged.length);
  for (const key of merged) log.damaged.delete(nameOf(key));
  for (const row of rows) if (log.tail.get(row.key) === row) log.tail.delete(row.key);
}

/** Writes the damaged pages again, with the rows that are left of them. */
export async function mend(log: Log): Promise<void> {
  for (const span of log.spans.filter((each) => isDamaged(log, each))) await step(log, [{ span, rows: [] }]);
}

const rowsOf = (shares: readonly Share[]): Row[] => shares.flatMap(({ rows }) => rows);

const isDamaged = (log: Log, { pages }: Span): boolean =>
  log.damaged.size > 0 && pages.some((key) => log.damaged.has(nameOf(key)));

/** Shares out the first of the sorted rows. A key between two spans goes to the later one. */
function sharesOf(spans: readonly Span[], all: readonly Row[], budget: Budget): Share[] {
  const rows = all.slice(0, budget.rows);
  const shares: Share[] = [];
  for (let at = 0, row = rows[0]; row && shares.length < budget.spans; row = rows[at]) {
    const span = spans[placeOf(spans, row.key)] ?? spans.at(-1);
    const end =
      span === undefined || span === spans.at(-1) ? rows.length : placeIn(rows, ({ key }) => key <= span.last);
    shares.push({ span, rows: rows.slice(at, end) });
    at = end;
  }
  return shares;
}

async function step(log: Log, shares: readonly Share[], finish?: Finish): Promise<void> {
  const { database, damage, earlier } = log;
  const changes = (await Promise.all(shares.map((share) => mergedShare(log, share)))).flat();
  if (changes.length === 0 && !finish && !earlier) return;
  const replaced = new Set(changes.flatMap(({ span }) => span?.pages ?? []));
  const pages = changes
    .flatMap(({ rows }) => divide(rows))
    .map((rows): [PageKey, Row[]] => [[log.nextNumber(), rows[0]?.key ?? '', rows.at(-1)?.key ?? ''], rows]);
  const stores = ['entries', 'spares', 'damaged', ...(earlier?.stores ?? []), ...(finish?.stores ?? [])];
  const replacing = writeAtOnce(database, stores, true, (transaction) => {
    // Deletions come first, so that the browser can use their space.
    for (const key of replaced) deleteRecords(transaction, key);
    earlier?.remove(
      transaction,
      rowsOf(shares).map(({ key }) => key),
    );
    finish?.fill(transaction);
    damage.storeWith(transaction);
    for (const [key, rows] of pages) addRecord(transaction, key, rows, damage.note);
  }).then(() => {
    const kept = log.spans.flatMap((span) => span.pages).filter((key) => !replaced.has(key));
    log.spans = spansOf([...kept, ...pages.map(([key]) => key)]);
    for (const key of replaced) log.damaged.delete(nameOf(key));
  });
  log.replacing = replacing.catch(() => undefined);
  await replacing;
}

/** The span's new rows, or nothing if its page has them already. */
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
