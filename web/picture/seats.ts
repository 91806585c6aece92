/**
 * The places of nodes and names around the ring. Invariant: no name and no disc covers another one or the band. If names do not
 * fit, there are none, and the codes in the discs have to do.
 */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A place at the top that the picture leaves free, in pixels from its left edge and its top. */
export interface KeptFree {
  readonly left: number;
  readonly right: number;
  readonly bottom: number;
}

/** Around its centre. */
interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Seat extends Point {
  readonly id: string;
  /** Clockwise from the top, in radians. */
  readonly angle: number;
  /** The box of its name and note; undefined where names do not fit. */
  readonly name: Box | undefined;
}

/** All in pixels, from the centre of the ring. */
export interface Seating {
  /** The distance of the ring's centre from the top of the picture: few nodes do not fill the whole circle. */
  readonly centre: number;
  readonly seats: ReadonlyMap<string, Seat>;
  /** The radius of a node's disc. */
  readonly disc: number;
  /** The radii of the band of partitions. */
  readonly outer: number;
  readonly inner: number;
}

export interface Seated {
  readonly id: string;
  readonly name: string;
  /** Below the name; '' for none. */
  readonly note: string;
}

const turn = 2 * Math.PI;
/** The size of names at 12 px, for a wide font. */
const letterWidth = 7.5;
const lineHeight = 15;
/** Between a disc and its name, and between the picture and its edge. */
const gap = 8;
/** Between a disc and the band. */
const apart = 20;
/** The room for visitors behind the discs. */
const crowdRim = 14;
const discs = { largest: 27, named: 17, smallest: 12 };

/** Where names stand: above and below the discs; at their outer corners; beside them, if the picture is wide and low. */
const placings = ['stacked', 'beside', 'level'] as const;
type Placing = (typeof placings)[number] | 'none';

/**
 * Places the ring beside the taken area, and as far below it as needed, so that the area covers no node and no name. In a crowd,
 * visitors stand where the names would.
 */
export function seatingOf(
  nodes: readonly Seated[],
  width: number,
  height: number,
  taken = nothing,
  isCrowd = false,
): Seating {
  const from = (top: number): Seating => {
    const rim = isCrowd ? crowdRim : 0;
    const seating = fitted(nodes, width - 2 * rim, height - top - 2 * rim, isCrowd ? [] : placings);
    return { ...seating, centre: seating.centre + top + rim };
  };
  for (let top = 0; top < taken.bottom; top += 12) {
    const seating = from(top);
    if (!covers(seating, width, taken)) return seating;
  }
  return from(taken.bottom);
}

const nothing: KeptFree = { left: 0, right: 0, bottom: 0 };

function covers({ seats, disc, centre }: Seating, width: number, { left, right, bottom }: KeptFree): boolean {
  // With the badges at its edge.
  const whole = 2.8 * disc;
  return [...seats.values()].some(({ x, y, name }) =>
    [{ x, y, width: whole, height: whole }, ...(name ? [name] : [])].some((box) => {
      const middle = width / 2 + box.x;
      const isBeside = middle + box.width / 2 <= left || middle - box.width / 2 >= right;
      return !isBeside && centre + box.y - box.height / 2 < bottom;
    }),
  );
}

/** Chooses the places of names that leave the largest ring; if names do not fit, there are none. */
function fitted(nodes: readonly Seated[], width: number, height: number, allowed: readonly Placing[]): Seating {
  const largest = Math.min(discs.largest, Math.max(discs.named, Math.min(width, height) / 18));
  const named = allowed.flatMap((placing) => {
    for (let disc = largest; disc >= discs.named; disc -= 2) {
      const seating = tried(nodes, width, height, disc, placing);
      if (seating.inner > Math.min(width, height) / 5.9 && !isCrowded(seating)) return [seating];
    }
    return [];
  });
  const [best] = named.toSorted((a, b) => b.inner - a.inner);
  if (best) return best;
  let disc = largest;
  while (disc > discs.smallest && isCrowded(tried(nodes, width, height, disc, 'none'))) disc -= 1;
  return tried(nodes, width, height, disc, 'none');
}

