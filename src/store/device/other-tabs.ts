/**
 * Stands in for those tabs of the profile that cannot speak for themselves: frozen tabs, tabs without a link, and closed tabs that have no
 * heir yet. It reads their databases, and gives this tab's node their unsynced keys ([SYNC-5]) and the states that it lacks ([ID-11]).
 * The bytes of files stay where they are ([ID-13]).
 *
 * The invariant: the other database stays as it is, so its tab may wake at any moment. It then finds its own writes on one more replica.
 */

import { lacks } from '../../core/dynamo/version/state.ts';
import { isChunk } from '../../core/file-keys.ts';
import type { NodeId } from '../../core/ids.ts';
import { limits } from '../../core/limits.ts';
import type { RingNode } from '../../core/node.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { Orphans } from '../../runtime/host.ts';
import { type Copier, copy } from '../../runtime/inherit.ts';

/** In ms. */
const wait = {
  /** For a tab to say that it runs. */
  answer: 300,
  /** The same for a linked tab. That tab may well be busy, and a needless copy would add to its load. */
  answerOfLinked: 2000,
  /** For the links to the open tabs. */
  links: 1500,
  /** For a linked tab to name its unsynced keys. */
  keys: 300,
  /** For a first answer of a database, which a frozen tab may block. */
  blocked: 2000,
  /** For all of the database of a frozen tab. The work goes on after that. */
  database: 10_000,
  /** Before a copy that has failed is tried again. */
  again: 30_000,
};

export class OtherTabs {
  readonly #driver: Driver;
  readonly #orphans: Orphans;
  readonly #node: RingNode;
  /** The nodes whose tabs ran at the last look. */
  readonly #running = new Set<NodeId>();
  /** The nodes whose databases were read since they last changed. One that was read while open is read again once closed. */
  readonly #read = new Map<NodeId, 'open' | 'closed'>();
  /** The last revision of each tab without a link; undefined if that tab was silent. */
  readonly #revisions = new Map<NodeId, string | undefined>();
  /** The copies under way. Each resolves when it has ended, or has had its time. */
  readonly #copies = new Map<NodeId, Promise<unknown>>();
  /** The nodes among these whose databases have given no answer so far. */
  readonly #blocked = new Set<NodeId>();
  /** The stalls of this tab up to the last look. */
  #stalls: number;
  #renewal = { lapses: 0, nextAt: 0 };
  #timers = 0;
  #looked = (): void => undefined;
  /** Resolves when the node has met the tabs that were frozen or closed at its opening. */
  #firstLook: Promise<unknown> | undefined;

  constructor(driver: Driver, orphans: Orphans, node: RingNode) {
    this.#driver = driver;
    this.#orphans = orphans;
    this.#node = node;
    this.#stalls = driver.deadlines.stalls;
    if (orphans.loans) orphans.loans.checksFetched = true;
  }

  /** What a get waits for, so that it misses no value that this device has. Undefined if no copy is under way. */
  get copying(): Promise<unknown> | undefined {
    return this.#copies.size > 0 ? Promise.all(this.#copies.values()) : undefined;
  }

  /** Whether a frozen tab may have writes that this tab cannot read ([ID-12]). */
  get isBlocked(): boolean {
    return this.#blocked.size > 0;
  }

  /** Like `copying`, for a get that would fetch a chunk from another node. After a reload, the node first has to borrow again. */
  get borrowing(): Promise<unknown> | undefined {
    return this.#firstLook?.then(() => this.copying);
  }

