/** The cart in small pictures below the ring. It parts with the ring: one basket for each side of a cut. */
import { msg } from '@lit/localize';
import { css, html, nothing, type TemplateResult } from 'lit';
import type { CartState, Line } from './cart-session.ts';
import { picture } from './pictures.ts';
import { productOf } from './products.ts';

interface Basket {
  readonly title: string;
  /** Undefined if this tab cannot know them. */
  readonly lines: readonly Line[] | undefined;
  /** Without it, a basket that has no lines is known to be empty. */
  readonly reading?: Pick<CartState, 'isAsking' | 'isKnown'>;
  /** The items that stand out. */
  readonly news: ReadonlySet<string>;
}

/** The shop has no more products, but any program of the room may write carts. */
const mostShown = 12;

/** `there`: undefined without a cut. `isOnRight`: whether `here` is the right one. */
export const baskets = (here: Basket, there: Basket | undefined, isOnRight = false): TemplateResult =>
  html`<div class="baskets" ?data-apart=${there !== undefined} ?data-on-right=${isOnRight}>
    <div class="basket here" data-testid="side-here">${content(here)}</div>
    <div class="basket there" data-testid="side-there">${there ? content(there) : nothing}</div>
  </div>`;

function content({ title, lines, reading, news }: Basket): TemplateResult {
  // If the pictures overlap, the last ones are on top.
  const shown = lines?.toSorted((one, other) => Number(news.has(one.item)) - Number(news.has(other.item))) ?? [];
  return html`<p class="title">${title}</p>
    ${
      shown.length > 0
        ? html`<ul aria-label=${title}>${shown.slice(-mostShown).map((line) => thumbnail(line, news.has(line.item)))}</ul>`
        : html`<p class="none">${lines ? emptyText(reading) : msg('not known here')}</p>`
    }`;
}

function emptyText(reading: Basket['reading']): string {
  if (!reading || reading.isKnown) return msg('empty');
  return reading.isAsking ? msg('loading…') : msg('empty so far');
}

function thumbnail({ item, quantity }: Line, isNew: boolean): TemplateResult {
  const text = `${quantity} × ${productOf(item).name}`;
  return html`<li title=${text} ?data-new=${isNew} data-quantity=${quantity > 1 ? quantity : nothing}>${picture(item)}<span class="hidden-text">${text}</span></li>`;
}

export const basketStyles = css`
  /* The sides of the ring are the same in every direction of writing. */
  .baskets { --gap: 40px; --thumbnail: 40px; display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap); direction: ltr; }
  .basket { display: grid; grid-template-columns: minmax(0, 1fr); gap: 2px; padding: 6px 12px 10px; border-radius: var(--radius); background: var(--paper); text-align: center; transition: translate 900ms, margin 900ms, opacity 500ms; }
  .baskets:not([data-apart]) .here { margin-inline: 40% calc(-60% - var(--gap)); }
  .baskets:not([data-apart]) .there { translate: calc(-50% - var(--gap) / 2); opacity: 0; pointer-events: none; }
  .baskets[data-on-right] .here { order: 1; }
  .basket .title { color: var(--ink-soft); font-size: 0.8125rem; font-weight: 600; }
  .basket ul, .basket .none { display: flex; justify-content: center; align-items: center; block-size: var(--thumbnail); }
  .basket .none { color: var(--ink-soft); font-size: 0.8125rem; line-height: 1; }
  .basket li { position: relative; flex: 0 1 calc(var(--thumbnail) + 6px); min-inline-size: 0; animation: arrive 400ms; }
  .basket li:last-child { flex: 0 0 var(--thumbnail); }
  .basket .picture { inline-size: var(--thumbnail); border-radius: 8px; }
  .basket [data-new] .picture { outline: 2px solid var(--accent); outline-offset: -1px; }
  .basket [data-quantity]::after {
    content: attr(data-quantity); content: attr(data-quantity) / ''; position: absolute; inset-block-end: -4px; left: calc(var(--thumbnail) - 15px); z-index: 1; padding-inline: 4px; border-radius: 999px;
    background: var(--ink); color: var(--paper); font-size: 11px; font-weight: 700; line-height: 15px;
  }
  @keyframes arrive { from { scale: 0.4; } }
  @media (max-width: 700px) {
    .baskets { --gap: 12px; --thumbnail: 28px; }
    .basket { gap: 0; padding: 2px 6px 6px; }
    .basket .title { margin-inline: -4px; font-size: 0.75rem; }
  }
`;
