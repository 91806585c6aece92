/**
 * One cart of the store, as this tab edits it. An edit is painted at once (shown-cart.ts). Each save joins the store's versions with the
 * shown cart. Saves run one at a time; edits made meanwhile go with the next one.
 *
 * Siblings are written back as one version. All tabs that show the cart hear of siblings at about the same time, and two that wrote at
 * once would make siblings again. So the tabs that show the shop take turns, in the order of their ids, and the write of the first one
 * leaves the others nothing to do. Any edit writes back, too.
 */

import type { KeyValues } from '../../src/bindings/watched-key.ts';
import {
  type AddWinsMap,
  addWinsMap,
  createEditor,
  DecodeError,
  type NodeId,
  type NodeView,
  type Receipt,
  type ReplicaState,
  type Store,
} from '../../src/index.ts';
import { isExtra } from '../state/extra-copy.ts';
import { crowdSize } from '../state/reachability.ts';
import { outlastSlowDisk } from '../state/slow-disk.ts';
import { Absences, hasSilentMember } from './absences.ts';
import { addersOf, includes, quantityOf, undoTag } from './added-by.ts';
import { Meeting, type Split } from './meeting.ts';
import { linesOf, type MergeView, mergeView } from './merge-view.ts';
import { type AskedReplica, everywhere, type Saved } from './receipt-chips.ts';
import { type Change, ShownCart } from './shown-cart.ts';

const { add, emptyMap, entries, isAddWinsMap, merge, remove, setQuantity } = addWinsMap;

export type Save =
  | { readonly state: 'none' }
  | { readonly state: 'sending' }
  | ({ readonly state: 'saved' } & Saved)
  /** `maybe`: the write may have been applied nevertheless. */
  | { readonly state: 'failed'; readonly error: unknown; readonly maybe: boolean };

export interface CartState {
  readonly lines: readonly Line[];
  /** The nodes that have added each item. */
  readonly adders: ReadonlyMap<string, readonly NodeId[]>;
  /** Whether the store has answered yet. */
  readonly read: boolean;
  /** Whether a version of the cart was found, or enough of its owners have said that there is none. */
  readonly isKnown: boolean;
  /** Whether the page still waits to know the cart. It gives up soon after an answer under quorum, since the owners may stay away. */
  readonly isAsking: boolean;
  readonly save: Save;
  /** How many edits may not have reached all owners of the cart. */
  readonly waiting: number;
  /** The last merge since the last cut began. */
  readonly merged: MergeView | undefined;
  /** Whether the page explains that merge. It does so by itself after tabs were apart, until this tab edits the cart. */
  readonly showsMerge: boolean;
  /** The present cut of this tab, or the last one until this tab edits the cart again. */
  readonly cut: CartCut | undefined;
  /** How many versions under this key are not carts; they are left out. */
  readonly foreign: number;
  /** The line that was removed last, until it is back. */
  readonly removed: Line | undefined;
  /** The last changes by other tabs: present quantities, 0 if the item is gone. */
  readonly heard: readonly Line[];
  /** Whether the last change of the cart was no edit, but a restore, a delete or the choice of one version. */
  readonly isReplaced: boolean;
}

interface CartCut {
  /** The cart that both sides had when the cut began; undefined if this tab was not there to see it. */
  readonly before: AddWinsMap | undefined;
  readonly isOver: boolean;
  /** Set once this tab has edited the cart during the cut. */
  readonly isEdited?: true;
  /** Set once the replicas were seen to agree with this tab after the cut. */
  readonly isSynced?: true;
}

export interface Line {
  readonly item: string;
  readonly quantity: number;
}

/** The largest quantity of an item. Two tabs that add at once may exceed it. */
export const mostOfOne = 999;

/** When the first tab writes back, and how much later each further tab does. The gap is longer than a write takes to spread. */
const writeBackMs = { first: 600, each: 500 };
const inspectMs = { first: 800, again: 3000 };
/** Once all tabs can be reached again, versions that were written apart are known everywhere within this time. */
const meetingMs = 30_000;
/** A tab that has just opened reaches the owners of the cart within this time. */
const askingMs = 10_000;

