/**
 * Rings of real tabs for Playwright's tests. The page under test must expose its open store as `globalThis.tabring`.
 *
 * @module
 */
import { type Browser, type BrowserContext, test as base, expect, type Page, type TestInfo } from '@playwright/test';
import type { NodeId, Store } from '../api/api.ts';
import { withTimeout } from '../async/timeout.ts';
import type { SyncState } from '../store/sync/api.ts';
import { checkCut, keeper, type RingNode } from './tabs/groups.ts';
import { nodeNotesOf, peersOf, ringOf, syncStateOf, unsyncedKeysOf } from './tabs/readings.ts';
import { RingFaults } from './tabs/ring-faults.ts';
import { isTab, type RingTab, tabOf } from './tabs/tab.ts';
import { answerMs, differences, type NamedTab, unsynced, untilNone } from './tabs/waiting.ts';

export { type RingNode, type RingTab, tabOf };

/** How long `TabRing` waits for the data of tabs. */
export interface WaitOptions {
  /** In ms; default 20,000. */
  readonly timeout?: number | undefined;
}

/** How `TabRing` opens tabs. */
export interface OpenOptions {
  /** The address of the page; default: the base URL of Playwright's configuration. */
  readonly url?: string;
  /** Whether the tabs share one browser profile; default false: each has its own. */
  readonly together?: boolean;
  /** Scripts that run in every page before its own. */
  readonly scripts?: readonly ((() => void) | { content: string })[];
  /** Called with each new page before it loads the address. */
  readonly prepare?: (page: Page) => Promise<void>;
}

/** A list of this many. If the compiler knows the number, it knows that each of them is there. */
type SoMany<T, N extends number, Found extends T[] = []> = number extends N
  ? T[]
  : Found['length'] extends N
    ? Found
    : SoMany<T, N, [...Found, T]>;

/** In ms. How long the ring waits for its tabs, unless a test says otherwise. */
const patienceMs = 20_000;
/** In ms; the last one repeats. Each poll takes processor time from the tabs that are joining. */
const intervals = [50, 100, 200];

/** Runs in a page. Ends the cuts of `store.faults`, and those that nodes outside of the ring have made. */
function healOwnCuts(store: Store<unknown>, tabs: readonly NodeId[]): void {
  const links = store.view().links.filter(({ peer, state }) => state === 'cut' || !tabs.includes(peer));
  store.faults.heal(links.map(({ peer }) => peer));
}

/** Runs in a page. */
function restoreNodeNotes(notes: readonly [string, string][]): void {
  if (globalThis.top !== globalThis.self) return;
  for (const [name, node] of notes) sessionStorage.setItem(name, sessionStorage.getItem(name) ?? node);
}

