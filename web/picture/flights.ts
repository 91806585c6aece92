/**
 * Messages under way, on a canvas, where many dots cost little. Invariant: the drawing follows from the flights and the time alone.
 * This file has no clock: the caller gives the time of each frame.
 */
import { msg, str } from '@lit/localize';
import { type Point, pointAt } from './geometry.ts';
import type { Flight } from './scene.ts';
import type { Seat, Seating } from './seats.ts';

/** `data` carries versions of a key; `ask` and `answer` belong to requests; `talk` is all other traffic between nodes. */
type Sort = 'data' | 'ask' | 'answer' | 'talk';

const sorts: Readonly<Record<string, Sort>> = {
  store: 'data',
  fetched: 'data',
  changed: 'data',
  loaded: 'data',
  fetch: 'ask',
  inspect: 'ask',
  watch: 'ask',
  load: 'ask',
  want: 'ask',
  stored: 'answer',
  refused: 'answer',
  inspected: 'answer',
};

export const sortOf = (kind: string): Sort => sorts[kind] ?? 'talk';

const radii: Readonly<Record<Sort, number>> = { data: 7, ask: 5, answer: 5.5, talk: 3 };
/** More messages than this are drawn as lines, which grow thicker. */
const mostDots = 200;
const mostNamed = 8;

export interface Inks {
  readonly ink: string;
  readonly paper: string;
  readonly accent: string;
  readonly soft: string;
  readonly bad: string;
}

interface Sketch {
  readonly flights: readonly Flight[];
  readonly now: number;
  readonly seating: Seating;
  readonly inks: Inks;
  /** Whether nothing may move: then a line stands for a message. */
  readonly still: boolean;
}

export const isUnderWay = ({ sentAt, arrivesAt }: Flight, now: number): boolean => now >= sentAt && now < arrivesAt;

/** Draws around the origin; returns how many messages are under way. */
export function drawFlights(canvas: CanvasRenderingContext2D, sketch: Sketch): number {
  const { flights, now, still } = sketch;
  const shown = flights.filter((flight) => isUnderWay(flight, now));
  if (still || shown.length > mostDots) drawLines(canvas, shown, sketch);
  else for (const flight of shown) drawDot(canvas, flight, sketch, shown.length <= mostNamed);
  return shown.length;
}

/** How near to a message a press counts, in pixels. */
const reach = 14;

/** The nearest message under way at this point. */
export function flightAt(point: Point, { flights, now, seating }: Omit<Sketch, 'inks' | 'still'>): Flight | undefined {
  const near = flights.flatMap((flight) => {
    const place = isUnderWay(flight, now) ? placeOf(flight, now, seating) : undefined;
    const distance = place ? Math.hypot(place.x - point.x, place.y - point.y) : Number.POSITIVE_INFINITY;
    return distance <= reach ? [{ flight, distance }] : [];
  });
  return near.toSorted((a, b) => a.distance - b.distance)[0]?.flight;
}

const partOf = ({ sentAt, arrivesAt }: Flight, now: number): number => (now - sentAt) / (arrivesAt - sentAt);

const halfWay = 0.5;

/** The part of its path that a message travels. Only a message that is known to have arrived reaches its receiver. */
const endOf = ({ isLost, isUnknown }: Flight): number => (isLost || isUnknown ? halfWay : 1);

/** Undefined if the picture lacks one of the two nodes. */
function placeOf(flight: Flight, now: number, seating: Seating): Point | undefined {
  const path = pathOf(flight, seating);
  return path && along(path, Math.min(partOf(flight, now), endOf(flight)));
}

function drawDot(canvas: CanvasRenderingContext2D, flight: Flight, { now, seating, inks }: Sketch, isNamed: boolean) {
  const place = placeOf(flight, now, seating);
  if (!place) return;
  const { x, y } = place;
  const gone = partOf(flight, now);
  const isGone = flight.isLost === true && gone > halfWay;
  const sort = sortOf(flight.kind);
  const radius = radii[sort];
  const color = isGone ? inks.bad : sort === 'talk' ? inks.soft : sort === 'data' ? inks.accent : inks.ink;
  canvas.beginPath();
  canvas.strokeStyle = color;
  canvas.lineWidth = 2.5;
  if (isGone) cross(canvas, place, radius);
  else {
    canvas.arc(x, y, radius, 0, 2 * Math.PI);
    canvas.fillStyle = sort === 'answer' ? inks.paper : color;
    canvas.fill();
  }
  canvas.stroke();
  if (!isNamed || sort === 'talk') return;
  const { label = flight.kind } = flight;
  const said = isGone ? msg(str`${label}: lost`) : `${label}${flight.isUnknown && gone > halfWay ? ' ?' : ''}`;
  write(canvas, said, { x, y: y - radius - 6 }, color, inks);
}

