/**
 * How this tab and another one found a missing copy: two trees of hashes side by side, whose differences lead to the keys that were
 * sent. Invariant: it shows traced messages, and sends none.
 */
import { msg, str, updateWhenLocaleChanges } from '@lit/localize';
import { css, html, LitElement, nothing, svg } from 'lit';
import type { DifferingPartition, SeenComparison, SentKey } from '../state/comparison.ts';
import { nodeLabel } from '../theme/node-label.ts';
import { base, nodes } from '../theme/shared.ts';
import { ago } from '../words/words.ts';
import type { Inspected } from './inspected.ts';
import { keysHere } from './without-commands.ts';

const branchCount = 16;
const leavesMost = 6;
/** The height of a leaf, and the least height of the branches, in pixels. */
const rowHeight = 30;
const leastHeight = 136;

export class RepairPanel extends LitElement {
  static override properties = { session: { attribute: false } };
  declare session: Inspected | undefined;

  static override styles = [
    base,
    nodes,
    css`
      :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
      h2 { font-size: 1rem; }
      .trees { display: grid; grid-template-columns: 84px minmax(0, 1fr) 84px; font-size: 0.8125rem; }
      .trees > .node { grid-row: 1; white-space: normal; overflow-wrap: anywhere; }
      p { overflow-wrap: anywhere; }
      .trees > .node:nth-child(2) { grid-column: 2 / 4; justify-self: end; }
      svg { inline-size: 84px; fill: var(--card); stroke: var(--line-strong); stroke-width: 1; }
      svg.other { scale: -1 1; grid-column: 3; }
      .differs { stroke: var(--accent); stroke-width: 2; fill: var(--accent); }
      ul { align-self: center; }
      li { display: grid; align-content: center; block-size: ${rowHeight}px; text-align: center; white-space: nowrap; }
      li span { overflow: hidden; text-overflow: ellipsis; }
      dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 4px 16px; font-size: 0.875rem; }
      dt { color: var(--ink-soft); }
    `,
  ];

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  protected override render() {
    const { session } = this;
    if (!session) return nothing;
    const { comparisons } = session.eventLog;
    const withDifference = comparisons.filter(({ differing }) => differing.length > 0);
    // Several comparisons may find one difference, and only one of them sends the copy.
    const found = withDifference.findLast(({ copies }) => copies > 0) ?? withDifference.at(-1);
    const last = comparisons.at(-1);
    return html`<h2>${msg('How tabs find missing copies')}</h2>
      <p class="soft small" data-testid="compared">${
        last
          ? msg(
              str`Last comparison: ${session.names(last.begunBy).name} and ${session.names(last.peer).name}, ${ago(Math.max(0, performance.now() - last.at))}.`,
            )
          : msg('Every few seconds, two tabs compare checksums of their copies. The next comparison appears here.')
      } ${last && last.differing.length === 0 ? msg('All copies were equal.') : nothing}</p>
      ${found && found !== last ? html`<p class="soft small" data-testid="differed">${msg(str`Last difference: ${session.names(found.begunBy).name} and ${session.names(found.peer).name}, ${ago(Math.max(0, performance.now() - found.at))}.`)}</p>` : nothing}
      ${found ? this.#found(session, found) : nothing}`;
  }

  #found(session: Inspected, { begunBy, peer, compared, differing, sent, copies }: SeenComparison) {
    const { names, view, store } = session;
    const placed = sent.map((each) => ({ ...each, ...leafOf(store.explain(each.key)) }));
    const shown =
      differing.find(({ partition }) => placed.some((each) => each.partition === partition)) ?? differing[0];
    if (!shown) return nothing;
    const other = begunBy === view.self.id ? peer : begunBy;
    const leaves = shown.leaves.slice(0, leavesMost);
    const height = Math.max(leastHeight, leaves.length * rowHeight);
    return html`<div class="trees" dir="ltr" data-testid="trees">
        ${nodeLabel(names(view.self.id))}${nodeLabel(names(other))}
        ${tree(shown, leaves, height)}
        <ul>${leaves.map((leaf) =>
          row(
            placed.filter((each) => each.partition === shown.partition && each.leaf === leaf),
            other,
          ),
        )}</ul>
        ${tree(shown, leaves, height, 'other')}
      </div>
      <dl>
        <dt>${msg('Partitions compared')}</dt><dd>${msg(str`${compared}, with one checksum each`)}</dd>
        <dt>${msg('Partitions that differ')}</dt><dd>${differing.length}</dd>
        <dt>${msg(str`In partition ${shown.partition}`)}</dt><dd>${msg(str`${shown.branches.length} of 16 branches, ${shown.leaves.length} of 256 leaves`)}</dd>
        <dt>${msg('Copies sent')}</dt><dd>${msg(str`${copies}; this tab keeps ${keysHere(store, view)}`)}</dd>
      </dl>`;
  }
}

/** The last byte of a key's position is its leaf. */
const leafOf = ({ partition, position }: { partition: number; position: string }) => ({
  partition,
  leaf: Number.parseInt(position.slice(-2), 16),
});

/** The keys of a leaf, and the direction in which they were sent. */
function row(sent: readonly SentKey[], other: string) {
  const [first, ...more] = sent;
  if (!first) return html`<li class="soft">–</li>`;
  const text = more.length > 0 ? `${first.key} + ${more.length}` : first.key;
  return html`<li><span class="mono" title=${sent.map(({ key }) => key).join(', ')}>${text}</span><span aria-hidden="true">${first.to === other ? '⟶' : '⟵'}</span></li>`;
}

/** The root, its branches, and the leaves that differ. */
function tree({ branches }: DifferingPartition, leaves: readonly number[], height: number, side = '') {
  const root = height / 2;
  const branchAt = (branch: number) => ((branch + 0.5) * height) / branchCount;
  const leafAt = (place: number) => root + (place - (leaves.length - 1) / 2) * rowHeight;
  const look = (branch: number) => (branches.includes(branch) ? 'differs' : '');
  const all = Array.from({ length: branchCount }, (_, branch) => branch);
  return html`<svg class=${side} viewBox="0 0 84 ${height}" height=${height} aria-hidden="true">
    ${all.map((branch) => svg`<path class=${look(branch)} fill="none" d="M8 ${root}L42 ${branchAt(branch)}"/>`)}
    ${leaves.map((leaf, place) => svg`<path class="differs" d="M42 ${branchAt(leaf >> 4)}L76 ${leafAt(place)}"/>`)}
    ${all.map((branch) => svg`<circle class=${look(branch)} cx="42" cy=${branchAt(branch)} r="2.500"/>`)}
    ${leaves.map((_, place) => svg`<rect class="differs" x="73" y=${leafAt(place) - 4} width="8" height="8"/>`)}
    <circle class="differs" cx="8" cy=${root} r="5"/>
  </svg>`;
}

customElements.define('tb-repair', RepairPanel);
