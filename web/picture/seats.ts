/**
 * The picture's layout in pixels: the largest ring that leaves room for the names. Invariant: all discs and names are within the
 * box, and a cut passes between the sides without touching one.
 */
import {
  type Box,
  boxAround,
  type Circle,
  clamp,
  distanceTo,
  isWithin,
  middleOf,
  origin,
  type Point,
  pointAt,
  type Span,
  turn,
} from './geometry.ts';
import { type Anchor, type Label, labelsOf, type Named } from './labels.ts';
import type { WidthOf } from './letters.ts';
import { type Side, type Sitter, sidesOf } from './sides.ts';

/** A place at the top that the picture leaves free, in pixels from its left edge and its top. */
export interface KeptFree {
  readonly left: number;
  readonly right: number;
  readonly bottom: number;
}

export interface Seated extends Sitter, Named {
  /** How far its signs reach, in radii of the disc. */
  readonly reach: number;
}

export interface Seat extends Point {
  readonly angle: number;
  /** How far its side has moved from the centre. */
  readonly shift: Point;
  /** Its share of the band. */
  readonly arc: Span;
  readonly label: Label | undefined;
}

/** The sector of a side, and how far it has moved from the centre. */
export interface Piece extends Span {
  readonly shift: Point;
}

export interface Line {
  readonly from: Point;
  readonly to: Point;
}

/** Points are counted from the centre of the ring. */
export interface Seating {
  /** The centre of the ring, from the top left corner of the picture. */
  readonly centre: Point;
  readonly seats: ReadonlyMap<string, Seat>;
  /** One for a whole ring. */
  readonly pieces: readonly Piece[];
  readonly cuts: readonly Line[];
  /** 0 for a whole ring, 1 for a split, and in between while the sides move. */
  readonly apart: number;
  /** The radius of a disc, and that of the circle on which the discs sit. */
  readonly disc: number;
  readonly orbit: number;
  /** The radii of the band. */
  readonly outer: number;
  readonly inner: number;
  readonly fontSize: number;
}

export interface Space {
  readonly width: number;
  readonly height: number;
  readonly taken?: KeptFree | undefined;
  readonly widthOf: WidthOf;
}

/** Each try has a ring of this part of the size of the one before. */
const shrink = 0.97;
/** The ring gives up at most this part of its size for names. */
const mostForNames = 0.36;
/** The worth of a ring of the full size, if all names together are worth 1. A small ring has less to spare. */
const worthOfSize = (orbit: number): number => (orbit < 100 ? 1.2 : 0.35);
const margin = 2;

export function seatingOf(nodes: readonly Seated[], space: Space): Seating {
  const sides = sidesOf(nodes);
  const largest = largestOrbit(sides, space);
  let best = { seating: labelled(ringOf(sides, largest, space), space), size: 1 };
  const worthOf = ({ seating, size }: typeof best): number => told(seating) + worthOfSize(largest) * size;
  for (let size = shrink; size > 1 - mostForNames && told(best.seating) < 1; size *= shrink) {
    const next = { seating: labelled(ringOf(sides, largest * size, space), space), size };
    if (worthOf(next) > worthOf(best)) best = next;
  }
  return best.seating;
}

/** Bisects to about a pixel. */
function largestOrbit(sides: readonly Side<Seated>[], space: Space): number {
  let fitting = 1;
  let tooLarge = 0.7 * Math.min(space.width, space.height);
  for (let step = 0; step < 8; step++) {
    const orbit = (fitting + tooLarge) / 2;
    if (isInSpace(ringOf(sides, orbit, space), space)) fitting = orbit;
    else tooLarge = orbit;
  }
  return fitting;
}

/** How much the labels tell, from 0 to 1. */
function told({ seats }: Seating): number {
  const worths = [...seats.values()].map(({ label }) => label?.worth ?? 0);
  return worths.length === 0 ? 1 : worths.reduce((sum, worth) => sum + worth) / worths.length;
}

/** A ring without names. */
interface Ring extends Omit<Seating, 'seats' | 'centre'> {
  readonly anchors: readonly (Anchor & Pick<Seat, 'arc'>)[];
  readonly band: readonly Circle[];
  readonly bounds: Box;
}