function cross(canvas: CanvasRenderingContext2D, { x, y }: Point, radius: number): void {
  canvas.moveTo(x - radius, y - radius);
  canvas.lineTo(x + radius, y + radius);
  canvas.moveTo(x + radius, y - radius);
  canvas.lineTo(x - radius, y + radius);
}

function write(canvas: CanvasRenderingContext2D, text: string, { x, y }: Point, color: string, inks: Inks): void {
  canvas.font = '600 11px system-ui, sans-serif';
  canvas.textAlign = 'center';
  canvas.strokeStyle = inks.paper;
  canvas.lineWidth = 4;
  canvas.lineJoin = 'round';
  canvas.strokeText(text, x, y);
  canvas.fillStyle = color;
  canvas.fillText(text, x, y);
}

/** Draws one line for all messages with the same path and the same fate; more messages make it thicker. */
function drawLines(canvas: CanvasRenderingContext2D, flights: readonly Flight[], { seating, inks }: Sketch): void {
  const ways = new Map<string, Flight[]>();
  for (const flight of flights) {
    const way = [flight.from, flight.to, flight.isLost === true, flight.isUnknown === true].join();
    ways.set(way, [...(ways.get(way) ?? []), flight]);
  }
  for (const [first, ...more] of ways.values()) {
    const path = first && pathOf(first, seating);
    if (path) drawLine(canvas, first, path, Math.min(8, 2 + Math.log2(more.length + 1)), inks);
  }
}

/** The line ends where the message's dot would: with a dot at its receiver, or half way with a cross or a question mark. */
function drawLine(canvas: CanvasRenderingContext2D, flight: Flight, path: Path, width: number, inks: Inks): void {
  const part = endOf(flight);
  const end = along(path, part);
  const { from, bend } = path;
  const color = flight.isLost ? inks.bad : inks.accent;
  canvas.beginPath();
  canvas.moveTo(from.x, from.y);
  canvas.quadraticCurveTo(from.x + (bend.x - from.x) * part, from.y + (bend.y - from.y) * part, end.x, end.y);
  if (flight.isLost) cross(canvas, end, radii.data);
  canvas.strokeStyle = color;
  canvas.lineWidth = width;
  canvas.stroke();
  if (flight.isLost) return;
  if (flight.isUnknown) return write(canvas, '?', { x: end.x, y: end.y + 4 }, color, inks);
  const head = along(path, 0.96);
  canvas.beginPath();
  canvas.arc(head.x, head.y, width + 2, 0, 2 * Math.PI);
  canvas.fillStyle = color;
  canvas.fill();
}

/** How close to the centre the path between neighbours comes, and how far apart its two directions are. */
const depth = 0.4;
const bow = 22;

interface Path {
  readonly from: Point;
  readonly to: Point;
  readonly bend: Point;
}

/** The path leads through the ring, also between neighbours, and bends to the left, so that the two directions are apart. */
function pathOf({ from, to }: Flight, { seats, disc, orbit, cuts }: Seating): Path | undefined {
  const start = seats.get(from);
  const end = seats.get(to);
  if (!start || !end || start === end) return undefined;
  const across = end.x - start.x;
  const down = end.y - start.y;
  const length = Math.hypot(across, down) || 1;
  const aside = (down / length) * bow;
  const up = (-across / length) * bow;
  const edgeOf = ({ angle, shift }: Seat): Point => pointAt(angle, orbit - disc, shift);
  const middle = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  const path = { from: edgeOf(start), to: edgeOf(end) };
  if (cuts.length === 0) return { ...path, bend: { x: middle.x * depth + aside, y: middle.y * depth + up } };
  // Within a side the path stays near its nodes, so that it keeps clear of the cut.
  if (start.shift.x === end.shift.x && start.shift.y === end.shift.y)
    return { ...path, bend: { x: middle.x * 0.7 + aside / 2, y: middle.y * 0.7 + up / 2 } };
  // A lost message ends half way, so the middle of the path lies on the cut.
  const x = cuts.length === 1 ? (cuts[0]?.from.x ?? 0) : 0;
  const y = cuts.length === 1 ? middle.y * 0.7 + up / 2 : 0;
  return { ...path, bend: { x: 2 * x - (path.from.x + path.to.x) / 2, y: 2 * y - (path.from.y + path.to.y) / 2 } };
}

function along({ from, to, bend }: Path, part: number): Point {
  const rest = 1 - part;
  const a = rest * rest;
  const b = 2 * rest * part;
  const c = part * part;
  return { x: a * from.x + b * bend.x + c * to.x, y: a * from.y + b * bend.y + c * to.y };
}