export class CartSession {
  state: CartState = {
    lines: [],
    adders: new Map(),
    read: false,
    isKnown: false,
    isAsking: true,
    save: { state: 'none' },
    waiting: 0,
    merged: undefined,
    showsMerge: false,
    cut: undefined,
    foreign: 0,
    removed: undefined,
    heard: [],
    isReplaced: false,
  };
  readonly key: string;
  /** Whether the user has edited the cart in this session. A merge is saved too, but is no edit. */
  isEdited = false;
  readonly #store: Store<unknown>;
  readonly #changed: () => void;
  readonly #closing = new AbortController();
  /** Makes a name for the next edit, which no other session of any tab uses. */
  readonly #tag: () => string;
  readonly #undoTag: () => string;
  readonly #split: () => Split | undefined;
  readonly #meeting = new Meeting();
  readonly #absences = new Absences();
  readonly #shown = new ShownCart();
  /** The shown cart at the last save. */
  #written: AddWinsMap = emptyMap();
  #unsaved = 0;
  #siblings = 0;
  #heard: unknown;
  /** Until when, on the clock of `performance.now()`, versions may come from tabs that were out of reach. */
  #apartUntil = 0;
  #isInView = true;
  #saving = false;
  #isComparing = false;
  #writeBack: ReturnType<typeof setTimeout> | undefined;
  #inspection: ReturnType<typeof setTimeout> | undefined;
  #asking: ReturnType<typeof setTimeout> | undefined;