  /**
   * For a new node, before it joins. If all other open tabs are frozen, resolves with true once the node has their ring and short values.
   * Never rejects.
   */
  async beginWithFrozen(): Promise<boolean> {
    const { open } = await this.#others();
    const answers = await Promise.all(open.map((node) => this.#orphans.isRunning(node, wait.answer)));
    if (open.length === 0 || answers.includes(true)) return false;
    await Promise.all(open.map((node) => this.#copy(node)));
    return this.#node.env.ring.members.size > 0;
  }

  /** As `beginWithFrozen`, for the first node of a copied profile ([ID-21]). */
  async beginWithCopied(): Promise<boolean> {
    const { copiedNodes = [] } = this.#orphans;
    await Promise.all(copiedNodes.map((node) => this.#copy(node)));
    return copiedNodes.length > 0 && this.#node.env.ring.members.size > 0;
  }

  /** Resolves when the node knows which keys were unsynced in the other tabs at its opening. */
  check(): Promise<unknown> {
    const looked = new Promise<void>((resolve) => {
      this.#looked = resolve;
    });
    this.#firstLook = this.#inTime(looked).then(() => {
      if (this.#orphans.loans) this.#orphans.loans.checksFetched = false;
    });
    return this.#inTime(this.#check());
  }

  async #check(): Promise<void> {
    const { open, closed } = await this.#others();
    // Tabs that the browser restores together are about to open the closed nodes. So their states wait for the first look.
    await Promise.all([
      ...closed.map((node) => this.#tellUnsynced(node)),
      ...open.map((node) => this.#lookAtOpen(node)),
    ]);
    if (closed.length === 0) this.#looked();
    const running = [...this.#running];
    if (running.length === 0) return;
    const { env } = this.#node;
    // To read the database of a tab at work would delay its writes.
    await this.#driver.until(() => running.every((node) => env.reach.isUsable(node)), wait.links);
    // A relayed tab names its keys by way of the server, where they may wait behind an upload or get lost.
    for (const node of running) if (!env.reach.isUsableDirectly(node)) await this.#tellUnsynced(node);
    await this.#driver.until(() => false, wait.keys);
  }

  /** The user is back, perhaps from another tab that has run meanwhile. */
  shown(): void {
    this.#read.clear();
  }

  /** Runs every few seconds. Never rejects. */
  async look(): Promise<void> {
    const { stalls } = this.#driver.deadlines;
    const wasFrozen = stalls > this.#stalls;
    if (wasFrozen) {
      this.#running.clear();
      this.#read.clear();
    }
    this.#stalls = stalls;
    this.#renewLoans();
    const { open, closed } = await this.#others();
    await Promise.all([
      ...open.map((node) => this.#lookAtOpen(node, wasFrozen)),
      ...closed.map((node) => this.#lookAtClosed(node)),
    ]);
    this.#looked();
  }

  /** Reads the databases again if the node has lost loans. A damaged chunk is lost each time, so there is a pause. */
  #renewLoans(): void {
    const lapses = this.#orphans.loans?.lapses ?? 0;
    const now = this.#driver.deadlines.now();
    if (lapses === this.#renewal.lapses || now < this.#renewal.nextAt) return;
    this.#renewal = { lapses, nextAt: now + wait.again };
    this.#read.clear();
  }

  async #others(): Promise<{ open: NodeId[]; closed: readonly NodeId[] }> {
    const all = await this.#orphans.all().catch(() => []);
    const others = all.filter((node) => node !== this.#node.env.self);
    // A tab that returns from behind a cut has passed on nothing meanwhile.
    for (const known of [this.#running, this.#read, this.#revisions])
      for (const node of known.keys()) if (!others.includes(node)) known.delete(node);
    const mayHaveClosed = others.some((node) => !this.#isLinked(node));
    const closed = mayHaveClosed ? await this.#orphans.free().catch(() => others) : [];
    return { open: others.filter((node) => !closed.includes(node)), closed };
  }

  #isLinked(node: NodeId): boolean {
    return this.#running.has(node) && this.#node.env.reach.isUsable(node);
  }

  /** `wasFrozen`: this tab has just woken, and does not know yet which of its links work. */
  async #lookAtOpen(node: NodeId, wasFrozen = false): Promise<void> {
    const { reach, crowd } = this.#node.env;
    const answerMs = !wasFrozen && reach.linked().includes(node) ? wait.answerOfLinked : wait.answer;
    const [isRunning, hasChanged] = await Promise.all([
      this.#isLinked(node) || this.#orphans.isRunning(node, answerMs, !reach.isUsable(node)),
      this.#hasChangedUnlinked(node),
    ]);
    if (isRunning || hasChanged) this.#read.delete(node);
    if (isRunning) {
      // A tab gets one look's time to link. In a crowd, tabs have no links by design.
      const isNew = !this.#running.has(node);
      this.#running.add(node);
      if (isNew) this.#revisions.delete(node);
      else if (hasChanged && !crowd.isOn) await this.#takeUnsynced(node);
      return;
    }
    this.#running.delete(node);
    if (this.#read.has(node)) return;
    if (wasFrozen || !reach.isUsable(node)) return this.#copy(node);
    // The tab answers on its link, so it is only overloaded.
    this.#running.add(node);
    // It may also have frozen a moment ago, with edits that no other device can bring.
    await this.#takeUnsynced(node);
  }

  /** Whether a tab without a link may have stored keys since the last look. One that has fallen silent may have, just before. */
  async #hasChangedUnlinked(node: NodeId): Promise<boolean> {
    if (this.#node.env.reach.isUsable(node)) return false;
    const revision = await this.#orphans.revisionOf?.(node, wait.answer);
    // A copy under way may miss the change, so it is left for the next look.
    if (this.#copies.has(node) || revision === this.#revisions.get(node)) return false;
    this.#revisions.set(node, revision);
    return true;
  }

  async #takeUnsynced(node: NodeId): Promise<void> {
    const unsynced = await this.#tellUnsynced(node);
    if (unsynced.some((key) => this.#node.env.holds.covers(key))) await this.#copyHeld(node);
  }

  /** A tab that has run beside this one until it closed may be reloading, and has passed on its writes to their owners, but not its uploads. */
  async #lookAtClosed(node: NodeId): Promise<void> {
    if (this.#read.get(node) === 'closed' || this.#copies.has(node)) return;
    this.#read.set(node, 'closed');
    const awaitsHeir = this.#node.env.times.heirAfter > 0;
    if (awaitsHeir && !this.#running.has(node)) return this.#copy(node);
    const unsynced = await this.#tellUnsynced(node);
    if (awaitsHeir && unsynced.some(isChunk)) await this.#copy(node);
    else if (awaitsHeir && this.#node.syncView().freshness !== 'current') await this.#copyHeld(node);
  }

  /** This node's holds may have waited for a device that has gone, and have not compared with the tab. If this fails, the heir brings the keys. */
  async #copyHeld(node: NodeId): Promise<void> {
    const copier: Copier = {
      ask: (request) => this.#driver.request(request),
      lacks: (key, state) => !isChunk(key) && this.#node.env.holds.covers(key) && lacks(this.#node.state(key), state),
      hasShortValues: () => undefined,
    };
    const copying = this.#orphans.peek(node, async (data) => {
      if (data.stored.alive?.holds?.length) await copy(data, copier);
    });
    await this.#inTime(copying.catch(() => undefined));
  }

  /** Resolves when only long values are left to copy. Never rejects. */
  async #copy(node: NodeId): Promise<void> {
    if (this.#copies.has(node)) return;
    if (!this.#read.has(node)) this.#read.set(node, 'open');
    await new Promise<void>((resolve) => {
      const ended = this.#copyAll(node, resolve).finally(() => this.#copies.delete(node));
      this.#copies.set(
        node,
        this.#inTime(this.#unlessBlocked(node, ended)).then(() => resolve()),
      );
    });
  }

  /** Waits for the copy only if the database answers. */
  async #unlessBlocked(node: NodeId, copied: Promise<void>): Promise<void> {
    if (!(await this.#orphans.isBlocked?.(node, wait.blocked))) return copied;
    this.#blocked.add(node);
    void copied.then(() => this.#blocked.delete(node));
  }

  async #copyAll(node: NodeId, hasShortValues: () => void): Promise<void> {
    const { deadlines } = this.#driver;
    const copier: Copier = {
      ask: (request) => this.#driver.request(request),
      lacks: (key, state) => lacks(this.#node.state(key), state),
      mayBorrow: this.#orphans.loans !== undefined,
      hasShortValues,
    };
    try {
      await this.#tellUnsynced(node);
      await this.#orphans.peek(node, (data) => copy(data, copier));
    } catch {
      // This tab's disk is full, which an alarm says, or the other database is gone or cannot be read now.
      deadlines.set(`copy of ${node}`, deadlines.now() + wait.again, () => this.#read.delete(node));
    }
  }

  /** Resolves with the keys. */
  async #tellUnsynced(node: NodeId): Promise<string[]> {
    try {
      const states = await this.#orphans.unsynced(node);
      for (let at = 0; at < states.length; at += limits.listKeys)
        await this.#driver.request({ kind: 'unsynced', states: states.slice(at, at + limits.listKeys) });
      return states.map(({ key }) => key);
    } catch {
      // This store has closed, or the database cannot be read. An heir would get nothing from it either.
      return [];
    }
  }

  #inTime(work: Promise<unknown>): Promise<unknown> {
    const { deadlines } = this.#driver;
    const name = `other tabs ${this.#timers++}`;
    const late = new Promise<void>((resolve) => deadlines.set(name, deadlines.now() + wait.database, resolve));
    return Promise.race([work, late]).finally(() => deadlines.clear(name));
  }
}
