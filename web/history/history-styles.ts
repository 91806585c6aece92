import { css } from 'lit';

export const historyStyles = css`
  :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; font-size: 0.875rem; }
  input { min-inline-size: 0; min-block-size: var(--compact, 44px); padding-inline: 10px; }
  input::placeholder { color: var(--ink-soft); }
  .more { justify-self: start; }
  .note { color: var(--ink-soft); font-size: 0.8125rem; }

  li.entry { position: relative; display: grid; grid-template-columns: auto minmax(0, 1fr); min-block-size: 44px; }
  .entry:not([data-slot]) { --node: var(--ink-soft); }
  .entry > div { grid-column: 2; min-inline-size: 0; margin-block-end: 2px; border-radius: 10px; }
  .entry[data-picked] > div { background: var(--sunken); }
  .track { position: relative; }
  .rail { position: absolute; inset-block-start: 0; inset-inline-start: 0; block-size: 100%; forced-color-adjust: none; }
  .edge { fill: none; stroke: var(--line-strong); stroke-width: 2; }
  .edge.vague { stroke-dasharray: 3 4; }
  .edge.picked { stroke: var(--ink); stroke-width: 2.5; }
  .disc { fill: var(--node); }
  .ring, .cross, .gap-mark { fill: var(--card); stroke: var(--node); stroke-width: 2; }
  .gap-mark { stroke-dasharray: 2 2.7; }
  .gap { padding: 10px 8px; color: var(--ink-soft); font-style: italic; }

  button.version {
    display: grid; grid-template-columns: minmax(0, 1fr); justify-content: stretch; gap: 2px; inline-size: 100%; padding: 9px 8px 7px;
    border: 0; background: none; font-weight: 400; text-align: start; outline-offset: -3px;
  }
  button.version:hover { background: var(--sunken); }
  .head, .parts { display: flex; flex-wrap: wrap; align-items: baseline; gap: 2px 6px; }
  .head bdi { min-inline-size: 0; font-weight: 600; overflow-wrap: anywhere; }
  .label { color: var(--ink-soft); font-weight: 650; }
  time, .head .clock { margin-inline-start: auto; }
  time, .clock { color: var(--ink-soft); font-size: 0.75rem; overflow-wrap: anywhere; }
  .tag { padding-inline: 6px; border-radius: 999px; background: var(--accent-soft); font-size: 0.75rem; font-weight: 600; }
  .tag.plain { background: none; box-shadow: inset 0 0 0 1px var(--line-strong); }
  .part, .value { max-inline-size: 100%; overflow: clip; overflow-wrap: anywhere; }
  .part { padding-inline: 5px; border-radius: 5px; box-shadow: inset 0 0 0 1px var(--line); }
  .part:is(.added, .dropped) { box-shadow: none; }
  .part.added { background: var(--accent-soft); }
  .part.doubtful { box-shadow: none; outline: 1px dashed var(--line-strong); outline-offset: -1px; color: var(--ink-soft); }
  .part.dropped { background: var(--bad-soft); color: var(--bad); }

  .details { display: grid; grid-template-columns: minmax(0, 1fr); gap: 6px; padding: 2px 8px 10px; }
  dl { display: grid; grid-template-columns: minmax(0, 1fr); gap: 2px; }
  dt { color: var(--ink-soft); font-size: 0.75rem; font-weight: 600; }
  dd + dt { margin-block-start: 4px; }
  @media (forced-colors: active) { .entry[data-picked] > div, .part { outline: 1px solid CanvasText; } }
`;
