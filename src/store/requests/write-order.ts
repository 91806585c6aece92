/**
 * Decides when the edits of a store's collections leave for the node. It has no promises, timers or clock: writes.ts drives it in a store,
 * and the simulator drives it too.
 *
 * A *burst* is the edits that are called with no `await` between them. It leaves whole, and `#mayLeave` lists what it waits for. A burst of
 * too many items is cut into several, which form the *backlog*. The edits of an item that leave together share a put.
 *
 * The invariants:
 * - No edit that shows waits for the network. No delete leaves before an earlier write that shows.
 * - A burst waits only for earlier bursts, so there are no cycles.
 * - A burst that cannot leave registers with its obstacle, and is checked again only when that changes. So `take` costs what is due.
 */
import { ByWriterAndKey, Call, type CallKind, type Writer } from './call.ts';
import { Pauses, pauseLimits } from './pauses.ts';
import { SortedQueue } from './sorted-queue.ts';

export const orderLimits = {
  /** The most items of a burst. The backlog waits while so many of its puts are unsaved. */
  putsAtOnce: 256,
  /** If so many puts leave together, they count as an import. */
  putsInBulk: 32,
  /** How long other calls wait for an edit that does not show yet, in ms. A schema may never answer. */
  checkMs: 500,
} as const;

/** `hurried`: pauses and the backlog's pace do not count. `last`: the page may end, so every edit that can leave does. */
export type Haste = 'calm' | 'hurried' | 'last';

/** The edits for one put. */
export interface DuePut<W extends Writer> {
  readonly writer: W;
  readonly key: string;
  readonly calls: Call[];
  /** In the backlog, this is the time of the call, so that the wait does not change how the put merges ([COLL-6]). */
  time: number;
}

/** Makes these puts, and gives them to the node for one commit. `isBulk`: they are part of an import, which single edits pass. */
type Send<W extends Writer> = (puts: readonly DuePut<W>[], isBulk: boolean) => void;

/** A key of one writer, while it has edits in bursts. */
interface Item<W extends Writer> {
  readonly writer: W;
  readonly key: string;
  /** The number of those edits. */
  edits: number;
  /** Those that show, in the order in which they have shown. */
  readonly shown: Call[];
  /** The last burst that must share a commit with other items. Later bursts cannot take its edits along. */
  lastShared?: Burst<W>;
  /** The bursts that wait for the item's unsaved put. */
  waiters?: Set<Burst<W>>;
}

class Burst<W extends Writer> {
  /** Its place among the calls of the store. */
  readonly number: number;
  /** Its edits that have not left. */
  readonly edits = new Map<Call, Item<W>>();
  /** How many of them do not show yet. */
  unshown = 0;
  /** Undefined while it takes further edits. */
  endedAt: number | undefined;
  isBacklog = false;
  /** Whether later deletes wait for it. */
  hasWrite = true;
  /** Set once it no longer waits for a pause. */
  isDue = false;
  /** The earlier bursts that it must not pass, and the later ones that wait for it. */
  earlier: Burst<W>[] = [];
  waiters: Set<Burst<W>> | undefined;

  constructor(number: number) {
    this.number = number;
  }
}

export class WriteOrder<W extends Writer> {
  readonly #send: Send<W>;
  readonly #pauses = new Pauses();
  #count = 0;
  readonly #items = new ByWriterAndKey<Item<W>>();
  readonly #burstOf = new Map<Call, Burst<W>>();
  /** The bursts that have not left, in call order. */
  readonly #bursts = new Set<Burst<W>>();
  /** The bursts of the code that runs now, and the keys in the last of them. */
  readonly #open: Burst<W>[] = [];
  readonly #openKeys = new Set<string>();
  /** The bursts that the next `take` checks. */
  readonly #toCheck = new Set<Burst<W>>();
  /** The puts of the next request. */
  readonly #leaving = new Map<Item<W>, DuePut<W>>();

  readonly #backlog: Burst<W>[] = [];
  /** The keys whose puts have left the backlog, and are not saved yet. */
  readonly #saving = new Set<string>();
  /** By time, the bursts that wait for a pause, and those that wait for a schema. */
  readonly #paused = new SortedQueue<Burst<W>>();
  readonly #unshown = new SortedQueue<Burst<W>>();
  /** The bursts up to this number wait for no pause. */
  #hurriedUpTo = 0;
  /** By number, the bursts that may have writes, and the deletes that wait for them. */
  readonly #writes = new SortedQueue<Burst<W>>();
  readonly #deletes = new SortedQueue<Burst<W>>();
  readonly #plainDeletes = new SortedQueue<() => void>();

