/** As in a lesson: the picture, and one large sentence beside it. Each side's cart stands below its half of the ring. */
import { css } from 'lit';

export const replayStyles = css`
  .problem { display: grid; gap: 12px; }
  .replay { display: grid; grid-template: 'head head' auto 'stage told' auto 'stage rest' 1fr / minmax(0, 6fr) minmax(0, 5fr); gap: 20px 32px; }
  header { grid-area: head; display: grid; gap: 4px; }
  h1 { font-size: 1.5rem; }
  .stage { grid-area: stage; display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: 12px; padding: 12px; }
  tb-picture { block-size: clamp(200px, calc(100vh - 430px), 480px); }
  .carts { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); gap: 12px; min-block-size: 140px; }
  .cart { display: grid; align-content: start; gap: 8px; padding: 10px 12px; border: 1px solid var(--line); border-radius: 12px; background: var(--paper); overflow-wrap: anywhere; }
  .carts[data-kind='merged'] .cart { border-color: var(--accent); }
  h2 { font-size: 0.875rem; color: var(--ink-soft); }
  ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(10.5rem, 100%), 1fr)); gap: 4px 8px; }
  li { display: grid; grid-template-columns: 32px minmax(0, 1fr); gap: 8px; align-items: center; padding: 3px; border-radius: 10px; line-height: 1.2; }
  li .picture { border-radius: 8px; }
  li[data-new] { background: var(--accent-soft); font-weight: 600; }
  li small { display: block; font-weight: 400; font-size: 0.75rem; color: var(--ink-soft); }
  .told { grid-area: told; display: grid; gap: 16px; }
  .sentence { min-block-size: 6.6em; font-size: clamp(1.375rem, 2.3vw, 1.875rem); line-height: 1.4; letter-spacing: -0.01em; overflow-wrap: anywhere; }
  .sentence strong { display: block; font-size: 1rem; letter-spacing: 0; color: var(--ink-soft); }
  .controls { display: flex; flex-wrap: wrap; gap: 8px; }
  .track { position: relative; flex: 1 1 100%; padding-block-end: 24px; }
  input { display: block; inline-size: 100%; margin: 0; padding: 0; border: 0; background: none; accent-color: var(--accent); }
  .mark { position: absolute; inset-block-end: 0; inset-inline-start: var(--part); translate: calc(-1 * var(--part)); font-size: 0.8125rem; font-weight: 600; white-space: nowrap; color: var(--warn); pointer-events: none; }
  .mark[data-kind='merged'] { color: var(--accent); }
  .rest { grid-area: rest; display: grid; align-content: start; justify-items: start; gap: 12px; }
  @media (max-width: 900px) {
    .replay { display: flex; flex-direction: column; gap: 12px; }
    h1 { font-size: 1.25rem; }
    header p { font-size: 0.875rem; }
    .stage { padding: 8px; }
    tb-picture { block-size: clamp(180px, 26vh, 320px); }
    .carts { gap: 8px; font-size: 0.875rem; }
    .cart { padding: 8px; }
    .carts[data-kind='merged'] ul, .carts[data-kind='together'] ul { grid-template-columns: repeat(auto-fill, minmax(min(8.5rem, 100%), 1fr)); }
    .told { display: contents; }
    .sentence { min-block-size: 4.9em; font-size: 1.125rem; line-height: 1.3; }
    .sentence strong { font-size: 0.875rem; }
    .controls { position: sticky; inset-block-end: 0; z-index: 2; gap: 0 8px; padding-block: 8px; background: var(--paper); }
  }
  @media (forced-colors: active) { li[data-new] { outline: 1px solid CanvasText; } }
`;
