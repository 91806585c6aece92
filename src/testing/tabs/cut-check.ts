/**
 * Checks the cuts of a test by the reports of the pages. A version may reach only those nodes to which open paths have led
 * since it was written. Each change of the cuts begins a *phase*, so data may cross one cut after its heal, and then wait at the next.
 */
import type { NodeId } from '../../api/api.ts';
import type { Report } from './page-reports.ts';
import type { Sides } from './sides.ts';

export type NameOf = (node: NodeId) => string;

export interface Verdict {
  /** A line for each key that has crossed a cut, where no gap explains that. */
  readonly leaks: readonly string[];
  /** Why a cut was not complete. */
  readonly gaps: readonly string[];
}

/** The cuts that all pages enforce for a time. */
type Phase = readonly Sides[];

interface Version {
  readonly key: string;
  written?: { readonly by: NodeId; readonly phase: number };
  readonly holders: Set<NodeId>;
  /** The holders that had no side in a cut when they stored it. */
  readonly outsiders: { readonly node: NodeId; readonly cut: Sides }[];
  /** The messages that had it. A third node must not relay a message whose path is cut. */
  readonly messages: { readonly from: NodeId; readonly to: NodeId }[];
}

export class CutCheck {
  readonly #first: Sides;
  /** All cuts, also the ended ones, each with the peers from which one of its sides has received a message. */
  readonly #cuts = new Map<Sides, Set<NodeId>>();
  readonly #ended = new Set<Sides>();
  readonly #phases: Phase[] = [];
  readonly #versions = new Map<string, Version>();
  readonly #kept = new Set<NodeId>();
  readonly #heals: { readonly node: NodeId; readonly cut: Sides }[] = [];
  readonly #moved = new Set<NodeId>();

  constructor(first: Sides) {
    this.#first = first;
    this.add(first);
  }

  /** Call it before any page knows the cut. */
  add(cut: Sides): void {
    this.#cuts.set(cut, new Set());
  }

  /** Call it when all pages enforce the cut, and have reported their earlier writes. Those may cross. */
  begin(cut = this.#first): void {
    if (!this.#ended.has(cut)) this.#phases.push([...(this.#phases.at(-1) ?? []), cut]);
  }

  /** Call it before any page ends the cut. */
  end(cut: Sides): void {
    this.#ended.add(cut);
    this.#phases.push((this.#phases.at(-1) ?? []).filter((other) => other !== cut));
  }

  /** A page has opened a node of another side, as it may if its device is on both. */
  openedAcross(node: NodeId): void {
    this.#moved.add(node);
  }

  take(report: Report): void {
    if (report.kind === 'kept') this.#kept.add(report.node);
    if (report.kind === 'wrote' && this.#phases.length > 0)
      this.#versionOf(report).written = { by: report.node, phase: this.#phases.length - 1 };
    if (report.kind === 'received') this.#versionOf(report).messages.push({ from: report.peer, to: report.node });
    if (report.kind === 'stored') this.#versionOf(report).holders.add(report.peer ?? report.node);
    for (const [cut, heard] of this.#cuts) {
      if (this.#ended.has(cut)) continue;
      if (report.kind === 'heard' && this.#hasSide(cut, report.node)) heard.add(report.peer);
      if (report.kind === 'stored' && !this.#hasSide(cut, report.node))
        this.#versionOf(report).outsiders.push({ node: report.node, cut });
      if (report.kind === 'healed' && this.#ends(cut, report)) this.#heals.push({ node: report.node, cut });
    }
  }

  verdict(nameOf: NameOf): Verdict {
    const versions = [...this.#versions.values()];
    const outsiders = versions.flatMap(({ written, outsiders }) => (written ? outsiders : []));
    const bridges = new Set(outsiders.flatMap(({ node, cut }) => (this.#isHealed(cut) ? [] : node)));
    for (const [cut, heard] of this.#cuts)
      for (const peer of heard) if (!this.#hasSide(cut, peer) && !this.#isHealed(cut)) bridges.add(peer);
    const nodes = new Set([...bridges, ...[...this.#cuts.keys()].flatMap((cut) => cut.nodes.flat())]);
    return {
      leaks: versions.flatMap((version) => this.#leakOf(version, nodes, nameOf) ?? []),
      gaps: [
        ...this.#heals.map(({ node }) => `${nameOf(node)} has called store.faults.heal`),
        ...[...bridges].map((node) => `${nameOf(node)} is in no group, and can carry data across`),
      ],
    };
  }

  /** `nodes`: all that may have carried the version. */
  #leakOf(version: Version, nodes: ReadonlySet<NodeId>, nameOf: NameOf): string | undefined {
    const { key, written, holders, messages } = version;
    if (written === undefined) return undefined;
    const moved = [...holders].find((node) => this.#moved.has(node));
    if (moved && this.#heals.length === 0)
      return `${JSON.stringify(key)}: ${nameOf(moved)} has opened a database of the other side. Use two devices`;

    const phases = this.#phases.slice(written.phase);
    const reached = new Set([written.by]);
    // A Set also iterates over what is added meanwhile.
    for (const phase of phases)
      for (const from of reached)
        for (const to of [...nodes, ...holders])
          if (!reached.has(to) && this.#isOpen(phase, from, to, version)) reached.add(to);
    const far = [
      ...[...holders].filter((node) => !reached.has(node)),
      ...messages.flatMap(({ from, to }) => (phases.some((phase) => this.#isOpen(phase, from, to, version)) ? [] : to)),
    ];
    if (far.length === 0) return undefined;
    const names = [...new Set(far.map((node) => nameOf(this.#memberOf(this.#first, node))))].sort();
    return `${JSON.stringify(key)}: written in ${nameOf(written.by)}, found in ${names.join(', ')}`;
  }

  #isOpen(phase: Phase, from: NodeId, to: NodeId, { outsiders }: Version): boolean {
    return phase.every(
      (cut) =>
        !cut.hits(this.#memberOf(cut, from), this.#memberOf(cut, to)) ||
        this.#isHealed(cut) ||
        outsiders.some((outsider) => outsider.cut === cut && [from, to].includes(outsider.node)),
    );
  }

  #versionOf({ key, dot }: { readonly key: string; readonly dot: string }): Version {
    const version = this.#versions.getOrInsert(`${dot} ${key}`, {
      key,
      holders: new Set(),
      outsiders: [],
      messages: [],
    });
    return version;
  }

  #ends(cut: Sides, { node, peers }: Extract<Report, { kind: 'healed' }>): boolean {
    return peers?.some((peer) => cut.separates(node, this.#memberOf(cut, peer))) ?? this.#hasSide(cut, node);
  }

  /** Whether a page has ended the cut by itself. */
  #isHealed(cut: Sides): boolean {
    return this.#heals.some((heal) => heal.cut === cut);
  }

  #memberOf(cut: Sides, node: NodeId): NodeId {
    return this.#kept.has(node) && cut.of(node).length === 0 ? 'keeper' : node;
  }

  #hasSide(cut: Sides, node: NodeId): boolean {
    return cut.of(this.#memberOf(cut, node)).length > 0;
  }
}
