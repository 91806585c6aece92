/**
 * Rings of real tabs for Playwright's tests. The page under test must expose its open store as `globalThis.tabring`.
 *
 * @module
 */

import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  test as base,
  type Page,
  type TestInfo,
} from '@playwright/test';
import type { NodeId, Store } from '../api/api.ts';
import { checkNames } from '../api/options.ts';
import { withTimeout } from '../async/timeout.ts';
import type { SyncState } from '../store/sync/api.ts';
import type { HistoryOptions, Model } from './search/api.ts';
import { isCallback } from './tabs/callback.ts';
import { crash, hasCrashed, isGone, unlessGone } from './tabs/crash.ts';
import {
  actionOf,
  checkFault,
  checkGroups,
  type Groups,
  groupsOfHeal,
  hasGroups,
  keeper,
  type PathFault,
  type RingNode,
  withKeeper,
} from './tabs/groups.ts';
import { roomMismatch } from './tabs/open-stores.ts';
import { play } from './tabs/play.ts';
import { isWrapped, nodeNotesOf, syncStateOf, unsyncedKeysOf } from './tabs/readings.ts';
import { RingFaults } from './tabs/ring-faults.ts';
import { RingLog } from './tabs/ring-log.ts';
import { newProfile } from './tabs/saved-login.ts';
import { runningTest, step, unlisted } from './tabs/steps.ts';
import { isTab, type NamedTab, type RingTab, tabOf, tabOfThisVersion } from './tabs/tab.ts';
import { Videos } from './tabs/videos.ts';
import { answerMs, listed, untilAgreed, untilConverged, untilSynced } from './tabs/waiting.ts';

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
  /** Options of each new profile, such as `locale` or `storageState`. They override those of Playwright's configuration. */
  readonly contextOptions?: BrowserContextOptions;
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

const ofTab = ['url', 'prepare'] as const;
const ofDevice = ['contextOptions', 'scripts'] as const;

