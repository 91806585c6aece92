/**
 * The measured tabs: pages of the production build in browsers with a profile on disk, since Playwright's ordinary
 * contexts may hold IndexedDB in memory. Invariant: the pages that `open` returns are one ring.
 */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { type BrowserContext, chromium, type Page } from '@playwright/test';
import { launchOptionsWithout } from '../e2e/support/launch.ts';
import '../e2e/support/tab.ts';

const joinMs = 30_000;

const disabled = [
  // Browsers of one machine find each other also where multicast does not work.
  'WebRtcHideLocalIpsWithMdns',
  // If the benchmark adds headers to a page, the browser takes it for a foreign one, which may not reach loopback.
  'LocalNetworkAccessChecks',
  'LocalNetworkAccessChecksWebSockets',
];

export class Tabs implements AsyncDisposable {
  readonly #folder: string;
  readonly #contexts: BrowserContext[] = [];

  /** The profiles are made in this folder, and left there. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Opens a tab in each new profile, and the rest in the last one. All tabs own keys at once. `first` runs in each page
   * before its own code.
   */
  async open(address: string, tabs: number, profiles: number, first = (): void => undefined): Promise<Page[]> {
    const pages: Page[] = [];
    for (let profile = 0; profile < profiles; profile++) {
      const context = await this.#launch(new URL(address).origin);
      await context.addInitScript(first);
      const here = profile < profiles - 1 ? 1 : tabs - profile;
      pages.push(...(await Promise.all(Array.from({ length: here }, () => context.newPage()))));
    }
    const [one, ...others] = pages;
    await one?.goto(address);
    await one?.waitForFunction(isWhole, 1, { polling: 100, timeout: joinMs });
    await one?.evaluate(() => tabring.configure({ probationMs: 0 }));
    await Promise.all(others.map((page) => page.goto(address)));
    await Promise.all(pages.map((page) => page.waitForFunction(isWhole, tabs, { polling: 100, timeout: joinMs })));
    return pages;
  }

  async #launch(origin: string): Promise<BrowserContext> {
    const folder = await mkdtemp(join(this.#folder, 'profile-'));
    const context = await chromium.launchPersistentContext(folder, launchOptionsWithout(...disabled));
    this.#contexts.push(context);
    // The compiler adds calls of this function to code that is sent to a page.
    await context.addInitScript('globalThis.__name = (value) => value');
    // An isolated page has a clock of 5 us, others one of 100 us.
    await context.route(`${origin}/**`, async (route) => {
      const response = await route.fetch();
      const headers = { ...response.headers(), 'cross-origin-embedder-policy': 'require-corp' };
      await route.fulfill({ response, headers });
    });
    return context;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#contexts.map((context) => context.close()));
  }
}

/** In a page: whether its node sees all members up, and has a link to each of the others. */
function isWhole(count: number): boolean {
  if (!('tabring' in globalThis)) return false;
  const { members, links } = tabring.view();
  const up = members.filter(({ status }) => status === 'up');
  return up.length === count && links.filter(({ state }) => state === 'open').length === count - 1;
}
