/** The styles that the views of data share. */
import { css } from 'lit';
import { base, controls } from '../../theme/shared.ts';

export const dataStyles = [
  base,
  controls,
  css`
    :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 10px; font-size: 0.875rem; }
    [tabindex='-1']:is(h2, div):focus { outline: none; }
    .notice { display: block; padding: 8px 12px; overflow-wrap: anywhere; }
    .row { gap: 6px; }
    [data-type='number'], [data-type='boolean'] { color: light-dark(#0a58a8, #93bdff); }
    [data-type='object'] { color: var(--ink-soft); }
    .tag { flex: none; padding-inline: 6px; border-radius: 999px; background: var(--accent-soft); color: var(--ink); font-size: 0.75rem; font-weight: 600; white-space: nowrap; }
    .tag.warn { background: var(--warn-soft); color: var(--warn); }
    .tag.bad { background: var(--bad-soft); color: var(--bad); }
  `,
];

/** For the short lists below a table, whose rows lead to histories. */
export const keyListStyles = css`
  :host { display: contents; }
  h2 { padding: 0 4px 2px; color: var(--ink-soft); font-size: 0.8125rem; }
  li button { display: flex; flex-wrap: wrap; justify-content: start; gap: 0 8px; inline-size: 100%; border: 0; background: none; font-weight: 400; text-align: start; }
  li button.compact { padding: 2px 4px; }
  bdi { min-inline-size: 0; overflow: clip; overflow-wrap: anywhere; }
  .by { margin-inline-start: auto; }
`;
