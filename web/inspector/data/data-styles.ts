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
