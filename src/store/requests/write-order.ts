/**
 * Numbers each write call of a store, and decides when it leaves for the node. It has no promises, timers or clock: writes.ts drives it
 * in a store, and the simulator drives it too. A call waits only for what it depends on.
 *
 *   plain put      ──────────────────────────────────────────────────────────────────► leaves
 *   update         ─► its turn ──────────────────────────────────────────────────────► leaves
 *   plain delete   ─► its turn, if it reads ─────────────────────────► earlier edits ─► leaves
 *   edit           ─► its turn ─► shows ─► its burst ─► its cohort ──► earlier edits, if it is a delete ─► leaves
 *                                                     └► the backlog ┘
 *
 * - A *line* has the calls of one writer for one key. They take turns, and its edits that are due share a put.
 * - A *burst* is the edits that were called with no `await` between them. It is due when all of them show.
 * - A *cohort* is the bursts that share a line. It leaves as one request, when one line has no pause, and none an unsaved put.
 * - The *backlog* has the lines of bursts that are too large for a cohort. They leave as the disk saves those before them.
 *
 * The invariants: no edit that shows waits for the network. No delete leaves before an earlier edit that shows.
 */

import { appended } from '../../core/basics/appended.ts';

/** Times are in ms. */
export const orderLimits = {
  /** After a put, an item pauses for as long as its bytes take at this rate. Edits that are made meanwhile share the next put. */
  itemBytesPerMs: 32,
  pauseMinMs: 32,
  pauseMaxMs: 500,
  /** The most items of a burst that share a commit, and the most puts of the backlog that are unsaved. */
  putsAtOnce: 256,
  /** [PAGE-1] If so many puts leave together, they share pages. */
  putsInBulk: 32,
  /** How long other calls wait for an edit that does not show yet. A schema may never answer. */
  checkMs: 500,
} as const;

/** A `value` needs nothing that is stored. A `change` needs its item. */
export type CallKind = 'value' | 'change' | 'delete';

/** A source of edits, which makes their puts only when they leave. */
export interface Writer {
  /** Whether the key's next put must wait for earlier ones. It must if `unsavedMax` of them are not on the disk yet. */
  isBusy(key: string, unsavedMax: number): boolean;
}

/** `hurried`: pauses and the backlog's pace do not count. `last`: the page may end, so whatever can leave does. */
export type Haste = 'calm' | 'hurried' | 'last';

/** Only `number`, `key`, `kind` and `initial` are for other files. */
export class Call {
  readonly number: number;
  readonly line: Line;
  kind: CallKind;
  stage: 'called' | 'shown' | 'due' | 'left' | 'ended' = 'called';
  /** Its place before deletes: its number, unless it has taken too long to show. */
  place: number;
  burst: Burst | undefined;
  start: (() => void) | undefined;
  /** The item that this edit creates first if there is none. A change may get it from a later value ([COLL-40]). */
  initial: object | undefined;
  /** The earlier changes that this value has passed. */
  passed: Call[] | undefined;

  constructor(number: number, kind: CallKind, line: Line) {
    this.number = number;
    this.place = number;
    this.kind = kind;
    this.line = line;
  }

  get key(): string {
    return this.line.key;
  }
}

class Line {
  readonly key: string;
  /** Undefined for plain calls. */
  readonly writer: Writer | undefined;
  /** The number of its calls that have not ended. */
  size = 0;
  /** The call that has its turn, and those behind it. */
  turn: Call | undefined;
  behind: Call[] | undefined;
  isStarting = false;
  /** Whether the call that has its turn waits for other nodes. */
  isAsking = false;
  /** The edits that have not left, in the order in which they have shown. The first `due` of them make the next put. */
  shown: Call[] = [];
  due = 0;
  cohort: Cohort | undefined;
  /** Set in the backlog. The put gets this time, so that the wait does not change how it merges ([COLL-6]). */
  dueAt: number | undefined;

  constructor(key: string, writer: Writer | undefined) {
    this.key = key;
    this.writer = writer;
  }

  /** The place of the delete, if the next put is one. */
  get deleteAt(): number | undefined {
    const last = this.due > 0 ? this.shown[this.due - 1] : undefined;
    return last?.kind === 'delete' ? last.place : undefined;
  }
}

