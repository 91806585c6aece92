/** Finds a spot for the inspector's button at which it covers no control of the page. */

const controls =
  'a[href], button, input, select, textarea, label, summary, [contenteditable], [role=button], [role=tab], [role=link]';

/** In px: the distances from the window's edges, between two spots, and between two points that are probed. */
export const spacing = { edge: 16, spot: 52, probe: 16 } as const;
/** The corner, and the spots above a bar or a round button there. */
const spots = 3;

/** Spots count upwards from the bottom right corner. Undefined if none from `first` on is free. `host` is the inspector's own element. */
export function freeSpot(host: Element, { width, height }: DOMRect, first: number): number | undefined {
  const right = document.documentElement.clientWidth - spacing.edge;
  const isFree = (spot: number): boolean =>
    pointsBefore(innerHeight - spacing.edge - spot * spacing.spot, height).every((y) =>
      pointsBefore(right, width).every((x) => !hasControlAt(document, x, y, host)),
    );
  return Array.from({ length: spots }, (_, at) => first + at).find(isFree);
}

function pointsBefore(end: number, length: number): number[] {
  const gaps = Math.max(1, Math.ceil(length / spacing.probe));
  return Array.from({ length: gaps + 1 }, (_, at) => end - (at * length) / gaps);
}

function hasControlAt(root: Document | ShadowRoot, x: number, y: number, host: Element): boolean {
  const own = root.elementsFromPoint(x, y).filter((element) => element !== host && element.getRootNode() === root);
  return own.some(
    (element) => element.matches(controls) || (element.shadowRoot && hasControlAt(element.shadowRoot, x, y, host)),
  );
}
