/** Replays the network partition that is recorded in a link, step by step. It opens no room: everything that it shows is in the link. */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing, type PropertyValues } from 'lit';
import { live } from 'lit/directives/live.js';
import '../picture/picture.ts';
import '../picture/picture-steps.ts';
import type { Turn } from '../picture/picture-steps.ts';
import { picture, pictureStyles } from '../shop/pictures.ts';
import { productOf } from '../shop/products.ts';
import { base, controls } from '../theme/shared.ts';
import './offer.ts';
import { type Unpacked, unpack } from './link-format.ts';
import type { RecordedStep, SplitRecording } from './recording.ts';
import { replayStyles } from './replay-styles.ts';
import { viewOfStep } from './step-view.ts';

const problems = {
  cut: () => msg('The link was cut short: its end is missing. Ask for it again, and copy all of it.'),
  damaged: () => msg('The link was changed on its way: its recording cannot be read. Ask for it again.'),
  newer: () => msg('A newer version of this page has made the link. Reload the page, and try again.'),
};

/** Messages stand still here, where lost ones end. */
const halfWay = 0.6;

export class ReplayPage extends LitElement {
  static override styles = [base, controls, pictureStyles, replayStyles];
  static override properties = { packed: {}, unpacked: { state: true }, at: { state: true } };
  declare packed: string;
  declare unpacked: Unpacked | undefined;
  /** The step that is shown, from 0. */
  declare at: number;

  constructor() {
    super();
    this.packed = '';
    this.at = 0;
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('packed')) void this.#open(this.packed);
  }

  async #open(packed: string): Promise<void> {
    const unpacked = await unpack(packed);
    if (packed !== this.packed) return;
    this.unpacked = unpacked;
    this.at = 0;
  }

  readonly #slide = ({ target }: Event): void => {
    if (target instanceof HTMLInputElement) this.at = target.valueAsNumber;
  };

  protected override render() {
    const { unpacked } = this;
    if (!unpacked) return nothing;
    if (!unpacked.problem) return this.#replay(unpacked.recording);
    return html`<section class="card" role="alert">
      <h1>${msg('This replay cannot be shown')}</h1>
      <p>${problems[unpacked.problem]()}</p>
    </section>`;
  }

  #replay(recording: SplitRecording) {
    const { at } = this;
    const last = recording.steps.length - 1;
    const { scene, sentence, time, sides } = viewOfStep(recording, at);
    return html`<section class="card" aria-labelledby="heading" data-testid="replay">
      <h1 id="heading">${msg('A split and its merge')}</h1>
      <div class="scene">
        <tb-picture .nodes=${scene.nodes} .links=${scene.links} .owners=${scene.owners} .flights=${scene.flights} .now=${halfWay}></tb-picture>
        <div class="sides">${sides.map(
          ({ title, lines, unknown }, side) => html`<section class="side" data-testid="side-${side}">
            <h2>${title}</h2>${lines ? cart(lines) : html`<p class="soft">${unknown}</p>`}
          </section>`,
        )}</div>
      </div>
      <div class="time">
        <p class="sentence" aria-live="polite" data-testid="told"><strong>${time}</strong> ${sentence}</p>
        <div class="row">
          <input type="range" min="0" max=${last} .value=${live(String(at))} aria-label=${msg('Time')} aria-valuetext=${msg(str`${at + 1} of ${last + 1}`)} @input=${this.#slide} />
          <tb-steps .isFirst=${at === 0} .isLast=${at === last} @turn=${({ detail }: CustomEvent<Turn>) => (this.at += detail)}></tb-steps>
        </div>
      </div>
      <p class="soft small">${msg('To send this replay, copy the address of this page. It has the names and carts that you see here, and does not open the room.')}</p>
    </section>`;
  }
}

const cart = (lines: RecordedStep['lines']) =>
  html`<ul>
    ${lines.map(({ item, quantity }) => html`<li>${picture(item)} <span>${quantity} × ${productOf(item).name}</span></li>`)}
    ${lines.length === 0 ? html`<li class="soft">${msg('empty')}</li>` : nothing}
  </ul>`;

customElements.define('tb-replay', ReplayPage);
