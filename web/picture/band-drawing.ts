/**
 * The band in its two forms, and the cuts through it. As shares, each node has one arc beside its disc. As partitions, each
 * partition is at its true place, which a key's walk needs.
 */
import { nothing, svg } from 'lit';
import { colorCount } from '../theme/shared.ts';
import {
  arrowPath,
  pinPath,
  runPath,
  runsOf,
  type Scale,
  type Stop,
  shareOf,
  spanPath,
  type Takers,
  takersOf,
  threadPath,
} from './band.ts';
import { clockwise, origin, type Point, pointAt, turn } from './geometry.ts';
import { shownState } from './node-words.ts';
import { isThere, type SceneKey, type SceneNode } from './scene.ts';
import type { Piece, Seating } from './seats.ts';

const moved = ({ x, y }: Point): string => `translate(${x} ${y})`;

/** A path in the colour of a slot, hatched if the slot is in the second dozen. */
const colored = (name: string, slot: number, path: string) =>
  svg`<path class=${name} data-slot=${slot} d=${path}/>${slot >= colorCount ? svg`<path class="hatch" d=${path}/>` : nothing}`;

export function shares(nodes: readonly SceneNode[], { seats, inner, outer, pieces }: Seating) {
  const arcs = nodes.flatMap((node) => {
    const seat = seats.get(node.id);
    if (!seat || seat.arc.to - seat.arc.from < 0.001) return [];
    const isAway = !isThere({ ...node, state: shownState(node) });
    return svg`<g class="share" data-owner=${node.id} ?data-pale=${isAway} transform=${moved(seat.shift)}>
      ${colored('part', node.slot, spanPath(seat.arc, inner, outer, true))}
    </g>`;
  });
  // A kept node stores every key, so its line goes all the way round.
  const kept = nodes.find((node) => node.isKept && isThere(node));
  const whole =
    kept && pieces.length === 1
      ? svg`<circle class="whole" data-slot=${kept.slot} r=${Math.max(0, inner - 6)}/>`
      : nothing;
  if (arcs.length > 0) return [...arcs, whole];
  return pieces.map(
    (piece) => svg`<path class="quiet" transform=${moved(piece.shift)} d=${spanPath(piece, inner, outer)}/>`,
  );
}

export interface Partitions {
  readonly nodes: readonly SceneNode[];
  readonly owners: readonly string[];
  readonly primaries: readonly (readonly string[])[];
  readonly key: SceneKey | undefined;
  readonly stops: readonly Stop[];
  /** The chosen node. */
  readonly node: string | undefined;
  /** Whether the partitions stand back, so that the key's stops or the chosen node's partitions stand out. */
  readonly isPale: boolean;
  readonly scale: Scale;
}

