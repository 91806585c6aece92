/**
 * Lays a graph out with one node a row, the oldest on top. Each edge has a lane of its own from its older node down to its newer one.
 * Invariant: no edge runs through a node that is not one of its ends.
 */
import type { Edge, GraphNode } from '../../src/history/graph.ts';

export interface Line {
  readonly lane: number;
  readonly edge: Edge;
  /** The newer end. */
  readonly from: GraphNode;
}

export interface Row {
  readonly node: GraphNode;
  readonly lane: number;
  /** The lines that end at the node, that begin there, and that pass it. */
  readonly above: readonly Line[];
  readonly below: readonly Line[];
  readonly passing: readonly Line[];
}

/** An edge to a node that is not among `nodes` comes from the top. */
export function rowsOf(nodes: readonly GraphNode[]): Row[] {
  const shown = new Set(nodes);
  const ends = new Map<GraphNode | undefined, Omit<Line, 'lane'>[]>();
  for (const from of nodes)
    for (const edge of from.edges) {
      const older = shown.has(edge.to) ? edge.to : undefined;
      ends.set(older, [...(ends.get(older) ?? []), { edge, from }]);
    }
  const lanes: (Line | undefined)[] = (ends.get(undefined) ?? []).map((end, lane) => ({ ...end, lane }));
  const freeLane = (): number => (lanes.includes(undefined) ? lanes.indexOf(undefined) : lanes.length);
  return nodes.map((node) => {
    const open = lanes.filter((line) => line !== undefined);
    const above = open.filter(({ from }) => from === node);
    const lane = above[0]?.lane ?? freeLane();
    for (const line of above) lanes[line.lane] = undefined;
    const below = (ends.get(node) ?? []).map((end, at) => {
      const line = { ...end, lane: at === 0 ? lane : freeLane() };
      lanes[line.lane] = line;
      return line;
    });
    return { node, lane, above, below, passing: open.filter(({ from }) => from !== node) };
  });
}
