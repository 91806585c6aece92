/**
 * The cuts of this tab: the nodes that it does not talk to. Invariant: the page shows exactly the cuts that the store has.
 *
 * A cut drops this tab's frames in both directions, which is enough for every pair that includes this tab. To split the whole room,
 * every tab has to cut its own side. The command travels through the store itself, and each tab waits a moment before it follows, so
 * that the command has reached all tabs before the first link goes silent. A tab that joins a split room is on the first side, unless it chooses one.
 * Healing opens this tab's links at both ends, and the command that heals the other tabs goes through them.
 */
import type { CutRule } from '../../src/api/fault-port.ts';
import type { NodeId, NodeView, Store } from '../../src/index.ts';
import { faultPortOf } from '../../src/store/internals.ts';
import {
  areApart,
  type CutCommand,
  commandKey,
  halvesToKeep,
  halvesWith,
  isCutCommand,
  nextHalves,
  type SplitCommand,
  secondsLeft,
  untilHealedS,
} from './network-partition.ts';
import { others, rollCall } from './roll-call.ts';
import { type Authority, leadMs, newestOf, RoomCommands } from './room-commands.ts';
import type { SplitNote } from './split-note.ts';

export interface CutState {
  /** The nodes that this tab does not talk to. */
  readonly cut: ReadonlySet<NodeId>;
  /** When the cut ends by itself, on the clock of `performance.now()`. */
  readonly endsAt: number | undefined;
  /** Whether a split begins in a moment. */
  readonly splitting: boolean;
  /** Whether the room was split before this tab joined. */
  readonly isLate: boolean;
  /** The command that this tab follows; undefined if it has cut its links by itself. */
  readonly split?: SplitCommand | undefined;
  /** Undefined for cuts of single links. */
  readonly beginning?: CutBeginning | undefined;
  /** Whether only the teacher can end the cut. */
  readonly isHeld?: boolean;
}

/** The room when a cut began. */
interface CutBeginning {
  /** The nodes on the other side. */
  readonly far: readonly NodeId[];
  /** The members whose tabs were not open. */
  readonly absent: readonly NodeId[] | undefined;
  /** Whether every open tab was known by name. */
  readonly isComplete: boolean | undefined;
}

/** The cuts of any store, as its view alone shows them. */
export function linkCuts({ links, members, visitors }: NodeView): CutState {
  const left = new Set(
    members.filter(({ id, status }) => status === 'left' && !visitors.includes(id)).map(({ id }) => id),
  );
  const cut = new Set(links.filter(({ state, peer }) => state === 'cut' && !left.has(peer)).map(({ peer }) => peer));
  return { cut, endsAt: undefined, splitting: false, isLate: false };
}

/** An older command is ignored, however much the clocks of two devices differ. */
const staleS = 120;
/** In ms. A tab that hears an older command has been stalled, and the other tabs have begun without it. */
const overdueMs = 3 * leadMs;
/** In ms. */
const renewNoteMs = 60_000;

/** The direction in which frames between this tab and a node are dropped. */
export type CutDirection = 'both' | 'send' | 'receive';