interface Burst {
  readonly number: number;
  readonly calls: Call[];
  /** Its calls that do not show yet. */
  readonly awaited: Set<Call>;
  isLarge: boolean;
}

interface Cohort {
  readonly lines: Set<Line>;
  since: number;
}

/** The edits for one put. */
export interface DuePut<W> {
  readonly writer: W;
  readonly key: string;
  readonly calls: readonly Call[];
  readonly time: number;
}

/** Puts for one commit. Those in bulk share pages, and single puts pass them ([PAGE-1], [OVR-1]). */
export interface DueRequest<W> {
  readonly puts: readonly DuePut<W>[];
  readonly isBulk: boolean;
}

export interface Leaving<W> {
  /** In the order in which the node must get them. */
  readonly requests: readonly DueRequest<W>[];
  /** The plain deletes and the reads that follow these requests. */
  readonly followers: readonly (() => void)[];
  /** When to call `take` again, if nothing else happens. */
  readonly wakeAt: number;
}

const never = Number.POSITIVE_INFINITY;

export class WriteOrder<W extends Writer> {
  #count = 0;
  readonly #lines = new Map<string, Line[]>();
  /** The burst of the code that runs now, and the earlier ones that are not due. */
  #burst: Burst | undefined;
  readonly #bursts = new Set<Burst>();
  readonly #cohorts = new Set<Cohort>();
  readonly #backlog = { writes: new Set<Line>(), deletes: new Set<Line>() };
  /** The lines that have left the backlog, and may not be saved yet. */
  #saving: Line[] = [];
  /** The edits that deletes wait for, by their place. The backlog's deletes are not among them: a cohort's write may hold those up. */
  readonly #unsent = new Set<Call>();
  /** The edits that did not show by the end of their burst, each with the time until which others wait for it. */
  readonly #late = new Map<Call, number>();
  readonly #plainDeletes = new Map<Call, () => void>();
  readonly #reads = new Set<{ calls: Call[]; until: number; start: () => void }>();
  /** By key, the end of the pause after its last put. */
  readonly #pauses = new Map<string, number>();
  #lastSentAt = 0;

  /** Whether `take` has anything to decide. */
  get isWaiting(): boolean {
    const { writes, deletes } = this.#backlog;
    const edits = this.#bursts.size + this.#cohorts.size + writes.size + deletes.size + this.#late.size;
    return this.#burst !== undefined || edits + this.#plainDeletes.size + this.#reads.size > 0;
  }

  /** For a call that is made now, and whose writes begin later. */
  nextNumber(): number {
    return ++this.#count;
  }

