/**
 * The layout of the first screen. Invariant: the ring, its button and the first lines of the cart are in view without scrolling. The
 * ring's card takes the height that the window has left, and grows only for the explanation of a large merge.
 */
import { css } from 'lit';

export const shopStyles = css`
  h1 { margin-block-end: 16px; font-size: clamp(1rem, 2.1vw, 1.625rem); font-weight: 600; }
  .screen {
    --stage-height: clamp(400px, 100svh - 196px, 760px);
    display: grid; grid-template-columns: minmax(0, 1fr) 276px 372px; gap: 24px; align-items: start;
  }
  h2 { margin-block: 16px 12px; font-size: 1.0625rem; }
  .products { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 8px 10px; }
  .product { position: relative; display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; text-align: center; }
  .product button, .product button:hover { position: relative; display: grid; grid-template-columns: minmax(0, 1fr); gap: 3px; padding: 0; border: 0; background: none; }
  .product .picture { transition: scale 150ms; }
  .product button:hover .picture { scale: 1.04; }
  .product button:active .picture { scale: 0.96; }
  .add {
    position: absolute; inset-block-start: 4px; inset-inline-end: 4px; display: grid; place-items: center; inline-size: 22px; block-size: 22px;
    border-radius: 50%; background: var(--card); color: var(--accent); font-size: 13px;
  }
  button:hover .add { background: var(--accent); color: var(--on-accent); }
  .name, .price { justify-self: center; font-size: 0.8125rem; font-weight: 400; line-height: 1.3; white-space: nowrap; }
  /* The shop moves above the cart. */
  @media (max-width: 1180px) {
    .screen { grid-template: auto 1fr / minmax(0, 1fr) 372px; gap: 12px 20px; }
    tb-stage { grid-row: span 2; }
    h2, .price { position: absolute; inline-size: 1px; block-size: 1px; overflow: hidden; clip-path: inset(50%); }
    .products { grid-template-columns: repeat(4, minmax(0, 1fr)); gap: 6px; }
    .product .picture { block-size: 52px; }
    .add { inset-block-start: 2px; inset-inline-end: 2px; inline-size: 18px; block-size: 18px; font-size: 11px; }
  }
  /* On a phone it is one row that is swiped. */
  @media (max-width: 820px) {
    .screen { --stage-height: clamp(360px, 100svh - 440px, 560px); grid-template: none / minmax(0, 1fr); gap: 10px; }
    tb-stage { grid-row: auto; }
    h1 { margin-block-end: 8px; }
    .products { display: flex; margin: -5px -12px; padding: 5px 12px; overflow-x: auto; scrollbar-width: thin; }
    .product { flex: none; min-inline-size: 62px; }
    .product .picture { inline-size: max(62px, 100%); }
    .name { font-size: 0.75rem; }
  }
  @media (prefers-reduced-motion: reduce) { .product button:is(:hover, :active) .picture { scale: none; } }
`;