/** In ms. How long the ring waits for its tabs, unless a test says otherwise. */
const patienceMs = 20_000;
/** In ms. Delayed messages wait in the page's memory. */
const longestDelayMs = 60_000;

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
  /** Stands for the room's keeper in a group of `cut`, `cutOneWay` or `slow`. */
  readonly keeper: RingNode = keeper;
  readonly #browser: Browser;
  readonly #tabOf: (page: Page) => Promise<T>;
  readonly #contexts = new Set<BrowserContext>();
  readonly #prepares = new WeakMap<Page, OpenOptions['prepare']>();
  #log = new RingLog<T>();
  /** The log of the tabs that `close` has ended last. */
  #closedLog: RingLog<T> | undefined;
  #faults = new RingFaults(this.#log);

  /** `tabOf` is called with each page that has loaded its address. */
  constructor(browser: Browser, tabOf: (page: Page) => Promise<T>) {
    this.#browser = browser;
    this.#tabOf = tabOf;
  }

  /** Opens `count` tabs. When it resolves, each has joined a ring, but maybe not the same one: wait for `agreed`. */
  open<N extends number>(count: N, options?: OpenOptions): Promise<SoMany<T, N>>;
  async open(count: number, options: OpenOptions = {}): Promise<T[]> {
    checkNames('ring.open: options', options, [...ofTab, ...ofDevice, 'together']);
    const { together, url, prepare, ...device } = options;
    const tab = { ...(url !== undefined && { url }), ...(prepare && { prepare }) };
    return step('ring.open', async () => {
      const shared = together ? await this.newContext(device) : undefined;
      const openOne = async (): Promise<T> => this.openIn(shared ?? (await this.newContext(device)), tab);
      const opened: T[] = await Promise.all(Array.from({ length: count }, openOne));
      this.tabs = [...this.tabs.filter((tab) => !opened.includes(tab)), ...opened];
      this.#log.tabs = [...this.#log.tabs.filter((tab) => !opened.includes(tab)), ...opened];
      return opened;
    });
  }

  /** Opens one more tab in an existing browser profile. It takes only the options `url` and `prepare`. */
  async openIn(context: BrowserContext, options: OpenOptions = {}): Promise<T> {
    checkNames('ring.openIn: options', options, ofTab);
    const { url = '/', prepare } = options;
    return step('ring.openIn', async () => {
      const page = await context.newPage();
      this.#prepares.set(page, prepare);
      await prepare?.(page);
      await unlisted(page, () => this.#faults.add(page));
      await page.goto(url);
      return this.adopt(page);
    });
  }

  /** Adds a page that was opened by other means. It has the faults of its device from now on. */
  async adopt(page: Page): Promise<T> {
    return this.#step('adopt', [], async () => {
      const tab = await this.#enrol(page);
      this.tabs.push(tab);
      this.#log.tabs.push(tab);
      this.#log.add('opened', [tab]);
      page.once('crash', () => {
        for (const each of this.tabs) if (each.page === page) this.#log.add('unexpected crash of', [each]);
      });
      return tab;
    });
  }

  /** Makes a new browser profile, which is a device of its own even with a saved login. `close` ends it. */
  async newContext(options: OpenOptions = {}): Promise<BrowserContext> {
    checkNames('ring.newContext: options', options, ofDevice);
    const { scripts = [], contextOptions } = options;
    return this.#step('newContext', [], async () => {
      const context = await newProfile(this.#browser, contextOptions);
      this.#contexts.add(context);
      for (const script of scripts) await context.addInitScript(script);
      await this.#faults.addDevice(context);
      return context;
    });
  }

  /** Loads the tab's page again, and waits for its store. Network faults stay. A frozen tab is resumed first. */
  async reload(tab: T): Promise<void> {
    return step(this.#log.describe('ring.reload', [[tab]]), async () => {
      this.#checkOpen('reload', [tab]);
      this.#log.add('reload', [tab]);
      await this.#faults.deviceOf(tab.page).resume(tab.page);
      await tab.page.reload();
      Object.assign(tab, await this.#enrol(tab.page));
    });
  }

  /** Opens the tab's last URL in a new page of its profile. It closes the old page if that is open. Network faults stay. */
  async reopen(tab: T): Promise<void> {
    return step(this.#log.describe('ring.reopen', [[tab]]), async () => {
      this.#checkTabs('reopen', [tab]);
      const { page: old } = tab;
      if (old.isClosed()) this.forget(tab);
      else await this.closeTab(tab);
      this.#log.add('reopen', [tab]);
      const prepare = async (page: Page): Promise<void> => {
        await this.#prepares.get(old)?.(page);
        this.#prepares.set(page, this.#prepares.get(old));
        // Otherwise the page might open the node of another closed tab.
        await page.addInitScript(restoreNodeNotes, this.#faults.notesOf(old));
        this.#faults.replace(old, page);
      };
      const opened = await this.openIn(old.context(), { url: old.url(), prepare });
      Object.assign(tab, opened);
      this.tabs = this.tabs.map((each) => (each === opened ? tab : each));
      this.#log.tabs = this.#log.tabs.filter((each) => each !== opened);
    });
  }

  /** Closes a tab as its user would. Its profile stays, for `reopen`. */
  async closeTab(tab: T): Promise<void> {
    return this.#step('closeTab', [[tab]], async () => {
      this.#log.add('closeTab', [tab]);
      this.forget(tab);
      await tab.page.close({ runBeforeUnload: false });
    });
  }

  /**
   * Kills the tab's process: its page gets no `pagehide`, and its peers get no goodbye. Its profile stays, for `reopen`. Needs Chromium.
   * Rejects afterwards if the process had another tab of the ring.
   */
  async crash(tab: T): Promise<void> {
    return this.#step('crash', [[tab]], async () => {
      this.#checkOpen('crash', [tab]);
      const { page } = tab;
      const neighbours = this.#running.filter(
        (other) => other.page !== page && other.page.context() === page.context(),
      );
      this.#log.add('crash', [tab]);
      await crash(page, () => this.forget(tab));
      await withTimeout(answerMs, page.close(), () => undefined);
      const answers = Promise.allSettled(neighbours.map((other) => other.page.evaluate('0')));
      await withTimeout(answerMs, answers, () => []);
      const victim = neighbours.find((other) => hasCrashed(other.page));
      if (victim)
        throw new Error(
          `ring.crash: ${this.#log.nameOf(victim)} has crashed too, since it shared the process. Open it with ring.openIn, not from a page`,
        );
    });
  }

  /** Removes a tab from `tabs` that has ended, or has left the ring, by other means. */
  forget(tab: T): void {
    this.tabs = this.tabs.filter((other) => other !== tab);
    if (!this.tabs.some(({ page }) => page === tab.page)) this.#faults.deviceOf(tab.page).forget(tab.page);
  }

  /**
   * Waits until the running tabs form one ring whose only other members are kept nodes, such as the keeper. Resolves with the
   * milliseconds that this took.
   */
  async agreed(withinMs = patienceMs): Promise<number> {
    return this.#step('agreed', [], async () => {
      const from = performance.now();
      await untilAgreed(() => this.#running.map((tab) => this.#named(tab)), withinMs);
      return Math.round(performance.now() - from);
    });
  }

  /**
   * Waits until the tabs have the same versions of all keys, in each room that they have open; by default, all open tabs. Rejects with
   * the keys, tabs and values that differ. Of a file, it compares the record: a tab may fetch the bytes only when it shows them.
   */
  async converged(options: WaitOptions & { readonly tabs?: readonly T[] | undefined } = {}): Promise<void> {
    return this.#step('converged', [], async () => {
      if (typeof options !== 'object' || Object.keys(options).some((name) => name !== 'tabs' && name !== 'timeout'))
        throw new TypeError('ring.converged takes options, as in ring.converged({ tabs: [ada, ben], timeout: 5000 })');
      const { tabs: given, timeout = patienceMs } = options;
      const tabs = given ?? this.tabs.filter(({ page }) => !isGone(page));
      const checked = (some: readonly T[]): NamedTab[] => {
        this.#checkRunning('converged', some);
        if (new Set(some).size < 2)
          throw new Error(
            'ring.converged needs two open tabs to compare. For one tab and the keeper, use ring.synced(tab)',
          );
        return some.map((tab) => this.#named(tab));
      };
      checked(tabs);
      await this.#checkOneRoom('converged', tabs);
      await untilConverged(() => checked(given ?? tabs.filter(({ page }) => !isGone(page))), timeout);
    });
  }

  /**
   * Waits until the tab has sent all its writes to the keeper, and has received the keeper's. In a room without a keeper, the devices
   * within reach take its place. Rejects with the unsynced keys.
   */
  async synced(tab: T, options: WaitOptions = {}): Promise<void> {
    checkNames('ring.synced: options', options, ['timeout']);
    const { timeout = patienceMs } = options;
    return this.#step('synced', [[tab]], async () => {
      this.#checkRunning('synced', [tab]);
      const others = () => this.#running.filter(({ page }) => page.context() !== tab.page.context());
      await untilSynced(this.#named(tab), () => others().map((other) => this.#named(other)), timeout);
    });
  }

  /** The tab's present sync state, as `openSync` gives it. */
  async syncState(tab: T): Promise<SyncState> {
    return this.#step('syncState', [[tab]], async () => {
      this.#checkRunning('syncState', [tab]);
      return tab.store.evaluate(syncStateOf);
    });
  }

  /**
   * Drops all messages between nodes that share no group, until `heal`. Groups may overlap. No group reaches the keeper, unless it has
   * `ring.keeper`. A tab in no group takes the side of its device. If that has none or several, the tab carries data between the
   * groups. Rejects if there is nothing to cut.
   */
  cut(...groups: readonly (readonly RingNode[])[]): Promise<void>;
  /** Drops all messages between tabs that share no group, and between them and the keeper, until `heal`. */
  cut(...groups: readonly (readonly T[])[]): Promise<void>;
  async cut(...groups: readonly (readonly RingNode[])[]): Promise<void> {
    return this.#begin({ method: 'cut', groups });
  }

  /** Drops the messages of `from` to `to`, until `heal`. The other direction stays open. The keeper is among `to`, unless `from` has it. */
  async cutOneWay(from: readonly RingNode[], to: readonly RingNode[], ...further: never[]): Promise<void> {
    if (further.length > 0) throw new TypeError('ring.cutOneWay takes two groups: the senders, and the receivers');
    return this.#begin({ method: 'cutOneWay', groups: [from, to] });
  }

  /**
   * Delays the messages that `cut` would drop by `ms` in each direction, until `heal`. They keep their order. Another call with the same
   * groups replaces the delay. If several delays hit a path, the longest counts.
   */
  async slow(ms: number, ...groups: readonly (readonly RingNode[])[]): Promise<void> {
    if (typeof ms !== 'number' || !(ms > 0 && ms <= longestDelayMs))
      throw new RangeError(
        `ring.slow takes a delay above 0 and up to ${longestDelayMs} ms first, as in ring.slow(500, [ada], [ben]). To end a delay, use ring.heal`,
      );
    return this.#begin({ method: 'slow', groups, ms });
  }

  /**
   * Takes the devices of these tabs offline, with all their present and later tabs. They reach no other device and no server,
   * `navigator.onLine` is false, and `fetch` fails. The page's own files still load, unless a service worker controls the page.
   */
  async offline(...tabs: readonly T[]): Promise<void> {
    return this.#step('offline', [tabs], async () => {
      if (tabs.length === 0) throw new TypeError('ring.offline needs a tab, as in ring.offline(ada)');
      await this.#faults.setOffline(this.#devicesFor('offline', tabs), true);
    });
  }

  /** Ends `offline` for the devices of these tabs, or for all. */
  async online(...tabs: readonly T[]): Promise<void> {
    return this.#step('online', [tabs], async () => {
      await this.#faults.setOffline(this.#devicesFor('online', tabs), false);
    });
  }

  /**
   * Makes signaling and the keeper unreachable for the devices of these tabs, or for all present and later devices. Open links between
   * tabs stay, and the page's own files still load.
   */
  async blockServer(...tabs: readonly T[]): Promise<void> {
    return this.#step('blockServer', [tabs], async () => {
      await this.#faults.setServer(this.#devicesFor('blockServer', tabs), true);
    });
  }

  /** Ends `blockServer` for the devices of these tabs, or for all. */
  async unblockServer(...tabs: readonly T[]): Promise<void> {
    return this.#step('unblockServer', [tabs], async () => {
      await this.#faults.setServer(this.#devicesFor('unblockServer', tabs), false);
    });
  }

  /**
   * Ends all network faults: `cut`, `cutOneWay`, `slow`, `offline` and `blockServer`. With groups, it ends only the faults that were made
   * with these groups. Frozen and closed tabs stay so. Rejects afterwards if a version has taken a path that was cut.
   */
  heal(...groups: readonly (readonly RingNode[])[]): Promise<void>;
  /** Ends all faults. This form comes last, since TypeScript takes the last one for a callback. */
  heal(): Promise<void>;
  async heal(...given: readonly (readonly RingNode[])[]): Promise<void> {
    const groups = given.length === 1 && isCallback(this.heal) ? [] : groupsOfHeal(given);
    return this.#step('heal', groups, async () => {
      const some = groups.length > 0 ? await this.#faultsWith(groups) : undefined;
      const leak = await this.#checkFaults(some);
      this.#log.add('heal', ...groups);
      await (some ? this.#faults.end(some) : this.#healAll());
      if (leak) throw leak;
    });
  }

  /**
   * Stops the tab's scripts until `resume`, as a locked phone does. The page is hidden and gets the event `freeze` first, unless
   * `silent` is set. Needs Chromium.
   */
  async freeze(tab: T, options: { readonly silent?: boolean | undefined } = {}): Promise<void> {
    checkNames('ring.freeze: options', options, ['silent']);
    const { silent = false } = options;
    return this.#step('freeze', [[tab]], async () => {
      this.#checkOpen('freeze', [tab]);
      this.#log.add(silent ? 'freeze silently' : 'freeze', [tab]);
      await this.#faults.deviceOf(tab.page).freeze(tab.page, silent);
    });
  }

  /** Lets a frozen tab continue, with the network faults of this moment. */
  async resume(tab: T): Promise<void> {
    return this.#step('resume', [[tab]], async () => {
      this.#checkOpen('resume', [tab]);
      this.#log.add('resume', [tab]);
      await this.#faults.deviceOf(tab.page).resume(tab.page);
    });
  }

  /**
   * Plays the steps that `search` has printed, or those that a seed chooses. It then heals, waits until all tabs agree, and checks. It opens
   * the tabs that are missing, with the URL of the first. Stalls and crashes need Chromium.
   */
  async play<State>(options: Model<T, State> & HistoryOptions): Promise<void> {
    return step('ring.play', () => play(this, this.#log, options));
  }

  /**
   * Attaches the faults, the concurrent writes, each tab's sync state and a timeline to the report. The fixture `ring` does so if its test
   * fails. If tabs were opened after `close`, it covers only those.
   */
  async attachReport(info: Pick<TestInfo, 'attach'>): Promise<void> {
    const log = this.#log.tabs.length > 0 ? this.#log : (this.#closedLog ?? this.#log);
    await info.attach('tabring-faults', { body: log.text, contentType: 'text/plain' });
    await info.attach('tabring-concurrent-writes', { body: log.textOfWrites, contentType: 'text/plain' });
    const states = await Promise.all(log.tabs.map(async (tab) => [log.nameOf(tab), await this.#stateOf(tab)]));
    const body = JSON.stringify(Object.fromEntries(states), undefined, 2);
    await info.attach('tabring-sync-states', { body, contentType: 'application/json' });
    await info.attach('tabring-timeline', { body: log.timeline(), contentType: 'text/plain' });
  }

  /** Closes all tabs and browser profiles that were opened here. It checks a cut that was never healed, as `heal` does. */
  async close(): Promise<void> {
    return this.#step('close', [], async () => {
      const leak = await this.#checkFaults();
      this.tabs = [];
      if (this.#log.tabs.length > 0) this.#closedLog = this.#log;
      this.#log = new RingLog();
      this.#faults = new RingFaults(this.#log);
      await Promise.all([...this.#contexts].map((context) => context.close()));
      if (leak) throw leak;
    });
  }

  get #running(): T[] {
    return this.tabs.filter(({ page }) => !isGone(page) && !this.#faults.deviceOf(page).isFrozen(page));
  }

  /** A step without the calls that it makes. The steps that load a page show theirs, since a test may add to them. */
  #step<R>(method: string, groups: Groups, body: () => Promise<R>): Promise<R> {
    return step(this.#log.describe(`ring.${method}`, groups), () => unlisted(this.#browser, body));
  }

  #enrol(page: Page): Promise<T> {
    return unlisted(page, async () => {
      const tab = await this.#tabOf(page);
      await this.#faults.add(page, { node: tab.id, notes: await tab.store.evaluate(nodeNotesOf) });
      return tab;
    });
  }

  #begin(given: PathFault): Promise<void> {
    return this.#step(actionOf(given), given.groups, async () => {
      await checkFault(given, this.#running);
      // The test may change its lists afterwards.
      const fault = { ...given, groups: given.groups.map((group) => [...group]) };
      const { method, groups } = fault;
      await this.#checkOneRoom(method, groups.flat());
      if (method === 'slow') await this.#checkWrapped(groups);
      this.#log.add(actionOf(fault), ...withKeeper(method, groups));
      const earlier = this.#faults.paths.filter((other) => other.method === 'slow' && hasGroups(other, groups));
      await this.#faults.begin(fault, method === 'slow' ? earlier : []);
    });
  }

  async #faultsWith(groups: Groups): Promise<PathFault[]> {
    checkGroups('heal', groups);
    const { paths } = this.#faults;
    const faults = paths.filter((fault) => hasGroups(fault, groups));
    if (faults.length === 0) {
      const present = paths.map((fault) => this.#log.describe(actionOf(fault), fault.groups));
      const advice =
        paths.length > 0 ? listed('Pass the groups of one of these faults:', present) : 'No path is cut or slow';
      throw new Error(`ring.heal would heal nothing: no fault has these groups. ${advice}`);
    }
    return faults;
  }

  async #healAll(): Promise<void> {
    await this.#faults.heal();
    const ids = [...this.#faults.pages.keys()];
    await Promise.all(this.#running.map(({ page, store }) => unlessGone(page, store.evaluate(healOwnCuts, ids))));
  }

  /** Notes in the report which of the `ending` faults have done less than they should. Returns the error if data has crossed a cut. */
  async #checkFaults(ending = this.#faults.paths): Promise<Error | undefined> {
    const { leaks, gaps, unused } = await this.#faults.check((id) =>
      this.#log.nameOf(this.#log.tabs.findLast(({ page }) => page === this.#faults.pages.get(id)) ?? { id }),
    );
    const endsLastCut = this.#faults.paths.every((fault) => fault.method === 'slow' || ending.includes(fault));
    const notes = [
      ...(endsLastCut ? gaps : []).map((gap) => `the cut was not complete: ${gap}`),
      ...unused
        .filter((fault) => ending.includes(fault))
        .map((fault) => `no message was delayed by ${this.#log.describe(actionOf(fault), fault.groups)}`),
    ];
    for (const description of notes) {
      this.#log.add(description);
      runningTest()?.annotations.push({ type: 'tabring', description });
    }
    if (leaks.length === 0) return undefined;
    const advice =
      'Unless the test or the page has copied these versions, for example with an import, report this as a bug in Tabring';
    return new Error(`${listed('Data has crossed the cut, so the test had no partition:', leaks)}\n${advice}`);
  }

  #devicesFor(method: string, tabs: readonly T[]): Page[] {
    this.#checkTabs(method, tabs);
    this.#log.add(method, tabs);
    return tabs.map(({ page }) => page);
  }

  #named(tab: T): NamedTab {
    return { store: tab.store, name: this.#log.nameOf(tab) };
  }

  async #stateOf(tab: T): Promise<unknown> {
    if (hasCrashed(tab.page)) return 'crashed';
    if (!this.#running.includes(tab)) return this.#faults.deviceOf(tab.page).isFrozen(tab.page) ? 'frozen' : 'closed';
    const read = async () => ({
      id: tab.id,
      ...(await tab.store.evaluate(syncStateOf)),
      unsyncedKeys: await tab.store.evaluate(unsyncedKeysOf),
      alarms: await tab.store.evaluate((store) => store.view().alarms),
    });
    return withTimeout<unknown>(answerMs, unlisted(tab.page, read).catch(String), () => 'no answer');
  }

  /** Tabs that have shared a room pass: they may be on their way to the next one. */
  async #checkOneRoom(method: string, nodes: readonly RingNode[]): Promise<void> {
    const tabs = this.#running.filter((tab) => nodes.includes(tab));
    const [first = [], ...others] = tabs.map(({ page }) => this.#faults.notesOf(page).map(([room]) => room));
    if (others.every((rooms) => rooms.some((room) => first.includes(room)))) return;
    const mismatch = await roomMismatch(tabs.map((tab) => this.#named(tab))).catch((error: unknown) => {
      if (!tabs.some(({ page }) => isGone(page))) throw error;
    });
    if (mismatch) throw new Error(`ring.${method}: ${mismatch}`);
  }

  async #checkWrapped(groups: Groups): Promise<void> {
    const pages = groups
      .flat()
      .filter(isTab)
      .map(({ page }) => page);
    for (const tab of this.#running.filter(({ page }) => pages.includes(page))) {
      if ((await unlessGone(tab.page, tab.store.evaluate(isWrapped))) === false)
        throw new Error(
          `ring.slow: ${this.#log.nameOf(tab)} has opened its store before the ring knew the page. Call ring.reload first`,
        );
    }
  }

  #checkTabs(method: string, tabs: readonly T[]): void {
    if (!tabs.every(isTab))
      throw new TypeError(`ring.${method}: that is not a tab. Pass an element of \`await ring.open(…)\``);
  }

  #checkOpen(method: string, tabs: readonly T[]): void {
    this.#checkTabs(method, tabs);
    const gone = tabs.find(({ page }) => isGone(page));
    if (gone === undefined) return;
    const state = hasCrashed(gone.page) ? 'has crashed' : 'is closed';
    throw new Error(`ring.${method}: ${this.#log.nameOf(gone)} ${state}. Call ring.reopen first`);
  }

  #checkRunning(method: string, tabs: readonly T[]): void {
    this.#checkOpen(method, tabs);
    const frozen = tabs.find(({ page }) => this.#faults.deviceOf(page).isFrozen(page));
    if (frozen) throw new Error(`ring.${method}: ${this.#log.nameOf(frozen)} is frozen. Call ring.resume first`);
  }
}

