/** Some nodes in a line, with this tab first. Put it into an element of the class `nodes`. */
import { msg, str } from '@lit/localize';
import { css, html, nothing } from 'lit';
import type { NodeId } from '../../src/index.ts';
import type { RoomModel } from '../state/room-model.ts';
import { nodeLabel } from '../theme/node-label.ts';

/** Further nodes are counted. */
const mostNamed = 5;

export function nodeList(ids: readonly NodeId[], { you, names }: RoomModel) {
  const sorted = ids.toSorted((a, b) => Number(b === you.id) - Number(a === you.id) || (a < b ? -1 : 1));
  const named = sorted.length > mostNamed ? sorted.slice(0, mostNamed - 1) : sorted;
  const rest = sorted.length - named.length;
  return html`${named.map((id) => html`${nodeLabel(names(id), id === you.id ? msg('(you)') : '')} `)}
    ${rest > 0 ? html`<span class="soft">${msg(str`${rest} others`)}</span>` : nothing}`;
}

export const nodeListStyles = css`
  .nodes { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 10px; font-size: 0.8125rem; font-weight: 400; overflow-wrap: anywhere; }
  .nodes .node { gap: 5px; white-space: normal; }
  .nodes .swatch { inline-size: 10px; block-size: 10px; border-radius: 3px; }
`;
