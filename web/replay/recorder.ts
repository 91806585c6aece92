/**
 * Records the last network partition of this tab, from the store's trace and the versions of the cart. Invariant: it has only what this tab has
 * seen. It listens to the store itself, because the page takes no views while the user shops in another tab.
 */
import { type AddWinsMap, addWinsMap, type NodeId, type Store } from '../../src/index.ts';
import type { Names } from '../animals.ts';
import { editorsOf } from '../shop/merge-view.ts';
import { isPresent } from '../state/reachability.ts';
import { most, type RecordedStep, type SplitRecording } from './recording.ts';

const { addWins, emptyMap, entries, isAddWinsMap, merge } = addWinsMap;

/** After the cut, the other side's changes arrive within this time. */
const meetingMs = 30_000;
/** Steps that are kept free for the end of the split. */
const lastSteps = 2;

type Step = Omit<RecordedStep, 'messages'> & { readonly messages: readonly (readonly [NodeId, NodeId])[] };

interface Split {
  readonly since: number;
  readonly tabs: readonly NodeId[];
  readonly owners: readonly NodeId[];
  readonly far: Set<NodeId>;
  readonly steps: Step[];
  /** The other side's cart, as far as it has arrived. */
  theirs?: AddWinsMap | undefined;
  /** Aborts when nothing more is recorded. */
  readonly over: AbortController;
}

export class SplitRecorder {
  readonly #store: Store<unknown>;
  readonly #key: string;
  readonly #changed: () => void;
  readonly #closing = new AbortController();
  #cart: AddWinsMap = emptyMap();
  #split: Split | undefined;
  #isCut = false;
  #messages = new Map<string, readonly [NodeId, NodeId]>();

  constructor(store: Store<unknown>, key: string, changed: () => void) {
    this.#store = store;
    this.#key = key;
    this.#changed = changed;
    store.addEventListener('membership', this.#look, { signal: this.#closing.signal });
    // The shop reports a cart that cannot be read.
    this.#watch().catch(() => undefined);
  }

  /** Undefined until a split has ended in which the cart was changed. */
  recording(names: Names): SplitRecording | undefined {
    if (!this.#split || this.#isCut) return undefined;
    const { far, owners, steps } = this.#split;
    if (!steps.some(({ kind }) => kind === 'changed' || kind === 'merged')) return undefined;
    const tabs = shown(this.#split);
    const placeOf = (node: NodeId): number => (tabs.includes(node) ? tabs.indexOf(node) : most.tabs);
    return {
      tabs: tabs.map(names).map(({ id, name, code, slot }) => ({ name, code, slot, isFar: far.has(id) })),
      owners: owners.map(placeOf),
      steps: steps.map((step) => ({
        ...step,
        messages: step.messages
          .filter((ends) => ends.every((node) => tabs.includes(node)))
          .slice(0, most.messages)
          .map(([from, to]) => [placeOf(from), placeOf(to)]),
      })),
    };
  }

  dispose(): void {
    this.#closing.abort();
    this.#split?.over.abort();
  }

  readonly #look = (): void => {
    const { self, links, members, visitors, ring } = this.#store.view();
    const tabs = [...new Set([self.id, ...members.filter(isPresent).map(({ id }) => id), ...visitors])];
    const cut = links.filter(({ state }) => state === 'cut').map(({ peer }) => peer);
    const wasCut = this.#isCut;
    this.#isCut = cut.length > 0;
    if (this.#isCut && !wasCut && tabs.length > 1) this.#begin(tabs, ring.owners);
    for (const node of cut) this.#split?.far.add(node);
    if (this.#isCut || !wasCut || !this.#split) return;
    this.#note('healed');
    const { over } = this.#split;
    setTimeout(() => over.abort(), meetingMs);
  };

  #begin(tabs: readonly NodeId[], owners: readonly NodeId[]): void {
    this.#split?.over.abort();
    this.#split = {
      since: performance.now(),
      tabs,
      owners,
      far: new Set(),
      steps: [],
      over: new AbortController(),
    };
    this.#messages.clear();
    this.#note('together');
    this.#note('cut');
    void this.#trace(this.#split.over.signal);
  }

  async #trace(signal: AbortSignal): Promise<void> {
    for await (const { key, name, from, to } of this.#store.trace({ signal })) {
      if (key !== this.#key || !carriesCart.has(name) || from === to) continue;
      this.#messages.set(`${from} ${to}`, [from, to]);
      // The watch may report the merge before the trace reports the message that brought it.
      const steps = this.#split?.steps ?? [];
      const last = steps.at(-1);
      if (last?.kind === 'merged' && !last.messages.some((ends) => ends[0] === from && ends[1] === to))
        steps[steps.length - 1] = { ...last, messages: [...last.messages, [from, to]] };
    }
  }

  async #watch(): Promise<void> {
    for await (const { values } of this.#store.watch(this.#key, { signal: this.#closing.signal })) {
      // The other side's changes may arrive before the event that tells of the heal.
      if (this.#isCut) this.#look();
      const before = this.#cart;
      const news = values.filter(isAddWinsMap).filter((cart) => !includes(before, cart));
      this.#cart = news.reduce(merge, before);
      if (news.length === 0) continue;
      if (this.#isCut) this.#note('changed');
      else this.#meet(before, addWins(news));
    }
  }

  #meet(ours: AddWinsMap, arrived: AddWinsMap): void {
    if (!this.#split || this.#split.over.signal.aborted) return;
    const { far, steps, over, theirs } = this.#split;
    const isApart = !includes(arrived, ours);
    const hasMerged = steps.at(-1)?.kind === 'merged';
    const editors = editorsOf(arrived, [ours]);
    const isOurs = editors.length > 0 && editors.every((node) => !far.has(node));
    // An edit after the split is no part of it, and neither is any later one.
    if (!isApart && (hasMerged || isOurs)) return over.abort();
    // The other side's changes may arrive in parts, from several of its tabs.
    if (hasMerged) steps.pop();
    const isTheirs = isApart || steps.every(({ kind }) => kind !== 'changed');
    this.#split.theirs = isTheirs ? merge(theirs ?? arrived, arrived) : undefined;
    this.#note('merged', this.#split.theirs);
  }

  /** If a split has too many changes, the last one stands for all that do not fit. */
  #note(kind: Step['kind'], theirs?: AddWinsMap): void {
    if (!this.#split || this.#split.over.signal.aborted) return;
    const { steps, since } = this.#split;
    if (kind === 'changed' && steps.length >= most.steps - lastSteps) steps.pop();
    const ms = Math.round(performance.now() - since);
    const messages = [...this.#messages.values()];
    steps.push({ kind, ms, lines: linesOf(this.#cart), messages, ...(theirs && { theirs: linesOf(theirs) }) });
    this.#messages.clear();
    this.#changed();
  }
}

const carriesCart: ReadonlySet<string> = new Set(['store', 'changed']);

const includes = (cart: AddWinsMap, other: AddWinsMap): boolean =>
  JSON.stringify(merge(cart, other)) === JSON.stringify(cart);

const linesOf = (cart: AddWinsMap): Step['lines'] =>
  entries(cart)
    .slice(0, most.lines)
    .map(({ item, quantity }) => ({ item: item.slice(0, most.letters), quantity }));

/** Lists this tab's side first. In a large room, it lists as many tabs of each side as fit. */
function shown({ tabs, far }: Split): NodeId[] {
  const here = tabs.filter((node) => !far.has(node));
  const there = tabs.filter((node) => far.has(node));
  return [...here.slice(0, Math.max(most.tabs / 2, most.tabs - there.length)), ...there].slice(0, most.tabs);
}
