/** Points and boxes in pixels. Angles are in radians, clockwise from the top. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** `x` and `y` are its centre. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** A part of the circle; `to` is not less than `from`. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export const turn = 2 * Math.PI;
export const origin: Point = { x: 0, y: 0 };

/** Two digits are enough on screen; `+ 0` turns -0 into 0. */
const round = (value: number): number => Math.round(value * 100) / 100 + 0;

export const pointAt = (angle: number, radius: number, centre = origin): Point => ({
  x: round(centre.x + Math.sin(angle) * radius),
  y: round(centre.y - Math.cos(angle) * radius),
});

export const middleOf = ({ from, to }: Span): number => (from + to) / 2;

/** The angle from one direction clockwise to another: from 0 to a full turn. */
export const clockwise = (from: number, to: number): number => (((to - from) % turn) + turn) % turn;

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

/** The distance from the point to the nearest point of the box. */
export function distanceTo(box: Box, { x, y }: Point): number {
  const across = Math.max(0, Math.abs(box.x - x) - box.width / 2);
  const down = Math.max(0, Math.abs(box.y - y) - box.height / 2);
  // A layout calls this thousands of times, and `Math.hypot` is several times slower.
  return Math.sqrt(across * across + down * down);
}

export const doOverlap = (a: Box, b: Box): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

export const isWithin = (box: Box, frame: Box): boolean =>
  Math.abs(box.x - frame.x) <= (frame.width - box.width) / 2 + 0.01 &&
  Math.abs(box.y - frame.y) <= (frame.height - box.height) / 2 + 0.01;

export interface Circle extends Point {
  readonly radius: number;
}

/** The smallest box around the circles. */
export function boxAround(circles: readonly Circle[]): Box {
  const left = Math.min(...circles.map(({ x, radius }) => x - radius));
  const right = Math.max(...circles.map(({ x, radius }) => x + radius));
  const top = Math.min(...circles.map(({ y, radius }) => y - radius));
  const bottom = Math.max(...circles.map(({ y, radius }) => y + radius));
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top };
}
