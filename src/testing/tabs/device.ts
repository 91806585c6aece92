/** A browser profile under test. Each of its documents gets the device's faults before its own scripts run, whoever has opened it. */
import type { BrowserContext, Frame, Page } from '@playwright/test';
import type { NodeId } from '../../api/api.ts';
import { withTimeout } from '../../async/timeout.ts';
import { hasCrashed, isGone, unlessGone, watchForCrash } from './crash.ts';
import { freeze, type Resume } from './freeze.ts';
import { delaysScript } from './page-delays.ts';
import { applyFaults, type PageFaults } from './page-faults.ts';
import { binding, type Report, reporterScript } from './page-reports.ts';
import { answerMs } from './waiting.ts';

interface FaultyPage {
  /** The main frame, and those that have opened a store. */
  readonly frames: Set<Frame>;
  sent?: { readonly script: string; readonly arrival: Promise<void> };
  resume?: Resume | undefined;
  /** Whether a service worker controls the page, or did so when it closed. */
  isControlled?: boolean;
  isForgotten?: boolean;
}

type Listener = (page: Page, report: Report) => void;

/** A profile may outlive its ring, and Playwright binds a name only once. */
const latestDevices = new WeakMap<BrowserContext, Device>();
let version = 0;

const scriptOf = (faults: PageFaults): string =>
  `(${applyFaults})(${reporterScript}, ${delaysScript}, ${JSON.stringify({ ...faults, version: ++version })})`;

export class Device {
  /** All nodes that its pages have opened. */
  readonly nodes = new Set<NodeId>();
  /** Resolves when later documents report their stores. */
  readonly ready: Promise<void>;
  isOffline = false;
  lacksServer: boolean;
  readonly #context: BrowserContext;
  readonly #listener: Listener;
  readonly #pages = new Map<Page, FaultyPage>();
  #faults: PageFaults = {
    cuts: [],
    delays: [],
    cutCount: 0,
    nodes: [],
    isOffline: false,
    isUnplugged: false,
    lacksServer: false,
  };
  #script = scriptOf(this.#faults);
  #arrival: Promise<void> | undefined;

  constructor(context: BrowserContext, lacksServer: boolean, listener: Listener) {
    this.#context = context;
    this.lacksServer = lacksServer;
    this.#listener = listener;
    this.ready = latestDevices.get(context)?.ready ?? Device.#bind(context);
    // The profile may be closed already. That matters only to a caller that waits.
    this.ready.catch(() => undefined);
    latestDevices.set(context, this);
  }

  static async #bind(context: BrowserContext): Promise<void> {
    await context.exposeBinding(binding, ({ frame }, reports: string) => {
      const device = latestDevices.get(context);
      if (device) for (const report of JSON.parse(reports)) device.#take(frame, report);
    });
    await context.addInitScript(`${reporterScript}; ${delaysScript}`);
  }

  async add(page: Page): Promise<void> {
    this.#pageOf(page).isForgotten = false;
    await this.ready;
    await this.#send(page);
  }

  /** The page may be dead, so it gets no change until it reports again. */
  forget(page: Page): void {
    this.#pageOf(page).isForgotten = true;
  }

  /** Resolves when all running pages have the device's present faults. */
  async update(all: Pick<PageFaults, 'cuts' | 'delays'>): Promise<void> {
    const { isOffline, lacksServer } = this;
    const isOwn = ({ groups }: PageFaults['cuts'][number]) => groups.flat().some((node) => this.nodes.has(node));
    const faults: PageFaults = {
      cuts: all.cuts.filter(isOwn),
      delays: all.delays.filter(isOwn),
      cutCount: all.cuts.length,
      nodes: isOffline || lacksServer || all.cuts.length + all.delays.length > 0 ? [...this.nodes] : [],
      isOffline,
      // Without a service worker, the page could not be loaded again.
      isUnplugged:
        isOffline && (this.#faults.isUnplugged || [...this.#pages.values()].some((page) => page.isControlled)),
      lacksServer: lacksServer || isOffline,
    };
    if (JSON.stringify(faults) !== JSON.stringify(this.#faults)) this.#arrival = this.#change(faults);
    await this.#arrival;
  }

  /** Resolves when the reports of all running pages are here. A page that is being left has sent its own. */
  async flush(): Promise<void> {
    const frames = this.#context
      .pages()
      .flatMap((page) => (this.#isRunning(page) ? [...this.#pageOf(page).frames] : []));
    const flushed = Promise.allSettled(frames.map((frame) => frame.evaluate(`${reporterScript}.flush()`)));
    await withTimeout(answerMs, flushed, () => []);
  }

  isFrozen(page: Page): boolean {
    return !isGone(page) && this.#pageOf(page).resume !== undefined;
  }

  async freeze(page: Page, isSilent: boolean): Promise<void> {
    await this.add(page);
    this.#pageOf(page).resume ??= await freeze(page, isSilent);
  }

  async resume(page: Page): Promise<void> {
    const known = this.#pageOf(page);
    if (known.resume === undefined) return;
    await known.resume(this.#script);
    known.resume = undefined;
    await this.#send(page);
  }

  #take(frame: Frame, report: Report): void {
    const known = this.#pageOf(frame.page());
    if (report.kind === 'service-worker') known.isControlled = report.isControlled;
    if (report.kind === 'opened') {
      known.frames.add(frame);
      known.isForgotten = false;
    }
    this.#listener(frame.page(), report);
  }

  async #change(faults: PageFaults): Promise<void> {
    const switchesNetwork = faults.isUnplugged !== this.#faults.isUnplugged;
    this.#faults = faults;
    this.#script = scriptOf(faults);
    // Playwright's calls for a whole profile fail while it has a crashed page.
    await Promise.all(this.#context.pages().flatMap((page) => (hasCrashed(page) ? page.close() : [])));
    // This fails if the profile is closed, or a page crashes meanwhile. So each page also gets a script of its own.
    await this.#context.addInitScript(this.#script).catch(() => undefined);
    if (switchesNetwork) await this.#context.setOffline(this.#faults.isUnplugged);
    await Promise.all(this.#context.pages().map((page) => this.#send(page)));
  }

  async #send(page: Page): Promise<void> {
    if (!this.#isRunning(page)) return;
    const known = this.#pageOf(page);
    const script = this.#script;
    if (known.sent?.script !== script) known.sent = { script, arrival: this.#run(page, script) };
    await known.sent.arrival;
  }

  async #run(page: Page, script: string): Promise<void> {
    const within = (frame: Frame, call: Promise<unknown>) =>
      unlessGone(page, call).catch((error: unknown) => {
        if (this.#isRunning(page) && !frame.isDetached()) throw error;
      });
    await within(page.mainFrame(), page.addInitScript(script));
    const frames = [...this.#pageOf(page).frames].filter((frame) => frame.url() !== 'about:blank');
    // Unlike `evaluate`, this outlasts a navigation that is under way.
    await Promise.all(frames.map((frame) => within(frame, frame.waitForFunction(script))));
  }

  #isRunning(page: Page): boolean {
    return !isGone(page) && !this.isFrozen(page) && !this.#pageOf(page).isForgotten;
  }

  #pageOf(page: Page): FaultyPage {
    watchForCrash(page);
    const known = this.#pages.getOrInsert(page, { frames: new Set([page.mainFrame()]) });
    return known;
  }
}