  /** A call with a `writer` is an edit. */
  begin(key: string, kind: CallKind, writer?: W, number = this.nextNumber()): Call {
    const call = new Call(number, kind, this.#lineOf(key, writer));
    call.line.size += 1;
    if (writer === undefined) return call;
    this.#joinBurst(call).awaited.add(call);
    this.#unsent.add(call);
    return call;
  }

  /** The call has succeeded or failed. */
  end(call: Call): void {
    const { line, stage } = call;
    if (stage === 'ended') return;
    const at = stage === 'shown' || stage === 'due' ? line.shown.indexOf(call) : -1;
    if (at !== -1) line.shown.splice(at, 1);
    if (at !== -1 && at < line.due) line.due -= 1;
    if (at !== -1 && line.due === 0) this.#withdraw(line);
    if (stage === 'called' && line.behind?.includes(call)) line.behind.splice(line.behind.indexOf(call), 1);
    this.#plainDeletes.delete(call);
    this.#leave(call);
    call.stage = 'ended';
    line.size -= 1;
    if (line.size === 0) this.#forget(line);
  }

  hasPlainCall(key: string): boolean {
    return this.#lines.get(key)?.some(({ writer }) => writer === undefined) ?? false;
  }

  // Turns

  /** Calls `start` when the earlier calls of the line have had their turns. An edit's turn ends when it shows, a plain call's when it ends. */
  inTurn(call: Call, start: () => void): void {
    const { line } = call;
    call.start = start;
    if (line.turn === undefined && !line.behind?.length) {
      line.turn = call;
      return start();
    }
    line.behind ??= [];
    line.behind.push(call);
    if (line.isAsking && line.turn) this.ask(line.turn);
  }

  /**
   * A change lacks its item, and wants to ask other nodes. A later value must not wait for that, so it passes the change, now or when it is
   * called. The change then starts again behind it, unless it is replaced. A value with `initial` lends that to the change instead, which starts
   * again at once. Returns whether the change may ask.
   */
  ask(call: Call): boolean {
    const { line } = call;
    const value = line.behind?.find(({ kind }) => kind === 'value');
    line.isAsking = value === undefined;
    if (value === undefined) return true;
    if (value.initial && line.behind?.find(({ kind }) => kind !== 'change') === value) {
      call.initial = value.initial;
      call.start?.();
      return false;
    }
    value.passed ??= [];
    value.passed.push(call);
    this.#endTurn(call);
    return false;
  }

  /** The other nodes have answered. Returns false if the change no longer waits for that. */
  answered(call: Call): boolean {
    const isAsking = call.line.turn === call && call.line.isAsking;
    if (isAsking) call.line.isAsking = false;
    return isAsking;
  }

  /** The value takes the place of the changes that it has passed. Returns them: they get no turn and no put. */
  replace(value: Call): readonly Call[] {
    const { passed = [] } = value;
    value.passed = undefined;
    for (const call of passed) this.#leave(call);
    return passed;
  }

  /** An edit shows, and needs a put. With `isPaced` false, that put waits for no pause. */
  show(call: Call, isPaced: boolean): void {
    const { line, stage } = call;
    if (!isPaced) this.#pauses.delete(line.key);
    this.#late.delete(call);
    if (call.burst) call.burst.awaited.delete(call);
    else this.#joinBurst(call);
    if (!this.#unsent.has(call)) call.place = this.nextNumber();
    this.#unsent.add(call);
    call.stage = 'shown';
    call.start = undefined;
    line.shown = appended(line.shown, call);
    if (stage === 'called') this.#endTurn(call);
  }

  /** An edit needs no put of its own. */
  skip(call: Call): void {
    this.#leave(call);
  }

  #leave(call: Call): void {
    call.stage = 'left';
    this.#unsent.delete(call);
    this.#late.delete(call);
    leaveBurst(call);
    this.#endTurn(call);
  }

  #endTurn(call: Call): void {
    const { line, passed } = call;
    if (line.turn !== call) return;
    line.turn = undefined;
    line.isAsking = false;
    call.passed = undefined;
    if (passed) line.behind = [...passed, ...(line.behind ?? [])];
    // Most turns end within `start`. A loop keeps the stack flat.
    if (line.isStarting) return;
    line.isStarting = true;
    while (line.turn === undefined && line.behind?.length) startNext(line);
    line.isStarting = false;
  }

  // Plain deletes and reads

  /** Whether an earlier edit has yet to leave. */
  isEarly(plainDelete: Call): boolean {
    return this.#firstUnsent() < plainDelete.place;
  }

  /** `send` is among the followers once the delete is not early. Meanwhile, the edits before it skip their pauses. */
  afterEdits(plainDelete: Call, send: () => void): void {
    this.#plainDeletes.set(plainDelete, send);
  }

