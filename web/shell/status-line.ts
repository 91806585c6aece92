/**
 * The status line: this tab's name, one short sentence about the room, and the invitation. Invariant: the sentence can be read whole,
 * and the line grows only if it must for that. Alarms and all other facts are in its details, which open over the page.
 *
 * Slots: `note` follows the sentence, `action` stands beside it, `invite` ends the line, and the default slot is part of the details.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { isClosed, nameOfRoom } from '../../src/room/invitations/invitation-url.ts';
import { type Health, health } from '../state/health.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { explained } from '../words/errors.ts';
import { count } from '../words/words.ts';
import { alarms, newAlarms } from './alarms.ts';
import { announce } from './announce.ts';
import { Dropdowns, dropdownStyles } from './dropdowns.ts';
import { mayAddHelpers } from './helper-start.ts';
import { nameField, nameFieldStyles } from './name-field.ts';
import { statusStyles } from './status-styles.ts';

/** In characters. On a phone, a longer sentence takes the room of the tab's name. */
const shortSentence = 24;

export class StatusLine extends LitElement {
  static override styles = [base, controls, nodes, dropdownStyles, nameFieldStyles, statusStyles];
  static override properties = {
    session: { attribute: false },
    offersHeal: { attribute: false },
    helpersError: { attribute: false },
    follow: { attribute: false },
  };
  declare session: OpenSession | undefined;
  /** False on a page whose own main button ends a cut. */
  declare offersHeal: boolean;
  /** Why the helper tabs did not come. */
  declare helpersError: unknown;
  /** Called when a link of an alarm is clicked, before the browser follows it. */
  declare follow: (event: Event) => void;
  #told: Health['level'] | undefined;
  /** The codes of the alarms that were announced. */
  #alarms: ReadonlySet<string> = new Set();

  constructor() {
    super();
    this.offersHeal = true;
    this.follow = () => undefined;
    updateWhenLocaleChanges(this);
    new Dropdowns(this);
  }

  /** Announces when the room's health becomes better or worse, and each alarm once. The sentence itself changes too often. */
  protected override updated(changed: PropertyValues<this>): void {
    const { session } = this;
    if (!session) return;
    const { level, sentence } = health(session.model);
    const raised = newAlarms(session, this.#alarms);
    if (raised.length > 0) announce(this, raised.join(' '), 'health');
    else if (this.#told !== undefined && this.#told !== level) announce(this, `${sentence}.`, 'health');
    this.#told = level;
    this.#alarms = new Set(session.view.alarms.map(({ code }) => code));
    if (changed.has('helpersError') && this.helpersError !== undefined) announce(this, helpersFailed());
  }

  #ask(type: 'add-helpers' | 'remove-helpers'): void {
    this.dispatchEvent(new Event(type, { bubbles: true }));
  }

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const { model, view, helpers, classroom, cutControl } = session;
    const { level, sentence, more } = health(model);
    const isCut = model.cut !== undefined || model.isSplitting;
    return html`<section class="status" aria-label=${msg('The room')} ?data-long=${sentence.length > shortSentence} ?data-noted=${helpers ?? classroom}>
      ${nameField(session)}
      <div class="line" data-testid=${isCut ? 'cut-banner' : nothing}>
        <details class="dropdown" data-testid="status-details">
          <summary data-level=${level}>
            ${isCut ? icon('cut') : html`<span class="dot" aria-hidden="true"></span>`}
            <span class="said">
              <span class="health" data-level=${level} data-testid="health">${sentence}</span>
              ${helpers && !isCut ? html`<span class="note">${msg(str`${helpers.nodes.length} of them simulated`)}</span>` : nothing}
              ${this.helpersError === undefined ? nothing : html`<span class="note">${helpersFailed()}</span>`}
              <slot name="note"></slot>
            </span>
            ${view.alarms.length > 0 ? html`<span class="alarms">${icon('unreachable')}<span>${count(view.alarms.length, 'alarm')}</span></span>` : nothing}
          </summary>
          <div class="panel">
            ${alarms(session, this.follow)}
            ${more.length > 0 ? html`<ul class="facts" data-testid="facts">${more.map((fact) => html`<li>${fact}</li>`)}</ul>` : nothing}
            <slot></slot>
            ${this.#helpers(session)}
            ${identity(session)}
          </div>
        </details>
        ${this.offersHeal && model.cut?.mayHeal ? html`<button class="compact" @click=${() => cutControl.heal()}>${msg('Reconnect')}</button>` : nothing}
        <slot name="action"></slot>
      </div>
      <slot name="invite"></slot>
    </section>`;
  }

  #helpers(session: OpenSession) {
    if (session.helpers)
      return html`<p class="notice small" data-testid="helpers">
        <span>${msg('The four helpers are simulated in this page. They leave when a real tab joins, and take their items with them. Your own changes stay.')}</span>
        <button class="compact" @click=${() => this.#ask('remove-helpers')}>${msg('Remove helper tabs')}</button>
      </p>`;
    if (!mayAddHelpers(session)) return nothing;
    return html`${this.helpersError === undefined ? nothing : html`<p class="notice bad small">${explained(this.helpersError)}</p>`}
      <p><button class="compact" @click=${() => this.#ask('add-helpers')}>${msg('Add helper tabs')}</button></p>`;
  }
}

const helpersFailed = (): string => msg('The helper tabs could not be added.');

const identity = ({ room, model: { you } }: OpenSession) =>
  html`<div class="soft small">
    <p>${msg(str`This tab has the code ${you.code} in the room ${nameOfRoom(room)}.`)}</p>
    ${isClosed(room) ? nothing : html`<p data-testid="open-room">${msg('Anyone who knows the name of this room can join.')}</p>`}
  </div>`;

customElements.define('tb-status', StatusLine);
