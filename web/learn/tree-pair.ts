/** The Merkle trees of two nodes, side by side. Hashes that differ are marked, and the next level hangs below the first of them. */
import { msg, str } from '@lit/localize';
import { css, html, nothing, svg } from 'lit';
import { differs, type Level, type TreePlace, type Trees } from '../../sim/lessons/trees.ts';
import { translateNames } from './story-words.ts';
import { slotOf } from './view.ts';

export const treeStyles = css`
  .trees { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: clamp(8px, 2vw, 28px); padding: 4px; }
  .tree h2 { margin-block-end: 12px; padding-block-end: 6px; border-block-end: 4px solid var(--node); color: var(--ink); font-size: 1rem; text-align: center; }
  .tree svg { display: block; inline-size: 100%; block-size: clamp(14px, 3.5vh, 36px); }
  .tree line { stroke: var(--line-strong); stroke-width: 1.5; }
  .tree line.odd { stroke: var(--bad); stroke-width: 3; }
  .tree ul { display: flex; }
  .tree li { flex: 1 1 0; display: flex; justify-content: center; min-inline-size: 0; padding-inline: 1px; }
  .place { display: grid; min-inline-size: 0; inline-size: min(100%, 4.5rem); padding: 3px 1px; border: 1px solid var(--line-strong); border-radius: 8px; text-align: center; line-height: 1.3; }
  .place small { color: var(--ink-soft); font-size: 0.6875rem; overflow-wrap: anywhere; }
  .place .mono { font-size: clamp(0.6875rem, 1.1vw, 0.875rem); }
  .place.odd { border-color: var(--bad); background: var(--bad-soft); box-shadow: 0 0 0 1px var(--bad); color: var(--bad); font-weight: 650; }
  /* Each number goes below its word. */
  @media (max-width: 1200px) { .place small { word-spacing: 100vw; font-size: 0.625rem; } }
  .trees > p { grid-column: 1 / -1; text-align: center; }
  /* The trees and their sentence are in view together. */
  @media (max-width: 560px) {
    .tree h2 { margin-block-end: 4px; padding-block-end: 2px; border-block-end-width: 3px; font-size: 0.8125rem; }
    .tree svg { block-size: 12px; }
    .place { padding-block: 1px; line-height: 1.15; }
    .trees > p { display: none; }
  }
`;

const hashLength = 4;

const nameOf = (level: Level, { name }: TreePlace): string =>
  ({
    root: msg('root'),
    branches: msg(str`branch ${name}`),
    leaves: msg(str`leaf ${name}`),
    keys: translateNames(name),
  })[level];

const centerOf = (at: number, places: readonly TreePlace[]): string => `${(100 * (at + 0.5)) / places.length}%`;

export const treePair = ({ nodes, levels }: Trees) =>
  html`<div class="trees" data-testid="trees">
    ${nodes.map(
      (node, side) => html`<section class="tree" data-slot=${slotOf(node)}>
        <h2>${msg(str`${translateNames(node)}’s tree`)}</h2>
        ${levels.map(
          ({ level, places }, depth) =>
            html`${lines(levels[depth - 1]?.places, places)}<ul>${places.map((each) => place(level, each, side))}</ul>`,
        )}
      </section>`,
    )}
    <p class="soft small">${msg('Red: the two trees differ here. Empty branches and leaves are left out.')}</p>
  </div>`;

function lines(above: readonly TreePlace[] | undefined, places: readonly TreePlace[]) {
  if (!above) return nothing;
  const from = centerOf(Math.max(0, above.findIndex(differs)), above);
  return html`<svg aria-hidden="true">${places.map(
    (each, at) =>
      svg`<line class=${differs(each) ? 'odd' : ''} x1=${from} y1="0" x2=${centerOf(at, places)} y2="100%"></line>`,
  )}</svg>`;
}

function place(level: Level, shown: TreePlace, side: number) {
  const hash = shown.hashes[side] ?? '';
  const text = level === 'keys' ? translateNames(hash) : hash.slice(0, hashLength);
  return html`<li><span class="place ${differs(shown) ? 'odd' : ''}">
    <small>${nameOf(level, shown)}</small> <span class="mono">${text || msg('none')}</span>
    <span class="hidden-text">${differs(shown) ? msg('differs') : msg('equal')}</span>
  </span></li>`;
}