  /** `editor`: the node that the edits are credited to. `split`: the sides of the room, while it is split. */
  constructor(
    store: Store<unknown>,
    cart: string,
    changed: () => void,
    editor = store.view().self.id,
    split: () => Split | undefined = () => undefined,
  ) {
    this.key = cartKey(cart);
    this.#store = store;
    this.#changed = changed;
    this.#tag = createEditor(editor);
    this.#undoTag = createEditor(editor);
    this.#split = split;
    this.#absences.note(store.view());
    if (cutPeers(store.view()).length > 0) {
      this.state = { ...this.state, cut: { before: undefined, isOver: false } };
      this.#meeting.part({ isCut: true, split: split() });
      this.#apartUntil = Number.POSITIVE_INFINITY;
    }
    store.addEventListener('membership', this.#notice);
    document.addEventListener('visibilitychange', this.#resume);
  }

  /** The store's cart with this tab's unsaved edits. */
  get cart(): AddWinsMap {
    return this.#shown.cart;
  }

  /** Whether the page shows the shop. If not, it leaves siblings as they are, so that the inspector can show them. */
  set isInView(isInView: boolean) {
    this.#isInView = isInView;
    this.#planWriteBack();
  }

  /** Adds, or takes away if negative. Changes that other tabs make meanwhile count as well. Never exceeds the largest quantity. */
  add(item: string, quantity = 1): void {
    const moreIn = (cart: AddWinsMap): number => Math.min(quantity, Math.max(0, mostOfOne - quantityOf(cart, item)));
    if (moreIn(this.cart) === 0) return;
    const tag = this.#tag();
    this.#edit((cart) => (moreIn(cart) === 0 ? cart : add(cart, item, moreIn(cart), tag)));
  }

  /** Sets a typed quantity in place of the one that this tab shows. */
  setQuantity(item: string, quantity: number): void {
    if (quantity <= 0) this.remove(item);
    else this.#type({ item, quantity }, this.#tag());
  }

  remove(item: string): void {
    const removed = this.state.lines.find((line) => line.item === item);
    this.#edit((cart) => remove(cart, item));
    this.#set({ removed });
  }

  undoRemove(): void {
    const { removed } = this.state;
    // If two tabs undo the removal, the quantity must not double.
    if (removed) this.#type(removed, undoTag(this.#undoTag()));
  }

  retry(): void {
    void this.#save();
  }

  showMerge(showsMerge: boolean): void {
    this.#set({ showsMerge });
  }

  /** After a cut, asks the replicas whether they agree with this tab. Call it with each view. */
  async compare(): Promise<void> {
    const { cut } = this.state;
    if (!cut?.isOver || cut.isSynced || this.#isComparing || hasSilentMember(this.#store.view())) return;
    this.#isComparing = true;
    const states = await this.#store.inspect(this.key, { values: true }).catch(() => undefined);
    this.#isComparing = false;
    if (this.state.cut !== cut || !states?.every((state) => agrees(state, this.cart))) return;
    // If no tab has shopped during the cut, the cut explains no later merge.
    if (cut.before && includes(cut.before, this.cart)) this.#apartUntil = 0;
    this.#set({ cut: { ...cut, isSynced: true } });
  }

  dispose(): void {
    this.#closing.abort();
    this.#store.removeEventListener('membership', this.#notice);
    document.removeEventListener('visibilitychange', this.#resume);
    clearTimeout(this.#writeBack);
    clearTimeout(this.#inspection);
    clearTimeout(this.#asking);
  }

  #type({ item, quantity }: Line, tag: string): void {
    this.#edit((cart) => setQuantity(cart, item, quantity, tag));
  }

  #edit(change: Change): void {
    this.isEdited = true;
    this.#shown.click(change);
    const { cart } = this;
    this.#meeting.had(cart);
    this.#unsaved += 1;
    const cut = this.state.cut?.isOver === false ? ({ ...this.state.cut, isEdited: true } as const) : undefined;
    this.#set({ lines: entries(cart), adders: addersOf(cart), heard: [], isReplaced: false, cut, showsMerge: false });
    void this.#save();
  }

  /** Takes the store's versions of the cart, which may be the same as before. */
  hear({ state, values, error, quorum }: KeyValues<unknown>): void {
    const news = error ?? values;
    const isKnown = this.state.isKnown || values.length > 0 || error instanceof DecodeError || quorum === 'met';
    if (state === 'loading' || (news === this.#heard && isKnown === this.state.isKnown)) return;
    this.#heard = news;
    if (state === 'failed' && !(error instanceof DecodeError)) return this.#set({ save: failure(error) });
    // At least one version could not be decoded.
    const unreadable = state === 'failed' ? 1 : 0;
    const carts = values.filter(isAddWinsMap);
    this.#siblings = values.length;
    const isReplaced = this.#shown.isReplacedBy(carts);
    const merged = isReplaced ? undefined : this.#mergeOf(carts);
    this.#shown.read(carts, quorum === 'under' && !isReplaced);
    if (isReplaced) this.#meeting.forget();
    this.#meeting.had(this.cart);
    const lines = entries(this.cart);
    const heard = this.state.read ? changedLines(this.state.lines, lines) : [];
    this.#set({
      lines,
      adders: addersOf(this.cart),
      ...(heard.length > 0 ? { heard, isReplaced: false } : {}),
      read: true,
      isKnown,
      isAsking: this.state.isAsking && !isKnown,
      foreign: values.length - carts.length + unreadable,
      ...(isReplaced ? this.#afterReplacement() : merged),
    });
    if (this.state.isAsking) this.#asking ??= setTimeout(() => this.#set({ isAsking: false }), askingMs);
    this.#resume();
  }

  /** The last merge, and the receipt of a change that is gone, say nothing about the cart that has replaced them. */
  #afterReplacement(): Partial<CartState> {
    const isGone = this.state.save.state === 'saved' && !includes(this.cart, this.#written);
    const receipt = isGone && ({ save: { state: 'none' }, waiting: 0 } as const);
    return { isReplaced: true, heard: [], removed: undefined, merged: undefined, showsMerge: false, ...receipt };
  }

  readonly #resume = (): void => {
    this.#planWriteBack();
    this.#inspectSoon();
  };

  /** Undefined if the versions bring no merge that is news. Clicks at the same time do not replace the explanation that the user is reading. */
  #mergeOf(carts: readonly AddWinsMap[]): Pick<CartState, 'merged' | 'showsMerge'> | undefined {
    if (performance.now() >= this.#apartUntil) this.#meeting.part(undefined);
    const split = this.#split();
    if (split && this.state.cut?.isOver === false) this.#meeting.learn(split);
    const met = this.#meeting.hear(this.cart, carts, this.#isSealed(carts, split));
    const merged = met && (met.apart || !this.state.showsMerge) ? mergeView(met) : undefined;
    return merged && { merged, showsMerge: merged.apart };
  }

  /** Whether no version can have come from the other side yet. */
  #isSealed(carts: readonly AddWinsMap[], split: Split | undefined): boolean {
    const crosses = ({ peer, state }: NodeView['links'][number]) =>
      state === 'open' && split?.sideOf(peer) !== split?.own;
    if (split) return !this.#store.view().links.some(crosses);
    // A split may end before any tab counts as lost. Only siblings need the view, which is costly in a large room.
    return !this.#meeting.isOfSplit && carts.length > 1 && !this.#absences.isAnyBack(this.#store.view());
  }

  #planWriteBack(): void {
    clearTimeout(this.#writeBack);
    if (this.#siblings < 2 || document.hidden || !this.#isInView) return;
    this.#writeBack = setTimeout(() => void this.#save(), writeBackMs.first + this.#before() * writeBackMs.each);
  }

  /** How many other tabs may show the cart and write back before this one. */
  #before(): number {
    const view = this.#store.view();
    const { self, members, visitors, crowd } = view;
    const visible = members.filter(({ status }) => status === 'up').map(({ id }) => id);
    // The visitors of a crowd do not know each other: they come after the members, each at a random place.
    if (crowd && self.visits) return visible.length + Math.random() * (crowdSize(view) ?? 0);
    return [...visible, ...(crowd ? [] : visitors)].filter((id) => id < self.id).length;
  }

  async #save(): Promise<void> {
    if (this.#saving) return;
    this.#saving = true;
    let again = true;
    // Goes on if the reader has left the cart: a change that was shown is still saved.
    while (again) {
      const edits = this.#unsaved;
      this.#unsaved = 0;
      this.#set({ save: { state: 'sending' } });
      try {
        const receipt = await this.#write();
        const primaries = this.#primaries();
        const self = this.#store.view().self.id;
        this.#saved({ receipt, self, primaries, owners: primaries.length, replicas: undefined }, edits);
      } catch (error) {
        this.#unsaved += edits;
        if (await outlastSlowDisk(this.#store)) continue;
        this.#set({ save: failure(error) });
        break;
      }
      again = this.#unsaved > 0;
    }
    this.#saving = false;
  }

  /** Replaces all versions, also those that are not carts. */
  async #write(): Promise<Receipt> {
    let write: ReturnType<ShownCart['toWrite']> | undefined;
    const merged = (siblings: readonly unknown[]): AddWinsMap => {
      const carts = siblings.filter(isAddWinsMap);
      // A save that is under way at a heal may replace the other side's version before the watch shows it.
      const found = this.#mergeOf(carts);
      if (found?.merged?.apart) this.#set(found);
      this.#written = this.cart;
      write = this.#shown.toWrite(carts);
      return write.cart;
    };
    const receipt = await this.#store.update(this.key, merged).catch((error: unknown) => {
      if (!(error instanceof DecodeError)) throw error;
      return this.#store.put(this.key, merged(error.values), { context: error.context });
    });
    write?.saved();
    return receipt;
  }

  #saved(saved: Saved, edits: number): void {
    this.#set({ save: { state: 'saved', ...saved }, waiting: everywhere(saved) ? 0 : this.state.waiting + edits });
    this.#inspectSoon();
  }

  #primaries(): string[] {
    return this.#store
      .explain(this.key)
      .walk.filter(({ role }) => role === 'primary')
      .map(({ node }) => node);
  }

  /** Notes when other tabs are out of reach, and asks the replicas. */
  readonly #notice = (): void => {
    const view = this.#store.view();
    if (performance.now() >= this.#apartUntil) this.#absences.forget();
    const isApart = this.#absences.note(view) || cutPeers(view).length > 0;
    const { cut } = this.state;
    // For some seconds after a heal, the other side may count as silent.
    const isHealing = cut !== undefined && !cut.isSynced && performance.now() < this.#apartUntil;
    if (isApart && this.#apartUntil !== Number.POSITIVE_INFINITY && !isHealing)
      this.#meeting.part({ isCut: false, before: this.cart, wasLost: this.#absences.wasLost });
    this.#noticeCut(view);
    if (isApart) this.#apartUntil = Number.POSITIVE_INFINITY;
    else if (this.#apartUntil === Number.POSITIVE_INFINITY) this.#apartUntil = performance.now() + meetingMs;
    this.#inspectSoon();
  };

  #noticeCut(view: NodeView): void {
    const { cut, read } = this.state;
    const peers = cutPeers(view);
    const wasCut = cut !== undefined && !cut.isOver;
    if (peers.length === 0 && wasCut) this.#set({ cut: { ...cut, isOver: true } });
    const split = wasCut ? this.#split() : undefined;
    if (split) this.#meeting.learn(split);
    if (peers.length === 0 || wasCut) return;
    // A page that was loaded during the cut has never heard the other side.
    const hasMet = view.members.some(({ id, heardMsAgo }) => peers.includes(id) && heardMsAgo !== undefined);
    const before = read && hasMet ? this.cart : undefined;
    this.#meeting.part({ isCut: true, before, split: this.#split() });
    this.#set({ cut: { before, isOver: false }, merged: undefined, showsMerge: false });
  }

  readonly #inspectSoon = (): void => this.#inspectLater(inspectMs.first);

  /** Asks the replicas until all owners hold the change. A hidden tab asks when it is shown again. */
  #inspectLater(inMs: number): void {
    const { save } = this.state;
    if (this.#inspection !== undefined || save.state !== 'saved' || !this.#isOpen(save)) return;
    this.#inspection = setTimeout(() => {
      this.#inspection = undefined;
      void this.#inspect();
    }, inMs);
  }