export function partitions(scene: Partitions, seating: Seating) {
  const { pieces, outer } = seating;
  const band = svg`${owned(scene, seating)}${health(scene, seating)}${walk(scene, seating)}`;
  // Each piece of a split shows its sector of the same band.
  const parts = pieces.map(
    (piece, at) => svg`<g transform=${moved(piece.shift)}>
      <clipPath id="piece-${at}"><path d=${spanPath(piece, 0, outer + 20)}/></clipPath>
      <g clip-path=${pieces.length > 1 ? `url(#piece-${at})` : nothing}>${band}</g>
    </g>`,
  );
  return svg`${parts}${threads(scene, seating)}${marks(scene, seating)}`;
}

/** One path for each owner, since a ring has hundreds of partitions. */
function owned({ nodes, owners, primaries, node, isPale, scale }: Partitions, { inner, outer }: Seating) {
  const pathOf = (flags: readonly boolean[], from = inner, to = outer): string =>
    runsOf(flags)
      .map((run) => (run.is ? runPath(scale, run, from, to) : ''))
      .join('');
  const paths = nodes.map(({ id, slot }) => {
    const isChosen = id === node;
    // A line inside the band marks all partitions of which the chosen node has a copy.
    const isCopied = isChosen ? primaries.map((some) => some.includes(id)) : [];
    const copies = pathOf(isCopied, inner - 6, inner - 2);
    return svg`${copies ? svg`<path class="copy" data-slot=${slot} d=${copies}/>` : nothing}
      <g ?data-pale=${isPale && !isChosen}>${colored('part', slot, pathOf(owners.map((owner) => owner === id)))}</g>`;
  });
  return svg`<path class="quiet" d=${spanPath({ from: 0, to: turn }, inner, outer)}/>${paths}`;
}

/** A worse state has a higher line, so that it also stands out without colours. */
const heights: Readonly<Record<Takers, number>> = { all: 1.5, some: 3, 'stand-ins': 5, none: 7 };

function health({ nodes, primaries, scale }: Partitions, { outer }: Seating) {
  const there = new Set(nodes.filter(isThere).map(({ id }) => id));
  return runsOf(takersOf(primaries, there)).map(
    (run) =>
      svg`<path class="health" data-health=${run.is} d=${runPath(scale, run, outer + 2, outer + 2 + heights[run.is])}/>`,
  );
}

const slotOf = (nodes: readonly SceneNode[], { node }: Stop): number => nodes.find(({ id }) => id === node)?.slot ?? 0;

const startOf = (key: SceneKey, { owners, scale }: Partitions): number => scale(shareOf(key.position) * owners.length);

/** The cells at which the walk stops, and its way from the key's place clockwise. */
function walk(scene: Partitions, { inner, outer }: Seating) {
  const { nodes, key, stops, scale } = scene;
  if (!key || stops.length === 0) return nothing;
  const start = startOf(key, scene);
  const end = stops.reduce((last, { partition }) => {
    const at = scale(partition + 1);
    return Math.max(last, at > start ? at : at + turn);
  }, start);
  const cells = stops.map((stop) => {
    const cell = runPath(scale, { from: stop.partition, length: 1 }, inner - 3, outer + 3);
    return svg`<g class="stop" data-role=${stop.role}>${colored('cell', slotOf(nodes, stop), cell)}</g>`;
  });
  return svg`${cells}<path class="way" d=${arrowPath(start, end, inner - 9)}/>`;
}

/** A line from each stop to its node. A split has none: no line crosses a cut, and the discs have the numbers of their stops. */
function threads({ nodes, stops, scale }: Partitions, seating: Seating) {
  if (seating.apart > 0) return nothing;
  return stops.map((stop) => {
    const seat = seating.seats.get(stop.node);
    if (!seat || (stop.role === 'skipped' && !stop.isLatest)) return nothing;
    const path = threadPath(scale(stop.partition + 0.5), seat, seating);
    return svg`<path class="thread" data-role=${stop.role} data-slot=${slotOf(nodes, stop)} d=${path}/>`;
  });
}

/** The sign of a stop, on the band and on the disc. */
export const signOf = ({ role, number }: Stop): string =>
  ({ primary: String(number), fallback: '+', skipped: '×' })[role];

/** The numbers of the stops and the key's pin. They stay whole, also at a cut. */
function marks(scene: Partitions, { inner, outer, pieces }: Seating) {
  const { key, stops, scale } = scene;
  if (!key) return nothing;
  const start = startOf(key, scene);
  const size = Math.max(1, (outer - inner) / 22);
  const numbers = stops.map((stop) => {
    const angle = scale(stop.partition + 0.5);
    const place = pointAt(angle, (outer + inner) / 2, shiftAt(angle, pieces));
    return svg`<g class="stop" data-role=${stop.role} ?data-latest=${stop.isLatest} transform="${moved(place)} scale(${size})">
      <circle class="count" r="9"/><text>${signOf(stop)}</text>
    </g>`;
  });
  return svg`${numbers}<path class="pin" transform=${moved(shiftAt(start, pieces))} d=${pinPath(start, inner)}/>`;
}

const shiftAt = (angle: number, pieces: readonly Piece[]): Point =>
  pieces.find(({ from, to }) => clockwise(from, angle) < to - from)?.shift ?? origin;

/** The angle on the whole band of a point on one of its pieces. */
export function angleAt(point: Point, { pieces, inner, outer }: Seating): number {
  const misses = pieces.map((piece) => {
    const x = point.x - piece.shift.x;
    const y = point.y - piece.shift.y;
    const angle = Math.atan2(x, -y);
    const isInSector = clockwise(piece.from, angle) <= piece.to - piece.from;
    return { angle, miss: Math.abs(Math.hypot(x, y) - (inner + outer) / 2) + (isInSector ? 0 : outer) };
  });
  return misses.toSorted((a, b) => a.miss - b.miss)[0]?.angle ?? 0;
}

/** Each cut grows from its outer end. One cut has scissors there. */
export function cuts({ cuts: lines, apart, fontSize }: Seating) {
  const [first, second] = lines;
  if (!first || apart === 0) return nothing;
  const size = 1.7 * fontSize;
  const path = lines.map(({ from, to }) => {
    const top = second ? from.y : from.y + size;
    return `M${from.x} ${top}L${from.x + (to.x - from.x) * apart} ${top + (to.y - top) * apart}`;
  });
  const scissors = svg`<g transform="${moved(first.from)} scale(${size / 20})">
    <circle cx="-4" cy="4" r="2.500"/><circle cx="4" cy="4" r="2.500"/><path d="M-2.500 6L4 16M2.500 6L-4 16"/>
  </g>`;
  return svg`<g class="cut" opacity=${apart}><path class="cut-line" d=${path.join('')}/>${second ? nothing : scissors}</g>`;
}
