/**
 * The live ring with each side's cart, one sentence about what happens, and the page's main button: cut the network, then heal it.
 * The explanation of a merge covers the ring, until the event `dismiss`.
 */

import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import { addWinsMap } from '../../src/index.ts';
import { invitationTo } from '../routes/room-secrets.ts';
import { formatRoute } from '../routes/router.ts';
import { sideLetter } from '../state/network-partition.ts';
import { openOtherSide } from '../state/other-side.ts';
import { explained } from '../words/errors.ts';
import '../picture/picture.ts';
import type { Picture } from '../picture/picture.ts';
import { announce } from '../shell/announce.ts';
import { mayAddHelpers } from '../shell/helper-start.ts';
import { isStopped } from '../state/health.ts';
import { hasLeft, isAlone } from '../state/reachability.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { isEmpty, type RoomModel } from '../state/room-model.ts';
import { isInTwo, isOnRight, sceneLinks, sceneNodes } from '../state/room-scene.ts';
import { icon } from '../theme/icons.ts';
import { base, controls } from '../theme/shared.ts';
import { basketStyles, baskets } from './baskets.ts';
import { type CartState, changedLines, currentMerge, type Line } from './cart-session.ts';
import type { Put } from './helper-shopping.ts';
import './merge-notice.ts';
import type { MergeNotice } from './merge-notice.ts';
import { mergedLines } from './merge-view.ts';
import { type Moment, momentOf, type Standing, sentences } from './moments.ts';
import { pictureStyles } from './pictures.ts';
import { PutFlights } from './put-flights.ts';

/** The place of the word "Simulated". */
const corner = { left: 0, right: 76, bottom: 26 };

interface MainButton {
  readonly label: string;
  readonly sign: 'cut' | 'heal' | 'plus';
  /** Undefined while the button does nothing. */
  readonly press: (() => void) | undefined;
}

export class Stage extends LitElement {
  static override properties = {
    session: { attribute: false },
    cart: { attribute: false },
    keyName: { attribute: false },
    farLines: { attribute: false },
    helpersPut: { attribute: false },
    failure: { state: true },
  };
  declare session: OpenSession | undefined;
  declare cart: CartState | undefined;
  /** The key of the cart. */
  declare keyName: string;
  /** The cart on the other side of a cut. Only that of the helpers can be known. */
  declare farLines: readonly Line[] | undefined;
  declare helpersPut: Put | undefined;
  /** Why the last command to cut the network was not stored. */
  declare failure: unknown;
  readonly #flights = new PutFlights(() => this.renderRoot.querySelector<Picture>('tb-picture'));
  #moment: Moment | undefined;
  /** A new tab reads its cart first. To draw the ring, and to move its arcs, would delay that. */
  #hasPicture = false;
  /** How the explanation of a merge has covered the ring. `slowly`: the halves were still closing. */
  #covered: 'at once' | 'slowly' | undefined;

