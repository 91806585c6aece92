/** Draws the part of the graph beside one row. The row may have any height. */
import { html, nothing, svg } from 'lit';
import type { GraphNode } from '../../src/history/graph.ts';
import { isDelete } from '../../src/history/key-history.ts';
import type { Line, Row } from './lanes.ts';

/** In px. `center`: from the top of a row to its node. */
const size = { margin: 12, lane: 22, widest: 88, center: 20, bend: 40 };

export class Rail {
  readonly width: number;
  readonly #step: number;
  readonly #picked: GraphNode | undefined;

  /** Many lanes move closer together. */
  constructor(rows: readonly Row[], picked: GraphNode | undefined) {
    const lastLane = rows.reduce((most, { lane, below }) => Math.max(most, lane, ...below.map((line) => line.lane)), 0);
    const lanes = Math.max(lastLane, (rows[0]?.passing.length ?? 0) + (rows[0]?.above.length ?? 0) - 1);
    this.#step = Math.min(size.lane, size.widest / Math.max(1, lanes));
    this.width = 2 * size.margin + lanes * this.#step;
    this.#picked = picked;
  }

  #x(lane: number): number {
    return size.margin + lane * this.#step;
  }

  #look({ edge, from }: Line): string {
    const isVague = !edge.isCertain || from.kind === 'gap' || edge.to.kind === 'gap';
    return `edge ${isVague ? 'vague' : ''} ${from === this.#picked ? 'picked' : ''}`;
  }

  #down(line: Line, top: number) {
    const x = this.#x(line.lane);
    return svg`<line class=${this.#look(line)} x1=${x} x2=${x} y1=${top} y2="100%"></line>`;
  }

  #curve(line: Line, [x1, y1]: readonly [number, number], [x2, y2]: readonly [number, number]) {
    const middle = (y1 + y2) / 2;
    return svg`<path class=${this.#look(line)} d="M${x1} ${y1}C${x1} ${middle} ${x2} ${middle} ${x2} ${y2}"></path>`;
  }

  draw({ node, lane, above, below, passing }: Row) {
    const here = [this.#x(lane), size.center] as const;
    return html`<svg class="rail" width=${this.width} aria-hidden="true">
      ${passing.map((line) => this.#down(line, 0))}
      ${above.map((line) => this.#curve(line, [this.#x(line.lane), 0], here))}
      ${below.map((line) => [this.#curve(line, here, [this.#x(line.lane), size.bend]), this.#down(line, size.bend)])}
      ${markOf(node, ...here)}
    </svg>`;
  }
}

/** A version is a disc, a delete a crossed circle, and a gap a dotted one. A current version has a ring. */
function markOf(node: GraphNode, x: number, y: number) {
  if (node.kind === 'gap') return svg`<circle class="gap-mark" cx=${x} cy=${y} r="6"></circle>`;
  const ring = node.isCurrent ? svg`<circle class="ring" cx=${x} cy=${y} r="10"></circle>` : nothing;
  return isDelete(node.version)
    ? svg`<circle class="cross" cx=${x} cy=${y} r="8"></circle><path class="cross" d="M${x - 3} ${y - 3}l6 6m0 -6l-6 6"></path>`
    : svg`${ring}<circle class="disc" cx=${x} cy=${y} r="6.5"></circle>`;
}
