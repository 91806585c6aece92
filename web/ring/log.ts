/**
 * The log of this tab: how long its requests took, and event by event. Invariant: a paused list stays as it is, and the export
 * has exactly the lines that match the filter.
 */

import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { TraceEvent } from '../../src/index.ts';
import { nameOfRoom } from '../../src/room/invitations/invitation-url.ts';
import { base, controls } from '../theme/shared.ts';
import { count, shortened } from '../words/words.ts';
import type { Inspected } from './inspected.ts';
import './latencies.ts';
import { jsonLines, type LogLine, linesOf, timeOf } from './log-lines.ts';
import { requestsIn, type TimedRequest } from './request-timings.ts';

const firstLines = 30;
const furtherLines = 170;
/** Some browsers read the file only after a while. */
const readingMs = 60_000;

export class Log extends LitElement {
  static override properties = {
    session: { attribute: false },
    filter: { attribute: false },
    paused: { state: true },
    entry: { state: true },
    mostLines: { state: true },
  };
  declare session: Inspected | undefined;
  /** The parent changes it at the event `find`. */
  declare filter: string;
  /** The events at the time when the list was paused. */
  declare paused: readonly TraceEvent[] | undefined;
  /** The event that the Tab key leads to: its `seq`. */
  declare entry: number | undefined;
  declare mostLines: number;
  #requests: readonly TimedRequest[] = [];
  #timed: readonly TraceEvent[] | undefined;

  static override styles = [
    base,
    controls,
    css`
      :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; }
      .controls { display: grid; grid-template-columns: minmax(0, 1fr) auto auto; align-items: center; gap: 8px; }
      input { grid-column: 1 / -1; inline-size: 100%; min-block-size: var(--compact, 44px); }
      [aria-pressed='true'] { background: var(--accent-soft); border-color: var(--accent); }
      ol { border-block-start: 1px solid var(--line); }
      li button {
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        gap: 0 10px;
        inline-size: 100%;
        padding: 5px 4px;
        border: 0;
        border-block-end: 1px solid var(--line);
        border-radius: 0;
        background: none;
        font-size: 0.8125rem;
        font-weight: 400;
        text-align: start;
      }
      li button:focus-visible { outline-offset: -3px; }
      .what { font-weight: 550; }
      .who { grid-column: 2; overflow-wrap: anywhere; }
    `,
  ];

  constructor() {
    super();
    this.filter = '';
    this.mostLines = firstLines;
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const before = changed.get('session');
    if (before && before.store !== this.session?.store) this.paused = undefined;
    const events = this.session?.eventLog.events ?? [];
    if (events === this.#timed) return;
    this.#timed = events;
    this.#requests = requestsIn(events);
  }

  get #events(): readonly TraceEvent[] {
    return this.paused ?? this.session?.eventLog.events ?? [];
  }

  get #lines(): readonly LogLine[] {
    return this.session ? linesOf(this.#events, this.filter, this.session.names) : [];
  }

  readonly #pause = (): void => {
    this.paused = this.paused ? undefined : this.#events;
  };

  readonly #export = (): void => {
    if (!this.session) return;
    const { room, names } = this.session;
    const link = document.createElement('a');
    link.href = URL.createObjectURL(new Blob([jsonLines(this.#lines, names)], { type: 'application/jsonl' }));
    const time = new Date().toISOString().slice(0, 19).replaceAll(':', '-');
    link.download = `${['tabring', nameOfRoom(room), time].filter((part) => part !== '').join('-')}.jsonl`;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), readingMs);
  };

  #choose({ key, seq }: TraceEvent): void {
    this.entry = seq;
    this.dispatchEvent(new CustomEvent('choose-key', { detail: key }));
  }

  /** The list is one stop for the Tab key; arrow keys move from event to event. */
  readonly #move = (event: KeyboardEvent): void => {
    const rows = [...this.renderRoot.querySelectorAll<HTMLElement>('li button')];
    const at = rows.findIndex((row) => row.matches(':focus'));
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    rows[next]?.focus();
  };

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const events = this.#events;
    const matches = this.#lines;
    const lines = matches.slice(0, this.mostLines);
    const entry = lines.some(({ event }) => event.seq === this.entry) ? this.entry : lines[0]?.event.seq;
    return html`<tb-latencies .requests=${this.#requests}></tb-latencies>
      <div class="controls">
        <p class="small soft" data-testid="log-count">${this.filter.trim() ? msg(str`${matches.length} of ${events.length} events`) : count(events.length, 'event')}</p>
        <button class="compact" aria-pressed=${this.paused ? 'true' : 'false'} @click=${this.#pause}>${msg('Pause')}</button>
        <button class="compact" ?disabled=${matches.length === 0} @click=${this.#export}>${msg('Export')}</button>
        <input type="search" autocomplete="off" aria-label=${msg('Filter')} placeholder=${msg('Filter by key, tab or event')}
          .value=${this.filter} @input=${({ target }: InputEvent) => {
            if (target instanceof HTMLInputElement)
              this.dispatchEvent(new CustomEvent('find', { detail: target.value }));
          }} />
      </div>
      <ol data-testid="log" aria-label=${msg('Events, newest first')} @keydown=${this.#move}>${repeat(
        lines,
        ({ event }) => event.seq,
        (line) => this.#line(line, line.event.seq === entry),
      )}</ol>
      ${matches.length > lines.length ? html`<p><button class="plain compact" @click=${() => (this.mostLines += furtherLines)}>${msg('Show more')}</button></p>` : nothing}`;
  }

  #line({ event, what, who }: LogLine, isEntry: boolean) {
    return html`<li><button tabindex=${isEntry ? 0 : -1} @focus=${() => (this.entry = event.seq)} @click=${() => this.#choose(event)}>
      <span class="soft">${timeOf(event)}</span><span class="what">${what}</span>
      <span class="who soft">${who} · <bdi class="mono">${shortened(event.key ?? '')}</bdi></span>
    </button></li>`;
  }
}

customElements.define('tb-log', Log);
