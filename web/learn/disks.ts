/**
 * The versions of the cart on each disk, with their names, the tabs that they are held for, and the deletions that the disk
 * remembers.
 */
import { msg, str } from '@lit/localize';
import { css, html, nothing } from 'lit';
import type { Copy, LessonMoment, NodeMoment } from '../../sim/lessons/moment.ts';
import { sideLetter } from '../state/network-partition.ts';
import { count, listed } from '../words/words.ts';
import { translateNames } from './story-words.ts';
import { sideOf, slotOf } from './view.ts';

export const diskStyles = css`
  .disks { display: grid; grid-template-columns: repeat(5, minmax(0, 1fr)); gap: 8px; }
  .disk { display: grid; align-content: start; gap: 6px; min-block-size: 104px; padding: 8px 10px; border: 1px solid var(--line); border-block-start: 4px solid var(--node); border-radius: 10px; background: var(--card); }
  .disk h3 { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 4px; font-size: 0.875rem; }
  .disk h3 .soft { font-weight: 400; }
  .disk[data-closed] { background: var(--sunken); border-style: dashed; }
  .disk[data-news] { box-shadow: 0 0 0 2px var(--accent); }
  .copy { display: grid; }
  .copy + .copy { padding-block-start: 6px; border-block-start: 1px dashed var(--line-strong); }
  .value { font-size: 0.9375rem; font-weight: 650; line-height: 1.4; overflow-wrap: anywhere; }
  .clock { color: var(--ink-soft); font-size: 0.75rem; line-height: 1.35; overflow-wrap: anywhere; }
  .root { font-size: 0.8125rem; }
  .root.odd { color: var(--bad); font-weight: 650; }
  .keys { display: flex; flex-wrap: wrap; gap: 4px; }
  .keys li { inline-size: 1.6em; border-radius: 5px; background: var(--sunken); font-size: 0.875rem; font-weight: 600; text-align: center; }
  .keys [data-new] { background: var(--accent); color: var(--on-accent); }
  .kept { color: var(--warn); font-size: 0.8125rem; font-weight: 600; }
  @media (max-width: 560px) {
    .disks { grid-template-columns: minmax(0, 1fr); }
    .disk { grid-template-columns: 5.5em minmax(0, 1fr); min-block-size: 0; border-block-start-width: 1px; border-inline-start: 4px solid var(--node); }
    .disk h3 { display: grid; }
    .disk > :not(h3) { grid-column: 2; }
  }
`;

export const disks = (
  moment: LessonMoment,
  news: ReadonlySet<string>,
  roots: ReadonlyMap<string, string> | undefined = new Map(),
) =>
  html`<ul class="disks" aria-label=${msg('What each disk holds')}>
    ${moment.nodes.map((node) => disk(node, news.has(node.name), rootOf(node.name, roots), sideName(node, moment)))}
  </ul>`;

/** Empty unless the network is split. */
function sideName({ name }: NodeMoment, moment: LessonMoment): string {
  const sides = [...new Set(moment.nodes.map((node) => sideOf(node.name, moment)))];
  return sides.length > 1 ? msg(str`side ${sideLetter(sides.indexOf(sideOf(name, moment)))}`) : '';
}

/** Marked if it differs from the root of the first owner. */
function rootOf(name: string, roots: ReadonlyMap<string, string>) {
  const [first] = roots.values();
  const root = roots.get(name);
  if (root === undefined) return nothing;
  return html`<p class="root ${root === first ? '' : 'odd'}">${msg('root')} <span class="mono">${root.slice(0, 6) || msg('none')}</span></p>`;
}

/** The members that each node knows, and all its keys. Keys that it lacked at `begin` are marked. */
export const shares = ({ nodes }: LessonMoment, news: ReadonlySet<string>, begin: LessonMoment | undefined) =>
  html`<ul class="disks" aria-label=${msg('What each disk holds')}>
    ${nodes.map((node, at) => {
      const { keys, members } = node;
      const isNew = (key: string) => !begin?.nodes[at]?.keys.includes(key);
      return card(
        node,
        news.has(node.name),
        html`<p class="clock">${members.length > 0 ? msg(str`knows ${count(members.length, 'tab')}`) : msg('nothing')}</p>
          ${keys.length > 0 ? html`<ul class="keys">${keys.map((key) => html`<li ?data-new=${isNew(key)}>${key}</li>`)}</ul>` : nothing}`,
      );
    })}
  </ul>`;

const card = ({ name, isOpen }: NodeMoment, isNews: boolean, content: unknown, side = '') =>
  html`<li class="disk" data-slot=${slotOf(name)} data-testid="disk-${name}" ?data-closed=${!isOpen} ?data-news=${isNews}>
    <h3>${translateNames(name)}${isOpen && !side ? nothing : html`<span class="soft">${isOpen ? side : msg('closed')}</span>`}</h3>
    ${content}
  </li>`;

function disk(node: NodeMoment, isNews: boolean, root: unknown, side: string) {
  const { copies, keptFor, remembers } = node;
  const content = html`${copies.map(copy)}
    ${copies.length === 0 ? html`<p class="clock">${remembers ? msg('deleted') : msg('nothing')}</p>` : nothing}
    ${keptFor.length > 0 ? html`<p class="kept">${msg(str`for ${listed(keptFor.map(translateNames))}`)}</p>` : nothing}
    ${remembers ? html`<p class="clock">${msg(str`remembers ${translateNames(remembers)}`)}</p>` : nothing}
    ${root}`;
  return card(node, isNews, content, side);
}

const copy = ({ dot, value }: Copy) =>
  html`<div class="copy">
    <span class="value">${translateNames(value)}</span>
    <span class="clock">${translateNames(dot)}</span>
  </div>`;
