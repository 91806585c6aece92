/** Stores the demo in the browser, and offers a newer build. */
import { msg } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { PageUpdate } from '../room-parts/page-update.ts';

declare global {
  interface ImportMeta {
    readonly env: { readonly PROD: boolean };
  }
}

export class NewerPage extends PageUpdate {
  override hostConnected(): void {
    // The development server has no service worker, and browsers allow none for plain http.
    if (!import.meta.env.PROD || !('serviceWorker' in navigator)) return;
    // Fails if storage is forbidden, or without the server; the page then stays as it is.
    navigator.serviceWorker.register('service-worker.js').catch(() => undefined);
    super.hostConnected();
  }

  notice(): TemplateResult | typeof nothing {
    if (!this.isThere) return nothing;
    return html`<div class="notice" role="status" data-testid="newer-page">
      <span>${msg('A newer version of this page is available.')}</span>
      <button class="compact" @click=${() => this.activate().then(() => location.reload())}>${msg('Reload')}</button>
    </div>`;
  }
}
