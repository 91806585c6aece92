/**
 * The cuts of this tab: the nodes that it does not talk to. Invariant: the page shows exactly the cuts that the store has.
 *
 * A cut drops this tab's frames in both directions, which is enough for every pair that includes this tab. To split the whole room,
 * every tab has to cut its own side. The command travels through the store itself, and each tab waits a moment before it follows, so
 * that the command has reached all tabs before the first link goes silent. A tab that joins a split room is on one of the sides, too.
 * Healing opens this tab's links at both ends, and the command that heals the other tabs goes through them.
 */
import type { NodeId, NodeView, Store } from '../../src/index.ts';
import {
  type CutCommand,
  commandKey,
  halve,
  isCutCommand,
  type SplitCommand,
  secondsLeft,
  sideOf,
  untilHealedS,
} from './network-partition.ts';
import { type Authority, leadMs, RoomCommands } from './room-commands.ts';

export interface CutState {
  /** The nodes that this tab does not talk to. */
  readonly cut: ReadonlySet<NodeId>;
  /** When the cut ends by itself, on the clock of `performance.now()`. */
  readonly endsAt: number | undefined;
  /** Whether a split begins in a moment. */
  readonly splitting: boolean;
  /** Whether the room was split before this tab joined. */
  readonly isLate: boolean;
}

/** An older command is ignored, however much the clocks of two devices differ. */
const staleS = 120;

/** The direction in which frames between this tab and a node are dropped. */
export type CutDirection = 'both' | 'send' | 'receive';

export class CutControl {
  readonly #store: Store<unknown>;
  readonly #changed: () => void;
  readonly #mayCommand: boolean;
  readonly #closing = new AbortController();
  readonly #commands: RoomCommands<CutCommand>;
  /** The direction of each cut that was made in this tab. */
  readonly #directions = new Map<NodeId, CutDirection>();
  /** The split that this tab is in, and the nodes that it has placed on a side. */
  #split: SplitCommand | undefined;
  #placed = new Set<NodeId>();
  #endsAt: number | undefined;
  #end: ReturnType<typeof setTimeout> | undefined;
  #lead: ReturnType<typeof setTimeout> | undefined;

