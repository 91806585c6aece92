/** The table of links has a column for each node, so their heads are initials. Of many nodes, the columns share the width. */
import { css } from 'lit';

export const linksStyles = css`
  :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; }
  .summary:not(:has(p)) { display: none; }
  .scroll { margin-block-start: -8px; }
  table { inline-size: auto; font-size: 0.8125rem; }
  th, td { padding: 0; border: 0; text-align: center; vertical-align: middle; }
  td, thead th { min-inline-size: 28px; block-size: 28px; }
  .many { inline-size: 100%; table-layout: fixed; font-size: 0.6875rem; }
  .many :is(td, thead th) { min-inline-size: 0; block-size: 24px; }
  .many thead td { inline-size: 48px; }
  .many thead span { writing-mode: vertical-rl; rotate: 180deg; line-height: 1; }
  .many svg { inline-size: 100%; max-inline-size: 12px; }
  tbody th { text-align: start; }
  tbody button { display: block; min-block-size: 24px; max-inline-size: 7rem; padding: 0 6px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; background: none; border-color: transparent; border-radius: 6px; font-size: inherit; }
  @media (max-width: 820px), (pointer: coarse) { tbody button { min-block-size: 44px; } }
  td { border: 1px solid var(--line); }
  thead td { border: 0; }
  .self { background: var(--sunken); }
  [data-state='cut'], [data-state='one-way'] { color: var(--warn); }
  [data-state='closed'] { color: var(--bad); }
  [data-state='open'], [data-state='relayed'] { color: var(--accent); }
  [data-state='unknown'], [data-state='connecting'] { color: var(--ink-soft); }
  td[data-state='cut'], td[data-state='one-way'] { background: var(--warn-soft); }
  .old, .old svg { background: none; color: var(--line-strong); }
  svg { display: inline-block; inline-size: 16px; block-size: 16px; vertical-align: middle; fill: none; stroke: currentColor; stroke-width: 1.75; stroke-linecap: round; stroke-linejoin: round; }
  .legend { display: flex; flex-wrap: wrap; gap: 2px 14px; }
  .legend span { display: flex; align-items: center; gap: 4px; }
  section { display: grid; gap: 8px; }
  h2 { font-size: 1rem; }
  dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 4px 16px; font-size: 0.875rem; }
  h2, dd, p { overflow-wrap: anywhere; }
  dt { color: var(--ink-soft); }
`;
