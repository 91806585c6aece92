/**
 * A key's graph with its values: what each version has added and dropped. It decodes and compares a value only when it is asked for.
 * Invariant: an uncertain edge neither blames a write nor excuses one.
 */
import { covers, type Seen, without } from '../core/dynamo/version/seen.ts';
import { inBoth, minus, withDot } from './clocks.ts';
import { type Content, hasEditsOf, inAll, inAny, lacking, type Part } from './contents.ts';
import { type GraphNode, graphOf, type VersionNode } from './graph.ts';
import { isDelete, type KeyHistory, type SeenVersion } from './key-history.ts';

/** Undefined if the value cannot be read. */
export type ReadValue = (stored: Uint8Array) => Content | undefined;

/** The parts of an earlier version that a later one lacks, unless another branch had removed them. */
export interface Dropped {
  readonly of: VersionNode;
  readonly parts: readonly Part[];
  /** Further parts. The history does not show whether another write had removed them. */
  readonly doubtful: readonly Part[];
}

/** A version that another has replaced. */
interface Side {
  readonly of: VersionNode;
  readonly parts: readonly Part[];
  /** Without the parts that another branch has removed. */
  readonly kept: readonly Part[];
  /** Without those that another branch may have removed. */
  readonly surelyKept: readonly Part[];
}

export interface Changes {
  /** The parts that none of the compared versions has, or that a merge has brought back. */
  readonly added: readonly Part[];
  readonly dropped: readonly Dropped[];
  /** False if a missed or concurrent write may have made these changes. */
  readonly isOwn: boolean;
}

/** The versions that a node's edges lead to, through a gap or directly. */
export const parentsOf = ({ edges }: GraphNode): VersionNode[] =>
  edges.flatMap(({ to }) => (to.kind === 'gap' ? parentsOf(to) : [to]));

/** Behind an uncertain edge, any earlier version may be the fork. Older ones than these count as not recorded, which bounds the cost. */
const mostCandidates = 32;

export class Story {
  readonly history: KeyHistory;
  readonly #read: ReadValue;
  readonly #contents = new WeakMap<Uint8Array, Content | undefined>();
  readonly #changes = new WeakMap<VersionNode, Changes | undefined>();
  #nodes: readonly GraphNode[] = [];
  #revision = -1;

  constructor(history: KeyHistory, read: ReadValue) {
    this.history = history;
    this.#read = read;
  }

  get nodes(): readonly GraphNode[] {
    if (this.#revision !== this.history.revision) this.#nodes = graphOf(this.history, this.#continues);
    this.#revision = this.history.revision;
    return this.#nodes;
  }

  /** Undefined for a delete, and if the value was not recorded. */
  contentOf({ value, isTombstone }: SeenVersion): Content | undefined {
    if (!value || isTombstone) return undefined;
    if (!this.#contents.has(value)) this.#contents.set(value, this.#read(value));
    return this.#contents.get(value);
  }

  /** Undefined if the value was not recorded. */
  readonly partsOf = ({ version }: VersionNode): readonly Part[] | undefined =>
    isDelete(version) ? [] : this.contentOf(version)?.parts;

  readonly #continues = (later: SeenVersion, earlier: SeenVersion): boolean | undefined => {
    const [one, other] = [this.contentOf(later), this.contentOf(earlier)];
    return one && other && hasEditsOf(one, other);
  };

  /** Undefined if a value is missing, or if all that came before is a gap. */
  changesOf(node: VersionNode): Changes | undefined {
    if (!this.#changes.has(node)) this.#changes.set(node, this.#compare(node));
    return this.#changes.get(node);
  }

  #compare(node: VersionNode): Changes | undefined {
    const [own, parents] = [this.partsOf(node), parentsOf(node)];
    if (!own || !parents.every(this.partsOf) || (parents.length === 0 && node.edges.length > 0)) return undefined;
    const isOwn = node.edges.every(({ to }) => to.kind === 'version' && covers(node.proven, to.version.dot));
    const sides = parents.map((of) => this.#sideOf(of, parents));
    // An uncertain edge may hide further versions that this one has replaced.
    const hidden = this.#latestIn(without(node.clock, [node.version.dot]), node.proven).filter(
      (other) => !parents.includes(other),
    );
    const ofHidden = hidden.map((other) => this.partsOf(other) ?? []);
    const ofParents = inAny(sides.map(({ parts }) => parts));
    const isUnaccounted = ({ name }: Part) => name === undefined || !ofParents.some((part) => part.name === name);
    const dropped = [
      ...sides.filter(({ of }) => isUncontested(node, of)).map((side) => this.#droppedOf(side, node, own)),
      ...(isOwn ? hidden : []).map((of, at) => {
        const doubtful = lacking(ofHidden[at] ?? [], inAny([own, ofParents])).filter(isUnaccounted);
        return { of, parts: [], doubtful };
      }),
    ];
    return {
      added: [...sides.map(({ kept }) => kept), ...ofHidden].reduce((left, parts) => lacking(left, parts), own),
      dropped: dropped.filter(({ parts, doubtful }) => parts.length + doubtful.length > 0),
      isOwn,
    };
  }

  #sideOf(of: VersionNode, parents: readonly VersionNode[]): Side {
    const parts = this.partsOf(of) ?? [];
    const removals = parents
      .filter((other) => other !== of)
      .map((other) => {
        const { bases, isProven, isComplete } = this.#forkOf(of, other);
        const removedOf = (base: readonly Part[]) => lacking(base, this.partsOf(other) ?? []);
        return {
          proven: isProven && isComplete ? removedOf(inAll(bases)) : [],
          possible: removedOf(isComplete ? inAny(bases) : parts),
        };
      });
    return {
      of,
      parts,
      kept: lacking(parts, inAny(removals.map(({ proven }) => proven))),
      surelyKept: lacking(parts, inAny(removals.map(({ possible }) => possible))),
    };
  }

  #droppedOf({ of, kept, surelyKept }: Side, node: VersionNode, own: readonly Part[]): Dropped {
    const others = parentsOf(node).filter((other) => other !== of);
    const hasItsEdits = others.length > 0 ? this.#continues(node.version, of.version) : undefined;
    const isAddedUp = ({ name }: Part) => hasItsEdits && own.some((part) => part.isSum && part.name === name);
    const lostOf = (parts: readonly Part[]) => lacking(parts, own).filter((part) => !isAddedUp(part));
    const [lost, parts] = [lostOf(kept), lostOf(surelyKept)];
    if (hasItsEdits !== false || lost.length > 0) return { of, parts, doubtful: lacking(lost, parts) };
    // Two branches may have reached the same sum, and a merge that keeps only one of them loses the other's share.
    return { of, parts: this.newIn(of, others).filter(({ isSum }) => isSum), doubtful: [] };
  }

