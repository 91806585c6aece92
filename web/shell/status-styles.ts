/** The status line, and the alarms in its details. */
import { css } from 'lit';

/** The sentence takes the room of the name. A tap on the disc opens the name's field. */
const onlyTheDisc = css`
  & .who:not(:focus-within) { position: relative; flex: none; inline-size: 44px; }
  & .who:not(:focus-within) .field { position: absolute; inline-size: 44px; opacity: 0; }
  & .line { max-inline-size: none; min-inline-size: 0; }
`;

export const statusStyles = css`
  .status { position: relative; display: flex; align-items: center; gap: 16px; min-block-size: max(48px, 3rem); border-block: 1px solid var(--line); }
  .line { position: relative; display: flex; align-items: center; gap: 12px; flex: 1; min-inline-size: 0; }
  .line > button { flex: none; }
  details { min-inline-size: 0; }
  .dropdown > summary { padding-inline: 8px; }
  .said { font-size: 0.9375rem; line-height: 1.25; overflow-wrap: anywhere; }
  summary[data-level='degraded'] { color: var(--warn); }
  summary[data-level='bad'] { color: var(--bad); }
  .note, ::slotted([slot='note']) { color: var(--ink-soft); }
  .note::before, ::slotted([slot='note'])::before { content: '· '; }
  .dot { flex: none; inline-size: 10px; block-size: 10px; border-radius: 50%; background: var(--accent); }
  [data-level='connecting'] .dot { background: none; border: 2px solid var(--accent); }
  [data-level='degraded'] .dot { background: var(--warn); border-radius: 2px; rotate: 45deg; }
  [data-level='bad'] .dot { background: var(--bad); border-radius: 0; }
  .alarms { display: flex; align-items: center; gap: 4px; flex: none; padding: 1px 10px; border-radius: 999px; background: var(--warn-soft); font-size: 0.8125rem; font-weight: 600; }
  [data-level='bad'] .alarms { background: var(--bad-soft); }
  .panel { inset-inline-start: 0; inline-size: min(36rem, 100%); }
  .facts { padding-inline-start: 1.1em; list-style: disc; }
  .facts li::first-letter { text-transform: uppercase; }
  .alarm { justify-content: start; align-items: start; flex-wrap: nowrap; }
  .alarm > svg { margin-block-start: 0.18em; color: var(--warn); }
  .alarm.bad > svg { color: var(--bad); }
  .alarm h2 { font-size: 1rem; line-height: 1.5; letter-spacing: 0; }
  .alarm .node { vertical-align: baseline; }
  .alarm a .node > span:last-child { text-decoration: underline; text-underline-offset: 0.2em; }
  @media (forced-colors: active) { .dot { background: CanvasText !important; } }
  @media (max-width: 62.5em) {
    .line { position: static; }
    .panel { inline-size: 100%; }
  }
  @media (max-width: 43.75em) {
    .status, .line { gap: 4px; }
    .dropdown > summary { gap: 6px; padding-inline: 4px 0; }
    .said { font-size: 0.8125rem; line-height: 1.12; }
    .note, ::slotted([slot='note']) { display: block; }
    .note::before, ::slotted([slot='note'])::before { content: none; }
    .alarms { padding: 4px; }
    .alarms span { position: absolute; clip-path: inset(50%); inline-size: 1px; overflow: hidden; }
    /* The button needs the room of the name. */
    .status:has(.line > button) .who { display: none; }
  }
  @media (max-width: 480px) {
    .status:is([data-long], [data-noted]) { ${onlyTheDisc} }
    .line > button { inline-size: min-content; padding-block: 0; line-height: 1.1; }
  }
  /* The name shrinks before a word of the sentence breaks. */
  @media (max-width: 380px) {
    .who { flex: 0 1 auto; min-inline-size: 0; }
    .who .field { min-inline-size: 0; }
    .line:not(:has(> button)) { min-inline-size: auto; max-inline-size: calc(100% - 138px); }
    .said { overflow-wrap: break-word; }
  }
`;
