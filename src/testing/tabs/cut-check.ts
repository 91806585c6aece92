/** Checks one cut by the reports of the pages: no version that one side writes may be stored on another side ([FIX-7]). */
import type { NodeId } from '../../api/api.ts';
import type { Report } from './page-reports.ts';
import type { Sides } from './sides.ts';

export type NameOf = (node: NodeId) => string;

export interface Verdict {
  /** A line for each key that has crossed the cut, where no gap explains that. */
  readonly leaks: readonly string[];
  /** Why the cut was not complete. */
  readonly gaps: readonly string[];
}

interface Version {
  readonly key: string;
  writer?: NodeId;
  readonly holders: Set<NodeId>;
  /** The holders that had no side when they stored it. */
  readonly outsiders: Set<NodeId>;
  /** The nodes that got it in a message from another side. A third node must not relay such a message. */
  readonly receivers: Set<NodeId>;
}

export class CutCheck {
  readonly #sides: Sides;
  readonly #versions = new Map<string, Version>();
  readonly #kept = new Set<NodeId>();
  /** The peers from which a side has received a message. */
  readonly #heard = new Set<NodeId>();
  readonly #heals: Extract<Report, { kind: 'healed' }>[] = [];
  readonly #moved = new Set<NodeId>();
  #hasBegun = false;

  constructor(sides: Sides) {
    this.#sides = sides;
  }

  /** Call it when all pages enforce the cut, and have reported their earlier writes. Those may cross. */
  begin(): void {
    this.#hasBegun = true;
  }

  /** A page has opened a node of another side, as it may if its device is on both. */
  openedAcross(node: NodeId): void {
    this.#moved.add(node);
  }

  take(report: Report): void {
    if (report.kind === 'kept') this.#kept.add(report.node);
    if (report.kind === 'heard' && this.#hasSide(report.node)) this.#heard.add(report.peer);
    if (report.kind === 'healed') this.#heals.push(report);
    if (report.kind === 'wrote' && this.#hasBegun && this.#hasSide(report.node))
      this.#versionOf(report).writer = report.node;
    if (report.kind === 'received' && this.#separates(report.node, report.peer))
      this.#versionOf(report).receivers.add(report.node);
    if (report.kind !== 'stored') return;
    const { holders, outsiders } = this.#versionOf(report);
    holders.add(report.peer ?? report.node);
    if (!this.#hasSide(report.node)) outsiders.add(report.node);
  }

  verdict(nameOf: NameOf): Verdict {
    const heals = this.#heals.filter(
      ({ node, peers }) => peers?.some((peer) => this.#separates(node, peer)) ?? this.#hasSide(node),
    );
    if (heals.length > 0)
      return { leaks: [], gaps: heals.map(({ node }) => `${nameOf(node)} has called store.faults.heal`) };
    const versions = [...this.#versions.values()];
    const bridges = [
      ...[...this.#heard].filter((peer) => !this.#hasSide(peer)),
      ...versions.flatMap(({ writer, outsiders }) => (writer ? [...outsiders] : [])),
    ];
    return {
      leaks: versions.flatMap((version) => this.#leakOf(version, bridges.length === 0, nameOf) ?? []),
      gaps: bridges.map((node) => `${nameOf(node)} is in no group, and can carry data across`),
    };
  }

  #leakOf({ key, writer, holders, receivers }: Version, isComplete: boolean, nameOf: NameOf): string | undefined {
    if (writer === undefined) return undefined;
    const moved = [...holders].find((node) => this.#moved.has(node));
    if (moved)
      return `${JSON.stringify(key)}: ${nameOf(moved)} has opened a database of the other side. Use two devices`;
    const far = [...receivers, ...(isComplete ? holders : [])].filter((node) => this.#separates(writer, node));
    if (far.length === 0) return undefined;
    const names = [...new Set(far.map((node) => nameOf(this.#memberOf(node))))].sort();
    return `${JSON.stringify(key)}: written in ${nameOf(writer)}, found in ${names.join(', ')}`;
  }

  #versionOf({ key, dot }: { readonly key: string; readonly dot: string }): Version {
    const version = this.#versions.get(`${dot} ${key}`) ?? {
      key,
      holders: new Set(),
      outsiders: new Set(),
      receivers: new Set(),
    };
    this.#versions.set(`${dot} ${key}`, version);
    return version;
  }

  #memberOf(node: NodeId): NodeId {
    return this.#kept.has(node) && this.#sides.of(node).length === 0 ? 'keeper' : node;
  }

  #hasSide(node: NodeId): boolean {
    return this.#sides.of(this.#memberOf(node)).length > 0;
  }

  #separates(node: NodeId, peer: NodeId): boolean {
    return this.#sides.separates(node, this.#memberOf(peer));
  }
}
