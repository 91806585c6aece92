/**
 * Fetches large values for gets and watches. If each of the R answers carried a large value, it would cross the network R
 * times. So the answers only name its version ([VER-14]), and this file loads the bytes from one node.
 * A version never changes, so any node that has it can send it. If the version was replaced meanwhile, the node sends its
 * replacement. At most `windowBytes` are under way from each peer, so that no link overflows. If this node owns the key, or
 * stores all keys of its prefix, it stores what it loads, so that no repair brings the value a second time ([NET-18]).
 * The invariant: each caller is called back once, with the values that have come.
 * Scenarios: sim/scenarios/large-values.test.ts.
 */

import { lateAfter } from '../../config.ts';
import { dotName, type NodeId } from '../../ids.ts';
import type { Told } from '../../message.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Entrance } from '../replica/entrance.ts';
import type { EntryLoader } from '../replica/entry-loader.ts';
import { partsOf } from '../replica/message-bytes.ts';
import type { Replica } from '../replica/replica.ts';
import type { WaitingValues } from '../replica/waiting-values.ts';
import { covers } from '../version/seen.ts';
import { merge, nothing, partOf, type StatePart, sizeOf, type VersionMetadata, versionAt } from '../version/state.ts';
import type { Answers } from './answers.ts';
import type { HedgeBudget } from './hedging.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'pacing' | 'copies'>;

/** This node's own replica. */
interface OwnCopies {
  readonly replica: Pick<Replica, 'state'>;
  readonly loader: Pick<EntryLoader, 'whenKnown'>;
  readonly entrance: Entrance;
  readonly waiting: WaitingValues;
}

interface Question {
  readonly key: string;
  readonly versions: readonly VersionMetadata[];
  readonly done: (found: StatePart) => void;
  /** Called if the values have not come in the usual time. */
  readonly late?: () => void;
  /** Tells the peer that this node stores what it loads. The peer may then leave out a value that has just crossed the link. */
  readonly stores?: true;
}

interface Load extends Question {
  readonly id: number;
  readonly askedAt: number;
  isUnderWay: boolean;
}

function joinParts(a: StatePart, b: StatePart): StatePart {
  const others = merge(a.others ?? nothing, b.others ?? nothing);
  return { ...merge(a, b), ...(others.live.length > 0 && { others }) };
}

export class Loads implements CallOwner {
  readonly #env: Env;
  /** The queue of each peer: first the loads that are under way, then those that wait for room in the window. */
  readonly #queues = new Map<NodeId, Load[]>();

  /** When each peer has last answered a load, or became a suspect. */
  readonly #heardAt = new Map<NodeId, number>();
  readonly #budget: HedgeBudget;
  readonly #own: OwnCopies;

  constructor(env: Env, budget: HedgeBudget, own: OwnCopies) {
    this.#own = own;
    this.#env = env;
    this.#budget = budget;
  }

  register(on: Handlers): void {
    on.callers.set('load', this);
  }