  static override styles = [
    base,
    controls,
    pictureStyles,
    basketStyles,
    css`
      .card { position: relative; display: grid; grid-template: minmax(170px, 1fr) auto auto auto / minmax(0, 1fr); gap: 12px; min-block-size: var(--stage-height); padding: 12px 24px 20px; }
      .ring { grid-area: 1 / 1 / 3; display: grid; grid-template: subgrid / minmax(0, 1fr); }
      tb-picture { block-size: auto; }
      /* Only the explanation of many lines makes the card higher. After a heal it waits for the ring to close. */
      tb-merge-notice { grid-area: 1 / 1 / 3; z-index: 1; background: var(--card); }
      .card[data-covered] { grid-template-rows: minmax(min-content, 1fr) auto auto auto; row-gap: 8px; }
      [data-covered] .told { min-block-size: 0; font-size: 0.9375rem; }
      [data-covered] .ring { visibility: hidden; }
      [data-covered='slowly'] .ring { transition: visibility 0s 1200ms; }
      [data-covered='slowly'] tb-merge-notice { animation: cover 300ms 900ms backwards; }
      @keyframes cover { from { opacity: 0; } }
      .simulated { position: absolute; inset-block-start: 12px; inset-inline-start: 12px; padding: 1px 10px; border: 1px dashed var(--line-strong); border-radius: 999px; color: var(--ink-soft); font-size: 0.8125rem; }
      .legend { inline-size: 9em; color: var(--ink-soft); font-size: 0.8125rem; line-height: 1.3; }
      .told { display: grid; place-content: center; min-block-size: 2.7em; font-size: 1.25rem; line-height: 1.35; text-align: center; text-wrap: balance; }
      .told[data-failed] { color: var(--bad); }
      .buttons { display: flex; justify-content: center; gap: 8px; }
      button:not(:only-child) { padding-block: 0; line-height: 1.15; }
      button:only-child { min-inline-size: min(17rem, 100%); }
      button { min-block-size: 48px; font-size: 1.0625rem; }
      button[aria-disabled='true'] { opacity: 0.5; cursor: default; }
      @media (max-width: 820px), (max-height: 740px) { .legend { display: none; } }
      @media (max-width: 700px) {
        .card[data-covered] { row-gap: 6px; }
        .card { gap: 6px; padding: 4px 10px 10px; }
        .simulated { inset-block-start: 6px; inset-inline-start: 6px; padding-inline: 8px; font-size: 0.6875rem; }
        .told { min-block-size: 3.75em; font-size: 0.9375rem; line-height: 1.25; }
        button { inline-size: 100%; min-block-size: 44px; font-size: 1rem; }
        button:not(:only-child) { padding-inline: 8px; font-size: 0.875rem; }
      }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const isClosing =
      (changed.get('session') ?? this.session)?.model.cut || this.renderRoot.querySelector('tb-picture[moving]');
    this.#covered = this.cart?.showsMerge
      ? (this.#covered ?? (isClosing && this.hasUpdated ? 'slowly' : 'at once'))
      : undefined;
    this.#hasPicture ||= this.cart !== undefined && (this.cart.read || this.cart.save.state !== 'none');
  }

  protected override updated(changed: PropertyValues<this>): void {
    const { session, cart, helpersPut } = this;
    if (!session || !cart) return;
    const moment = momentOf(this.#standing(session, cart));
    const isFirst = this.#moment === undefined;
    // The status line announces the cut itself, and the cart its merge.
    const isNews = moment !== this.#moment && (moment === 'changed there' || moment === 'two versions');
    this.#moment = moment;
    if (isFirst) return;
    if (isNews) announce(this, this.renderRoot.querySelector('.told')?.textContent ?? '', 'merge');
    if (changed.has('helpersPut') && helpersPut) this.#flights.show(helpersPut);
    if (cart.save.state === 'saved' && changed.get('cart')?.save.state === 'sending')
      this.#flights.show({ from: cart.save.self, acks: cart.save.receipt.acks });
  }

  async focusMerge(): Promise<void> {
    await this.updateComplete;
    const notice = this.renderRoot.querySelector<MergeNotice>('tb-merge-notice');
    await notice?.updateComplete;
    notice?.focus();
  }

  readonly #dismiss = (): void => {
    this.renderRoot.querySelector<HTMLElement>('button.primary')?.focus();
    this.dispatchEvent(new Event('dismiss'));
  };

  #standing(session: OpenSession, cart: CartState): Standing {
    const { model } = session;
    const before = cartBefore(model, cart);
    return {
      company: companyOf(session),
      isEmpty: !cart.isAsking && cart.lines.length === 0,
      hasNewcomer: model.newcomer !== undefined,
      hasVisitors: model.visitors.count > 0,
      isChangedHere: before ? newsIn(cart.lines, before).size > 0 : cart.cut?.isEdited === true,
      isChangedThere: newsIn(this.farLines, before).size > 0,
      afterCut: afterCut(model, cart),
      isMerged: (cart.showsMerge ? cart.merged : currentMerge(cart))?.apart === true,
    };
  }

  /** The split has no time limit: people need time to shop on both sides. */
  async #cut({ cutControl }: OpenSession): Promise<void> {
    this.failure = undefined;
    try {
      await cutControl.split(undefined);
    } catch (error) {
      this.failure = error;
      announce(this, explained(error));
    }
  }

  #mainButton(session: OpenSession, company: Standing['company']): MainButton {
    const { model, cutControl, authority } = session;
    const heal = { label: msg('Heal the network'), sign: 'heal' } as const;
    if (model.cut) return { ...heal, press: model.cut.mayHeal ? () => cutControl.heal() : undefined };
    if (company === 'alone' && mayAddHelpers(session)) {
      const press = () => this.dispatchEvent(new Event('add-helpers', { bubbles: true, composed: true }));
      return { label: msg('Add helper tabs'), sign: 'plus', press };
    }
    const canCut = company === 'together' && !model.isSplitting;
    // In a teacher's room, a pupil may cut only the own links.
    if (!authority.mayCommand)
      return { label: msg('Disconnect this tab'), sign: 'cut', press: canCut ? () => cutControl.isolate() : undefined };
    return { label: msg('Cut the network'), sign: 'cut', press: canCut ? () => void this.#cut(session) : undefined };
  }

  #baskets(model: RoomModel, cart: CartState) {
    const { lines } = cart;
    const news = new Set(mergedLines(currentMerge(cart)).keys());
    if (!isInTwo(model)) return baskets({ title: msg('The shared cart'), lines, news, reading: cart }, undefined);
    const before = cartBefore(model, cart);
    const { farLines } = this;
    const isLive = this.session?.helpers !== undefined;
    const side = model.cut?.side;
    const lettered = (title: string, of: number | undefined) =>
      of === undefined ? title : `${title} (${sideLetter(of)})`;
    return baskets(
      {
        title: lettered(msg('This side'), side),
        lines,
        reading: cart,
        news: newsIn(lines, before),
      },
      {
        title:
          isLive || !before
            ? lettered(msg('The other side'), side === undefined ? side : 1 - side)
            : msg('Other side, last seen'),
        lines: farLines ?? before,
        news: newsIn(farLines, before),
      },
      isOnRight(model),
    );
  }

  protected override render() {
    const { session, cart, failure } = this;
    if (!session || !cart) return nothing;
    const { model, helpers } = session;
    const standing = this.#standing(session, cart);
    const moment = momentOf(standing);
    const { label, sign, press } = this.#mainButton(session, standing.company);
    const merged = cart.showsMerge ? cart.merged : undefined;
    const onward = {
      mayCut: session.authority.mayCommand,
      ring: invitationTo({ page: 'ring', room: session.room, key: this.keyName }),
      lessons: formatRoute({ page: 'learn' }),
    };
    const hasFailed = failure !== undefined && !model.cut;
    return html`<section class="card" aria-label=${msg('The ring')} data-testid="stage" data-moment=${moment} data-covered=${this.#covered ?? nothing}>
      <div class="ring">
        ${helpers ? html`<p class="simulated" data-testid="simulated">${msg('Simulated')}</p>` : nothing}
        ${this.#hasPicture ? ringPicture(session) : html`<div></div>`}
        ${this.#baskets(model, cart)}
      </div>
      ${merged ? html`<tb-merge-notice .merged=${merged} .isCurrent=${currentMerge(cart) !== undefined} .session=${session} .keyName=${this.keyName} @dismiss=${this.#dismiss}></tb-merge-notice>` : nothing}
      <p class="told" data-testid="moment" ?data-failed=${hasFailed}><span>${hasFailed ? explained(failure) : sentences[moment](model, onward)}</span></p>
      <div class="buttons">
        <button class="primary" data-testid="main-button" aria-disabled=${press ? 'false' : 'true'} @click=${press}>${icon(sign)} ${label}</button>
        ${otherSideButton(session)}
      </div>
    </section>`;
  }
}

function ringPicture({ model, view, helpers }: OpenSession) {
  // The corner says once that the helpers are simulated.
  const nodes = sceneNodes(model).map((node) =>
    helpers?.nodes.includes(node.id) && isWell(node.state) ? { ...node, note: '' } : node,
  );
  return html`<tb-picture .nodes=${nodes} .links=${sceneLinks(model)} .owners=${view.ring.owners} .newcomer=${model.newcomer?.tab.id}
    .isChoosable=${false} .taken=${helpers ? corner : undefined}>
    ${isInTwo(model) || nodes.length < 2 ? nothing : html`<p class="legend">${legendOf(model)}</p>`}
  </tb-picture>`;
}

/** Helpers would leave if a real tab came, and their side's cart is live anyway. */
function otherSideButton({ model: { cut }, helpers }: OpenSession) {
  const side = cut?.side;
  if (helpers || side === undefined || cut?.there.tabs.length === 0) return nothing;
  return html`<button @click=${() => openOtherSide(side)}>${icon('tab')} ${msg('Open the other side')}</button>`;
}

const legendOf = ({ visitors }: RoomModel): string =>
  visitors.count > 0 ? msg('Each round tab owns a share of the data') : msg('Each tab owns a share of the data');

const isWell = (state: string): boolean => state === 'up' || state === 'cut';

/** Whether this tab is alone follows from the store's own view, as whether helpers may come does. */
function companyOf({ view, model: { cut, reached, connecting } }: OpenSession): Standing['company'] {
  if (hasLeft(view) || isStopped(view)) return 'stopped';
  if (cut) return 'cut';
  if (reached.tabs.length > 1) return 'together';
  if (!isEmpty(connecting)) return 'connecting';
  return isAlone(view) ? 'alone' : 'unanswered';
}

function afterCut({ missing, connecting }: RoomModel, { cut }: CartState): Standing['afterCut'] {
  // The room's model may hear of a heal before the cart does.
  if (!cut || (!cut.isOver && isEmpty(connecting))) return undefined;
  if (cut.isSynced) return 'synced';
  return missing.tabs.length > connecting.tabs.length ? 'unanswered' : 'healed';
}

/** The cart that both sides had when the cut began; undefined if this tab has not seen that. */
function cartBefore({ cut }: RoomModel, cart: CartState): readonly Line[] | undefined {
  const before = cut?.isLate ? undefined : cart.cut?.before;
  return before && addWinsMap.entries(before);
}

/** The items that a side is known to have changed during the cut. */
const newsIn = (lines: readonly Line[] | undefined, before: readonly Line[] | undefined): ReadonlySet<string> =>
  new Set(lines && before ? changedLines(before, lines).map(({ item }) => item) : []);

customElements.define('tb-stage', Stage);
