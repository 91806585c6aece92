/**
 * Knows when the page's service worker has a newer build. Invariant: a tab keeps the build that it began with until it is
 * reloaded.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';

/** In ms. A worker that has not taken over by then is offered again after the reload. */
const takeOverMs = 5000;
/** In ms. A page that stays visible asks its server for a newer build this often. */
const askMs = 300_000;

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

  /** Has the browser look for a newer build. */
  readonly askServer = (): void => {
    if (document.hidden) return;
    navigator.serviceWorker
      ?.getRegistration()
      .then((found) => found?.update())
      .catch(() => undefined);
  };

  /** Resolves when a reload brings the newer build. */
  async activate(): Promise<void> {
    const waiting = this.#registration?.waiting;
    if (!waiting) return;
    await new Promise((resolve) => {
      waiting.addEventListener('statechange', resolve);
      setTimeout(resolve, takeOverMs);
      // Tabring's worker takes over by itself. Those of vite-plugin-pwa wait for this message.
      waiting.postMessage({ type: 'SKIP_WAITING' });
    });
  }

  async #watch(signal: AbortSignal): Promise<void> {
    const workers = navigator.serviceWorker;
    // A newer worker may have taken over before this element was on the page.
    const askWorker = (): void => workers.controller?.postMessage('tabring-is-outdated');
    workers.addEventListener('message', ({ data }) => data === 'tabring-outdated' && this.#found(), { signal });
    workers.addEventListener('controllerchange', askWorker, { signal });
    askWorker();

    // An installed app is seldom loaded again, and browsers look for a newer worker only then.
    const { askServer } = this;
    document.addEventListener('visibilitychange', askServer, { signal });
    addEventListener('online', askServer, { signal });
    const timer = setInterval(askServer, askMs);
    signal.addEventListener('abort', () => clearInterval(timer));

    // The first worker is active from here on, so each further one is newer.
    const registration = await workers.ready;
    this.#registration = registration;
    const follow = (worker: ServiceWorker | null): void => {
      const look = (): void => {
        if (worker?.state === 'installed') this.#found();
      };
      look();
      worker?.addEventListener('statechange', look, { signal });
    };
    follow(registration.waiting);
    follow(registration.installing);
    registration.addEventListener('updatefound', () => follow(registration.installing), { signal });
  }

  #found(): void {
    this.isThere = true;
    this.#host.requestUpdate();
  }
}
