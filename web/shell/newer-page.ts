/**
 * Stores the page in the browser ([HOST-2], [HOST-5]), and knows when there is a newer build. Invariant: a tab keeps the build that it began
 * with until it is reloaded.
 */
import { msg } from '@lit/localize';
import { html, nothing, type ReactiveController, type ReactiveControllerHost, type TemplateResult } from 'lit';

declare global {
  interface ImportMeta {
    readonly env: { readonly PROD: boolean };
  }
}

export class NewerPage implements ReactiveController {
  isThere = false;
  readonly #host: ReactiveControllerHost;
  #kept: ServiceWorkerRegistration | undefined;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    // The development server has no service worker, and browsers allow none for plain http.
    if (import.meta.env.PROD && 'serviceWorker' in navigator) void this.#keep(navigator.serviceWorker);
  }

  notice(): TemplateResult | typeof nothing {
    if (!this.isThere) return nothing;
    return html`<div class="notice" role="status" data-testid="newer-page">
      <span>${msg('A newer version of this page is available.')}</span>
      <button class="compact" @click=${this.#reload}>${msg('Reload')}</button>
    </div>`;
  }

  async #keep(workers: ServiceWorkerContainer): Promise<void> {
    // Fails if storage is forbidden, or without the server; the page then stays as it is.
    const kept = await workers.register('service-worker.js').catch(() => undefined);
    if (!kept) return;
    this.#kept = kept;
    const look = (): void => {
      if (kept.waiting !== null && workers.controller !== null) this.#found();
    };
    look();
    kept.addEventListener('updatefound', () => kept.installing?.addEventListener('statechange', look));
    // Another tab has asked for the newer build.
    workers.addEventListener('controllerchange', this.#found);
    document.addEventListener('visibilitychange', () => {
      if (!document.hidden) void kept.update().catch(() => undefined);
    });
  }

  readonly #found = (): void => {
    this.isThere = true;
    this.#host.requestUpdate();
  };

  readonly #reload = (): void => {
    const waiting = this.#kept?.waiting;
    if (!waiting) return location.reload();
    navigator.serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true });
    waiting.postMessage('replace');
  };
}
