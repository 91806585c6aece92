/** `<tabring-badge>` ([APP-3]). */
import { html, nothing, type PropertyValues } from 'lit';
import { type AlarmCode, openSync, type SyncState } from '../../src/index.ts';
import { PageUpdate } from '../room-parts/page-update.ts';
import type { BadgeElement, ShownTransfer } from './api.ts';
import { RoomElement } from './room-element.ts';
import { followCalmly } from './saving.ts';
import { badgeStyles } from './styles.ts';
import { isAllWell, problemOf, statusOf } from './sync-words.ts';

/** In ms. No event reports the end of an alarm, so the badge looks again while there is one. */
const alarmMs = 3000;

export class Badge extends RoomElement implements BadgeElement {
  static override properties = {
    transfers: { attribute: false },
    pageErrors: { type: Boolean, attribute: 'page-errors' },
  };
  static override styles = badgeStyles;
  declare transfers: BadgeElement['transfers'];
  declare pageErrors: boolean;
  readonly #newVersion = new PageUpdate(this);
  #state: SyncState | undefined;
  #underWay: readonly ShownTransfer[] = [];
  #alarms: readonly AlarmCode[] = [];
  #alarmTimer: ReturnType<typeof setTimeout> | undefined;
  #error: Error | undefined;

  constructor() {
    super();
    this.pageErrors = false;
  }

  protected listen(signal: AbortSignal): void {
    const { store, transfers } = this;
    addEventListener('error', ({ error }) => this.#caught(error), { signal });
    addEventListener('unhandledrejection', ({ reason }) => this.#caught(reason), { signal });
    store?.addEventListener('alarm', this.#readAlarms, { signal });
    store?.closed.addEventListener('abort', this.#readAlarms, { signal });
    this.#readAlarms();
    this.#underWay = [];
    this.#state = undefined;
    const stopSync = store && followCalmly(openSync(store), this.#showState);
    const stopTransfers = transfers?.subscribe((underWay) => {
      this.#underWay = underWay;
      this.refresh();
    });
    signal.addEventListener('abort', () => {
      stopSync?.();
      stopTransfers?.();
      clearTimeout(this.#alarmTimer);
    });
  }

  readonly #readAlarms = (): void => {
    this.#alarms = this.store?.view().alarms.map(({ code }) => code) ?? [];
    clearTimeout(this.#alarmTimer);
    if (this.#alarms.length > 0) this.#alarmTimer = setTimeout(this.#readAlarms, alarmMs);
    this.refresh();
  };

  #caught(error: unknown): void {
    if (this.pageErrors && error instanceof Error) this.#showError(error);
  }

  #showError(error: Error | undefined): void {
    this.#error = error;
    this.refresh();
  }

  readonly #showState = (state: SyncState): void => {
    this.#state = state;
    this.refresh();
  };

  protected override willUpdate(changed: PropertyValues): void {
    super.willUpdate(changed);
    if (changed.has('transfers')) this.listenAgain();
  }

  /** The status is a child of the element. So a page can have it in its HTML, where it shows before any script has loaded. */
  protected override updated(): void {
    const output = this.querySelector('output') ?? this.appendChild(document.createElement('output'));
    // Edits change it often. Screen readers announce only the notices.
    output.setAttribute('aria-live', 'off');
    const state = this.#state;
    const text = state ? statusOf(state, this.words) : this.words.say(this.#error ? 'notOpen' : 'opening');
    if (output.textContent !== text) output.textContent = text;
  }

  protected override render() {
    const { say } = this.words;
    const state = this.#state;
    const problem = state && problemOf(state, this.#alarms);
    // A closed store is offline too, but nobody can go on working with it.
    const isShown = problem && (problem === 'stopped' || !this.store?.closed.aborted);
    const reload = button(say('reload'), () => this.#newVersion.activate().then(() => this.reloadPage()));
    const dismiss = button(say('close'), () => this.#showError(undefined));
    return html`<div part="status" class=${state && isAllWell(state) ? 'well' : ''}><slot></slot></div>
      ${this.#progress('up')}${this.#progress('down')}
      <div aria-live="polite">
        ${this.options?.readOnly ? notice(say(this.options.secret?.startsWith('sealed.') ? 'viewOnly' : 'readOnly')) : nothing}
        ${isShown ? notice(say(problem), problem === 'stopped' ? reload : nothing) : nothing}
        ${this.#newVersion.isThere ? notice(say('newVersion'), reload) : nothing}
      </div>
      <div role="alert">${this.#error ? notice(this.words.explain(this.#error), state ? dismiss : reload) : nothing}</div>`;
  }

  /** One line for all files of a direction. */
  #progress(direction: ShownTransfer['direction']) {
    const all = this.#underWay.filter((transfer) => transfer.direction === direction);
    const [first, ...others] = all;
    if (first === undefined) return nothing;
    const name = (first.file.name || '…') + (others.length > 0 ? ` (+${others.length})` : '');
    const sum = (field: 'loaded' | 'total'): number => all.reduce((bytes, transfer) => bytes + transfer[field], 0);
    return html`<label part="transfer">${this.words.say(direction === 'up' ? 'uploading' : 'downloading', { name })}
      <progress max=${sum('total')} value=${sum('loaded')}></progress></label>`;
  }
}

const button = (text: string, press: () => unknown) => html`<button part="action" @click=${press}>${text}</button>`;

const notice = (text: string, action: unknown = nothing) => html`<p part="notice">${text}${action}</p>`;