/** The tabs of a test. They must share a room that nobody else uses. */
export class TabRing<T extends RingTab = RingTab> {
  /** The tabs that are open. */
  tabs: T[] = [];
  /** Stands for the room's keeper in a group of `cut`. */
  readonly keeper: RingNode = keeper;
  readonly #browser: Browser;
  readonly #tabOf: (page: Page) => Promise<T>;
  readonly #contexts = new Set<BrowserContext>();
  /** All tabs that were ever open. Messages number them in this order. */
  #known: T[] = [];
  readonly #prepares = new WeakMap<Page, OpenOptions['prepare']>();
  readonly #nodeNotes = new WeakMap<Page, [string, string][]>();
  #faults = new RingFaults();
  readonly #steps: {
    readonly ms: number;
    readonly action: string;
    readonly groups: readonly (readonly RingNode[])[];
  }[] = [];
  readonly #startedAt = performance.now();

  /** `tabOf` is called with each page that has loaded its address. */
  constructor(browser: Browser, tabOf: (page: Page) => Promise<T>) {
    this.#browser = browser;
    this.#tabOf = tabOf;
  }

  /** Opens `count` tabs. When it resolves, each has joined a ring, but maybe not the same one: wait for `agreed`. */
  open<N extends number>(count: N, options?: OpenOptions): Promise<SoMany<T, N>>;
  async open(count: number, options: OpenOptions = {}): Promise<T[]> {
    const shared = options.together ? await this.newContext(options) : undefined;
    const openOne = async (): Promise<T> => this.openIn(shared ?? (await this.newContext(options)), options);
    const opened: T[] = await Promise.all(Array.from({ length: count }, openOne));
    this.tabs = [...this.tabs.filter((tab) => !opened.includes(tab)), ...opened];
    this.#known = [...this.#known.filter((tab) => !opened.includes(tab)), ...opened];
    return opened;
  }

  /** Opens one more tab in an existing browser profile. */
  async openIn(context: BrowserContext, { url = '/', prepare }: OpenOptions = {}): Promise<T> {
    const page = await context.newPage();
    this.#prepares.set(page, prepare);
    await prepare?.(page);
    await this.#faults.add(page);
    await page.goto(url);
    return this.adopt(page);
  }

  /** Adds a page that was opened by other means. It has the faults of its device from now on. */
  async adopt(page: Page): Promise<T> {
    const tab = await this.#tabOf(page);
    await this.#enrol(tab);
    this.tabs.push(tab);
    this.#known.push(tab);
    this.#log('opened', [tab]);
    return tab;
  }

  /** Makes a new browser profile. `close` ends it. */
  async newContext({ scripts = [] }: OpenOptions = {}): Promise<BrowserContext> {
    const context = await this.#browser.newContext();
    this.#contexts.add(context);
    for (const script of scripts) await context.addInitScript(script);
    return context;
  }

  /** Loads the tab's page again, and waits for its store. Network faults stay. A frozen tab is resumed first. */
  async reload(tab: T): Promise<void> {
    this.#checkOpen('reload', [tab]);
    this.#log('reload', [tab]);
    await this.#faults.resume(tab.page);
    await tab.page.reload();
    await this.#enrol(Object.assign(tab, await this.#tabOf(tab.page)));
  }

  /** Opens the tab's last URL in a new page of its profile. It closes the old page if that is open. Network faults stay. */
  async reopen(tab: T): Promise<void> {
    this.#checkTabs('reopen', [tab]);
    const { page: old, id } = tab;
    if (old.isClosed()) this.forget(tab);
    else await this.closeTab(tab);
    this.#log('reopen', [tab]);
    const prepare = async (page: Page): Promise<void> => {
      await this.#prepares.get(old)?.(page);
      this.#prepares.set(page, this.#prepares.get(old));
      // Otherwise the page might open the node of another closed tab.
      await page.addInitScript(restoreNodeNotes, this.#nodeNotes.get(old) ?? []);
      await this.#faults.add(page, id);
    };
    const opened = await this.openIn(old.context(), { url: old.url(), prepare });
    Object.assign(tab, opened);
    this.tabs = this.tabs.map((each) => (each === opened ? tab : each));
    this.#known = this.#known.filter((each) => each !== opened);
  }

  /** Closes a tab as its user would. Its profile stays, for `reopen`. */
  async closeTab(tab: T): Promise<void> {
    this.#log('closeTab', [tab]);
    this.forget(tab);
    await tab.page.close({ runBeforeUnload: false });
  }

  /** Removes a tab from `tabs` that has ended, or has left the ring, by other means. */
  forget(tab: T): void {
    this.tabs = this.tabs.filter((other) => other !== tab);
    if (!this.tabs.some(({ page }) => page === tab.page)) this.#faults.forget(tab.page);
  }

  /**
   * Waits until the running tabs form one ring whose only other members are kept nodes, such as the keeper. Resolves with the
   * milliseconds that this took.
   */
  async agreed(withinMs = patienceMs): Promise<number> {
    const from = performance.now();
    const isOneRing = async (): Promise<void> => {
      const rings = await Promise.all(this.#running.map(({ store }) => store.evaluate(ringOf, withinMs)));
      const ids = rings.filter(({ staysVisitor }) => !staysVisitor).map(({ self }) => self);
      for (const { up } of rings) expect(up.toSorted()).toEqual(ids.toSorted());
      expect(new Set(rings.map(({ hash }) => hash)).size).toBe(1);
    };
    await expect(isOneRing)
      .toPass({ timeout: withinMs, intervals })
      .catch(async (error: unknown) => {
        await this.#checkOneRoom('agreed', this.tabs);
        throw error;
      });
    return Math.round(performance.now() - from);
  }

  /**
   * Waits until the tabs have the same versions of all keys; by default, all open tabs. Rejects with the keys and tabs that differ.
   * Of a file, it compares the record: a tab may fetch the bytes only when it shows them.
   */
  async converged(options: WaitOptions & { readonly tabs?: readonly T[] | undefined } = {}): Promise<void> {
    if (typeof options !== 'object' || Object.keys(options).some((name) => name !== 'tabs' && name !== 'timeout'))
      throw new TypeError('ring.converged takes options, as in ring.converged({ tabs: [ada, ben], timeout: 5000 })');
    const { tabs = this.tabs.filter(({ page }) => !page.isClosed()), timeout = patienceMs } = options;
    this.#checkRunning('converged', tabs);
    if (new Set(tabs).size < 2)
      throw new Error(
        'ring.converged needs two open tabs to compare. For one tab and the keeper, use ring.synced(tab)',
      );
    await this.#checkOneRoom('converged', tabs);
    const named = tabs.map((tab) => this.#named(tab));
    await untilNone('The tabs do not have the same data', timeout, () => differences(named));
  }

  /**
   * Waits until the tab has sent all its writes to the keeper, and has received the keeper's. In a room without a keeper, the devices
   * within reach take its place. Rejects with the unsynced keys.
   */
  async synced(tab: T, { timeout = patienceMs }: WaitOptions = {}): Promise<void> {
    this.#checkRunning('synced', [tab]);
    await untilNone(`${this.#nameOf(tab)} is not synced`, timeout, () => unsynced(this.#named(tab)));
  }

  /** The tab's present sync state, as `openSync` gives it. */
  async syncState(tab: T): Promise<SyncState> {
    this.#checkRunning('syncState', [tab]);
    return tab.store.evaluate(syncStateOf);
  }

  /**
   * Lets no data pass between these groups until `heal`. No group reaches the keeper, unless it has `ring.keeper`. A tab in no group
   * reaches all nodes, and so carries data between the groups. Rejects if there is nothing to cut.
   */
  cut(...groups: readonly (readonly RingNode[])[]): Promise<void>;
  /** Lets no data pass between these groups of tabs, or between them and the keeper, until `heal`. */
  cut(...groups: readonly (readonly T[])[]): Promise<void>;
  async cut(...groups: readonly (readonly RingNode[])[]): Promise<void> {
    await checkCut(groups, this.#running);
    await this.#checkOneRoom('cut', groups.flat());
    const sides = groups.flat().includes(this.keeper) ? groups : [...groups, [this.keeper]];
    this.#log('cut', ...sides);
    // A tab of `tabOf` may be new to this ring.
    for (const { page, id } of groups.flat().filter(isTab)) await this.#faults.add(page, id);
    await this.#faults.cut(sides.map((group) => group.map(({ id }) => id)));
  }

  /**
   * Takes the devices of these tabs offline, with all their present and later tabs. They reach no other device and no server,
   * `navigator.onLine` is false, and `fetch` fails. The page's own files still load, unless a service worker controls the page.
   */
  async offline(...tabs: readonly T[]): Promise<void> {
    if (tabs.length === 0) throw new TypeError('ring.offline needs a tab, as in ring.offline(ada)');
    await this.#faults.goOffline(this.#devicesFor('offline', tabs));
  }

  /** Ends `offline` for the devices of these tabs, or for all. */
  async online(...tabs: readonly T[]): Promise<void> {
    await this.#faults.goOnline(this.#devicesFor('online', tabs));
  }

  /**
   * Makes signaling and the keeper unreachable for the devices of these tabs, or for all present and later devices. Open links between
   * tabs stay, and the page's own files still load.
   */
  async blockServer(...tabs: readonly T[]): Promise<void> {
    await this.#faults.setServer(this.#devicesFor('blockServer', tabs), true);
  }

  /** Ends `blockServer` for the devices of these tabs, or for all. */
  async unblockServer(...tabs: readonly T[]): Promise<void> {
    await this.#faults.setServer(this.#devicesFor('unblockServer', tabs), false);
  }

  /** Ends all network faults: `cut`, `offline` and `blockServer`. Frozen and closed tabs stay so. */
  async heal(): Promise<void> {
    this.#log('heal');
    await this.#faults.heal();
    const ids = this.#known.map(({ id }) => id);
    await Promise.all(this.#running.map(({ store }) => store.evaluate(healOwnCuts, ids)));
  }

  /**
   * Stops the tab's scripts until `resume`, as a locked phone does. The page is hidden and gets the event `freeze` first, unless
   * `silent` is set. Needs Chromium.
   */
  async freeze(tab: T, { silent = false }: { readonly silent?: boolean | undefined } = {}): Promise<void> {
    this.#checkOpen('freeze', [tab]);
    this.#log(silent ? 'freeze silently' : 'freeze', [tab]);
    await this.#faults.add(tab.page, tab.id);
    await this.#faults.freeze(tab.page, silent);
  }

  /** Lets a frozen tab continue, with the network faults of this moment. */
  async resume(tab: T): Promise<void> {
    this.#checkOpen('resume', [tab]);
    this.#log('resume', [tab]);
    await this.#faults.resume(tab.page);
  }

  /** Attaches the sequence of faults and each tab's sync state to the report. The fixture `ring` does so if its test fails. */
  async attachReport(info: Pick<TestInfo, 'attach'>): Promise<void> {
    const lines = this.#steps.map(({ ms, action, groups }) => {
      const names = groups.map((group) => group.map((node) => this.#nameOf(node)).join(', '));
      return `${(ms / 1000).toFixed(1).padStart(6)} s  ${action} ${names.join(' | ')}`.trimEnd();
    });
    await info.attach('tabring-faults', { body: lines.join('\n'), contentType: 'text/plain' });
    const states = await Promise.all(this.#known.map(async (tab) => [this.#nameOf(tab), await this.#stateOf(tab)]));
    const body = JSON.stringify(Object.fromEntries(states), undefined, 2);
    await info.attach('tabring-sync-states', { body, contentType: 'application/json' });
  }

  /** Closes all tabs and browser profiles that were opened here. */
  async close(): Promise<void> {
    this.tabs = [];
    this.#faults = new RingFaults();
    await Promise.all([...this.#contexts].map((context) => context.close()));
  }

  get #running(): T[] {
    return this.tabs.filter(({ page }) => !page.isClosed() && !this.#faults.isFrozen(page));
  }

  async #enrol({ page, store, id }: T): Promise<void> {
    this.#nodeNotes.set(page, await store.evaluate(nodeNotesOf));
    await this.#faults.add(page, id);
  }

  #devicesFor(method: string, tabs: readonly T[]): Page[] {
    this.#checkTabs(method, tabs);
    this.#log(method, tabs);
    return tabs.map(({ page }) => page);
  }

  #log(action: string, ...groups: readonly (readonly RingNode[])[]): void {
    this.#steps.push({ ms: performance.now() - this.#startedAt, action, groups: groups.map((group) => [...group]) });
  }

  #nameOf(node: RingNode): string {
    const known: readonly RingNode[] = this.#known;
    const place = known.indexOf(node);
    const number = 1 + (place < 0 ? known.findIndex(({ id }) => id === node.id) : place);
    return number > 0 ? `tab ${number}` : node.id;
  }

  #named(tab: T): NamedTab {
    return { store: tab.store, name: this.#nameOf(tab) };
  }

  async #stateOf(tab: T): Promise<unknown> {
    if (!this.#running.includes(tab)) return this.#faults.isFrozen(tab.page) ? 'frozen' : 'closed';
    const read = async () => ({
      id: tab.id,
      ...(await tab.store.evaluate(syncStateOf)),
      unsyncedKeys: await tab.store.evaluate(unsyncedKeysOf),
      alarms: await tab.store.evaluate((store) => store.view().alarms),
    });
    return withTimeout<unknown>(answerMs, read().catch(String), () => 'no answer');
  }

  /** A tab notes its node under the name of its room. A new secret changes that name, so tabs that know a common node pass too. */
  async #checkOneRoom(method: string, nodes: readonly RingNode[]): Promise<void> {
    const roomsOf = ({ page }: T): string[] => this.#nodeNotes.get(page)?.map(([room]) => room) ?? [];
    const [first, ...others] = this.#running.filter((tab) => nodes.includes(tab) && roomsOf(tab).length > 0);
    if (first === undefined) return;
    for (const tab of others) {
      if (roomsOf(tab).some((room) => roomsOf(first).includes(room))) continue;
      const [known, met] = await Promise.all([first.store.evaluate(peersOf), tab.store.evaluate(peersOf)]);
      if (met.some((node) => known.includes(node))) continue;
      throw new Error(
        `ring.${method}: ${this.#nameOf(first)} and ${this.#nameOf(tab)} are in different rooms. ` +
          'Open the second with the URL of the first, as in ring.open(1, { url: ada.page.url() })',
      );
    }
  }

  #checkTabs(method: string, tabs: readonly T[]): void {
    if (!tabs.every(isTab))
      throw new TypeError(`ring.${method}: that is no tab. Pass an element of \`await ring.open(…)\``);
  }

  #checkOpen(method: string, tabs: readonly T[]): void {
    this.#checkTabs(method, tabs);
    const closed = tabs.find(({ page }) => page.isClosed());
    if (closed) throw new Error(`ring.${method}: ${this.#nameOf(closed)} is closed. Call ring.reopen first`);
  }

  #checkRunning(method: string, tabs: readonly T[]): void {
    this.#checkOpen(method, tabs);
    const frozen = tabs.find(({ page }) => this.#faults.isFrozen(page));
    if (frozen) throw new Error(`ring.${method}: ${this.#nameOf(frozen)} is frozen. Call ring.resume first`);
  }
}

/** Playwright's `test` with a fixture `ring`, a `TabRing` without tabs. Its tabs are closed after the test. */
export const test: ReturnType<typeof base.extend<{ ring: TabRing }>> = base.extend<{ ring: TabRing }>({
  ring: async ({ browser }, use, info) => {
    const ring = new TabRing(browser, tabOf);
    await use(ring);
    if (info.status !== 'passed' && info.status !== 'skipped') await ring.attachReport(info);
    await ring.close();
  },
});
