/** The cart. Its head has a fixed height and its notices stand below its lines, so that no line moves under the user's finger. */
import { css } from 'lit';

export const cartStyles = css`
  .card { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: 8px; padding: 6px 16px 16px; }
  .head { position: relative; display: flex; align-items: center; justify-content: space-between; gap: 8px; block-size: max(44px, 2.75rem); }
  h2 { flex: none; max-inline-size: 55%; font-size: 1.0625rem; }
  h2:focus, .card:focus { outline: none; }
  .head a { padding-block: 0; font-size: 0.875rem; line-height: 1.1; text-align: center; }
  tb-receipt { min-inline-size: 0; }
  .lines { display: grid; gap: 2px; margin-inline: -8px; }
  .line { display: grid; grid-template-columns: 40px minmax(0, 1fr) auto auto; column-gap: 2px; align-items: center; min-block-size: 50px; padding-inline: 8px 4px; border-radius: 10px; }
  .line { --glow: color-mix(in srgb, var(--accent-soft) var(--highlight, 0%), transparent); background: var(--glow); box-shadow: 0 0 0 6px var(--glow); }
  .line[data-merged] { background: var(--accent-soft); }
  .line .picture { border-radius: 8px; }
  .text { display: grid; grid-template-columns: minmax(0, 1fr); padding-inline-start: 8px; line-height: 1.15; }
  .name { font-size: 0.9375rem; font-weight: 600; }
  .name, .notice span { overflow-wrap: anywhere; }
  .about { color: var(--ink-soft); font-size: 0.75rem; overflow-wrap: anywhere; }
  [data-merged] .about { padding-block-end: 1px; color: var(--accent); }
  [data-merged] .name { padding-block-start: 1px; }
  .stepper { display: inline-flex; align-items: center; }
  .line button, .line input { inline-size: var(--compact); min-block-size: var(--compact); padding: 0; border-color: transparent; background: none; }
  .line button { border-radius: 50%; color: var(--ink-soft); }
  .line button:hover { background: var(--sunken); color: var(--ink); }
  .line input { inline-size: max(var(--compact), 2.25em); font-weight: 600; text-align: center; appearance: textfield; }
  .line input:hover { border-color: var(--line-strong); }
  .line input::-webkit-inner-spin-button { appearance: none; }
  .notice { padding: 8px 12px; font-size: 0.875rem; }
  .sum { display: flex; flex-wrap: wrap; align-items: baseline; column-gap: 8px; padding-block-start: 10px; border-block-start: 1px solid var(--line); }
  .sum strong:last-child { margin-inline-start: auto; }
  button.explain { justify-self: start; margin-inline: -10px; text-align: start; }
  /* In a wider window, the reasons stand below the diamond. */
  .reasons { display: none; padding-block-start: 8px; }
  .watch { justify-self: start; padding-block: 2px; font-size: 0.875rem; }
  .empty { display: grid; justify-items: center; gap: 12px; padding-block: 20px; text-align: center; color: var(--ink-soft); }
  .empty svg { inline-size: 66px; block-size: 54px; color: var(--line-strong); }
  @media (max-width: 820px) {
    .card { gap: 4px; padding: 2px 12px 12px; }
    h2 { font-size: 1rem; }
    .reasons { display: grid; }
    .line { grid-template-columns: 32px minmax(0, 1fr) auto auto; column-gap: 0; min-block-size: 48px; padding-inline-end: 0; }
    .empty { padding-block: 8px; font-size: 0.875rem; }
    .empty svg { display: none; }
  }
  @media (forced-colors: active) { .line[data-merged] { outline: 2px solid CanvasText; outline-offset: -2px; } }
`;