  constructor(store: Store<unknown>, changed: () => void, authority?: Authority) {
    this.#mayCommand = authority?.mayCommand ?? true;
    this.#store = store;
    this.#changed = changed;
    store.addEventListener('membership', () => this.#place(), { signal: this.#closing.signal });
    this.#commands = new RoomCommands(store, commandKey, isCutCommand, this.#follow.bind(this), authority);
  }

  /** Whether a teacher has split the room, and this tab is a pupil's: then its links stay as they are. */
  get isHeld(): boolean {
    return !this.#mayCommand && (this.#split !== undefined || this.#lead !== undefined);
  }

  state({ self, links, members, crowd }: NodeView): CutState {
    const left = new Set(members.filter(({ status }) => status === 'left').map(({ id }) => id));
    const cut = new Set(links.filter(({ state, peer }) => state === 'cut' && !left.has(peer)).map(({ peer }) => peer));
    return {
      cut,
      endsAt: cut.size > 0 ? this.#endsAt : undefined,
      splitting: this.#lead !== undefined,
      isLate: this.#split !== undefined && !crowd && !this.#split.halves.flat().includes(self.id),
    };
  }

  /** Cuts this tab's link to a node, in one direction or both; undefined: restores it. */
  setCut(node: NodeId, direction: CutDirection | undefined): void {
    this.#directions.delete(node);
    if (direction === undefined) this.#store.faults.heal([node]);
    else {
      this.#directions.set(node, direction);
      this.#store.faults.cut([node], { direction });
    }
    this.#changed();
  }

  /** The direction in which a link is cut. */
  directionTo(node: NodeId): CutDirection {
    return this.#directions.get(node) ?? 'both';
  }

  /** Cuts this tab off from everybody. */
  isolate(): void {
    this.#store.faults.cut(others(this.#store.view()));
    this.#changed();
  }

  /**
   * Tells all tabs to stop talking to the other side: to these nodes, or to half of all. Rejects if the command could not be
   * stored.
   */
  split(seconds: number | undefined, apart?: readonly NodeId[]): Promise<void> {
    const view = this.#store.view();
    const all = [view.self.id, ...others(view)];
    const halves = apart
      ? ([all.filter((node) => !apart.includes(node)), apart] as const)
      : halve(keepersOf(view), all);
    return this.#commands.tell({
      type: 'split',
      halves,
      ...(apart && view.crowd && { restFirst: true }),
      ...(seconds ? { seconds } : {}),
    });
  }

  /** Heals the links of this tab, and the whole room if it is split. */
  heal(): void {
    if (this.isHeld) return;
    const isSplit = this.#split !== undefined;
    this.#heal();
    // A tab that misses the command heals when the split times out, or when its own user heals it.
    if (isSplit) this.#commands.tell({ type: 'heal' }).catch(() => undefined);
  }

  dispose(): void {
    this.#closing.abort();
    this.#commands.dispose();
    clearTimeout(this.#end);
    clearTimeout(this.#lead);
  }

  #heal(): void {
    this.#leaveSplit();
    this.#directions.clear();
    this.#store.faults.heal();
    this.#changed();
  }

  #leaveSplit(): void {
    clearTimeout(this.#lead);
    clearTimeout(this.#end);
    this.#lead = undefined;
    this.#endsAt = undefined;
    this.#split = undefined;
  }

  /** `wasThere`: the command is older than this page. */
  #follow(command: CutCommand, wasThere: boolean): void {
    if (command.type === 'heal') return wasThere ? undefined : this.#heal();
    const left = secondsLeft(command, Date.now());
    if (left <= (wasThere ? 0 : -staleS)) return;
    clearTimeout(this.#lead);
    // A tab that joins later may have missed the heal command. It waits a moment for that command, and limits the time of the split.
    // It has one for a pupil's tab, too, since the teacher may be gone.
    const seconds = wasThere ? left : (command.seconds ?? (this.#mayCommand ? undefined : untilHealedS));
    this.#lead = setTimeout(() => this.#begin(command, seconds), leadMs);
    this.#changed();
  }

  #begin(split: SplitCommand, seconds: number | undefined): void {
    this.#leaveSplit();
    this.#split = split;
    this.#placed = new Set();
    if (seconds !== undefined) {
      this.#endsAt = performance.now() + seconds * 1000;
      this.#end = setTimeout(() => this.#heal(), seconds * 1000);
    }
    this.#place();
    this.#changed();
  }

  /** Places nodes that are new to the split on their sides. */
  #place(): void {
    if (!this.#split) return;
    const { halves, restFirst } = this.#split;
    const side = (node: NodeId): number => (restFirst ? Number(halves[1].includes(node)) : sideOf(halves, node));
    const view = this.#store.view();
    const news = others(view).filter((node) => !this.#placed.has(node));
    if (news.length === 0) return;
    for (const node of news) this.#placed.add(node);
    const isNear = (node: NodeId): boolean => side(node) === side(view.self.id);
    this.#store.faults.heal(news.filter(isNear));
    this.#store.faults.cut(news.filter((node) => !isNear(node)));
  }
}

function others(view: NodeView): NodeId[] {
  const members = view.members.filter(({ status }) => status !== 'left').map(({ id }) => id);
  return [...new Set([...members, ...view.visitors])].filter((id) => id !== view.self.id);
}

/** The members that are present, also behind a cut. */
function keepersOf({ self, members, links, crowd, relayed = [] }: NodeView): NodeId[] {
  const linked = new Set(links.filter(({ state }) => state === 'open' || state === 'cut').map(({ peer }) => peer));
  for (const { peer } of relayed) linked.add(peer);
  for (const { id } of crowd?.members ?? []) linked.add(id);
  return members
    .filter(({ id, status }) => status !== 'left' && status !== 'out' && (id === self.id || linked.has(id)))
    .map(({ id }) => id);
}
