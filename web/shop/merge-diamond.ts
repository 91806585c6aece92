/**
 * A merge as a diamond of carts, in the products' pictures, and the list of its reasons.
 *
 *        before
 *       ╱      ╲
 *   side A    side B
 *       ╲      ╱
 *        merged
 */
import { msg, str } from '@lit/localize';
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import { icon } from '../theme/icons.ts';
import { listed } from '../words/words.ts';
import type { Line } from './cart-session.ts';
import { type Act, linesOf, type MergeView } from './merge-view.ts';
import { reasonsOf, sideName } from './merge-words.ts';
import { picture } from './pictures.ts';
import { productOf } from './products.ts';

/** A line of one of the carts. With the quantity 0, its side has removed it. */
interface Tile extends Line {
  readonly act?: Act | undefined;
}

/** The shop has no more products, but any program of the room may write carts. */
const mostShown = 12;
/** Further sides go into further rows. */
const mostAbreast = 3;
/** With more tiles abreast, the pictures are smaller. */
const fewTiles = 8;

export function diamond(view: MergeView): TemplateResult {
  const { before, isFromCut, apart } = view;
  const sides = view.sides.map(({ isOwn }, side) => ({
    title: isOwn ? msg(str`${sideName(side)} (yours)`) : sideName(side),
    tiles: tilesOf(view, side),
  }));
  const columns = Math.min(mostAbreast, sides.length);
  const isFull = columns * Math.max(...sides.map(({ tiles }) => tiles.length)) > fewTiles;
  const first = isFromCut ? msg('Before the cut') : before ? msg('Last common cart') : msg('Before');
  return html`<div class="diamond" ?data-full=${isFull} .style=${`--columns: ${columns}`}>
    ${cart('before', first, before)}
    ${arrows(columns, 'fork', isFromCut ? html`${icon('cut')} ${msg('network cut')}` : apart ? msg('disconnected') : undefined)}
    <div class="sides">${sides.map(({ title, tiles }) => cart('side', title, tiles))}</div>
    ${arrows(columns, 'join', apart ? html`${icon('heal')} ${msg('reconnected')}` : undefined)}
    ${cart('result', msg('Merged'), linesOf(view))}
  </div>`;
}

/** In the same order on each side, with the changed lines first if not all fit. */
function tilesOf({ sides, result }: MergeView, side: number): Tile[] {
  const tiles = result.flatMap(({ item, acts }) => {
    const quantity = sides[side]?.lines.find((line) => line.item === item)?.quantity ?? 0;
    const act = acts.find((each) => each.side === side);
    return quantity > 0 || act ? { item, quantity, act } : [];
  });
  return tiles.length > mostShown ? tiles.toSorted((one, other) => Number(!one.act) - Number(!other.act)) : tiles;
}

/** `tiles`: undefined if this tab has not seen the cart. */
function cart(kind: 'before' | 'side' | 'result', title: string, tiles: readonly Tile[] | undefined): TemplateResult {
  const further = (tiles?.length ?? 0) - mostShown;
  return html`<div class="cart ${kind}" data-testid="merge-${kind}" ?data-unknown=${!tiles}>
    <h3>${title}</h3>
    ${
      tiles?.length
        ? html`<ul>${tiles.slice(0, mostShown).map(tile)}${further > 0 ? html`<li class="none">${msg(str`and ${further} more`)}</li>` : nothing}</ul>`
        : html`<p class="none">${tiles ? msg('empty') : msg('not seen by this tab')}</p>`
    }
  </div>`;
}

function tile({ item, quantity, act }: Tile): TemplateResult {
  const { name } = productOf(item);
  const text = quantity > 0 ? `${quantity} × ${name}` : msg(str`${name} removed`);
  return html`<li class="tile" title=${text} data-act=${act?.kind ?? nothing} data-sign=${act ? signOf(act) : nothing} data-quantity=${quantity || nothing}>${picture(item)}<span class="hidden-text">${text}</span></li>`;
}

const signOf = ({ kind, amount, taken }: Act): string =>
  ({
    added: `+${amount}`,
    took: `−${amount ?? ''}`,
    exchanged: `−${taken ?? ''}+${amount}`,
    removed: `−${amount ?? ''}`,
    renewed: `=${amount}`,
    restored: `=${amount}`,
    set: `=${amount}`,
  })[kind];