function tried(nodes: readonly Seated[], width: number, height: number, disc: number, placing: Placing): Seating {
  const boxes = nodes.map((node) => (placing === 'none' ? { width: 0, height: 0 } : boxOf(node)));
  const widest = Math.max(0, ...boxes.map((box) => box.width));
  const highest = Math.max(0, ...boxes.map((box) => box.height));
  const asides = { stacked: widest / 2 + 2, beside: disc + gap + widest, level: levelWith(disc) + widest, none: 0 };
  const aside = Math.max(disc + gap, asides[placing]);
  const above = placing === 'level' ? Math.max(levelWith(disc), highest / 2) : disc + gap + highest + 2;
  const angles = nodes.map((_, at) => (at / nodes.length) * turn);
  // How far the nodes reach to the sides and to the bottom, in radii.
  const side = Math.max(0, ...angles.map((angle) => Math.abs(Math.sin(angle))));
  const bottom = Math.max(-1, ...angles.map((angle) => -Math.cos(angle)));
  const radius = Math.max(
    0,
    Math.min(
      (width / 2 - aside) / Math.max(side, 0.1),
      width / 2 - gap + disc + apart,
      (height - 2 * above) / Math.max(1 + bottom, 0.1),
      (height - above - gap + disc + apart) / 2,
    ),
  );
  const outer = Math.max(0, radius - disc - apart);
  const spare = height - above - radius - Math.max(outer + gap, radius * bottom + above);
  const seats = nodes.map(({ id }, at): [string, Seat] => {
    const angle = angles[at] ?? 0;
    const place = pointAt(angle, radius);
    const box = boxes[at] ?? { width: 0, height: 0 };
    return [
      id,
      { id, angle, ...place, name: placing === 'none' ? undefined : named(place, angle, disc, box, placing) },
    ];
  });
  return {
    centre: above + radius + spare / 2,
    seats: new Map(seats),
    disc,
    outer,
    inner: Math.max(0, outer - Math.min(26, 12 + outer / 12)),
  };
}

/** Past the second ring of the viewer's node, and past the signs. */
const levelWith = (disc: number): number => 1.3 * disc + 4;

const boxOf = ({ name, note }: Seated) => ({
  width: Math.max(name.length, note.length) * letterWidth,
  height: note === '' ? lineHeight : 2 * lineHeight,
});

function named(
  { x, y }: Point,
  angle: number,
  disc: number,
  box: Pick<Box, 'width' | 'height'>,
  placing: Placing,
): Box {
  const away = disc + gap + box.height / 2;
  if (placing === 'stacked') return { ...box, x, y: y + (y < -1 ? -away : away) };
  if (placing === 'level') return { ...box, x: x + (x < -1 ? -1 : 1) * (levelWith(disc) + box.width / 2), y };
  // The corner of the box is next to the disc.
  const aside = (part: number, half: number): number =>
    part * (disc + gap) + Math.max(-1, Math.min(1, 1.5 * part)) * half;
  return { ...box, x: x + aside(Math.sin(angle), box.width / 2), y: y - aside(Math.cos(angle), box.height / 2) };
}

export function isCrowded({ seats, disc, outer }: Seating): boolean {
  const all = [...seats.values()];
  return all.some(
    (one, at) =>
      (one.name && Math.hypot(...nearest(one.name, { x: 0, y: 0 })) < outer + 6) ||
      all.some((other, there) => {
        if (one.name && Math.hypot(...nearest(one.name, other)) < disc + 2) return true;
        if (at === there) return false;
        if (Math.hypot(one.x - other.x, one.y - other.y) < 2 * disc + 4) return true;
        return one.name !== undefined && other.name !== undefined && at < there && doOverlap(one.name, other.name);
      }),
  );
}

/** From the point to the nearest one of the box. */
const nearest = (box: Box, { x, y }: Point): [number, number] => [
  Math.max(0, Math.abs(box.x - x) - box.width / 2),
  Math.max(0, Math.abs(box.y - y) - box.height / 2),
];

const doOverlap = (a: Box, b: Box): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

/** Angle 0 is at the top, clockwise. */
export const pointAt = (angle: number, radius: number): Point => ({
  x: round(Math.sin(angle) * radius),
  y: round(-Math.cos(angle) * radius),
});

/** Two digits are enough on screen; `+ 0` turns -0 into 0. */
const round = (value: number): number => Math.round(value * 100) / 100 + 0;
