/**
 * The places of the names. Invariant: a name covers no disc, band, cut or other name. A name without room is shortened or left
 * out, and the others stay. The viewer's own name is placed first, and always has a place.
 */
import { type Box, type Circle, clamp, distanceTo, doOverlap, isWithin, type Point, pointAt } from './geometry.ts';
import { fitted, type WidthOf } from './letters.ts';

export interface Named {
  readonly id: string;
  readonly name: string;
  /** Below the name; '' for none. */
  readonly note: string;
  readonly isSelf: boolean;
}

/** A disc that wants a name. Its radius includes its signs. */
export interface Anchor extends Circle {
  readonly node: Named;
  readonly angle: number;
  /** The centre of its piece of the ring. */
  readonly shift: Point;
}

/** `x` and `y` are counted from the centre of the disc. */
export interface Label extends Box {
  readonly name: string;
  readonly note: string;
  /** How much it tells: 1 for the name and the note, less for a short form. */
  readonly worth: number;
}

export interface Room {
  readonly frame: Box;
  /** The band and the cuts, as rows of circles. */
  readonly circles: readonly Circle[];
  readonly boxes: readonly Box[];
  /** The inner radius of the band. */
  readonly inner: number;
  readonly fontSize: number;
  readonly widthOf: WidthOf;
}

/** In em. */
export const lineHeight = 1.2;
const widths = { full: 10, short: 4.5 };
/** With more nodes, a name that is level with its disc could be taken for the neighbour's. */
const mostLevel = 8;

export function labelsOf(anchors: readonly Anchor[], room: Room): Map<string, Label> {
  const labels = new Map<string, Label>();
  const circles = [...anchors, ...room.circles];
  const boxes = [...room.boxes];
  const isFree = (box: Box): boolean =>
    isWithin(box, room.frame) &&
    circles.every((circle) => distanceTo(box, circle) >= circle.radius) &&
    boxes.every((other) => !doOverlap(box, other));
  for (const anchor of anchors.toSorted((a, b) => Number(b.node.isSelf) - Number(a.node.isSelf))) {
    const forms = formsOf(anchor.node, room);
    const placeOf = (form: Label) => placesOf(form, anchor, room, anchors.length <= mostLevel).find(isFree);
    const free = forms.reduce<Label | undefined>((found, form) => found ?? placeOf(form), undefined);
    const shortest = forms.at(-1);
    const label = free ?? (anchor.node.isSelf && shortest ? inside(shortest, anchor, room) : undefined);
    if (!label) continue;
    // Two names side by side need a space between them.
    boxes.push({ ...label, width: label.width + room.fontSize });
    labels.set(anchor.node.id, { ...label, x: label.x - anchor.x, y: label.y - anchor.y });
  }
  return labels;
}

/** From the form that tells most to the smallest one. */
function formsOf({ name, note, isSelf }: Named, { fontSize, widthOf }: Room): Label[] {
  const form = (first: string, second: string, worth: number): Label => ({
    name: first,
    note: second,
    worth,
    x: 0,
    y: 0,
    width: Math.max(widthOf(first), widthOf(second)) * fontSize,
    height: (first && second ? 2 : 1) * lineHeight * fontSize,
  });
  const full = fitted(name, widths.full, widthOf);
  const short = fitted(name, widths.short, widthOf);
  const remark = fitted(note, widths.full, widthOf);
  if (isSelf && note) return [form(full, remark, 1), form(short, remark, 0.5), form('', remark, 0.4)];
  return [form(full, remark, 1), form(full, '', 0.6), form(short, '', 0.4)];
}

/** From the best place to the worst. */
function placesOf(form: Label, anchor: Anchor, { frame, fontSize }: Room, isFew: boolean): Label[] {
  const away = anchor.radius + 0.3 * fontSize;
  const across = Math.sin(anchor.angle);
  const down = -Math.cos(anchor.angle);
  const outward = across < -0.01 ? -1 : 1;
  const vertical = down < -0.01 ? -1 : 1;
  const level = (sign: number): Point => ({ x: anchor.x + sign * (away + form.width / 2), y: anchor.y });
  const spare = (frame.width - form.width) / 2;
  const stacked = (sign: number, aside: number): Point => ({
    x: clamp(anchor.x + aside * outward * (form.width / 2), frame.x - spare, frame.x + spare),
    y: anchor.y + sign * (anchor.radius + 1 + form.height / 2),
  });
  const corner = {
    x: anchor.x + across * away + clamp(2 * across, -1, 1) * (form.width / 2),
    y: anchor.y + down * away + clamp(1.5 * down, -1, 1) * (form.height / 2),
  };
  const outer = isFew ? [level(outward), corner] : [corner, level(outward)];
  const stacks = [0, 0.6, -0.6, 1].map((aside) => stacked(vertical, aside));
  const inner = isFew ? [stacked(-vertical, 0), stacked(-vertical, 0.6), level(-outward)] : [];
  return [...outer, ...stacks, ...inner].map((point) => ({ ...form, x: point.x, y: point.y }));
}

/** Inside the band, opposite the disc. */
function inside(form: Label, { angle, shift }: Anchor, { inner }: Room): Label {
  const half = Math.abs(Math.sin(angle)) * (form.width / 2) + Math.abs(Math.cos(angle)) * (form.height / 2);
  return { ...form, ...pointAt(angle, Math.max(0, inner - half - 2), shift) };
}