function ringOf(sides: readonly Side<Seated>[], orbit: number, { width, height }: Space): Ring {
  const closest = Math.min(turn / 2, ...sides.map(({ from, to, places }) => (to - from) / places.length));
  const spacing = 2 * orbit * Math.sin(closest / 2);
  const disc = Math.min(7 + orbit / 9, 0.39 * spacing);
  const outer = Math.max(0, orbit - 1.3 * disc - orbit / 20);
  const inner = Math.max(0, outer - 4 - outer / 7);
  const shapesOf = (side: Side<Seated>, shift: Point) => ({
    band: bandOf(side, shift, inner, outer),
    anchors: side.places.map(({ node, angle, arc }) => {
      const { x, y } = pointAt(angle, orbit, shift);
      return { node, angle, arc, x, y, radius: disc * node.reach, shift };
    }),
  });
  const closed = sides.map((side) => shapesOf(side, origin)).map(({ band, anchors }) => [...band, ...anchors]);
  const { shifts, cuts } = parted(sides, closed.map(boxAround), orbit, disc);
  const shapes = sides.map((side, at) => shapesOf(side, shifts[at] ?? origin));
  const anchors = shapes.flatMap((shape) => shape.anchors);
  const band = shapes.flatMap((shape) => shape.band);
  const bounds = boxAround([...anchors, ...band]);
  // The cuts are as long as the picture allows.
  const within = ({ x, y }: Point): Point => ({
    x: clamp(x, bounds.x - width / 2, bounds.x + width / 2),
    y: clamp(y, bounds.y - height / 2, bounds.y + height / 2),
  });
  return {
    anchors,
    band,
    bounds,
    pieces: sides.map(({ from, to }, at) => ({ from, to, shift: shifts[at] ?? origin })),
    cuts: cuts.map(({ from, to }) => ({ from: within(from), to: within(to) })),
    apart: sides.length > 1 ? 1 : 0,
    disc,
    orbit,
    outer,
    inner,
    fontSize: Math.round(clamp(Math.min(Math.min(width, height) / 28, spacing / 4), 11, 26)),
  };
}

/** A piece of the band as a row of circles. */
function bandOf({ from, to }: Span, shift: Point, inner: number, outer: number): Circle[] {
  const steps = Math.ceil(((to - from) / turn) * 48);
  return Array.from({ length: steps + 1 }, (_, step) => {
    const { x, y } = pointAt(from + ((to - from) * step) / steps, (inner + outer) / 2, shift);
    return { x, y, radius: (outer - inner) / 2 };
  });
}

/** Two sides move left and right of one straight cut. More sides move outward, and the cuts meet in the centre. */
function parted(sides: readonly Span[], boxes: readonly Box[], orbit: number, disc: number) {
  const gap = 5 + orbit / 9;
  const length = orbit + 2.2 * disc;
  const [left, right, third] = boxes;
  if (!left || !right) return { shifts: [origin], cuts: [] };
  if (third) {
    const away = ({ from, to }: Span): number => (0.6 * gap) / Math.sin(Math.min(turn / 4, (to - from) / 2));
    return {
      shifts: sides.map((side) => pointAt(middleOf(side), away(side))),
      cuts: sides.map(({ from }) => ({ from: pointAt(from, length + gap), to: origin })),
    };
  }
  const leftEnd = left.x + left.width / 2;
  const rightStart = right.x - right.width / 2;
  const shift = (leftEnd - rightStart) / 2 + 0.7 * gap;
  const x = (leftEnd + rightStart) / 2;
  return {
    shifts: [
      { x: -shift, y: 0 },
      { x: shift, y: 0 },
    ],
    cuts: [{ from: { x, y: -length }, to: { x, y: length } }],
  };
}

/** The picture's box and its taken area, with the ring in the middle of the box. */
function frameOf({ bounds }: Ring, { width, height, taken }: Space) {
  const centre = { x: width / 2 - bounds.x, y: height / 2 - bounds.y };
  const frame = { x: bounds.x, y: bounds.y, width: width - 2 * margin, height: height - 2 * margin };
  if (!taken) return { centre, frame, boxes: [] };
  const { left, right, bottom } = taken;
  const box = { x: (left + right) / 2 - centre.x, y: bottom / 2 - centre.y, width: right - left, height: bottom };
  return { centre, frame, boxes: [box] };
}

function isInSpace(ring: Ring, space: Space): boolean {
  const { frame, boxes } = frameOf(ring, space);
  const isClear = (circle: Circle): boolean => boxes.every((box) => distanceTo(box, circle) > 1.42 * circle.radius);
  return isWithin(ring.bounds, frame) && [...ring.anchors, ...ring.band].every(isClear);
}

function labelled(ring: Ring, space: Space): Seating {
  const { anchors, band, bounds: _, ...sizes } = ring;
  const { centre, frame, boxes } = frameOf(ring, space);
  const { inner, fontSize, cuts } = ring;
  const circles = [...band, ...cuts.flatMap(dotsOf)];
  const labels = labelsOf(anchors, { frame, circles, boxes, inner, fontSize, widthOf: space.widthOf });
  const seats = anchors.map(({ node: { id }, x, y, angle, shift, arc }): [string, Seat] => [
    id,
    { x, y, angle, shift, arc, label: labels.get(id) },
  ]);
  return { ...sizes, centre, seats: new Map(seats) };
}

/** A line as a row of circles, so close that no name fits between two. */
function dotsOf({ from, to }: Line): Circle[] {
  const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 12) || 1;
  return Array.from({ length: steps + 1 }, (_, step) => ({
    x: from.x + ((to.x - from.x) * step) / steps,
    y: from.y + ((to.y - from.y) * step) / steps,
    radius: 6,
  }));
}