  /** Whether an owner may lack the change, also a new owner. */
  #isOpen(saved: Saved): boolean {
    return !everywhere(saved) || saved.primaries.join() !== this.#primaries().join();
  }

  async #inspect(): Promise<void> {
    const { save } = this.state;
    if (save.state !== 'saved' || document.hidden || this.#closing.signal.aborted) return;
    const states = await this.#store.inspect(this.key, { values: true }).catch(() => undefined);
    if (this.state.save !== save) return;
    // If the replicas do not answer, their last answer stays. The next request may succeed.
    if (!states) return this.#inspectLater(inspectMs.again);
    const before = new Map(save.replicas?.map(({ node, holds }) => [node, holds]));
    const counted = states.filter((state) => !isExtra(state) || save.receipt.acks.includes(state.node));
    const replicas = counted.map(({ node, reachable, versions, hintFor }): AskedReplica => {
      const holds = reachable ? holdsCart(versions, this.#written) : undefined;
      return { node, reachable, hintFor, holds: holds ?? before.get(node) };
    });
    // An owner that has left for good holds nothing any more.
    const saved = { ...save, replicas: [...replicas, ...this.#left()], primaries: this.#primaries() };
    this.#set({ save: saved, ...(everywhere(saved) ? { waiting: 0 } : {}) });
    this.#inspectLater(inspectMs.again);
  }

  #left(): AskedReplica[] {
    const members = this.#store.view().members.filter(({ status }) => status === 'left');
    return members.map(({ id }) => ({ node: id, reachable: true, holds: false, hintFor: [] }));
  }

  #set(change: Partial<CartState>): void {
    if (this.#closing.signal.aborted) return;
    const state = { ...this.state, ...change };
    // If the item is back, by this tab or another one, there is nothing to undo.
    const isBack = state.lines.some(({ item }) => item === state.removed?.item);
    this.state = isBack ? { ...state, removed: undefined } : state;
    this.#changed();
  }
}

/** Whether these versions include the cart, whichever tab has changed it since; undefined if a value is missing that may include it. */
function holdsCart(versions: ReplicaState['versions'], cart: AddWinsMap): boolean | undefined {
  const values = versions.map(({ value }) => value);
  const held = values.filter(isAddWinsMap).reduce(merge, emptyMap());
  const includes = JSON.stringify(merge(held, cart)) === JSON.stringify(held);
  return includes || !values.includes(undefined) ? includes : undefined;
}

/** Whether the replica has nothing that the cart lacks. An owner must also have all of the cart. */
function agrees({ role, reachable, versions }: ReplicaState, cart: AddWinsMap): boolean {
  const values = versions.map(({ value }) => value).filter(isAddWinsMap);
  const hasNews = changedLines(entries(cart), entries(values.reduce(merge, cart))).length > 0;
  return !hasNews && (role !== 'primary' || (reachable && holdsCart(versions, cart) === true));
}

const cutPeers = ({ links }: NodeView): NodeId[] =>
  links.filter(({ state }) => state === 'cut').map(({ peer }) => peer);

/** The last merge, while the cart has exactly its lines. */
export const currentMerge = ({ merged, lines }: CartState): MergeView | undefined =>
  merged && changedLines(linesOf(merged), lines).length === 0 ? merged : undefined;

/** The lines that differ, with their present quantities. */
export function changedLines(before: readonly Line[], after: readonly Line[]): Line[] {
  const was = new Map(before.map(({ item, quantity }) => [item, quantity]));
  const is = new Set(after.map(({ item }) => item));
  const gone = before.filter(({ item }) => !is.has(item)).map(({ item }) => ({ item, quantity: 0 }));
  return [...after.filter(({ item, quantity }) => was.get(item) !== quantity), ...gone];
}

export const cartPrefix = 'cart/';
export const cartKey = (cart: string): string => cartPrefix + cart;

function failure(error: unknown): Save {
  const maybe = error instanceof Error && 'mayHaveApplied' in error;
  return { state: 'failed', error, maybe };
}
