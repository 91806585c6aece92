/**
 * Knows when the page's service worker has a newer build ([HOST-5]). Invariant: a tab keeps the build that it began with until it is
 * reloaded.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';

/** In ms. A worker that has not taken over by then is offered again after the reload. */
const takeOverMs = 5000;

export class PageUpdate implements ReactiveController {
  isThere = false;
  readonly #host: ReactiveControllerHost;
  #registration: ServiceWorkerRegistration | undefined;
  #watching: AbortController | undefined;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    this.#watching = new AbortController();
    // Browsers allow no service worker for plain http, or if storage is forbidden.
    this.#watch(this.#watching.signal).catch(() => undefined);
  }

  hostDisconnected(): void {
    this.#watching?.abort();
  }

  /** Resolves when a reload brings the newer build. */
  async activate(): Promise<void> {
    const waiting = this.#registration?.waiting;
    if (!waiting) return;
    await new Promise((resolve) => {
      waiting.addEventListener('statechange', resolve);
      setTimeout(resolve, takeOverMs);
      // The message that Workbox's own workers expect.
      waiting.postMessage({ type: 'SKIP_WAITING' });
    });
  }

  async #watch(signal: AbortSignal): Promise<void> {
    // The first worker is active from here on, so each further one is newer.
    const registration = await navigator.serviceWorker.ready;
    this.#registration = registration;
    const follow = (worker: ServiceWorker | null): void => {
      const look = (): void => {
        if (worker?.state !== 'installed') return;
        this.isThere = true;
        this.#host.requestUpdate();
      };
      look();
      worker?.addEventListener('statechange', look, { signal });
    };
    follow(registration.waiting);
    follow(registration.installing);
    registration.addEventListener('updatefound', () => follow(registration.installing), { signal });
    // An installed app is seldom loaded again, and browsers look for a newer worker only then.
    const ask = (): void => {
      if (!document.hidden) registration.update().catch(() => undefined);
    };
    document.addEventListener('visibilitychange', ask, { signal });
  }
}
