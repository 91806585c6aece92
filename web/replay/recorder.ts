/**
 * Records the last network partition of this tab, from the store's trace and the versions of the cart. Invariant: it has only what this
 * tab has seen. A tab that has not seen the cut begin does not say what the cart was before, or how long the cut has lasted.
 *
 * It listens to the store itself, because a hidden page takes no views while the user shops in another tab.
 */
import { type AddWinsMap, addWinsMap, type NodeId, type Store } from '../../src/index.ts';
import { editorsOf, includes, withAdditions } from '../shop/added-by.ts';
import type { CutState } from '../state/cut-control.ts';
import { sideIn, untilHealedS } from '../state/network-partition.ts';
import type { Cut, NodeSet, RoomModel } from '../state/room-model.ts';
import { isInTwo } from '../state/room-scene.ts';
import { isReached } from '../state/room-tabs.ts';
import type { Names } from '../words/animals.ts';
import { most, type SplitRecording } from './recording.ts';
import { type LoggedStep, linesOf, recordingOf, type Shelf, type SplitLog, storedLog, storeLog } from './split-log.ts';

const { addWins, emptyMap, isAddWinsMap, merge } = addWinsMap;

/** After the cut, the other side's changes arrive within this time. */
const meetingMs = 30_000;
/** Steps that are kept free for the end of the split. */
const lastSteps = 2;

export interface RecordedRoom {
  readonly store: Store<unknown>;
  /** The key of the cart. */
  readonly key: string;
  /** The node to which this tab's edits are credited. Among helpers, it is not the node of `store`. */
  readonly editor: NodeId;
  /** The room at this moment. */
  readonly cuts: () => CutState;
  readonly model: (cuts: CutState) => RoomModel;
  /** Keeps the log over a reload. Simulated tabs end with the page, so their room has none. */
  readonly shelf: Shelf | undefined;
}

export class SplitRecorder {
  readonly #room: RecordedRoom;
  readonly #changed: () => void;
  readonly #closing = new AbortController();
  readonly #openedAt = Date.now();
  #tracing = new AbortController();
  #meeting: ReturnType<typeof setTimeout> | undefined;
  #log: SplitLog | undefined;
  /** Whether the log is of an earlier page, and this page does not know yet whether its cut still lasts. */
  #isReturning = false;
  /** Whether this page has seen the room without a cut. */
  #wasWhole = false;
  /** The latest versions of the cart, and their merge; undefined until the cart has been read. */
  #versions: readonly AddWinsMap[] = [];
  #cart: AddWinsMap | undefined;
  #messages = new Map<string, [NodeId, NodeId]>();

