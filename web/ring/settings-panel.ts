/**
 * The settings of the ring, which any tab may change for all ([CFG-1]), or only a teacher's. Invariant: a setting that is not being edited shows the
 * present value, whichever tab has changed it; typed values have no effect until Apply is pressed.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { live } from 'lit/directives/live.js';
import type { RingConfig } from '../../src/index.ts';
import { announce } from '../shell/announce.ts';
import { base, controls } from '../theme/shared.ts';
import { type Amount, duration, isUnit, unitName, units } from '../words/durations.ts';
import { count } from '../words/words.ts';
import { type Effect, effectList, effectStyles } from './effects.ts';
import type { Inspected } from './inspected.ts';
import {
  allFields,
  changeOf,
  type Draft,
  type Field,
  type Fieldset,
  groups,
  type Refusal,
  refusalOf,
  type Setting,
  shownAs,
} from './settings-fields.ts';
import { preview } from './settings-preview.ts';

export class SettingsPanel extends LitElement {
  static override properties = {
    session: { attribute: false },
    draft: { state: true },
    refused: { state: true },
    applying: { state: true },
    latest: { state: true },
    more: { state: true },
  };
  declare session: Inspected | undefined;
  declare draft: Draft;
  /** The error that refused the change; it becomes words only when shown, because the visitor may change the language. */
  declare refused: unknown;
  /** The version that is being replaced, until the view shows the next one. */
  declare applying: number | undefined;
  /** The last change while this page was open, in words. */
  declare latest: string | undefined;
  /** Whether the settings other than N, R and W are shown; they are while one of them is edited. */
  declare more: boolean;
  #seen: NodeConfig | undefined;

  static override styles = [
    base,
    controls,
    effectStyles,
    css`
      form, .groups { display: grid; grid-template-columns: minmax(0, 1fr); gap: 16px; }
      summary { min-block-size: var(--compact, 44px); align-content: center; cursor: pointer; }
      details .groups { padding-block-start: 16px; }
      fieldset { border: 0; margin: 0; padding: 0; min-inline-size: 0; display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: 12px; }
      legend { padding: 0; margin-block-end: 8px; font-weight: 650; font-size: 0.9375rem; }
      .fields { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; }
      .field { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-content: start; align-items: center; gap: 2px 8px; min-inline-size: 0; }
      .field label { font-weight: 550; font-size: 0.875rem; }
      .field p { grid-column: 1 / -1; }
      .entry { display: flex; align-items: center; gap: 4px; }
      .entry :is(input, select) { min-block-size: var(--compact, 44px); padding-inline: 8px; }
      .entry input { inline-size: 4.5em; min-inline-size: 0; flex: 0 1 auto; scroll-margin-block-end: 120px; }
      .entry:has(.unit) input { inline-size: 3.75em; }
      .unit { min-inline-size: 5.25em; }
      .entry select { min-inline-size: 0; padding-inline: 4px; scroll-margin-block-end: 120px; }
      .field[data-edited] :is(input, select) { border-color: var(--accent); background: var(--accent-soft); }
      .field [aria-invalid='true'] { border-color: var(--bad) !important; background: var(--bad-soft) !important; }
      .error { color: var(--bad); overflow-wrap: anywhere; }
      /* The bar may cover half of a field. Its buttons are on the labels' side, where a press that misses the field does not hit them. */
      .bar { position: sticky; inset-block-end: 0; z-index: 1; display: flex; flex-wrap: wrap; align-items: center; gap: 4px 8px; padding-block: 8px; background: var(--card); border-block-start: 1px solid var(--line); }
      @media (forced-colors: active) {
        .field [aria-invalid='true'] { outline: 2px solid CanvasText; }
      }
    `,
  ];

  constructor() {
    super();
    this.draft = new Map();
    this.more = false;
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const config = this.session?.view.ring.config;
    if (!changed.has('session') || !config || this.#seen?.version === config.version) return;
    if (this.#seen) {
      this.latest = differences(this.#seen, config);
      announce(this, msg(str`The ring settings have changed: ${this.latest}.`));
    }
    this.#seen = config;
    this.applying = undefined;
    const open = changeOf(this.draft, config);
    this.draft = new Map([...this.draft].filter(([name]) => name in open));
    if (this.draft.size === 0) this.#keepFocus();
  }

  #edit(name: Setting, amount: Amount): void {
    this.draft = new Map(this.draft).set(name, amount);
    this.refused = undefined;
    if (!groups()[0]?.fields.some((field) => field.name === name)) this.more = true;
  }

  readonly #discard = (): void => {
    if (this.applying !== undefined) return;
    this.draft = new Map();
    this.refused = undefined;
    this.#keepFocus();
  };

  /** Moves the focus out of the bar before the bar goes. */
  #keepFocus(): void {
    if (this.shadowRoot?.activeElement?.closest('.bar')) this.renderRoot.querySelector<HTMLElement>('.about')?.focus();
  }

  /** Reacts to the press itself: the event "toggle" comes later, and a rendering before it would undo the change. */
  readonly #toggle = (event: Event): void => {
    event.preventDefault();
    this.more = !this.more;
  };

  /** Announces the effects when a field is left, not with each digit. */
  readonly #tell = (): void => {
    const effects = this.#effects();
    const texts = groups()
      .flatMap(({ name }) => effects?.[name] ?? [])
      .map(({ text }) => text);
    if (texts.length > 0) announce(this, `${msg('Not applied yet.')} ${texts.join(' ')}`);
  };

  #effects() {
    const { session } = this;
    if (!session) return undefined;
    return preview(session.view, session.names, changeOf(this.draft, session.view.ring.config));
  }

  readonly #apply = async (event: Event): Promise<void> => {
    event.preventDefault();
    const { session } = this;
    if (!session || this.applying !== undefined) return;
    const { config } = session.view.ring;
    const change = changeOf(this.draft, config);
    if (Object.keys(change).length === 0) return;
    this.refused = undefined;
    this.applying = config.version;
    try {
      await session.authority.configure(change);
    } catch (error) {
      this.applying = undefined;
      await this.#refused(error);
    }
  };

  async #refused(error: unknown): Promise<void> {
    this.refused = error;
    announce(this, refusalOf(error).text);
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
  }

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const { config } = session.view.ring;
    const change = changeOf(this.draft, config);
    const effects = preview(session.view, session.names, change);
    const changes = Object.keys(change).length;
    const refusal = this.refused === undefined ? undefined : refusalOf(this.refused);
    const [copies, ...others] = groups().map((group) => this.#group(group, config, effects[group.name], refusal));
    return html`<form novalidate @submit=${this.#apply} data-testid="settings">
      <p class="about small soft" tabindex="-1">${session.classroom ? msg('Only the teacher can change them.') : msg('They apply to all tabs of this room. Any tab can change them.')} <span data-testid="settings-version">${
        config.version === 0
          ? msg('Unchanged since this ring was created.')
          : msg('Changed since this ring was created.')
      }</span></p>
      ${this.latest ? html`<p class="small" data-testid="settings-latest"><strong>${msg('Changed while you were here:')}</strong> ${this.latest}.</p>` : nothing}
      ${copies}
      <details .open=${this.more}>
        <summary class="small" @click=${this.#toggle}>${msg('Timeouts, deletions, absent tabs')}</summary>
        <div class="groups">${others}</div>
      </details>
      ${
        refusal && !refusal.setting
          ? html`<p class="notice bad small"><span><strong>${msg('Not applied:')}</strong> ${refusal.text}</span></p>`
          : nothing
      }
      ${
        changes > 0
          ? html`<div class="bar" data-testid="settings-bar">
              <button type="button" class="plain compact" @click=${this.#discard}>${msg('Discard')}</button>
              <button class="primary compact">${msg('Apply')}</button>
              <p class="small">${this.applying === undefined ? msg(str`${count(changes, 'change')} not applied yet`) : msg('Applying…')}</p>
            </div>`
          : nothing
      }
    </form>`;
  }

  #group({ title, fields }: Fieldset, config: RingConfig, effects: readonly Effect[], refusal: Refusal | undefined) {
    return html`<fieldset ?disabled=${!this.session?.authority.mayCommand}>
      <legend>${title}</legend>
      <div class="fields">${fields.map((field) => this.#field(field, config[field.name], refusal))}</div>
      ${effectList(effects)}
    </fieldset>`;
  }

  #field(field: Field, value: number, refusal: Refusal | undefined) {
    const { name, label, counts, words } = field;
    const typed = this.draft.get(name);
    const shown = typed ?? shownAs(field, value);
    const error = refusal?.setting === name ? refusal.text : undefined;
    const type = ({ target }: Event) => {
      if (target instanceof HTMLInputElement) this.#edit(name, { ...shown, text: target.value });
    };
    const pick = ({ target }: Event) => {
      if (target instanceof HTMLSelectElement && isUnit(target.value))
        this.#edit(name, { ...shown, unit: target.value });
      this.#tell();
    };
    return html`<div class="field" ?data-edited=${typed !== undefined}>
      <label for=${name}>${label}</label>
      <span class="entry">
        <input id=${name} type="number" inputmode="decimal" min="0" step=${counts ? '1' : 'any'} autocomplete="off" .value=${live(shown.text)}
          aria-describedby="${name}-words ${name}-error" aria-invalid=${error ? 'true' : 'false'} @input=${type} @change=${this.#tell} />
        ${
          counts
            ? html`<span class="unit soft small">${counts}</span>`
            : html`<select aria-label=${msg(str`Unit of ${label}`)} @change=${pick}>
                ${units.map((unit) => html`<option value=${unit} .selected=${live(unit === shown.unit)}>${unitName(unit)}</option>`)}
              </select>`
        }
      </span>
      <p class="small error" id="${name}-error" ?hidden=${!error}>${error}</p>
      <p class="small soft" id="${name}-words">${words}</p>
    </div>`;
  }
}

type NodeConfig = Inspected['view']['ring']['config'];

/** "Replacing absent tabs 10 min → 1 h, Copies of a key (N) 3 → 4" */
function differences(before: RingConfig, after: RingConfig): string {
  const said = allFields()
    .filter(({ name }) => before[name] !== after[name])
    .map(({ name, label, counts }) => {
      const show = (value: number) => (counts ? String(value) : value === 0 ? msg('never') : duration(value));
      return `${label} ${show(before[name])} → ${show(after[name])}`;
    });
  return said.length > 0 ? said.join(', ') : msg('a setting that is not shown here');
}

customElements.define('tb-settings', SettingsPanel);
