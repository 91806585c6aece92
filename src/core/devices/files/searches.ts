/**
 * Finds a key that the preference list cannot locate. The chunks of files have no owners, so any node may have one. A *search*
 * is a get that asks the reachable nodes, whether or not they own the key ([GET-17]).
 *
 *   request ─► the nodes name their versions ─► the values are loaded, each from one node ─► reply
 *
 * The invariant: a client gets one reply, and a search writes to no other node.
 * Tests: tests/stores/files/visits.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { GetRequest } from '../../client-requests.ts';
import { Answers } from '../../dynamo/coordinator/answers.ts';
import { outcomeOf } from '../../dynamo/coordinator/get.ts';
import type { Loads } from '../../dynamo/coordinator/loads.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import type { NodeId } from '../../ids.ts';
import type { Answer, CallOwner } from '../../step/calls.ts';
import type { Handlers } from '../../step/handlers.ts';

interface Parts {
  readonly env: Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach' | 'group' | 'storing'>;
  readonly loads: Pick<Loads, 'complete'>;
  readonly replica: Pick<Replica, 'withoutReaped'>;
}

interface OpenSearch {
  readonly client: number;
  readonly request: GetRequest;
  readonly answers: Answers;
  readonly waiting: Set<NodeId>;
  /** The tabs that are asked only if the hub cannot supply the key. */
  readonly alternates: NodeId[];
  isLoading: boolean;
}

export class Searches implements CallOwner {
  readonly #parts: Parts;
  readonly #searches = new Map<number, OpenSearch>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.requests.intercept('get', (request, { id }) => {
      if (!request.search && this.#parts.env.storing.hasOwners(request.key)) return false;
      this.request(id, request);
      return true;
    });
    on.callers.set('search', this);
  }

  request(client: number, request: GetRequest): void {
    const { env } = this.#parts;
    const { key, search, session } = request;
    const peers = search === 'here' ? [] : env.reach.reached().filter((node) => env.reach.isUsable(node));
    const isAlternate = (node: NodeId): boolean => search === 'nearest' && env.group.isBehindHub(node);
    const alternates = peers.filter(isAlternate);
    const waiting = new Set([env.self, ...peers.filter((node) => !isAlternate(node))]);
    const id = env.calls.begin('search', ...waiting);
    this.#searches.set(id, { client, request, answers: new Answers(session), waiting, alternates, isLoading: false });
    for (const node of waiting) env.out.send(node, { type: 'fetch', id, key, brief: true });
    env.timers.at(env.now + env.times.requestTimeout, { kind: 'end', of: 'search', id });
  }

  answered(from: NodeId, answer: Answer): void {
    const search = this.#searches.get(answer.id);
    if (!search?.waiting.delete(from)) return;
    if (answer.type === 'fetched')
      search.answers.add(from, answer, (merged) => this.#parts.replica.withoutReaped(search.request.key, merged));
    this.#settle(answer.id, search);
  }

  suspected(peer: NodeId, id: number): void {
    const search = this.#searches.get(id);
    if (search?.waiting.delete(peer)) this.#settle(id, search);
  }

  /** The deadline of the answers. Loads have their own. */
  end(id: number): void {
    const search = this.#searches.get(id);
    search?.waiting.clear();
    if (search) this.#settle(id, search);
  }

  #settle(id: number, search: OpenSearch): void {
    const { env, loads } = this.#parts;
    const { request, answers, waiting } = search;
    // A `nearest` search ends at the first version that it finds. But it waits for a kept node, which most likely has more bandwidth for
    // the value than the tab that has answered first.
    const isFound =
      request.search === 'nearest' &&
      answers.shown.live.length > 0 &&
      ![...waiting].some((node) => env.placement.isKept(node));
    if (search.isLoading || (waiting.size > 0 && !isFound)) return;
    if (!isFound && this.#askAlternates(id, search)) return;
    search.isLoading = true;
    loads.complete(request.key, answers, () => {
      search.isLoading = false;
      if (answers.missing.length === 0 || (waiting.size === 0 && !this.#askAlternates(id, search)))
        this.#reply(id, search);
    });
  }

  /** Asks the tabs behind the hub. Returns false if none is left to ask. */
  #askAlternates(id: number, { request, waiting, alternates }: OpenSearch): boolean {
    const { calls, out, reach, timers, now, times } = this.#parts.env;
    const nodes = alternates.splice(0).filter((node) => reach.isUsable(node));
    if (nodes.length === 0) return false;
    for (const node of nodes) {
      waiting.add(node);
      calls.asked(id, node);
      out.send(node, { type: 'fetch', id, key: request.key, brief: true });
    }
    timers.drop(id);
    timers.at(now + times.requestTimeout, { kind: 'end', of: 'search', id });
    return true;
  }

  #reply(id: number, { client, answers }: OpenSearch): void {
    const { env } = this.#parts;
    this.#searches.delete(id);
    env.calls.end(id);
    const isCertain = !answers.isMiss || [...env.ring.members.keys()].every((node) => answers.found.has(node));
    env.out.reply(client, { kind: 'get', outcome: outcomeOf(answers, isCertain ? 'met' : 'under') });
  }
}
