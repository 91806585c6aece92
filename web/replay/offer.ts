/** Records during a network partition, and afterwards offers the link that replays it. Without a link it takes no room. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { AddWinsMap } from '../../src/index.ts';
import { formatRoute } from '../routes/router.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { roomModel } from '../state/room-model.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import { pack } from './link-format.ts';
import { type RecordedRoom, SplitRecorder } from './recorder.ts';

export class ReplayOffer extends LitElement {
  static override properties = { session: { attribute: false }, keyName: {}, packed: { state: true } };
  declare session: OpenSession | undefined;
  /** The key of the cart. */
  declare keyName: string;
  declare packed: string | undefined;
  #recorder: SplitRecorder | undefined;
  #packing = Promise.resolve();
  /** The recording of `packed`, as JSON. */
  #offered: string | undefined;

  static override styles = [
    base,
    controls,
    css`
      :host { display: contents; }
      .button { flex: none; min-block-size: var(--compact, 44px); padding-inline: 10px; font-size: 0.875rem; white-space: nowrap; }
      @media (max-width: 700px) {
        .button { inline-size: 44px; padding: 0; }
        .button span { display: none; }
      }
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
    const { session, keyName } = this;
    if (!session || !(changed.has('session') || changed.has('keyName'))) return;
    const isOther = changed.has('keyName') || changed.get('session')?.store !== session.store;
    if (isOther) {
      this.#recorder?.dispose();
      this.#recorder = new SplitRecorder(roomOf(session, keyName), this.#pack);
    } else if (this.#recorder?.isDuringCut) this.#recorder.look();
    // Names may arrive after the last step.
    this.#pack();
  }

  /** Takes the shop's cart with the clicks that the store does not have yet. */
  noteSaving(cart: AddWinsMap): void {
    this.#recorder?.noteSaving(cart);
  }

  /** One after the other, so that the latest recording holds. */
  readonly #pack = (): void => {
    this.#packing = this.#packing.then(async () => {
      const recording = this.session && this.#recorder?.recording(this.session.names);
      const text = JSON.stringify(recording);
      if (text === this.#offered) return;
      this.#offered = text;
      this.packed = recording && (await pack(recording));
    });
  };

  protected override render() {
    if (this.packed === undefined) return nothing;
    const name = msg('Replay the split');
    return html`<a class="button" data-testid="replay-offer" href=${formatRoute({ page: 'replay', packed: this.packed })} aria-label=${name} title=${name}>${icon('play')}<span>${name}</span></a>`;
  }
}

const roomOf = ({ store, real, cutControl, people, helpers }: OpenSession, key: string): RecordedRoom => ({
  store,
  key,
  editor: real.view().self.id,
  cuts: () => cutControl.state(store.view()),
  model: (cuts) =>
    roomModel(store.view(), { cuts, company: helpers ? undefined : people.company(), simulated: helpers?.nodes }),
  shelf: helpers ? undefined : () => sessionStorage,
});

customElements.define('tb-replay-offer', ReplayOffer);