  /** Asks the peer for the values of these versions of the key. Returns the call's id. */
  ask(peer: NodeId, question: Question): number {
    const { calls, timers, now, times } = this.#env;
    const id = calls.begin('load', peer);
    const load: Load = { ...question, id, askedAt: now, isUnderWay: false };
    const loads = [...(this.#queues.get(peer) ?? []), load];
    this.#queues.set(peer, loads);
    timers.at(now + times.requestTimeout, { kind: 'end', of: 'load', id });
    const bytes = loads.reduce((sum, load) => sum + sizeOf(load.versions), 0);
    if (load.late) timers.at(now + lateAfter(bytes, times), { kind: 'hedge', of: 'load', id });
    this.#fillWindow(peer);
    return id;
  }

  /**
   * Loads each value that the answers lack from one node that has named it. If that node fails or is late, the next one is asked.
   * Calls back when all values are here, or when no node is left to ask.
   */
  complete(key: string, answers: Answers, then: () => void): void {
    let underWay = 0;
    /** How many of the loads under way are not late. Further nodes are asked only when there is none. */
    let inTime = 0;
    let isOver = false;
    const goOn = (isHedge = false): void => {
      if (isOver) return;
      const asks = inTime > 0 ? [] : this.#toAsk(key, answers);
      isOver = answers.missing.length === 0 || underWay + asks.length === 0;
      if (isOver) return then();
      underWay += asks.length;
      inTime += asks.length;
      for (const [node, versions] of asks) {
        let isLate = false;
        const late = (): void => {
          isLate = true;
          inTime -= 1;
          goOn(true);
        };
        const came = (found: StatePart): void => {
          underWay -= 1;
          if (!isLate) inTime -= 1;
          answers.came(node, found);
          goOn();
        };
        const id = this.#load(node, { key, versions, done: came, late });
        if (isHedge) this.#budget.spend(id, node);
      }
    };
    goOn();
  }

  /**
   * Asks the peer for values, and stores them if this node keeps the key. The peer then leaves out a value that it has just sent
   * in another message. This node reads such a value from its own replica, and asks the peer again if it is not there.
   */
  #load(peer: NodeId, question: Question): number {
    const env = this.#env;
    const { key, versions, done } = question;
    if (peer === env.self || !env.copies.storesLoaded(key)) return this.ask(peer, question);
    const askForRest = (found: StatePart, [node, ...others]: readonly NodeId[]): void => {
      const rest = versions.filter(({ dot }) => !covers(found.seen, dot));
      if (rest.length === 0 || node === undefined || !env.reach.isReadable(node)) return done(found);
      this.ask(node, {
        key,
        versions: rest,
        done: (more) => askForRest(joinParts(found, more), others),
      });
    };
    const came = (found: StatePart): void => {
      if (found.live.length > 0) this.#store(key, found, peer);
      askForRest(found, found === nothing ? [] : [env.self, peer]);
    };
    return this.ask(peer, { ...question, stores: true, done: came });
  }

  /** The values wait in memory while this node lacks others of their state ([VER-4]). */
  #store(key: string, part: StatePart, from: NodeId): void {
    const { loader, entrance, replica, waiting } = this.#own;
    const whole = merge<Told>(part, part.others ?? nothing);
    loader.whenKnown(key, () => {
      const came = whole.live.flatMap((version) => waiting.withValue(key, version) ?? []);
      const { seen } = replica.state(key);
      if (whole.live.some(({ dot }) => !versionAt(came, dot) && !covers(seen, dot))) return void waiting.add(key, came);
      if (came.length > part.live.length) waiting.forget(key);
      entrance.enter(key, partOf(whole, came), { way: 'fetched', from });
    });
  }

