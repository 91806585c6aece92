/**
 * The walk that finds a key's owners: a table of its stops, and buttons that step through them. Invariant: the text follows from
 * `explain` of the key. The picture shows the stops that were `met`; the parent changes their number at the event `meet`.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, type PropertyValues } from 'lit';
import type { NodeId, Placement, ReplicaState } from '../../src/index.ts';
import { lengthOf } from '../picture/band.ts';
import type { Turn } from '../picture/picture-steps.ts';
import type { Names } from '../words/animals.ts';
import '../picture/picture-steps.ts';
import { isExtra } from '../state/extra-copy.ts';
import type { RoomModel } from '../state/room-model.ts';
import { nodeLabel } from '../theme/node-label.ts';
import { base, controls, nodes, tables } from '../theme/shared.ts';
import { count, listed, shortened } from '../words/words.ts';
import { oncePerNode, reasonOf, rulesOf, stopText } from './walk-words.ts';

class WalkPanel extends LitElement {
  static override properties = {
    model: { attribute: false },
    keyName: { attribute: false },
    placement: { attribute: false },
    replicas: { attribute: false },
    met: { attribute: false },
    isWhole: { state: true },
  };
  declare model: RoomModel;
  declare keyName: string;
  declare placement: Placement;
  declare replicas: readonly ReplicaState[] | undefined;
  /** How many stops the reader has met; undefined: the reader has not begun to step. */
  declare met: number | undefined;
  /** Whether the table also has the stops that the picture leaves out. */
  declare isWhole: boolean;

  static override styles = [
    base,
    controls,
    nodes,
    tables,
    css`
      table { font-size: 0.875rem; }
      caption, tbody th, .stored { overflow-wrap: anywhere; }
      th, td { padding-block: 7px; padding-inline-end: 8px; }
      tbody th { inline-size: 34%; }
      td:first-child { inline-size: 32px; }
      td:last-child { min-inline-size: 5rem; overflow-wrap: anywhere; text-align: end; }
      .stop { display: inline-grid; place-items: center; min-inline-size: 22px; block-size: 22px; border-radius: 50%; background: var(--ink); color: var(--card); font-size: 0.75rem; font-weight: 650; }
      .stop.none { background: none; color: var(--ink-soft); }
      .reason { display: block; }
      .steps { display: flex; flex-wrap: wrap; align-items: center; gap: 2px; padding-block-start: 4px; border-block-start: 1px solid var(--line); }
      .steps p { flex: 1 1 10rem; min-inline-size: 0; padding-inline-start: 6px; font-size: 0.8125rem; line-height: 1.25; overflow-wrap: anywhere; }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('keyName')) this.isWhole = false;
  }

  readonly #isThere = (node: NodeId): boolean => this.model.reached.tabs.some(({ id }) => id === node);

  protected override render() {
    const { placement, keyName, model } = this;
    // As many stops as the picture shows.
    const length = lengthOf(placement, this.#isThere);
    const all = oncePerNode(placement.walk);
    const shown = this.isWhole ? all : oncePerNode(placement.walk.slice(0, length));
    const more = all.length - shown.length;
    const key = html`<bdi class="mono">${shortened(keyName)}</bdi>`;
    const stored = html`<bdi class="mono">${shortened(placement.storedKey ?? '')}</bdi>`;
    return html`<table data-testid="walk">
        <caption title=${placement.position}>${msg(html`${key} is in partition ${placement.partition} of ${model.view.ring.partitions}. Its preference list, clockwise from there (N = ${model.view.ring.n}):`)}</caption>
        <thead class="hidden-text"><tr><th scope="col">${msg('Stop')}</th><th scope="col">${msg('Tab')}</th><th scope="col">${msg('Role')}</th><th scope="col">${msg('Holds')}</th></tr></thead>
        <tbody>${shown.map((stop) => this.#row(stop, length))}</tbody>
      </table>
      ${placement.storedKey ? html`<p class="small stored" title=${placement.storedKey}>${msg(html`This room encrypts names, so the partition follows from the hash of ${stored}.`)}</p>` : nothing}
      <div class="steps" role="group" aria-label=${msg('Walk')}>
        ${this.#steps(length)}
        ${more > 0 ? html`<button class="plain compact" @click=${() => (this.isWhole = true)}>${msg(str`Show the other ${more}`)}</button>` : nothing}
      </div>`;
  }

  #row(stop: Placement['walk'][number], length: number) {
    const { placement, model, met = 0 } = this;
    const { node, role, reason } = stop;
    const at = placement.walk.indexOf(stop);
    const copy = placement.walk.slice(0, at + 1).filter((each) => each.role === 'primary').length;
    const sign = { primary: String(copy), skipped: '×', fallback: at < length && this.#isThere(node) ? '+' : '–' }[
      role
    ];
    const label = nodeLabel(model.names(node));
    const replica = this.replicas?.find((each) => each.node === node);
    return html`<tr aria-current=${placement.walk[met - 1]?.node === node}>
      <td><span class="stop ${sign === '–' ? 'none' : ''}">${sign}</span></td>
      <th scope="row">${role === 'skipped' ? html`<s>${label}</s>` : label}</th>
      <td>${roles()[role]}${reason ? html` <span class="reason soft small">${reasonOf(reason, placement.walk, model.view.ring.config.probationMs)}</span>` : nothing}</td>
      <td class="soft">${role === 'skipped' ? '' : holding(replica, model.names)}</td>
    </tr>`;
  }

  #steps(length: number) {
    const { placement, met, model } = this;
    const { probationMs } = model.view.ring.config;
    const at = Math.min(met ?? length, length);
    const turn = ({ detail }: CustomEvent<Turn>) =>
      this.dispatchEvent(new CustomEvent('meet', { detail: at + detail > length ? 0 : at + detail }));
    const rules = rulesOf(placement.walk, probationMs);
    const about = rules ? msg(str`Clockwise: ${rules}`) : msg('How the owners are found, stop by stop');
    const stop =
      at === 0
        ? msg(str`From partition ${placement.partition} clockwise`)
        : stopText(placement, at, model.names, this.#isThere, probationMs);
    return html`<tb-steps .isSmall=${true} .isFirst=${at === 0} @turn=${turn}></tb-steps>
      <p data-testid="walk-stop" role="status">${met === undefined ? html`<span class="soft">${about}</span>` : html`<span class="soft">${msg(str`${at} of ${length}`)}</span> ${stop}`}</p>`;
  }
}

const roles = () => ({ primary: msg('owner'), fallback: msg('stand-in'), skipped: msg('skipped for now') });

function holding(replica: ReplicaState | undefined, names: Names): string {
  if (!replica) return '–';
  if (!replica.reachable) return msg('no answer');
  const { versions, hintFor } = replica;
  if (versions.length === 0) return msg('nothing');
  if (versions.every(({ deleted }) => deleted)) return msg('a deletion');
  if (isExtra(replica)) return msg('an extra copy');
  const held = count(versions.length, 'version');
  return hintFor.length > 0 ? msg(str`${held} as a hint for ${listed(hintFor.map((node) => names(node).name))}`) : held;
}

customElements.define('tb-walk', WalkPanel);
