/**
 * A key's history as the graph of the paper's Figure 3. An edge leads from a version to the latest ones that its writer had seen.
 * If the writer had also seen writes that this tab has missed, the edges lead through a gap.
 *
 * Invariant: an edge is certain only if the context was recorded, or if no other known write can have replaced its target. An uncertain edge
 * leads to the latest version that the writer can have seen.
 */
import { covers, includes, joinSeen, type Seen, without } from '../core/dynamo/version/seen.ts';
import { versionAt } from '../core/dynamo/version/state.ts';
import { inBoth, minus, withDot } from './clocks.ts';
import type { KeyHistory, SeenVersion } from './key-history.ts';

export interface Edge {
  readonly to: GraphNode;
  readonly isCertain: boolean;
}

export interface VersionNode {
  readonly kind: 'version';
  readonly version: SeenVersion;
  readonly edges: readonly Edge[];
  /** The writes that its writer can have seen, and its own. */
  readonly clock: Seen;
  /** The part of `clock` that is proven, by contexts or by the clocks within values. */
  readonly proven: Seen;
  /** Whether its clock is known to be the writer's. */
  readonly isCertain: boolean;
  readonly isCurrent: boolean;
}

export interface GapNode {
  readonly kind: 'gap';
  readonly missed: Seen;
  readonly edges: readonly Edge[];
}

export type GraphNode = VersionNode | GapNode;

/** Whether the value of `later` has all changes of `earlier`. Undefined if the values do not say. */
export type Continues = (later: SeenVersion, earlier: SeenVersion) => boolean | undefined;

/** Each node comes after those that its edges lead to. */
export function graphOf(history: KeyHistory, continues: Continues): GraphNode[] {
  const { versions, state, unexplained } = history;
  const nodes: GraphNode[] = [];
  const earlier: VersionNode[] = [];
  /** Siblings that follow the same missed writes share their gap. */
  const gaps = new Map<string, GapNode>();
  const bounds = boundsOf(versions);
  for (const [at, version] of versions.entries()) {
    const rivalPast = version.hasContext ? [] : rivalPastOf(version, at, versions, bounds);
    const { parents, missed, isCertain } = parentsOf(version, earlier, rivalPast, continues, bounds);
    let edges: readonly Edge[] = parents;
    if (missed.length > 0) {
      const name = JSON.stringify([missed.map(([actor, , spans]) => [actor, spans]), parents.map(edgeName)]);
      const gap = gaps.get(name) ?? { kind: 'gap', missed, edges: parents };
      if (!gaps.has(name)) nodes.push(gap);
      gaps.set(name, gap);
      edges = [{ to: gap, isCertain }];
    }
    const exact = version.hasContext ? withDot(version.past, version.dot) : undefined;
    const isProven = (parent: Parent) =>
      (parent.isCertain && missed.length === 0) || continues(version, parent.to.version);
    const node: VersionNode = {
      kind: 'version',
      version,
      edges,
      clock: exact ?? parents.reduce((all, { to }) => joinSeen(all, to.clock), withDot(missed, version.dot)),
      proven:
        exact ?? parents.filter(isProven).reduce((all, { to }) => joinSeen(all, to.proven), withDot([], version.dot)),
      isCertain,
      isCurrent: version.deletedBy ? isLastDelete(version, history) : versionAt(state.live, version.dot) !== undefined,
    };
    nodes.push(node);
    earlier.push(node);
  }
  return unexplained.length > 0 ? [...nodes, { kind: 'gap', missed: unexplained, edges: [] }] : nodes;
}

const edgeName = ({ to, isCertain }: Parent): string => `${to.version.number} ${isCertain}`;

const isLastDelete = ({ dot }: SeenVersion, history: KeyHistory): boolean =>
  history.isDeleted && !history.versions.some(({ past }) => covers(past, dot));

/** For each place in the history. They end a search early: to compare all pairs of a long history would block the page. */
interface Bounds {
  /** The versions up to this place, and their pasts. */
  readonly upTo: readonly Seen[];
  /** The writes that are in the past of each version from this place on. */
  readonly from: readonly Seen[];
}

function boundsOf(versions: readonly SeenVersion[]): Bounds {
  const upTo: Seen[] = [];
  const from: Seen[] = [];
  for (const { past, dot } of versions) upTo.push(joinSeen(upTo.at(-1) ?? [], withDot(past, dot)));
  for (const { past } of versions.toReversed()) from.push(inBoth(from.at(-1) ?? past, past));
  return { upTo, from: from.reverse() };
}

/** The writes that versions concurrent with this one may have replaced. `at`: its place. */
function rivalPastOf(version: SeenVersion, at: number, versions: readonly SeenVersion[], { upTo, from }: Bounds): Seen {
  let [start, end] = [at, at + 1];
  while (start > 0 && !includes(version.past, upTo[start - 1] ?? [])) start--;
  while (end < versions.length && !covers(from[end] ?? [], version.dot)) end++;
  return versions
    .slice(start, end)
    .filter((other) => other !== version && !covers(version.past, other.dot) && !covers(other.past, version.dot))
    .reduce<Seen>((all, { past }) => joinSeen(all, past), []);
}

interface Parent extends Edge {
  readonly to: VersionNode;
}

/** `missed`: the writes of the version's past that are neither in the history nor behind a parent. */
function parentsOf(
  version: SeenVersion,
  earlier: readonly VersionNode[],
  rivalPast: Seen,
  continues: Continues,
  { upTo }: Bounds,
) {
  const parents: Parent[] = [];
  let missed = version.past;
  let contested = rivalPast;
  let hasDoubt = false;
  for (let at = earlier.length - 1; at >= 0 && missed.length > 0; at--) {
    const node = earlier[at];
    if (inBoth(missed, upTo[at] ?? []).length === 0) break;
    if (!node || !covers(missed, node.version.dot)) continue;
    const { dot, past, deletedBy } = node.version;
    // A delete is never live, so a replica's state does not show whether another write has seen it.
    const isDoubtful = !version.hasContext && (deletedBy !== undefined || covers(contested, dot));
    hasDoubt ||= isDoubtful;
    if (isDoubtful && continues(version, node.version) === false) {
      missed = without(missed, [dot]);
      contested = joinSeen(contested, past);
    } else {
      parents.unshift({ to: node, isCertain: !isDoubtful });
      missed = minus(missed, node.clock);
    }
  }
  // A missed write may be a concurrent delete.
  return { parents, missed, isCertain: version.hasContext || (!hasDoubt && missed.length === 0) };
}