  constructor(send: Send<W>) {
    this.#send = send;
  }

  /** Whether an edit has yet to leave. */
  get isWaiting(): boolean {
    return this.#bursts.size > 0;
  }

  /** For a call that is made now, and whose writes begin later. */
  nextNumber(): number {
    return ++this.#count;
  }

  /** A call with a `writer` is an edit, and joins the present burst. */
  begin(key: string, kind: CallKind, writer?: W, number = this.nextNumber()): Call {
    const call = new Call(number, key, kind, writer);
    if (writer) this.#join(call);
    return call;
  }

  /** An edit shows, and needs a put. If it is in no burst, it joins the present one. With `isPaced` false, it ends its item's pause. */
  show(call: Call, isPaced: boolean): void {
    const burst = this.#burstOf.get(call) ?? this.#join(call);
    call.stage = 'waiting';
    burst.edits.get(call)?.shown.push(call);
    if (--burst.unshown === 0) this.#toCheck.add(burst);
    if (!isPaced) this.#pauses.skip(call.key);
  }

  /** No call waits for this edit any longer: it has failed, needs no put, or waits for the network. It may still `show`. */
  withdraw(call: Call): void {
    const burst = this.#burstOf.get(call);
    const item = burst?.edits.get(call);
    if (burst === undefined || item === undefined) return;
    if (call.stage !== 'waiting') burst.unshown -= 1;
    else if (item.shown[0] === call) item.shown.shift();
    else item.shown.splice(item.shown.indexOf(call), 1);
    this.#burstOf.delete(call);
    burst.edits.delete(call);
    if (--item.edits === 0) this.#items.delete(item);
    this.#toCheck.add(burst);
  }

  /** The put of a key has left with a value of this length. Starts the key's pause. */
  sent(key: string, bytes: number, now: number): void {
    this.#pauses.begin(key, bytes, now);
  }