  /** The parts of a branch that no recorded version has from which it and another one may have forked. */
  newIn(branch: VersionNode, others: readonly VersionNode[]): Part[] {
    return lacking(this.partsOf(branch) ?? [], inAny(others.flatMap((other) => this.#forkOf(branch, other).bases)));
  }

  /**
   * `bases`: the parts of each version that may be the last one that both have seen. `isProven`: both have seen one of these.
   * `isComplete`: each common write is one of these, or lies behind one that `one` has seen.
   */
  #forkOf(one: VersionNode, other: VersionNode) {
    const [common, proven] = [inBoth(one.clock, other.clock), inBoth(one.proven, other.proven)];
    const known = this.#latestIn(common, proven).filter(this.partsOf);
    const behind = ({ clock, version: { dot } }: VersionNode) => (covers(one.proven, dot) ? clock : withDot([], dot));
    return {
      bases: known.map((base) => this.partsOf(base) ?? []),
      isProven: known.some(({ version }) => covers(proven, version.dot)),
      isComplete: known.reduce((left, base) => minus(left, behind(base)), common).length === 0,
    };
  }

  /** The versions that may be the latest ones of a context, which has all of `proven` and at most `clock`. */
  #latestIn(clock: Seen, proven: Seen): VersionNode[] {
    const latest: VersionNode[] = [];
    let left = clock;
    for (let at = this.#nodes.length - 1; at >= 0 && left.length > 0 && latest.length < mostCandidates; at--) {
      const node = this.#nodes[at];
      if (node?.kind !== 'version' || !covers(left, node.version.dot)) continue;
      latest.push(node);
      left = covers(proven, node.version.dot) ? minus(left, node.proven) : without(left, [node.version.dot]);
    }
    return latest;
  }

  /** Whether the version has added or dropped a part with this text. `sought` is in lower case. */
  mentions(node: VersionNode, sought: string): boolean {
    const changes = this.changesOf(node);
    const parts = changes
      ? [...changes.added, ...changes.dropped.flatMap(({ parts, doubtful }) => [...parts, ...doubtful])]
      : (this.contentOf(node.version)?.parts ?? []);
    return parts.some(({ text }) => text.toLowerCase().includes(sought));
  }
}

/** False if a concurrent write may have replaced the parent instead. */
const isUncontested = (node: VersionNode, parent: VersionNode): boolean =>
  covers(node.proven, parent.version.dot) ||
  node.edges.some(({ to }) => to.kind === 'gap' && to.edges.some((edge) => edge.to === parent && edge.isCertain));
