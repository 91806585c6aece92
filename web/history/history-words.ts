/** The writers, clocks and edges of a history in words. Together they are the text alternative of the graph. */
import { msg, str } from '@lit/localize';
import type { Seen } from '../../src/core/dynamo/version/seen.ts';
import type { Actor, NodeId } from '../../src/core/ids.ts';
import { countOf, runsOf } from '../../src/history/clocks.ts';
import type { GapNode, VersionNode } from '../../src/history/graph.ts';
import type { KeyHistory, SeenVersion } from '../../src/history/key-history.ts';
import { parentsOf } from '../../src/history/story.ts';
import type { NodeName } from '../words/animals.ts';
import { forLanguage } from '../words/language.ts';
import { count, listed } from '../words/words.ts';

/** How a page names the nodes behind the writers of a clock. */
export interface Naming {
  names(node: NodeId): Pick<NodeName, 'name' | 'slot'>;
  writerOf(actor: Actor): NodeId | undefined;
}

export interface Writer {
  readonly name: string;
  /** Undefined if the node is not known. */
  readonly slot?: number;
}

const either = forLanguage((tag) => new Intl.ListFormat(tag, { type: 'disjunction' }));

/** A counter stands for all writes up to it, as in the paper. A context may also have later writes without the earlier ones. */
function runText(first: number, last: number): string {
  if (first === 1) return `${last}`;
  return first === last ? `#${last}` : `#${first}–${last}`;
}

export class Writers {
  readonly #history: KeyHistory;
  readonly #naming: Naming;
  readonly #nodes = new Map<Actor, NodeId | undefined>();

  constructor(history: KeyHistory, naming: Naming) {
    this.#history = history;
    this.#naming = naming;
    for (const { dot } of history.versions) this.#nodeOf(dot[0]);
  }

  #nodeOf(actor: Actor): NodeId | undefined {
    if (!this.#nodes.has(actor)) this.#nodes.set(actor, this.#naming.writerOf(actor) ?? this.#history.senderOf(actor));
    return this.#nodes.get(actor);
  }

  #ofActor(actor: Actor): Writer {
    const node = this.#nodeOf(actor);
    if (node !== undefined) return this.#naming.names(node);
    const code = actor.slice(0, 4);
    const isCopied = this.#history.isCopied(actor);
    return { name: isCopied ? msg(str`a restore or import (${code})`) : msg(str`an unknown device (${code})`) };
  }

  /** "Ann", or "Ann or Ben" if the clock does not say which of them has deleted the key. */
  of({ dot, deletedBy = [dot], sender }: SeenVersion): Writer {
    if (sender !== undefined) return this.#naming.names(sender);
    const names = new Set(deletedBy.map(([actor]) => this.#ofActor(actor).name));
    return names.size > 1 ? { name: either().format(names) } : this.#ofActor(dot[0]);
  }

  /** "[Sx, 2] [Sy, 1]", as in the paper. A node is a new writer after each opening, which gets a number from the second one on. */
  clock(seen: Seen): string {
    const entries = seen.map(([actor, , spans]) => {
      const node = this.#nodeOf(actor);
      const place = [...this.#nodes].filter(([, other]) => other === node).findIndex(([other]) => other === actor);
      const name = node === undefined ? actor.slice(0, 4) : this.#naming.names(node).name;
      const runs = runsOf(spans).map(([first, last]) => runText(first, last));
      return `[${name}${node !== undefined && place > 0 ? ` (${place + 1})` : ''}, ${runs.join(' ')}]`;
    });
    return entries.sort().join(' ');
  }
}

/** The paper's name for a version. */
export const labelOf = ({ version }: VersionNode): string => `D${version.number}`;

export const gapText = ({ missed }: GapNode): string => msg(str`${count(countOf(missed), 'write')} not recorded here`);

/** The edges of a version as a sentence. */
export function edgesText(node: VersionNode): string {
  const [first] = node.edges;
  if (!first) return node.isCertain ? msg('It replaced no version.') : msg('This tab does not know what it replaced.');
  const parents = listed(parentsOf(node).map(labelOf), 10);
  if (first.to.kind === 'gap') {
    const missed = count(countOf(first.to.missed), 'write');
    const gap = node.isCertain
      ? msg(str`It follows ${missed} not recorded here.`)
      : msg(str`It may follow ${missed} not recorded here.`);
    return parents ? `${gap} ${msg(str`Before that: ${parents}.`)}` : gap;
  }
  return node.edges.every(({ isCertain }) => isCertain)
    ? msg(str`It replaced ${parents}.`)
    : msg(str`It may have replaced ${parents}.`);
}
