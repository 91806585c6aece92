/** Disturbs a page's network through the browser: it affects packets, not frames, below every connection. */
import type { CDPSession, Page } from '@playwright/test';

export interface Network {
  readonly offline?: boolean;
  /** In ms. */
  readonly latency?: number;
  readonly packetReordering?: boolean;
  /** Bytes per second. */
  readonly downloadThroughput?: number;
  readonly uploadThroughput?: number;
}

/** The browser disturbs only connections that were made while this had some effect. So there is a latency of 1 ms. */
const sound = { offline: false, latency: 1, downloadThroughput: -1, uploadThroughput: -1 };

export class Networks {
  readonly #sessions = new Map<Page, CDPSession>();

  /** Has to run before the page's first connection. */
  readonly enable = async (page: Page): Promise<void> => {
    const session = await page.context().newCDPSession(page);
    this.#sessions.set(page, session);
    await session.send('Network.enable');
    await this.become(page, {});
  };

  async become(page: Page, network: Network): Promise<void> {
    await this.#sessions.get(page)?.send('Network.emulateNetworkConditions', { ...sound, ...network });
  }
}