class RecordedRing extends TabRing {
  readonly #videos: Videos;

  constructor(browser: Browser, videos: Videos) {
    super(browser, tabOfThisVersion);
    this.#videos = videos;
  }

  override async newContext(options: OpenOptions = {}): Promise<BrowserContext> {
    if (options.contextOptions?.recordVideo) return super.newContext(options);
    const contextOptions = { ...options.contextOptions, ...this.#videos.options };
    const context = await super.newContext({ ...options, contextOptions });
    this.#videos.follow(context);
    return context;
  }
}

/** Playwright's `test` with a fixture `ring`, a `TabRing` without tabs. Its tabs are closed after the test. */
export const test: ReturnType<typeof base.extend<{ ring: TabRing }>> = base.extend<{ ring: TabRing }>({
  ring: async ({ browser, video }, use, info) => {
    const videos = new Videos(video, info);
    const ring = new RecordedRing(browser, videos);
    await use(ring);
    const hasFailed = info.status !== 'passed' && info.status !== 'skipped';
    if (hasFailed) await ring.attachReport(info);
    try {
      await ring.close();
    } catch (error) {
      if (!hasFailed) await ring.attachReport(info);
      await videos.attach(true);
      throw error;
    }
    await videos.attach(info.status !== info.expectedStatus);
  },
});
