/** The styles of the picture. Lengths in its drawing are pixels, so its text has the usual size. */
import { css } from 'lit';

export const pictureStyles = css`
  :host { position: relative; isolation: isolate; min-block-size: 300px; block-size: 100%; }
  svg.band, canvas { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; }
  canvas { pointer-events: none; }
  canvas .ink { color: var(--ink); }
  canvas .paper { color: var(--card); }
  canvas .accent { color: var(--accent); }
  canvas .soft { color: var(--ink-soft); }
  canvas .bad { color: var(--bad); }
  .quiet { fill: var(--sunken); stroke: var(--line); }
  .part { fill: var(--node); }
  .part.copy { opacity: 0.3; }
  .hatch { fill: url(#hatch); pointer-events: none; }
  .hatch-line { stroke: var(--card); stroke-width: 2; }
  .health[data-health='all'] { fill: var(--accent); opacity: 0.55; }
  .health[data-health='some'] { fill: var(--warn); }
  .health[data-health='stand-ins'], .health[data-health='none'] { fill: var(--bad); }
  .link { stroke: var(--line); stroke-width: 1; }
  .link:is([data-state='connecting'], [data-state='silent'], [data-state='closed']) { stroke: var(--line-strong); stroke-dasharray: 1 7; }
  .link[data-state='cut'] { stroke: var(--warn); stroke-width: 1.5; stroke-dasharray: 6 5; }
  .grip { stroke: transparent; stroke-width: 12; }
  .link, .stop, .thread, .way, .pin { pointer-events: none; }
  .way { fill: none; stroke: var(--ink); stroke-width: 2; stroke-linecap: round; stroke-linejoin: round; }
  .pin { fill: var(--ink); }
  .cell { fill: var(--node); stroke: var(--card); stroke-width: 1.5; }
  .thread { fill: none; stroke: var(--node); stroke-width: 2.5; }
  .stop .count { fill: var(--card); }
  .stop text { fill: var(--ink); font-size: 12px; font-weight: 700; text-anchor: middle; dominant-baseline: central; }
  .thread[data-role='fallback'] { stroke-dasharray: 3 5; }
  .stop[data-role='skipped'] .cell { fill: var(--line); }
  .thread[data-role='skipped'] { stroke: var(--ink-soft); stroke-width: 1.5; stroke-dasharray: 2 4; }
  .stop[data-latest] .count { stroke: var(--ink); stroke-width: 2.5; }
  .middle {
    position: absolute; left: 50%; translate: -50% -50%; inline-size: var(--room); block-size: var(--room); container-type: size;
    display: grid; grid-template-columns: max-content; place-items: center; place-content: center; text-align: center; pointer-events: none;
  }
  .middle ::slotted(*) { max-inline-size: calc(1.3 * var(--room)); border-radius: 12px; background: var(--card); box-shadow: 0 0 4px 4px var(--card); pointer-events: auto; }
  .node-place { position: absolute; padding: 0; border: 0; border-radius: 50%; background: none; cursor: pointer; }
  .disc, .signs { position: absolute; overflow: visible; pointer-events: none; }
  .signs { z-index: 1; }
  .face { fill: var(--card); }
  .outline { fill: none; stroke: var(--node); stroke-width: 4.5; }
  .disc[data-aside] .outline { stroke-width: 2.5; }
  .disc[data-aside] .code { fill: var(--ink-soft); }
  .hatched { fill: none; stroke: var(--card); stroke-width: 4.5; }
  .self { fill: none; stroke: var(--ink); stroke-width: 1.5; }
  .code { fill: var(--ink); font-weight: 700; text-anchor: middle; dominant-baseline: central; }
  .node-place:hover + .disc .face { fill: var(--sunken); }
  .node-place[aria-pressed='true'] + .disc .face { fill: var(--accent-soft); }
  .badge circle { fill: var(--card); stroke: var(--tone); stroke-width: 1.5; }
  .badge path { fill: none; stroke: var(--tone); stroke-width: 1.8; stroke-linecap: round; stroke-linejoin: round; }
  .badge { --tone: var(--ink-soft); }
  .badge[data-tone='warn'] { --tone: var(--warn); }
  .badge[data-tone='bad'] { --tone: var(--bad); }
  .guest { fill: var(--node); }
  .served rect { fill: var(--card); stroke: var(--line-strong); }
  .served text { fill: var(--ink); font-size: 10px; font-weight: 700; text-anchor: middle; dominant-baseline: central; }
  .signs .stop circle { fill: var(--ink); }
  .signs .stop text { fill: var(--card); }
  .name { position: absolute; font-size: 12px; line-height: 15px; font-weight: 600; text-align: center; white-space: nowrap; pointer-events: none; }
  .note { display: block; font-weight: 400; color: var(--ink-soft); }
  @media (forced-colors: active) {
    .part, .cell, .outline { forced-color-adjust: none; }
    canvas .paper { color: Canvas; }
  }
`;