export class CutControl {
  readonly #store: Store<unknown>;
  readonly #changed: () => void;
  readonly #authority: Authority | undefined;
  readonly #present: () => Iterable<NodeId>;
  readonly #closing = new AbortController();
  readonly #commands: RoomCommands<CutCommand>;
  /** The direction of each cut that was made in this tab. */
  readonly #directions = new Map<NodeId, CutDirection>();
  /** The split that this tab is in, and the nodes that it has placed on a side. */
  #split: SplitCommand | undefined;
  #placed = new Set<NodeId>();
  /** Set while this tab has cut itself off from everybody. */
  #isolation: CutBeginning | undefined;
  /** Whether this tab also cuts off the tabs that join later. */
  #isIsolated = false;
  /** The nodes whose links were healed or set one by one since the cut began. */
  readonly #exempt = new Set<NodeId>();
  readonly #rule: CutRule = {
    cuts: (self, { id }) =>
      !this.#exempt.has(id) && (this.#isIsolated || (this.#split !== undefined && areApart(this.#split, self, id))),
    healed: (node) => void this.#exempt.add(node),
    isolates: () => this.#isIsolated,
  };
  readonly #note: SplitNote | undefined;
  /** The newest command that this tab has heard, from the store or from the note. */
  #heard: CutCommand | undefined;
  #renewal: ReturnType<typeof setInterval> | undefined;
  #endsAt: number | undefined;
  #end: ReturnType<typeof setTimeout> | undefined;
  #lead: ReturnType<typeof setTimeout> | undefined;

  /** `present`: the tabs that presence shows. In a crowd, this tab has no link to most of them. */
  constructor(
    store: Store<unknown>,
    changed: () => void,
    authority?: Authority,
    present: () => Iterable<NodeId> = () => [],
    note?: SplitNote,
  ) {
    this.#note = note;
    this.#authority = authority;
    this.#present = present;
    this.#store = store;
    this.#changed = changed;
    store.addEventListener('membership', () => this.#place(), { signal: this.#closing.signal });
    this.#commands = new RoomCommands(store, commandKey, isCutCommand, this.#follow.bind(this), authority);
    if (note === undefined) return;
    note.listen(() => this.#followNote(false), this.#closing.signal);
    this.#followNote(true);
    faultPortOf(store).unfollow(note);
  }

  /** Whether a teacher has split the room, and this tab is a pupil's: then its links stay as they are. */
  get isHeld(): boolean {
    return this.#authority?.mayCommand === false && (this.#split !== undefined || this.#lead !== undefined);
  }

  state(view: NodeView): CutState {
    const { cut } = linkCuts(view);
    const split = this.#split;
    return {
      cut,
      endsAt: cut.size > 0 ? this.#endsAt : undefined,
      splitting: this.#lead !== undefined,
      isLate: split !== undefined && isLateFor(split, view),
      split,
      beginning: split ? beginningOf(split, view.self.id) : this.#isolation,
      isHeld: this.isHeld,
    };
  }

  /** Cuts this tab's link to a node, in one direction or both; undefined: restores it. */
  setCut(node: NodeId, direction: CutDirection | undefined): void {
    this.#directions.delete(node);
    this.#isolation = undefined;
    this.#exempt.add(node);
    if (direction === undefined) this.#store.faults.heal([node]);
    else {
      this.#directions.set(node, direction);
      this.#store.faults.cut([node], { direction });
    }
    this.#enforce();
    this.#changed();
  }

  /** The direction in which a link is cut. */
  directionTo(node: NodeId): CutDirection {
    return this.#directions.get(node) ?? 'both';
  }

  /** Cuts this tab off from everybody. */
  isolate(): void {
    const view = this.#store.view();
    const { all, absent, isComplete } = rollCall(view, this.#present());
    // During a cut, this tab knows less of the room than it did before.
    if (linkCuts(view).cut.size === 0)
      this.#isolation = { far: all.filter((node) => node !== view.self.id), absent, isComplete };
    this.#store.faults.cut(others(view));
    this.#isIsolated = true;
    this.#exempt.clear();
    this.#enforce();
    this.#changed();
  }

  /**
   * Tells all tabs to stop talking to the other side: to these nodes, or to half of all, as in the last split. Rejects if the command
   * could not be stored.
   */
  split(seconds: number | undefined, apart?: readonly NodeId[]): Promise<void> {
    const view = this.#store.view();
    const { all, keepers, absent, isComplete } = rollCall(view, this.#present());
    const owners = this.#store.explain(commandKey).walk.flatMap(({ node, role }) => (role === 'primary' ? node : []));
    const halves = apart
      ? ([all.filter((node) => !apart.includes(node)), apart] as const)
      : nextHalves({ keepers, all, absent }, owners, halvesToKeep(this.#heard));
    return this.#commands.tell({
      type: 'split',
      halves,
      absent,
      isComplete,
      // Only the unnamed visitors of a crowd need both sides.
      ...((apart || isComplete) && { restFirst: true }),
      ...(apart && { isChosen: true }),
      ...(seconds ? { seconds } : {}),
    });
  }

  /** Heals the links of this tab, and the whole room if it is split. */
  heal(): void {
    if (this.isHeld) return;
    const split = this.#split;
    this.#heal();
    if (!split) return;
    const halves = halvesToKeep(split) && halvesWith(split, rollCall(this.#store.view(), this.#present()).all);
    // A tab that misses the command heals when the split times out, or when its own user heals it.
    this.#commands.tell({ type: 'heal', ...(halves && { halves }) }).catch(() => undefined);
  }

  /** The cuts stay, since a closing store still sends. */
  dispose(): void {
    this.#closing.abort();
    this.#commands.dispose();
    this.#clearTimers();
  }

  /** For a store that goes on after `dispose`: it cuts off no further tab. */
  release(): void {
    faultPortOf(this.#store).unfollow(this.#rule);
  }

  #enforce(): void {
    faultPortOf(this.#store).follow(this.#rule);
  }

  #heal(): void {
    if (this.#split) this.#note?.write({ command: this.#split, endsAt: 0 });
    this.#leaveSplit();
    this.#directions.clear();
    this.#isolation = undefined;
    this.#store.faults.heal();
    this.release();
    this.#changed();
  }

  #clearTimers(): void {
    clearTimeout(this.#lead);
    clearTimeout(this.#end);
    clearInterval(this.#renewal);
  }

  #leaveSplit(): void {
    this.#clearTimers();
    this.#lead = undefined;
    this.#endsAt = undefined;
    this.#split = undefined;
    this.#isIsolated = false;
    this.#exempt.clear();
  }

  #isNews(command: CutCommand): boolean {
    return command.id !== this.#heard?.id && newestOf([command, this.#heard], isCutCommand) === command;
  }

  /** `wasThere`: the command is older than this page. */
  #follow(command: CutCommand, wasThere: boolean): void {
    if (!this.#isNews(command)) return;
    this.#heard = command;
    if (command.type === 'heal') return wasThere && !this.#split ? undefined : this.#heal();
    const left = secondsLeft(command, Date.now());
    if (left <= (wasThere ? 0 : -staleS)) return;
    clearTimeout(this.#lead);
    // A tab that joins later may have missed the heal command. It waits a moment for that command, and limits the time of the split.
    // All tabs of a teacher's room have that limit, since the teacher may be gone.
    const seconds = wasThere ? left : (command.seconds ?? (this.#authority ? untilHealedS : undefined));
    if (!wasThere && Date.now() - command.at > overdueMs) return this.#begin(command, seconds);
    this.#lead = setTimeout(() => this.#begin(command, seconds), leadMs);
    this.#changed();
  }

  /** Begins or ends the split that a tab of this profile has begun or ended. */
  #followNote(isOpening: boolean): void {
    const { command, endsAt } = this.#note?.read() ?? {};
    if (command === undefined || this.#isIsolated) return;
    const isNews = this.#isNews(command);
    if (!isNews && command.id !== this.#heard?.id) return;
    this.#heard = command;
    const seconds = endsAt === undefined ? undefined : (endsAt - Date.now()) / 1000;
    if (seconds !== undefined && seconds <= 0) {
      if (this.#split || this.#lead !== undefined) this.#heal();
    } else if (isNews || this.#lead !== undefined) {
      this.#begin(command, seconds, isOpening ? this.#note?.healedPeers : []);
    }
  }

  #begin(split: SplitCommand, seconds: number | undefined, healed: Iterable<NodeId> = []): void {
    this.#leaveSplit();
    this.#split = split;
    this.#placed = new Set();
    for (const node of healed) this.#exempt.add(node);
    if (seconds !== undefined) {
      this.#endsAt = performance.now() + seconds * 1000;
      // If only this tab has a limit, it tells the others: it links both sides from then on.
      const isOwnLimit = split.seconds === undefined && !this.#authority;
      this.#end = setTimeout(() => (isOwnLimit ? this.heal() : this.#heal()), seconds * 1000);
    }
    const noted = { command: split, endsAt: seconds && Date.now() + seconds * 1000 };
    this.#note?.write(noted);
    this.#renewal = this.#note && setInterval(() => this.#note?.write(noted), renewNoteMs);
    this.#enforce();
    this.#place();
    this.#changed();
  }

  /** Ends earlier cuts within this side. The rule cuts members and links; this also names visitors behind a relay, for the view. */
  #place(): void {
    // The other tabs may have healed all links of an isolated tab.
    if (this.#isIsolated && linkCuts(this.#store.view()).cut.size === 0) this.#isIsolated = false;
    const split = this.#split;
    if (!split) return;
    const view = this.#store.view();
    const news = others(view).filter((node) => !this.#placed.has(node) && !this.#exempt.has(node));
    if (news.length === 0) return;
    for (const node of news) this.#placed.add(node);
    const isFar = (node: NodeId): boolean => this.#rule.cuts(view.self.id, { id: node });
    this.#store.faults.heal(news.filter((node) => !isFar(node)));
    this.#store.faults.cut(news.filter(isFar));
  }
}

function beginningOf(split: SplitCommand, self: NodeId): CutBeginning {
  const far = split.halves.flat().filter((node) => areApart(split, self, node));
  return { far, absent: split.absent, isComplete: split.isComplete };
}

/** A command that does not name all visitors of a crowd says nothing about when one of them came. */
function isLateFor({ halves, absent = [], isComplete }: SplitCommand, { self, crowd }: NodeView): boolean {
  if (halves.flat().includes(self.id)) return absent.includes(self.id);
  return isComplete ?? !crowd;
}