  /**
   * A read of a key, or of all keys with a prefix, follows their calls that wait for other keys. Returns false if there are none.
   * Otherwise `start` is among the followers when they have left, or after `checkMs`.
   */
  beforeRead(key: string, isPrefix: boolean, now: number, start: () => void): boolean {
    if (!this.isWaiting) return false;
    const isRead = (other: string): boolean => (isPrefix ? other.startsWith(key) : other === key);
    const lines = isPrefix ? [...this.#lines.values()].flat() : (this.#lines.get(key) ?? []);
    const calls = lines
      .filter((line) => isRead(line.key) && this.#pauseEnd(line, now) <= now && !isBusy(line, 1))
      .flatMap(({ shown }) => shown.slice(-1))
      .concat([...this.#plainDeletes.keys()].filter((call) => isRead(call.key)));
    if (calls.length > 0) this.#reads.add({ calls, until: now + orderLimits.checkMs, start });
    return calls.length > 0;
  }

  // Leaving

  /** Stops waiting for what has taken `checkMs`. Call it from a timer: a long task gives no schema the chance to answer. */
  expire(now: number): void {
    for (const [call, until] of this.#late) {
      if (!isOver(until, now)) break;
      this.#late.delete(call);
      this.#unsent.delete(call);
      leaveBurst(call);
    }
    for (const read of this.#reads) if (isOver(read.until, now)) read.calls = [];
  }

  /** Ends the present burst, and returns what leaves now. Call it a microtask after any change. `now`: wall time in ms. */
  take(now: number, haste: Haste = 'calm'): Leaving<W> {
    this.#endBurst(now);
    for (const burst of this.#bursts) this.#makeDue(burst, now, haste);
    if (Math.abs(now - this.#lastSentAt) >= orderLimits.pauseMaxMs) this.#pauses.clear();
    const requests = this.#requests(now, haste);
    const followers = this.#duePlainDeletes();
    const isHeldUp = (call: Call): boolean => call.stage === 'due' || this.#plainDeletes.has(call);
    if (haste === 'calm' && [...this.#reads].some(({ calls }) => calls.some(isHeldUp))) {
      requests.push(...this.#requests(now, 'hurried'));
      followers.push(...this.#duePlainDeletes());
    }
    for (const read of this.#reads) {
      if (read.calls.some((call) => call.stage === 'shown' || isHeldUp(call))) continue;
      this.#reads.delete(read);
      followers.push(read.start);
    }
    return { requests, followers, wakeAt: this.#wakeAt(now) };
  }

  /** The put of a key has left with a value of this length. Starts the key's pause. */
  sent(key: string, bytes: number, now: number): void {
    const { itemBytesPerMs, pauseMinMs, pauseMaxMs } = orderLimits;
    this.#pauses.set(key, now + Math.min(Math.max(pauseMinMs, bytes / itemBytesPerMs), pauseMaxMs));
    this.#lastSentAt = now;
  }

  /** The backlog's put of a key, if it has one that can leave. A put that was due before other versions came is concurrent with them. */
  takeFromBacklog(key: string, writer: W, now: number): DuePut<W> | undefined {
    const line = this.#lines.get(key)?.find((each) => each.writer === writer);
    if (line?.dueAt === undefined || isBusy(line, 1)) return undefined;
    return (line.deleteAt ?? 0) < this.#firstUnsent() ? this.#putOf(line, now) : undefined;
  }

  #joinBurst(call: Call): Burst {
    this.#burst ??= { number: this.#count, calls: [], awaited: new Set(), isLarge: false };
    this.#burst.calls.push(call);
    call.burst = this.#burst;
    return this.#burst;
  }

  #endBurst(now: number): void {
    const burst = this.#burst;
    if (burst === undefined) return;
    this.#burst = undefined;
    this.#bursts.add(burst);
    for (const call of burst.awaited) this.#late.set(call, now + orderLimits.checkMs);
    const lines = new Set<Line>();
    burst.isLarge = burst.calls.some(({ line }) => lines.add(line).size > orderLimits.putsAtOnce);
  }

  /** A burst waits for its schemas, and for the earlier bursts of its lines. It leaves behind the edits that wait for other nodes. */
  #makeDue(burst: Burst, now: number, haste: Haste): void {
    if (haste !== 'last') for (const { line } of burst.awaited) if (!line.isAsking) return;
    const calls = burst.calls.filter((call) => call.burst === burst && call.stage === 'shown');
    if (calls.some(({ line }) => (line.shown[line.due]?.burst?.number ?? never) < burst.number)) return;
    for (const call of burst.awaited) leaveBurst(call);
    this.#bursts.delete(burst);
    const cohort: Cohort = { lines: new Set(), since: now };
    for (const call of calls) {
      const { line } = call;
      while (call.stage === 'shown') makeNextDue(line);
      if (!burst.isLarge) this.#addToCohort(line, cohort);
      else if (line.cohort === undefined) this.#addToBacklog(call, now);
    }
    if (cohort.lines.size > 0) this.#cohorts.add(cohort);
  }

  #addToBacklog(call: Call, now: number): void {
    const { line, kind } = call;
    if (kind === 'delete') this.#unsent.delete(call);
    const { writes, deletes } = this.#backlog;
    if (line.dueAt !== undefined) this.#withdraw(line);
    (line.deleteAt === undefined ? writes : deletes).add(line);
    line.dueAt = now;
  }

  /** A later edit passes the backlog, with the earlier edits of its item. */
  #addToCohort(line: Line, cohort: Cohort): void {
    const earlier = line.cohort;
    if (earlier === cohort) return;
    if (earlier) this.#cohorts.delete(earlier);
    else this.#withdraw(line);
    cohort.since = Math.min(cohort.since, earlier?.since ?? never);
    for (const each of earlier?.lines ?? [line]) {
      each.cohort = cohort;
      cohort.lines.add(each);
    }
  }

  #withdraw(line: Line): void {
    const { cohort, dueAt } = line;
    if (dueAt !== undefined && !this.#backlog.writes.delete(line)) this.#backlog.deletes.delete(line);
    if (cohort?.lines.delete(line) && cohort.lines.size === 0) this.#cohorts.delete(cohort);
    line.cohort = undefined;
    line.dueAt = undefined;
  }

  /** The deletes of each request follow the writes of the earlier ones. */
  #requests(now: number, haste: Haste): DueRequest<W>[] {
    const { writes, deletes } = this.#backlog;
    this.#saving = writes.size + deletes.size === 0 ? [] : this.#saving.filter((line) => isBusy(line, 1));
    const isPaced = haste === 'calm' && !this.#isAwaited(now);
    const requests = [deletes, writes].flatMap((lines) => this.#fromBacklog(lines, now, haste, isPaced));
    const puts = this.#fromCohorts(now, haste, isPaced);
    if (puts.length > 0) requests.push({ puts, isBulk: puts.length >= orderLimits.putsInBulk });
    return requests.concat(this.#fromBacklog(deletes, now, haste, isPaced));
  }

  /** A pause only saves puts. It must not hold up a caller that sees no effect meanwhile, nor a cohort for long. */
  #isAwaited(now: number): boolean {
    return (
      this.#plainDeletes.size + this.#reads.size > 0 || [...this.#cohorts].some((cohort) => isOverdue(cohort, now))
    );
  }

  #fromBacklog(lines: Set<Line>, now: number, haste: Haste, isPaced: boolean): DueRequest<W>[] {
    if (lines.size === 0) return [];
    const firstUnsent = lines === this.#backlog.deletes ? this.#firstUnsent() : never;
    const requests: { puts: DuePut<W>[]; isBulk: true }[] = [];
    for (const line of lines) {
      const isFull = haste === 'calm' && this.#saving.length >= orderLimits.putsAtOnce;
      if (isFull || (line.deleteAt ?? 0) > firstUnsent) break;
      if (isBusy(line, haste === 'last' ? never : 1) || (isPaced && this.#pauseEnd(line, now) > now)) continue;
      if ((requests.at(-1)?.puts.length ?? never) >= orderLimits.putsAtOnce) requests.push({ puts: [], isBulk: true });
      requests.at(-1)?.puts.push(this.#putOf(line, now));
      this.#saving.push(line);
    }
    return requests;
  }

  /** Cohorts whose deletes wait for each other's writes leave together. */
  #fromCohorts(now: number, haste: Haste, isPaced: boolean): DuePut<W>[] {
    let free = [...this.#cohorts].flatMap((cohort) => {
      const lines = [...cohort.lines];
      if (haste === 'last') return lines.filter((line) => !isBusy(line, never)).map((line) => [line]);
      // On a slow disk, lines with unsaved puts may keep joining a cohort.
      const unsavedMax = lines.length > 1 && isOverdue(cohort, now) ? 2 : 1;
      const isPaused = isPaced && lines.every((line) => this.#pauseEnd(line, now) > now);
      return isPaused || lines.some((line) => isBusy(line, unsavedMax)) ? [] : [lines];
    });
    for (let count = never; free.length < count && free.some((lines) => lines.some(isDelete));) {
      count = free.length;
      const leaving = new Set(free.flat());
      const [ofAll, ofLocal] = [this.#firstUnsent(leaving), this.#firstUnsent(leaving, true)];
      free = free.filter((lines) => {
        const firstUnsent = lines.every(isDelete) ? ofAll : ofLocal;
        return lines.every(({ deleteAt = 0 }) => deleteAt < firstUnsent);
      });
    }
    const lines = free.flat();
    return [...lines.filter((line) => !isDelete(line)), ...lines.filter(isDelete)].map((line) =>
      this.#putOf(line, now),
    );
  }

  #putOf(line: Line, now: number): DuePut<W> {
    const { key, writer, dueAt = now } = line;
    const calls = line.shown.splice(0, line.due);
    line.due = 0;
    this.#withdraw(line);
    for (const call of calls) this.#leave(call);
    return { writer: writer as W, key, calls, time: dueAt };
  }

  #duePlainDeletes(): (() => void)[] {
    const firstUnsent = this.#plainDeletes.size > 0 ? this.#firstUnsent() : 0;
    const due = [...this.#plainDeletes].filter(([{ place }]) => place <= firstUnsent);
    for (const [call] of due) this.#plainDeletes.delete(call);
    return due.map(([, send]) => send);
  }

  /**
   * The place of the oldest edit that a delete must wait for. If many items move from A to B and on to C, the write of B gets no put, since
   * its delete has replaced it. The delete of A then waits for the write of C. `isLocal`: leaves out the edits that wait for other nodes.
   */
  #firstUnsent(leaving?: ReadonlySet<Line>, isLocal = false): number {
    let [firstReplaced, reach] = [never, 0];
    for (const { line, place, stage } of this.#unsent) {
      if (stage === 'due' ? leaving?.has(line) : stage === 'called' && isLocal && line.isAsking) continue;
      if (place > reach) firstReplaced = never;
      const replacedAt = stage === 'due' && line.cohort === undefined ? line.deleteAt : undefined;
      firstReplaced = Math.min(firstReplaced, place);
      if (replacedAt === undefined) return firstReplaced;
      reach = Math.max(reach, replacedAt);
    }
    return never;
  }

  /** If the clock was set back, the pause is over. */
  #pauseEnd({ key }: Line, now: number): number {
    const end = this.#pauses.get(key) ?? 0;
    return end > now + orderLimits.pauseMaxMs ? 0 : end;
  }

  #wakeAt(now: number): number {
    const [firstLate = never] = this.#late.values();
    const [firstRead] = this.#reads;
    let wakeAt = Math.min(firstLate, firstRead?.until ?? never);
    const note = (time: number): void => {
      if (time > now) wakeAt = Math.min(wakeAt, time);
    };
    for (const { lines, since } of this.#cohorts) {
      for (const line of lines) note(this.#pauseEnd(line, now));
      if (lines.size > 1) note(since + orderLimits.checkMs);
    }
    // With a full backlog, the next put that is saved causes a `take`.
    if (this.#saving.length < orderLimits.putsAtOnce)
      for (const lines of Object.values(this.#backlog)) for (const line of lines) note(this.#pauseEnd(line, now));
    return wakeAt;
  }

  #lineOf(key: string, writer: W | undefined): Line {
    const lines = this.#lines.get(key);
    const known = lines?.find((line) => line.writer === writer);
    if (known) return known;
    const line = new Line(key, writer);
    this.#lines.set(key, lines ? [...lines, line] : [line]);
    return line;
  }

  #forget(line: Line): void {
    const lines = this.#lines.get(line.key) ?? [];
    if (lines.length > 1) lines.splice(lines.indexOf(line), 1);
    else this.#lines.delete(line.key);
  }
}

const isBusy = ({ writer, key }: Line, unsavedMax: number): boolean => writer?.isBusy(key, unsavedMax) ?? false;

const isDelete = ({ deleteAt }: Line): boolean => deleteAt !== undefined;

/** Also true if the clock was set back. */
const isOver = (until: number, now: number): boolean => now >= until || now < until - orderLimits.checkMs;

const isOverdue = ({ lines, since }: Cohort, now: number): boolean =>
  lines.size > 1 && isOver(since + orderLimits.checkMs, now);

function startNext(line: Line): void {
  line.turn = line.behind?.shift();
  line.turn?.start?.();
}

function makeNextDue(line: Line): void {
  const call = line.shown[line.due++];
  if (call === undefined) throw new Error('an edit that shows is in its line');
  call.stage = 'due';
  leaveBurst(call);
}

function leaveBurst(call: Call): void {
  call.burst?.awaited.delete(call);
  call.burst = undefined;
}