  /**
   * The nodes that have the version, in the order in which to ask them: this node, even if the get has not asked it, then the kept nodes,
   * which most likely have more bandwidth, then the tabs.
   */
  #nodesWith(key: string, answers: Answers, version: VersionMetadata): NodeId[] {
    const rank = (node: NodeId): number => (node === this.#env.self ? 0 : this.#env.placement.isKept(node) ? 1 : 2);
    const own = versionAt(this.#own.replica.state(key).live, version.dot) ? [this.#env.self] : [];
    return [...own, ...answers.nodesWith(version)].sort((a, b) => rank(a) - rank(b));
  }

  /** Chooses a node for each missing value, among those not asked for it yet. Values beyond `readBytes` are left out ([VER-18]). */
  #toAsk(key: string, answers: Answers): (readonly [NodeId, VersionMetadata[]])[] {
    const { readBytes, partBytes } = this.#env.limits;
    const asks = new Map<NodeId, VersionMetadata[]>();
    const { missing, shown, tried } = answers;
    let bytes = sizeOf(answers.withValues(shown.live));
    for (const version of missing) {
      const name = dotName(version.dot);
      const before = tried.get(name) ?? [];
      const source = this.#nodesWith(key, answers, version).find(
        (node) => !before.includes(node) && this.#env.reach.isReadable(node),
      );
      bytes += version.size;
      if (source === undefined || bytes > readBytes) continue;
      tried.set(name, [...before, source]);
      asks.set(source, [...(asks.get(source) ?? []), version]);
    }
    return [...asks].flatMap(([node, versions]) => partsOf(versions, partBytes).map((batch) => [node, batch] as const));
  }

  /** Sends the waiting loads that fit into the peer's window. The first one always fits. */
  #fillWindow(peer: NodeId): void {
    const { out, limits } = this.#env;
    let underWay = 0;
    for (const load of this.#queues.get(peer) ?? []) {
      const bytes = sizeOf(load.versions);
      underWay += bytes;
      if (load.isUnderWay) continue;
      if (underWay > limits.windowBytes && underWay > bytes) return;
      load.isUnderWay = true;
      const { id, key, versions, stores } = load;
      out.send(peer, { type: 'load', id, key, dots: versions.map(({ dot }) => dot), ...(stores && { stores }) });
    }
  }

  answered(from: NodeId, answer: Answer): void {
    this.#heardAt.set(from, this.#env.now);
    this.#end(from, answer.id, answer.type === 'loaded' ? answer : nothing);
  }

  /**
   * A link that carries long values may stall for seconds, and its peer is then suspected. So if the peer is still
   * linked, its loads get a new timeout instead of failing ([REQ-2]).
   */
  suspected(peer: NodeId, id: number): void {
    if (this.#env.reach.linked().includes(peer)) this.#heardAt.set(peer, this.#env.now);
    else this.#giveUp(peer, id);
  }

  /** The load is late: another node is asked as well, as soon as the budget allows it. */
  hedge(id: number): void {
    const load = [...this.#queues.values()].flat().find((each) => each.id === id);
    const { timers, now, times } = this.#env;
    if (!this.#budget.isSpent) load?.late?.();
    else if (load) timers.at(now + times.hedgeAfter, { kind: 'hedge', of: 'load', id });
  }

  /** The deadline of a load. A peer sends values one after the other, so each value that arrives moves the deadlines of the others. */
  end(id: number): void {
    const { timers, now, times } = this.#env;
    for (const [peer, loads] of this.#queues) {
      const load = loads.find((each) => each.id === id);
      if (load === undefined) continue;
      const dueAt = Math.max(load.askedAt, this.#heardAt.get(peer) ?? 0) + times.requestTimeout;
      if (this.#env.pacing.isOverdue(peer, { id, dueAt, bytes: this.#bytesAtOnce })) this.#giveUp(peer, id);
      else timers.at(now + times.ping, { kind: 'end', of: 'load', id });
    }
  }

  /** The most bytes that may be arriving at once, and so share this node's bandwidth: the sum of the longest load of each peer. */
  get #bytesAtOnce(): number {
    const longest = (loads: readonly Load[]): number => Math.max(...loads.map(({ versions }) => sizeOf(versions)));
    return [...this.#queues.values()].reduce((sum, loads) => sum + longest(loads), 0);
  }

  /**
   * Gives up a load whose peer is silent, and all loads that have not been sent to that peer yet. Otherwise each of those would be sent in
   * place of one that was given up. A peer that is only slow would then answer all of them at once, and overflow the link ([NET-1]).
   */
  #giveUp(peer: NodeId, id: number): void {
    const loads = this.#queues.get(peer) ?? [];
    if (!loads.some((load) => load.id === id)) return;
    const waiting = loads.filter((load) => !load.isUnderWay);
    // The last one goes first, so that no load moves up into the window.
    for (const load of waiting.toReversed()) this.#end(peer, load.id, nothing);
    this.#end(peer, id, nothing);
  }

  #end(peer: NodeId, id: number, found: StatePart): void {
    const loads = this.#queues.get(peer) ?? [];
    const load = loads.find((each) => each.id === id);
    if (load === undefined) return;
    const left = loads.filter((each) => each !== load);
    if (left.length > 0) this.#queues.set(peer, left);
    else {
      this.#queues.delete(peer);
      this.#heardAt.delete(peer);
    }
    this.#env.calls.end(id);
    this.#fillWindow(peer);
    load.done(found);
  }
}
