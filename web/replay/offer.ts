/** Records during a network partition, and afterwards offers the link that replays it. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { formatRoute } from '../router.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { base, controls } from '../theme/shared.ts';
import { pack } from './link-format.ts';
import { SplitRecorder } from './recorder.ts';

export class ReplayOffer extends LitElement {
  static override properties = { session: { attribute: false }, keyName: {}, packed: { state: true } };
  declare session: OpenSession | undefined;
  /** The key of the cart. */
  declare keyName: string;
  declare packed: string | undefined;
  #recorder: SplitRecorder | undefined;
  #packing = Promise.resolve();

  static override styles = [
    base,
    controls,
    css`
      p.notice { margin-block-end: 12px; padding-block: 8px; }
      .button { min-block-size: var(--compact, 44px); font-size: 0.875rem; }
    `,
  ];

  constructor() {
    super();
    this.keyName = '';
    updateWhenLocaleChanges(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#recorder?.dispose();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const store = this.session?.store;
    const isOther = changed.has('keyName') || (changed.has('session') && changed.get('session')?.store !== store);
    if (!store || (this.#recorder && !isOther)) return;
    this.#recorder?.dispose();
    this.#recorder = new SplitRecorder(store, this.keyName, this.#pack);
    this.#pack();
  }

  /** One after the other, so that the latest recording holds. */
  readonly #pack = (): void => {
    this.#packing = this.#packing.then(async () => {
      const recording = this.session && this.#recorder?.recording(this.session.names);
      this.packed = recording && (await pack(recording));
    });
  };

  protected override render() {
    if (this.packed === undefined) return nothing;
    return html`<p class="notice" data-testid="replay-offer"><span>${msg('The split is over. You can watch it again, and send it as a link.')}</span>
      <a class="button" href=${formatRoute({ page: 'replay', packed: this.packed })}>${msg('Replay the split')}</a></p>`;
  }
}

customElements.define('tb-replay-offer', ReplayOffer);
