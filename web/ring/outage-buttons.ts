/** Two buttons that pause or kill nodes for a while: one node, or all but this tab, where the user watches. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing } from 'lit';
import type { NodeId } from '../../src/index.ts';
import { announce } from '../shell/announce.ts';
import { type OutageKind, outageSeconds } from '../state/outages.ts';
import { base, controls } from '../theme/shared.ts';
import type { Inspected } from './inspected.ts';
import './plan-question.ts';
import { announceFailure } from './announce-failure.ts';

export class OutageButtons extends LitElement {
  static override properties = {
    session: { attribute: false },
    node: {},
    asks: { state: true },
    failed: { state: true },
  };
  declare session: Inspected | undefined;
  /** Undefined: all other nodes. */
  declare node: NodeId | undefined;
  /** Whether the user has to confirm that the node is killed. */
  declare asks: boolean;
  declare failed: string | undefined;

  static override styles = [
    base,
    controls,
    css`
      :host { display: grid; gap: 8px; }
      .row { gap: 6px; }
      button { white-space: nowrap; padding-inline: 8px; }
    `,
  ];

  constructor() {
    super();
    this.asks = false;
    updateWhenLocaleChanges(this);
  }

  /** For a single node, shows the effects first. */
  readonly #kill = (): void => {
    if (this.node) this.asks = true;
    else void this.#begin('kill');
  };

  async #answer(): Promise<void> {
    if (!this.asks) return;
    this.asks = false;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>('button:last-of-type')?.focus();
  }

  async #begin(type: OutageKind): Promise<void> {
    const { session, node } = this;
    if (!session) return;
    await this.#answer();
    const others = session.model.open.tabs.filter(({ isYou }) => !isYou).map(({ id }) => id);
    this.failed = await announceFailure(this, session.outages.begin(type, node ? [node] : others, !node));
    if (this.failed === undefined)
      announce(this, type === 'pause' ? msg('The tabs pause in a moment.') : msg('The tabs are killed in a moment.'));
  }

  protected override render() {
    const { session, node } = this;
    if (!session) return nothing;
    const [pause, kill] = this.node
      ? [msg(str`Pause for ${outageSeconds} s`), msg(str`Kill for ${outageSeconds} s`)]
      : [msg('Pause others'), msg('Kill others')];
    return html`<div class="row">
        <button class="compact" @click=${() => this.#begin('pause')}>${pause}</button>
        <button class="compact" ?hidden=${session.embedded} @click=${this.#kill}>${kill}</button>
      </div>
      ${
        node && this.asks
          ? html`<tb-plan .session=${session} .planned=${{ kind: 'kill', node }} .question=${msg(str`Kill ${session.names(node).name}?`)}
              .yes=${msg('Yes, kill it')} @yes=${() => this.#begin('kill')} @no=${this.#answer}></tb-plan>`
          : nothing
      }
      ${node ? nothing : html`<p class="small soft">${msg(str`This stops all other tabs for ${outageSeconds} s.`)} ${session.embedded ? nothing : msg('Killed tabs restart with what is on their disks.')}</p>`}
      ${this.failed ? html`<p class="notice bad small">${this.failed}</p>` : nothing}`;
  }
}

customElements.define('tb-outage', OutageButtons);
