/** Tabs that are devices of their own: each has a new browser, and a new profile on disk. */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContext, chromium, type Page } from '@playwright/test';
import { launchOptionsWithout } from '../../e2e/support/launch.ts';
import type { Arrival, Visit } from './contender.ts';
import { watchLinks } from './cuts.ts';

const arrivalMs = 60_000;

/** In ms. A browser that has just started is busy with itself. */
const settleMs = 500;

export class Devices implements AsyncDisposable {
  readonly #folder: string;
  readonly #url: string;
  readonly #contexts: BrowserContext[] = [];

  /** The profiles are made in `folder`, and left there. `url`: the measured page. */
  constructor(folder: string, url: string) {
    this.#folder = folder;
    this.#url = url;
  }

  /** `side`: see cuts.ts. */
  async open<A extends Arrival = Arrival>(
    visit: Visit,
    side = 0,
  ): Promise<{ readonly page: Page; readonly arrival: A }> {
    const page = await this.blank(side);
    return { page, arrival: await this.load<A>(page, visit) };
  }

  /** An empty tab. */
  async blank(side = 0): Promise<Page> {
    const profile = await mkdtemp(join(this.#folder, 'profile-'));
    // Browsers of one machine find each other also where multicast does not work.
    const context = await chromium.launchPersistentContext(profile, launchOptionsWithout('WebRtcHideLocalIpsWithMdns'));
    this.#contexts.push(context);
    // The compiler adds calls of this function to code that is sent to a page.
    await context.addInitScript('globalThis.__name = (value) => value');
    await context.addInitScript(watchLinks, side);
    return context.pages()[0] ?? (await context.newPage());
  }

  /** Loads the measured page in a tab that shows another one. */
  async load<A extends Arrival = Arrival>(page: Page, visit: Visit, waitMs = settleMs): Promise<A> {
    await page.waitForTimeout(waitMs);
    // The page reports by itself: a request to a page that has just begun would delay it.
    const [told] = await Promise.all([
      page.waitForEvent('console', { predicate: (line) => line.text().startsWith('{"script":'), timeout: arrivalMs }),
      page.goto(`${this.#url}#${encodeURIComponent(JSON.stringify(visit))}`),
    ]);
    return JSON.parse(told.text());
  }

  /** Opens so many tabs, on two sides in turns, and waits until each has a link to each other one. */
  async linked(visit: Visit, count: number): Promise<Page[]> {
    const pages: Page[] = [];
    while (pages.length < count) pages.push((await this.open(visit, pages.length % 2)).page);
    for (const page of pages)
      await page.waitForFunction((others) => wires.count() >= others, count - 1, { polling: 50 });
    return pages;
  }

  /** Opens so many tabs in one browser. */
  async ofOneProfile(visit: Visit, count: number): Promise<Page[]> {
    const { page: first } = await this.open(visit);
    const pages = [first];
    while (pages.length < count) {
      const page = await first.context().newPage();
      await this.load(page, visit, 0);
      pages.push(page);
    }
    return pages;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#contexts.map((context) => context.close()));
  }
}
