/** Lets the user make network partitions: cut this tab off from some or all tabs, also one way, or split the whole room in two. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import { live } from 'lit/directives/live.js';
import { announce } from '../shell/announce.ts';
import { isPresent } from '../state/reachability.ts';
import { icon } from '../theme/icons.ts';
import { nodeLabel } from '../theme/node-label.ts';
import { base, controls, nodes } from '../theme/shared.ts';
import { hasRoomFaults, type Inspected } from './inspected.ts';
import './outage-buttons.ts';
import { announceFailure } from './announce-failure.ts';

/** In seconds; 0: until a tab ends the split. */
const durations = [10, 30, 60, 0];

/** The remaining ways between this tab and another one, by the direction that is cut. */
const ways = () =>
  [
    ['', msg('both ways')],
    ['send', msg('receives only')],
    ['receive', msg('sends only')],
    ['both', msg('not at all')],
  ] as const;

export class CutPanel extends LitElement {
  static override properties = { session: { attribute: false }, seconds: { state: true }, failed: { state: true } };
  declare session: Inspected | undefined;
  declare seconds: number;
  declare failed: string | undefined;

  static override styles = [
    base,
    controls,
    nodes,
    css`
      .panel { display: grid; grid-template-columns: minmax(0, 1fr); gap: 20px; }
      summary { min-block-size: var(--compact, 44px); align-content: center; cursor: pointer; }
      fieldset { border: 0; margin: 0; padding: 0; display: grid; gap: 2px; }
      .others { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(260px, 100%), 1fr)); column-gap: 20px; }
      label.talk { display: flex; align-items: center; justify-content: space-between; gap: 8px; min-block-size: 44px; }
      label.talk select { max-inline-size: none; inline-size: auto; }
      label.talk .node { white-space: normal; overflow-wrap: anywhere; }
      .split { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
      .row { gap: 6px; }
      .split button { white-space: nowrap; padding-inline: 8px; gap: 6px; }
      .split label { flex: 1 1 3.5rem; min-inline-size: 0; }
      select { inline-size: 100%; min-block-size: var(--compact, 44px); padding-inline: 6px 2px; max-inline-size: 7rem; }
    `,
  ];

  constructor() {
    super();
    this.seconds = 30;
    updateWhenLocaleChanges(this);
  }

  /** Splits the room in two halves, or in the way in which this tab is cut off now. */
  async #split(apart?: readonly string[]): Promise<void> {
    this.failed = await announceFailure(this, this.session?.cutControl.split(this.seconds || undefined, apart));
    if (this.failed === undefined) announce(this, msg('The room splits in two halves.'));
  }

  #cut(node: string, { target }: Event): void {
    const [way] = ways().find(([way]) => target instanceof HTMLSelectElement && way === target.value) ?? [''];
    this.session?.cutControl.setCut(node, way || undefined);
  }

  readonly #pick = ({ target }: Event): void => {
    if (target instanceof HTMLSelectElement) this.seconds = Number(target.value);
  };

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const { model, cutControl, cuts } = session;
    const others = model.tabs.filter(
      ({ member, isYou, side }) => member && !isYou && (isPresent(member) || side === 'there'),
    );
    if (others.length === 0 && model.open.count === 1 && !model.cut)
      return html`<p class="soft small">${msg('Open another tab first. Then you can cut the connection between the two here.')}</p>`;
    const apart = others.map(({ id }) => id).filter((id) => cuts.cut.has(id));
    const isForRoom = hasRoomFaults(session);
    // In an application's page, the inspector's status line goes offline and online.
    const { embedded } = session;
    if (cutControl.isHeld) return html`<p class="soft small">${msg('Only the teacher can end the split.')}</p>`;
    return html`<div class="panel">
      <div class="split" ?hidden=${!isForRoom}>
        <div class="row">
          <button class="compact" ?disabled=${cuts.splitting} @click=${() => this.#split()}>${icon('cut')} ${msg('Split in two halves')}</button>
          <label class="row small">
            <select aria-label=${msg('How long the split lasts')} @change=${this.#pick}>
              ${durations.map((seconds) => html`<option value=${seconds} ?selected=${seconds === this.seconds}>${seconds > 0 ? `${seconds} s` : msg('no limit')}</option>`)}
            </select>
          </label>
        </div>
        <p class="small soft" ?hidden=${session.classroom}>${embedded ? msg('Only tabs whose inspector has “roomFaults” take part.') : msg('This splits the room for everybody. “Reconnect” in any tab ends the split for everybody.')}</p>
        ${this.failed ? html`<p class="notice bad small">${this.failed}</p>` : nothing}
      </div>
      <div class="row" ?hidden=${embedded}>
        <button class="compact" @click=${() => cutControl.isolate()}>${msg('Disconnect this tab')}</button>
        <button class="primary compact" ?disabled=${cuts.cut.size === 0 && !cuts.splitting} @click=${() => cutControl.heal()}>${msg('Reconnect')}</button>
      </div>
      <tb-outage ?hidden=${!isForRoom} .session=${session}></tb-outage>
      <details ?open=${embedded && !isForRoom}>
        <summary class="small">${msg('Cut single connections')}</summary>
        <fieldset aria-label=${msg('This tab talks to')}>
        <div class="others">
          ${others.map(
            ({ id }) => html`<label class="talk">${nodeLabel(session.names(id))}
              <select @change=${(event: Event) => this.#cut(id, event)}>${ways().map(
                ([way, text]) =>
                  html`<option value=${way} .selected=${live(way === (cuts.cut.has(id) ? cutControl.directionTo(id) : ''))}>${text}</option>`,
              )}</select>
            </label>`,
          )}
        </div>
        </fieldset>
        <button class="compact" ?hidden=${!isForRoom} ?disabled=${apart.length === 0 || cuts.splitting} @click=${() => this.#split(apart)}>${msg('Split the whole room this way')}</button>
      </details>
    </div>`;
  }
}

customElements.define('tb-cut', CutPanel);