/** One line from the middle to each side, or back. The drawing is stretched, so the arrows' heads are elements of their own. */
function arrows(columns: number, way: 'fork' | 'join', label: unknown): TemplateResult {
  const middles = Array.from({ length: columns }, (_, at) => (100 * (at + 0.5)) / columns);
  const ends = middles.map((middle) => {
    const near = 50 + (middle - 50) * 0.62;
    return way === 'fork' ? ([near, middle] as const) : ([middle, near] as const);
  });
  return html`<div class="arrows">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">${ends.map(
      ([from, to]) => svg`<path d="M${from} 0C${from} 50 ${to} 30 ${to} 85"/>`,
    )}</svg>
    ${ends.map(([, to]) => html`<i .style=${`left: ${to}%`}></i>`)}
    ${label && columns === 2 ? html`<p>${label}</p>` : nothing}
  </div>`;
}

export const reasons = (view: MergeView): TemplateResult =>
  html`<ul class="reasons" data-testid="merge-reasons">${reasonsOf(view).map(({ items, sentence }) => {
    const names = items.map((item) => productOf(item).name);
    return html`<li><strong>${listed(names, mostShown)}:</strong> ${sentence}</li>`;
  })}</ul>`;

export const reasonStyles = css`
  .reasons { display: grid; gap: 4px; font-size: 0.875rem; line-height: 1.3; overflow-wrap: anywhere; }
`;

export const diamondStyles = css`
  /* Side A is on the left in every direction of writing, as on the ring. */
  .diamond { --tile: 38px; --arrow: 24px; display: grid; grid-template-columns: minmax(0, 1fr); justify-items: center; direction: ltr; }
  .diamond[data-full] { --tile: 30px; --arrow: 22px; }
  .cart { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: 5px; padding: 4px 10px 8px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--paper); text-align: center; }
  .before, .result { min-inline-size: 50%; max-inline-size: 100%; }
  .cart[data-unknown] { border: 1px dashed var(--line-strong); background: none; }
  .result { border-color: var(--accent); background: var(--accent-soft); }
  .sides { display: grid; grid-template-columns: repeat(var(--columns), minmax(0, 1fr)); gap: 6px 16px; inline-size: 100%; }
  .cart h3 { font-size: 0.8125rem; font-weight: 600; letter-spacing: 0; }
  .cart ul { display: flex; flex-wrap: wrap; justify-content: center; gap: 9px 7px; }
  .none { align-content: center; min-block-size: var(--tile); color: var(--ink-soft); font-size: 0.8125rem; line-height: 1.1; }
  .tile { position: relative; inline-size: var(--tile); }
  .tile .picture { border-radius: 8px; }
  .tile::before, .tile::after { position: absolute; z-index: 1; padding-inline: 4px; border-radius: 999px; font-size: 11px; font-weight: 700; line-height: 14px; }
  [data-quantity]::after { content: attr(data-quantity); content: attr(data-quantity) / ''; inset: auto -4px -4px auto; background: var(--ink); color: var(--paper); }
  [data-full] [data-quantity='1']::after { content: none; }
  [data-act] { --tone: var(--accent); }
  [data-act='took'], [data-act='removed'] { --tone: var(--bad); }
  [data-act]::before { content: attr(data-sign); content: attr(data-sign) / ''; inset: -5px auto auto -5px; background: var(--tone); color: var(--card); }
  [data-act] .picture { outline: 2px solid var(--tone); outline-offset: -1px; }
  [data-act='removed'] .picture > * { opacity: 0.4; }
  [data-act='removed']::after { content: ''; inset: 2px; border-radius: 0; background: linear-gradient(to top left, transparent calc(50% - 1.5px), var(--bad) 0 calc(50% + 1.5px), transparent 0); z-index: 0; }
  .arrows { position: relative; display: grid; place-items: center; inline-size: 100%; block-size: var(--arrow); }
  .arrows > svg { position: absolute; inline-size: 100%; block-size: 100%; overflow: visible; }
  .arrows > svg path { fill: none; stroke: var(--line-strong); stroke-width: 2; vector-effect: non-scaling-stroke; }
  .arrows i { position: absolute; inset-block-end: 0; inline-size: 10px; block-size: 7px; translate: -50%; background: var(--line-strong); clip-path: polygon(0 0, 100% 0, 50% 100%); forced-color-adjust: none; }
  .arrows p { display: flex; align-items: center; gap: 4px; color: var(--ink-soft); font-size: 0.75rem; line-height: 1; }
  @media (max-width: 700px), (max-height: 740px) {
    .diamond, .diamond[data-full] { --tile: 28px; --arrow: 18px; }
    .cart { gap: 4px; padding: 2px 6px 5px; }
    .cart h3, .none { font-size: 0.75rem; }
  }
  @media (max-width: 700px) {
    .sides { column-gap: 8px; }
    .diamond[data-full] { --tile: 24px; }
    .cart ul { gap: 7px 5px; }
    .tile::before, .tile::after { padding-inline: 3px; font-size: 10px; line-height: 12px; }
    .arrows p { font-size: 0.6875rem; }
    .arrows .icon { display: none; }
  }
`;
