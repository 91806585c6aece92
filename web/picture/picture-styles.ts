/** The styles of the picture. Lengths in its drawing are pixels, so its text has the usual size. */
import { css } from 'lit';
import { lineHeight } from './labels.ts';

export const pictureStyles = css`
  :host { position: relative; isolation: isolate; block-size: 100%; }
  /* A page that lacks the colours of the demo gets these. */
  :host {
    --tb-card: var(--card, light-dark(#ffffff, #1b1e1c));
    --tb-sunken: var(--sunken, light-dark(#f0ede5, #242826));
    --tb-ink: var(--ink, light-dark(#1d211f, #eceeec));
    --tb-ink-soft: var(--ink-soft, light-dark(#59605b, #a8b1ab));
    --tb-line: var(--line, light-dark(#e3dfd5, #303532));
    --tb-line-strong: var(--line-strong, light-dark(#868d87, #78827b));
    --tb-accent: var(--accent, light-dark(#12684f, #7bd3ae));
    --tb-accent-soft: var(--accent-soft, light-dark(#e4f1eb, #1c372d));
    --tb-warn: var(--warn, light-dark(#7d5200, #f1c063));
    --tb-bad: var(--bad, light-dark(#a8201a, #ff958b));
  }
  :focus-visible { outline-color: var(--tb-accent); }
  svg.band, canvas { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; }
  canvas { pointer-events: none; }
  canvas .ink { color: var(--tb-ink); }
  canvas .paper { color: var(--tb-card); }
  canvas .accent { color: var(--tb-accent); }
  canvas .soft { color: var(--tb-ink-soft); }
  canvas .bad { color: var(--tb-bad); }
  .quiet { fill: var(--tb-sunken); }
  .part { fill: var(--node); }
  .whole { fill: none; stroke: var(--node); stroke-width: 5; }
  [data-pale] { opacity: 0.38; }
  .copy { fill: var(--node); }
  .cut { fill: none; stroke: var(--tb-warn); stroke-width: 1.6; stroke-linecap: round; pointer-events: none; }
  .cut-line { stroke-width: 2.5; stroke-dasharray: 7 8; }
  .hatch { fill: url(#hatch); pointer-events: none; }
  .hatch-line { stroke: var(--tb-card); stroke-width: 2; }
  .health[data-health='all'] { fill: var(--tb-accent); opacity: 0.55; }
  .health[data-health='some'] { fill: var(--tb-warn); }
  .health[data-health='stand-ins'], .health[data-health='none'] { fill: var(--tb-bad); }
  .link { stroke: var(--tb-warn); stroke-width: 1.5; stroke-dasharray: 6 5; }
  .grip { stroke: transparent; stroke-width: 12; }
  .link, .stop, .thread, .way, .pin { pointer-events: none; }
  .way { fill: none; stroke: var(--tb-ink); stroke-width: 2; stroke-linecap: round; stroke-linejoin: round; }
  .pin { fill: var(--tb-ink); }
  .cell { fill: var(--node); stroke: var(--tb-card); stroke-width: 1.5; }
  .thread { fill: none; stroke: var(--node); stroke-width: 2.5; }
  .stop .count { fill: var(--tb-card); }
  .stop text { fill: var(--tb-ink); font-size: 12px; font-weight: 700; text-anchor: middle; dominant-baseline: central; }
  .thread[data-role='fallback'] { stroke-dasharray: 3 5; }
  .stop[data-role='skipped'] .cell { fill: var(--tb-line); }
  .thread[data-role='skipped'] { stroke: var(--tb-ink-soft); stroke-width: 1.5; stroke-dasharray: 2 4; }
  .stop[data-latest] .count { stroke: var(--tb-ink); stroke-width: 2.5; }
  .middle {
    position: absolute; translate: -50% -50%; inline-size: var(--room); block-size: var(--room); container-type: size;
    display: grid; grid-template-columns: max-content; place-items: center; place-content: center; text-align: center; pointer-events: none;
  }
  .middle ::slotted(*) { max-inline-size: calc(1.3 * var(--room)); border-radius: 12px; background: var(--tb-card); box-shadow: 0 0 4px 4px var(--tb-card); pointer-events: auto; }
  .node-place { position: absolute; padding: 0; border: 0; border-radius: 50%; background: none; }
  button.node-place { cursor: pointer; }
  .disc, .signs { position: absolute; overflow: visible; pointer-events: none; }
  .signs { z-index: 1; }
  .face { fill: var(--tb-card); }
  .outline { fill: none; stroke: var(--node); stroke-width: 4.5; }
  .disc[data-aside] .outline { stroke-width: 2.5; }
  .disc[data-aside] .initials { fill: var(--tb-ink-soft); }
  .tint { fill: var(--node); opacity: 0.3; }
  .self { fill: none; stroke: var(--tb-ink); stroke-width: 1.5; }
  .initials { fill: var(--tb-ink); font-size: 16px; letter-spacing: -0.02em; font-weight: 700; text-anchor: middle; dominant-baseline: central; }
  button:hover + .disc .face { fill: var(--tb-sunken); }
  .node-place[aria-pressed='true'] + .disc .face { fill: var(--tb-accent-soft); }
  .badge circle { fill: var(--tb-card); stroke: var(--tone); stroke-width: 1.5; }
  .badge path { fill: none; stroke: var(--tone); stroke-width: 1.8; stroke-linecap: round; stroke-linejoin: round; }
  .badge { --tone: var(--tb-ink-soft); }
  .badge[data-tone='warn'] { --tone: var(--tb-warn); }
  .badge[data-tone='bad'] { --tone: var(--tb-bad); }
  .kept circle { fill: var(--tb-ink); stroke: var(--tb-card); stroke-width: 1.5; }
  .kept path { fill: var(--tb-card); }
  .crowd-visitor { fill: var(--node); }
  .served rect { fill: var(--tb-card); stroke: var(--tb-line-strong); }
  .served text { fill: var(--tb-ink); font-size: 10px; font-weight: 700; text-anchor: middle; dominant-baseline: central; }
  .signs .stop circle { fill: var(--tb-ink); }
  .signs .stop text { fill: var(--tb-card); }
  .name {
    position: absolute; display: flex; flex-direction: column; align-items: center; color: var(--tb-ink); direction: ltr;
    line-height: ${lineHeight}; font-weight: 600; font-variant-numeric: normal; letter-spacing: normal; white-space: nowrap; pointer-events: none;
  }
  .name[data-flush='left'] { align-items: start; }
  .name[data-flush='right'] { align-items: end; }
  .note { font-weight: 400; color: var(--tb-ink-soft); }
  .name[data-self] .note { font-weight: 600; color: var(--tb-accent); }
  @media (forced-colors: active) {
    .part, .copy, .cell, .outline { forced-color-adjust: none; }
    canvas .paper { color: Canvas; }
  }
`;
