/**
 * Shows what restoring a file would change, and asks for confirmation. Invariant: nothing is written here, and the event
 * `yes` carries the prefix of the dry run that is shown.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, type PropertyValues } from 'lit';
import { base, controls } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import { count, shortened } from '../words/words.ts';
import { changedKeys, plannedInWords, type Reading, readFile } from './file-reading.ts';
import type { Inspected } from './inspected.ts';

type DryRun =
  | { readonly state: 'running' }
  | { readonly state: 'done'; readonly reading: Reading }
  | { readonly state: 'failed'; readonly error: unknown };

export class RestoreQuestion extends LitElement {
  static override properties = {
    store: { attribute: false },
    file: { attribute: false },
  };
  declare store: Inspected['store'];
  declare file: File;

  #prefix = '';
  #dryRun: DryRun = { state: 'running' };
  #stop = new AbortController();

  static override styles = [
    base,
    controls,
    css`
      .question { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; font-size: 0.875rem; overflow-wrap: anywhere; }
      label { display: grid; gap: 4px; }
      input { inline-size: min(100%, 20rem); font-size: 1rem; }
      #effects { display: grid; gap: 4px; padding: 8px 10px; border-radius: var(--radius); background: var(--sunken); }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#stop.abort();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('file') || changed.has('store')) void this.#tryOut();
  }

  protected override firstUpdated(): void {
    this.renderRoot.querySelector<HTMLElement>('.no')?.focus();
  }

  async #tryOut(): Promise<void> {
    this.#stop.abort();
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    this.#dryRun = { state: 'running' };
    this.requestUpdate();
    const options = { restore: true, dryRun: true, prefix: this.#prefix, signal };
    const result = await readFile(this.store, this.file, options, () => undefined).then(
      (reading): DryRun => ({ state: 'done', reading }),
      (error: unknown): DryRun => ({ state: 'failed', error }),
    );
    if (signal.aborted) return;
    this.#dryRun = result;
    this.requestUpdate();
  }

  readonly #typed = ({ target }: Event): void => {
    if (!(target instanceof HTMLInputElement)) return;
    this.#prefix = target.value;
    void this.#tryOut();
  };

  #effects(): string[] {
    const dryRun = this.#dryRun;
    if (dryRun.state === 'running') return [msg('Comparing the file with the room …')];
    return dryRun.state === 'done' ? plannedInWords(dryRun.reading) : [explained(dryRun.error)];
  }

  protected override render() {
    const changes = this.#dryRun.state === 'done' ? changedKeys(this.#dryRun.reading) : 0;
    const yes = () => this.dispatchEvent(new CustomEvent('yes', { detail: this.#prefix }));
    return html`<div class="question" role="group" aria-labelledby="question" aria-describedby="effects">
      <p id="question"><strong>${msg(str`Restore ${shortened(this.file.name)}?`)}</strong>
        ${msg('Its values replace those in the room, even newer ones. Keys that are not in the file are kept.')}</p>
      <label>${msg('Only keys that begin with')}
        <input type="text" autocapitalize="off" autocomplete="off" spellcheck="false" @input=${this.#typed} /></label>
      <div id="effects" aria-live="polite" data-testid="restore-effects">${this.#effects().map((text) => html`<p>${text}</p>`)}</div>
      <div class="row">
        <button class="compact" ?disabled=${changes === 0} @click=${yes}>${msg(str`Restore ${count(changes, 'key')}`)}</button>
        <button class="plain compact no" @click=${() => this.dispatchEvent(new CustomEvent('no'))}>${msg('Cancel')}</button>
      </div>
    </div>`;
  }
}

customElements.define('tb-restore', RestoreQuestion);