  constructor(room: RecordedRoom, changed: () => void) {
    this.#room = room;
    this.#changed = changed;
    this.#restore();
    room.store.addEventListener('membership', () => this.look(), { signal: this.#closing.signal });
    this.look();
    // The shop reports a cart that cannot be read.
    this.#watch().catch(() => undefined);
  }

  /** Undefined until a split has ended in which the cart was changed. */
  recording(names: Names): SplitRecording | undefined {
    return this.#log && recordingOf(this.#log, names);
  }

  get isDuringCut(): boolean {
    return this.#log?.phase === 'cut';
  }

  /** Notes a cut, a heal and new tabs. During a cut, call it now and then: the store has no event for news of presence or commands. */
  look(): void {
    const cuts = this.#room.cuts();
    const log = this.#log;
    // Most of the time there is no cut, and no need of a model.
    const model = cuts.cut.size > 0 || this.#isReturning ? this.#room.model(cuts) : undefined;
    if (model?.cut && isInTwo(model)) this.#cut(model, model.cut, cuts);
    else if (log?.phase === 'cut' && (!model || !this.#isReturning || hasEnded(log, model))) this.#heal(log);
    this.#wasWhole = !model || !isInTwo(model);
  }

  /** Takes the shop's cart with the clicks that are being saved. The store may have them only after the heal. */
  noteSaving(cart: AddWinsMap): void {
    if (this.isDuringCut) this.look();
    const log = this.#log;
    if (log?.phase !== 'cut' || this.#isReturning || includes(log.cart, cart)) return;
    log.cart = merge(log.cart, cart);
    this.#note(log, { kind: 'changed' });
  }

  dispose(): void {
    this.#closing.abort();
    this.#tracing.abort();
    clearTimeout(this.#meeting);
  }

  #restore(): void {
    const { store, key, shelf } = this.#room;
    const log = shelf && storedLog(shelf);
    const { id, actor } = store.view().self;
    // A duplicated tab has a copy of the storage, and another node.
    if (!log || log.self !== id || log.key !== key || log.actor === actor) return;
    const age = Date.now() - log.since - (log.steps.at(-1)?.ms ?? 0);
    if (age > 1000 * untilHealedS) return;
    this.#log = log;
    this.#isReturning = log.phase === 'cut';
    if (log.phase === 'meeting') this.#endMeetingIn(log, meetingMs - age);
    if (log.phase !== 'over') this.#trace();
  }

  #cut(model: RoomModel, cut: Cut, cuts: CutState): void {
    const last = this.#log;
    // A cut of this tab's own ends with its page.
    const goesOn = last?.phase === 'cut' && last.command === cuts.split?.id && !(this.#isReturning && !cuts.split);
    const log = goesOn ? last : this.#begin(model, cuts);
    const before = JSON.stringify([log.tabs, log.unlisted]);
    enrol(log, cut, cuts, goesOn);
    if (this.#isReturning) this.#takeVersions(log, true);
    this.#isReturning = false;
    if (JSON.stringify([log.tabs, log.unlisted]) !== before) this.#save(log);
  }

  #begin({ you, view }: RoomModel, { split, isLate }: CutState): SplitLog {
    // A page that opens during a split follows its command a moment later, so it also sees the room without a cut at first.
    const isFromStart =
      this.#wasWhole && this.#cart !== undefined && !isLate && this.#openedAt <= (split?.at ?? Date.now());
    const log: SplitLog = {
      self: you.id,
      key: this.#room.key,
      actor: view.self.actor,
      command: split?.id,
      phase: 'cut',
      since: Date.now(),
      tabs: [],
      unlisted: [
        { count: 0, isExact: true },
        { count: 0, isExact: true },
      ],
      owners: [...view.ring.owners],
      steps: [],
      cart: this.#cart ?? emptyMap(),
    };
    this.#log = log;
    this.#isReturning = false;
    clearTimeout(this.#meeting);
    this.#trace();
    for (const kind of isFromStart ? (['together', 'cut'] as const) : (['joined'] as const)) this.#note(log, { kind });
    return log;
  }

  #heal(log: SplitLog): void {
    const isUnseen = this.#isReturning;
    this.#isReturning = false;
    log.phase = 'meeting';
    // The cut has dropped these, but the next step would show them with the network whole.
    for (const [way, [, to]] of this.#messages)
      if (log.tabs.some(({ id, isFar }) => id === to && isFar)) this.#messages.delete(way);
    this.#note(log, { kind: 'healed', ...(isUnseen && { isUnseen }) });
    this.#endMeetingIn(log, meetingMs);
    if (isUnseen) this.#takeVersions(log, true);
  }

  #endMeetingIn(log: SplitLog, ms: number): void {
    if (ms <= 0) this.#end(log);
    else this.#meeting = setTimeout(() => this.#end(log), ms);
  }

  #end(log: SplitLog): void {
    log.phase = 'over';
    this.#tracing.abort();
    this.#save(log);
  }

  #trace(): void {
    this.#tracing.abort();
    this.#tracing = new AbortController();
    this.#messages.clear();
    // Without the trace, the replay only lacks its messages.
    this.#follow(this.#tracing.signal).catch(() => undefined);
  }

  async #follow(signal: AbortSignal): Promise<void> {
    for await (const { key, name, from, to } of this.#room.store.trace({ signal })) {
      if (key !== this.#room.key || !carriesCart.has(name) || from === to) continue;
      this.#messages.set(`${from} ${to}`, [from, to]);
      // The watch may report the merge before the trace reports the message that brought it.
      const last = this.#log?.steps.at(-1);
      if (last?.kind === 'merged' && !last.messages.some((ends) => ends[0] === from && ends[1] === to))
        last.messages.push([from, to]);
    }
  }

  async #watch(): Promise<void> {
    const { store, key } = this.#room;
    for await (const { values } of store.watch(key, { signal: this.#closing.signal })) {
      // The other side's changes may arrive before the event that tells of the heal.
      if (this.isDuringCut) this.look();
      const last = this.#cart;
      const isFirst = last === undefined;
      this.#versions = values.filter(isAddWinsMap);
      this.#cart = addWins(this.#versions);
      const log = this.#log;
      if (!log || this.#isReturning) continue;
      const [first, second] = log.steps;
      // The first reading of a new log is the cart that this tab has found, and no change.
      if (isFirst && first && !second && first.lines.length === 0 && log.since >= this.#openedAt) {
        log.cart = this.#cart;
        first.lines = linesOf(log.cart);
        this.#save(log);
      } else if (last && !includes(this.#cart, last)) this.#replace(log, this.#cart);
      else this.#takeVersions(log, isFirst);
    }
  }

  /** Notes what the cart has beyond the last step. `isUnseen`: that may have come while the page was reloading. */
  #takeVersions(log: SplitLog, isUnseen: boolean): void {
    const ours = log.cart;
    const news = this.#versions.filter((cart) => !includes(ours, cart));
    if (news.length === 0 || log.phase === 'over') return;
    log.cart = news.reduce(merge, ours);
    const step = isUnseen ? { isUnseen } : {};
    if (log.phase === 'cut') this.#note(log, { ...step, kind: 'changed' });
    else this.#meet(log, ours, news, step);
  }

  /** The cart was replaced, as by a restore. After the heal, that is no part of the split. */
  #replace(log: SplitLog, cart: AddWinsMap): void {
    if (log.phase === 'meeting') this.#end(log);
    if (log.phase !== 'cut') return;
    log.cart = cart;
    this.#note(log, { kind: 'changed' });
  }

  /** `before`: the cart without the news. They may be from this side too: its other tabs may have been saving at the heal. */
  #meet(log: SplitLog, before: AddWinsMap, news: readonly AddWinsMap[], step: Pick<LoggedStep, 'isUnseen'>): void {
    const { tabs, steps, theirs } = log;
    // An edit after the split is no part of it, and neither is any later one.
    if (log.ours && includes(addWins(news), before)) {
      this.#end(log);
      return;
    }
    const isNear = (node: NodeId): boolean =>
      node === this.#room.editor || tabs.some(({ id, isFar }) => id === node && !isFar);
    const isOurs = (cart: AddWinsMap): boolean => {
      const editors = editorsOf(cart, [before]);
      return editors.length > 0 && editors.every(isNear);
    };
    const far = news.filter((cart) => !isOurs(cart));
    const ours = news.filter(isOurs).reduce(merge, log.ours ?? before);
    const arrived = addWins(far);
    log.ours = withAdditions(ours, arrived, isNear);
    if (far.length === 0 && steps.at(-1)?.kind !== 'merged') return void this.#save(log);
    // The other side's changes may arrive in parts, from several of its tabs.
    if (steps.at(-1)?.kind === 'merged') steps.pop();
    // A cart that includes ours may have been merged on the way, unless this side is known to have changed nothing.
    const isApart = !includes(arrived, before) || steps.every(({ kind }) => kind !== 'changed' && kind !== 'joined');
    if (far.length > 0)
      log.theirs = isApart && includes(ours, log.ours) ? merge(theirs ?? arrived, arrived) : undefined;
    const lines = linesOf(log.ours);
    const isLate = JSON.stringify(lines) !== JSON.stringify(steps.at(-1)?.lines);
    const sides = { ...(log.theirs && { theirs: linesOf(log.theirs) }), ...(isLate && { ours: lines }) };
    this.#note(log, { ...step, kind: 'merged', ...sides });
  }

  /** If a split has too many changes, the last one stands for all that do not fit. */
  #note(log: SplitLog, step: Pick<LoggedStep, 'kind' | 'ours' | 'theirs' | 'isUnseen'>): void {
    const { steps, since, cart } = log;
    if (step.kind === 'changed' && steps.length >= most.steps - lastSteps) steps.pop();
    // The wall clock outlasts a reload, but it may be set back.
    const ms = Math.max(steps.at(-1)?.ms ?? 0, Math.round(Date.now() - since));
    steps.push({ ...step, ms, lines: linesOf(cart), messages: [...this.#messages.values()] });
    this.#messages.clear();
    this.#save(log);
  }

  #save(log: SplitLog): void {
    const { store, shelf } = this.#room;
    log.actor = store.view().self.actor;
    if (shelf) storeLog(shelf, log);
    this.#changed();
  }
}

const carriesCart: ReadonlySet<string> = new Set(['store', 'changed']);

/** Whether the cut of an earlier page has ended. A split has ended only once a tab of its other side answers. */
function hasEnded({ command, tabs }: SplitLog, model: RoomModel): boolean {
  if (command === undefined) return true;
  const answering = model.tabs.filter(isReached).map(({ id }) => id);
  return !model.isSplitting && tabs.some(({ id, isFar }) => isFar && answering.includes(id));
}

/** Adds the tabs that the log lacks. `isLater`: the log has begun before this look. */
function enrol(log: SplitLog, { here, there }: Cut, { split }: CutState, isLater: boolean): void {
  for (const { id, role, side } of [...here.tabs, ...there.tabs]) {
    if (log.tabs.some((tab) => tab.id === id)) continue;
    const isFar = split ? sideIn(split, id) !== sideIn(split, log.self) : side === 'there';
    const wasThere = split?.halves.flat().includes(id) && !split.absent?.includes(id);
    log.tabs.push({ id, role, isFar, since: isLater && !wasThere ? log.steps.length : 0 });
  }
  const unnamed = ({ count, tabs }: NodeSet): number => count - tabs.filter(({ role }) => role !== 'kept').length;
  log.unlisted = [
    { count: unnamed(here), isExact: here.isExact },
    { count: unnamed(there), isExact: there.isExact },
  ];
}