  /** The writer may no longer be busy with this key. */
  progressed(key: string, writer: W): void {
    const waiters = this.#items.get({ writer, key })?.waiters;
    if (!(waiters?.size || this.#saving.has(key)) || writer.isBusy(key, false)) return;
    this.#checkAgain(waiters);
    waiters?.clear();
    if (this.#saving.delete(key) && this.#backlog[0]) this.#toCheck.add(this.#backlog[0]);
  }

  // Plain deletes and reads

  /** Whether a write that was called before this number has yet to leave. */
  hasWriteBefore(number: number): boolean {
    return this.#firstWrite() < number;
  }

  /** `take` calls `send` when the writes before this number have left. They skip their pauses, since the caller sees no effect meanwhile. */
  afterWrites(number: number, send: () => void): void {
    this.#plainDeletes.add(number, send);
    this.#skipPauses();
  }

  /** The last edit of each item with this key or prefix, unless it waits for its own item's pause or unsaved put. */
  editsBeforeRead(key: string, isPrefix: boolean, now: number): Call[] {
    return this.#items
      .find(key, isPrefix)
      .filter((item) => this.#pauses.endOf(item.key, now) <= now && !isBusy(item))
      .flatMap(({ shown }) => shown.slice(-1));
  }

  // Leaving

  /** Stops waiting for the edits that have not shown within `checkMs`. Call it from a timer: a long task gives no schema the chance to answer. */
  expire(now: number): void {
    for (const burst of takeDue(this.#unshown, now, orderLimits.checkMs))
      for (const call of burst.edits.keys()) if (call.stage !== 'waiting') this.withdraw(call);
  }

  /**
   * Ends the present burst, and sends all that may leave. Call it a microtask after any change. `now`: wall time in ms. Returns when to call
   * `expire` and `take` again if nothing else happens, which is never before `now`.
   */
  take(now: number, haste: Haste = 'calm'): number {
    this.#endOpenBursts(now);
    if (haste !== 'calm') {
      this.#skipPauses();
      this.#checkAgain(this.#backlog.slice(0, 1));
    }
    if (haste === 'last') for (const burst of this.#bursts) this.#sendInPart(burst, now);
    this.#checkAgain(takeDue(this.#paused, now, pauseLimits.maxMs));
    for (const burst of this.#toCheck) {
      if (burst.isBacklog) this.#flush();
      this.#toCheck.delete(burst);
      if (this.#mayLeave(burst, now, haste)) this.#leave(burst, now);
      this.#checkAgain(this.#deletes.takeUpTo(this.#firstWrite()));
    }
    this.#flush();
    for (const send of this.#plainDeletes.takeUpTo(this.#firstWrite())) send();
    const pauseEnd = this.#paused.first((burst) => !this.#bursts.has(burst));
    const checkEnd = this.#unshown.first(({ unshown }) => unshown === 0);
    return Math.max(now, Math.min(pauseEnd, checkEnd));
  }

  /** Sends the key's writes from the backlog, before the writer takes in other versions. The put is then concurrent with those ([COLL-6]). */
  sendBeforeNews(key: string, writer: W, now: number): void {
    const item = this.#items.get({ writer, key });
    if (item === undefined || isBusy(item)) return;
    const end = item.shown.findIndex((call) => !this.#burstOf.get(call)?.isBacklog);
    const write = item.shown.slice(0, end === -1 ? undefined : end).findLast(isWrite);
    if (write === undefined) return;
    this.#addToRequest(write, item, now);
    this.#flush(true);
  }

  #join(call: Call): Burst<W> {
    const [writer, key] = [call.writer as W, call.key];
    let burst = this.#open.at(-1);
    if (burst === undefined || (this.#openKeys.size === orderLimits.putsAtOnce && !this.#openKeys.has(key))) {
      burst = new Burst(this.nextNumber());
      this.#open.push(burst);
      this.#openKeys.clear();
      this.#bursts.add(burst);
      this.#writes.add(burst.number, burst);
    }
    const item = this.#items.get(call) ?? this.#items.set(call, { writer, key, edits: 0, shown: [] });
    item.edits += 1;
    this.#openKeys.add(key);
    this.#burstOf.set(call, burst);
    burst.edits.set(call, item);
    burst.unshown += 1;
    return burst;
  }

  #endOpenBursts(now: number): void {
    const isBacklog = this.#open.length > 1;
    for (const burst of this.#open.splice(0)) {
      const items = new Set(burst.edits.values());
      for (const item of items) {
        if (item.lastShared) burst.earlier.push(item.lastShared);
        if (items.size > 1 && !isBacklog) item.lastShared = burst;
      }
      burst.endedAt = now;
      burst.isBacklog = isBacklog;
      burst.hasWrite = [...burst.edits.keys()].some(isWrite);
      if (isBacklog) this.#backlog.push(burst);
      if (burst.unshown > 0) this.#unshown.add(now + orderLimits.checkMs, burst);
      this.#toCheck.add(burst);
    }
  }

  /** Before it returns false, it makes sure that the burst is checked again when its obstacle changes. */
  #mayLeave(burst: Burst<W>, now: number, haste: Haste): boolean {
    if (!this.#bursts.has(burst) || burst.endedAt === undefined || burst.unshown > 0) return false;
    if (burst.isBacklog) {
      const isFull = haste === 'calm' && this.#saving.size >= orderLimits.putsAtOnce;
      if (isFull || burst !== this.#backlog[0]) return false;
    }
    const lastEdits = new Map(Array.from(burst.edits, ([call, item]) => [item, call]));
    const items = [...lastEdits.keys()];
    return !(
      this.#waitsForPause(burst, items, now) ||
      this.#waitsForEarlierBurst(burst) ||
      (![...lastEdits.values()].every(isWrite) && this.#waitsForWrites(burst)) ||
      waitsForUnsavedPut(burst, items)
    );
  }

  /** A burst pauses only while each of its items does, so a large item does not slow a small one. */
  #waitsForPause(burst: Burst<W>, items: readonly Item<W>[], now: number): boolean {
    if (burst.isDue || burst.number <= this.#hurriedUpTo || items.length === 0) return false;
    const end = Math.min(...items.map(({ key }) => this.#pauses.endOf(key, now)));
    burst.isDue = end <= now;
    if (!burst.isDue) this.#paused.add(end, burst);
    return !burst.isDue;
  }

  /** The earlier burst skips its pause, since this one has none. */
  #waitsForEarlierBurst(burst: Burst<W>): boolean {
    const earlier = burst.earlier.find((each) => this.#bursts.has(each));
    if (earlier === undefined) return false;
    if (!earlier.isDue) this.#toCheck.add(earlier);
    earlier.isDue = true;
    earlier.waiters ??= new Set();
    earlier.waiters.add(burst);
    return true;
  }

  /** For a burst that deletes an item. The writes skip their pauses, since this burst has none. */
  #waitsForWrites(burst: Burst<W>): boolean {
    if (!this.hasWriteBefore(burst.number)) return false;
    this.#deletes.add(burst.number, burst);
    this.#skipPauses();
    return true;
  }

  #leave(burst: Burst<W>, now: number): void {
    for (const [call, item] of burst.edits) this.#addToRequest(call, item, now);
    this.#bursts.delete(burst);
    this.#toCheck.delete(burst);
    this.#checkAgain(burst.waiters);
    burst.hasWrite = false;
    burst.earlier = [];
    burst.waiters = undefined;
    if (!burst.isBacklog) return;
    this.#backlog.shift();
    this.#checkAgain(this.#backlog.slice(0, 1));
    this.#flush(true);
  }

  /** The page may end, so a part of a burst is better than nothing. Only its deletes stay behind earlier writes. */
  #sendInPart(burst: Burst<W>, now: number): void {
    if (burst.isBacklog) this.#flush();
    let isAfterWrite = this.hasWriteBefore(burst.number);
    for (const [call, item] of burst.edits) {
      const canLeave = call.stage === 'waiting' && !item.writer.isBusy(item.key, true);
      if (canLeave && (isWrite(call) || !isAfterWrite)) this.#addToRequest(call, item, now);
      else isAfterWrite ||= isWrite(call);
    }
    if (burst.endedAt !== undefined) burst.hasWrite = [...burst.edits.keys()].some(isWrite);
    if (burst.isBacklog) this.#flush(true);
  }

  /**
   * The put takes along the item's earlier edits. In the backlog, it also takes the writes that follow there, so that a backlog of the same
   * items does not grow while the disk is slow. A later delete keeps its place.
   */
  #addToRequest(last: Call, item: Item<W>, now: number): void {
    const { writer, key, shown } = item;
    const put = this.#leaving.get(item) ?? { writer, key, calls: [], time: now };
    this.#leaving.set(item, put);
    const isInBacklog = this.#burstOf.get(last)?.isBacklog;
    for (let call = shown[0]; call !== undefined; call = shown[0]) {
      const { isBacklog, endedAt = now } = this.#burstOf.get(call) ?? {};
      if (last.stage !== 'waiting' && !(isInBacklog && isBacklog && isWrite(call))) return;
      this.withdraw(call);
      call.stage = 'left';
      put.calls.push(call);
      put.time = isBacklog ? endedAt : now;
    }
  }

  /** Deletes come last, since a request of too many bytes takes several commits. */
  #flush(isBacklog = false): void {
    if (this.#leaving.size === 0) return;
    const isDelete = ({ calls }: DuePut<W>): number => Number(calls.at(-1)?.kind === 'delete');
    const puts = [...this.#leaving.values()].sort((a, b) => isDelete(a) - isDelete(b));
    this.#leaving.clear();
    this.#send(puts, isBacklog || puts.length >= orderLimits.putsInBulk);
    if (isBacklog) for (const put of puts) if (isBusy(put)) this.#saving.add(put.key);
  }

  /** Ends the pauses of the bursts so far. */
  #skipPauses(): void {
    this.#hurriedUpTo = this.#count;
    this.#checkAgain(this.#paused.takeUpTo(Number.POSITIVE_INFINITY));
  }

  #checkAgain(bursts: Iterable<Burst<W>> = []): void {
    for (const burst of bursts) this.#toCheck.add(burst);
  }

  #firstWrite(): number {
    return this.#writes.first(({ hasWrite }) => !hasWrite);
  }
}

const isWrite = ({ kind }: Call): boolean => kind !== 'delete';

const isBusy = ({ writer, key }: { writer: Writer; key: string }): boolean => writer.isBusy(key, false);

function waitsForUnsavedPut<W extends Writer>(burst: Burst<W>, items: readonly Item<W>[]): boolean {
  const item = items.find(isBusy);
  if (item === undefined) return false;
  item.waiters ??= new Set();
  item.waiters.add(burst);
  return true;
}

/** No wait is longer than `maxMs`. If the first seems to be, the clock was set back, and all are over. */
const takeDue = <T>(queue: SortedQueue<T>, now: number, maxMs: number): T[] =>
  queue.takeUpTo(queue.first() > now + maxMs ? Number.POSITIVE_INFINITY : now);
