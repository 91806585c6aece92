/**
 * Rings of real tabs for Playwright's tests. The page under test must expose its open store as `globalThis.tabring`.
 *
 * @module
 */
import { type Browser, type BrowserContext, test as base, expect, type JSHandle, type Page } from '@playwright/test';
import type { NodeId, Store } from '../api/api.ts';

/** A tab of a ring. */
export interface RingTab {
  readonly page: Page;
  /** The store of the page. It is valid until the page is loaded again or navigates. */
  readonly store: JSHandle<Store<unknown>>;
  readonly id: NodeId;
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

/** In ms. How long tabs may take to become one ring, unless a test says otherwise. */
const joinMs = 20_000;
/** In ms; the last one repeats. Each poll takes processor time from the tabs that are joining. */
const intervals = [50, 100, 200];

/** Waits until a page exposes its store, and returns both. Playwright's time limits apply. */
export async function tabOf(page: Page): Promise<RingTab> {
  const exposed = (): Store<unknown> => Reflect.get(globalThis, 'tabring');
  const store = await page.waitForFunction(exposed, undefined, { polling: 50 });
  return { page, store, id: await store.evaluate((store) => store.view().self.id) };
}

/** Runs in a page. The whole view is too large to fetch from each tab at each poll. */
function ringOf(store: Store<unknown>): { up: NodeId[]; hash: string } {
  const { members, ring } = store.view();
  return { up: members.filter(({ status }) => status === 'up').map(({ id }) => id), hash: ring.hash };
}

/** The tabs of a test. They must share a room that nobody else uses. */
export class TabRing<T extends RingTab = RingTab> {
  /** The tabs that are open. */
  tabs: T[] = [];
  readonly #browser: Browser;
  readonly #tabOf: (page: Page) => Promise<T>;
  readonly #contexts = new Set<BrowserContext>();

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
    return opened;
  }

  /** Opens one more tab in an existing browser profile. */
  async openIn(context: BrowserContext, { url = '/', prepare }: OpenOptions = {}): Promise<T> {
    const page = await context.newPage();
    await prepare?.(page);
    await page.goto(url);
    return this.adopt(page);
  }

  /** Adds a page that was opened by other means, or was loaded again. */
  async adopt(page: Page): Promise<T> {
    const tab = await this.#tabOf(page);
    this.tabs.push(tab);
    return tab;
  }

  /** Makes a new browser profile. `close` ends it. */
  async newContext({ scripts = [] }: OpenOptions = {}): Promise<BrowserContext> {
    const context = await this.#browser.newContext();
    this.#contexts.add(context);
    for (const script of scripts) await context.addInitScript(script);
    return context;
  }

  /** Closes a tab as its user would. */
  async closeTab(tab: T): Promise<void> {
    this.forget(tab);
    await tab.page.close({ runBeforeUnload: false });
  }

  /** Removes a tab from `tabs` that has ended, or has left the ring, by other means. */
  forget(tab: T): void {
    this.tabs = this.tabs.filter((other) => other !== tab);
  }

  /** Waits until the tabs form one ring without other members. Resolves with the milliseconds that this took. */
  async agreed(withinMs = joinMs): Promise<number> {
    const from = performance.now();
    const ids = this.tabs.map(({ id }) => id).toSorted();
    const isOneRing = async (): Promise<void> => {
      const rings = await Promise.all(this.tabs.map(({ store }) => store.evaluate(ringOf)));
      for (const { up } of rings) expect(up.toSorted()).toEqual(ids);
      expect(new Set(rings.map(({ hash }) => hash)).size).toBe(1);
    };
    await expect(isOneRing).toPass({ timeout: withinMs, intervals });
    return Math.round(performance.now() - from);
  }

  /** Drops all messages between these groups of tabs until `heal`. */
  async cut(...groups: readonly (readonly T[])[]): Promise<void> {
    const cuts = groups.flatMap((group) => {
      const far = groups.filter((other) => other !== group).flatMap((other) => other.map(({ id }) => id));
      return group.map(({ store }) => store.evaluate((store, far) => store.faults.cut(far), far));
    });
    await Promise.all(cuts);
  }

  /** Ends all cuts. */
  async heal(): Promise<void> {
    await Promise.all(this.tabs.map(({ store }) => store.evaluate((store) => store.faults.heal())));
  }

  /** Closes all tabs and browser profiles that were opened here. */
  async close(): Promise<void> {
    this.tabs = [];
    await Promise.all([...this.#contexts].map((context) => context.close()));
  }
}

/** Playwright's `test` with a fixture `ring`, a `TabRing` without tabs. Its tabs are closed after the test. */
export const test: ReturnType<typeof base.extend<{ ring: TabRing }>> = base.extend<{ ring: TabRing }>({
  ring: async ({ browser }, use) => {
    const ring = new TabRing(browser, tabOf);
    await use(ring);
    await ring.close();
  },
});
