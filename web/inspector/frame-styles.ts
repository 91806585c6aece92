/** In another page, the frame inherits no styles, and brings the demo's colours along. */
import { css } from 'lit';
import { tokensFor } from '../theme/tokens.ts';

export const frameStyles = css`
  :host([data-embedded]) { all: initial; }
  ${tokensFor(':host([data-embedded])')}
  :host([data-embedded]) {
    display: block; box-sizing: border-box; block-size: 100%; padding: 12px; overflow: inherit; overscroll-behavior: inherit;
    visibility: inherit; color-scheme: inherit; scrollbar-width: thin;
    border: 1px solid var(--line); border-radius: 16px; background: var(--paper); color: var(--ink);
  }
  :host([data-embedded][data-system-scheme]) { color-scheme: light dark; }
  section { position: relative; }
  section:focus { outline: none; }
  .empty { padding: 32px 16px; text-align: center; }
  .status { display: flex; align-items: center; gap: 10px; margin-block-end: 8px; padding-inline-start: 6px; }
  .status p { flex: 1; min-inline-size: 0; font-size: 0.875rem; line-height: 1.3; overflow-wrap: anywhere; }
  .status button { flex: none; }
  .dot { flex: none; inline-size: 10px; block-size: 10px; border-radius: 50%; background: var(--accent); forced-color-adjust: none; }
  .status:not([data-well]) .dot { background: var(--warn); border-radius: 2px; rotate: 45deg; }
  details { margin-block-end: 8px; padding-inline: 12px; border-radius: var(--radius); background: var(--warn-soft); font-size: 0.875rem; }
  summary { min-block-size: var(--compact, 44px); align-content: center; font-weight: 600; cursor: pointer; }
  details p { padding-block-end: 10px; overflow-wrap: anywhere; }
`;
