/**
 * Serves `inspect()`, a debugging aid that shows how the replicas of a key differ. It asks each reachable node of the
 * preference list for its versions, and returns the answers side by side. Unlike a get, it merges and repairs nothing.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { ClientRequest, ReplicaVersions } from '../client-requests.ts';
import type { Loads } from '../dynamo/coordinator/loads.ts';
import { type KeyState, versionAt } from '../dynamo/version/state.ts';
import type { NodeId } from '../ids.ts';
import type { MessageOf, Told } from '../message.ts';
import type { Answer, CallOwner } from '../step/calls.ts';
import type { Handlers } from '../step/handlers.ts';

type Env = Needs<'out' | 'calls' | 'timers' | 'placement' | 'reach'>;

interface Inspection {
  readonly client: number;
  readonly key: string;
  /** In the order of the preference list. */
  readonly replicas: Map<NodeId, ReplicaVersions>;
  readonly waiting: Set<NodeId>;
  readonly values: boolean;
}

export class Inspections implements CallOwner {
  readonly #env: Env;
  readonly #loads: Loads;
  readonly #inspections = new Map<number, Inspection>();

  constructor(env: Env, loads: Loads) {
    this.#env = env;
    this.#loads = loads;
  }

  register(on: Handlers): void {
    on.requests.handle('inspect', (request, { id }) => this.request(id, request));
    on.callers.set('inspect', this);
  }

  request(client: number, { key, values }: Extract<ClientRequest, { kind: 'inspect' }>): void {
    const env = this.#env;
    const { primaries, fallbacks } = env.placement.preferenceOf(key);
    const unknown =
      (role: 'primary' | 'fallback') =>
      (node: NodeId): [NodeId, ReplicaVersions] => {
        return [node, { node, role, reachable: false, seen: [], versions: [], hintFor: [] }];
      };
    const replicas = new Map([...primaries.map(unknown('primary')), ...fallbacks.map(unknown('fallback'))]);
    const waiting = new Set([...replicas.keys()].filter((node) => env.reach.isUsable(node)));
    const id = env.calls.begin('inspect', ...waiting);
    this.#inspections.set(id, { client, key, replicas, waiting, values });
    for (const node of waiting) env.out.send(node, { type: 'fetch', id, key, ...(!values && { brief: true }) });
    env.timers.at(env.now + env.times.requestTimeout, { kind: 'end', of: 'inspect', id });
    if (waiting.size === 0) this.end(id);
  }

  answered(from: NodeId, answer: Answer): void {
    const inspection = this.#inspections.get(answer.id);
    if (answer.type === 'refused') this.#heard(answer.id, from);
    if (answer.type === 'fetched' && inspection?.waiting.has(from)) this.#fetched(inspection, from, answer);
  }

  #fetched(inspection: Inspection, from: NodeId, answer: MessageOf<'fetched'>): void {
    const { replicas, key, values } = inspection;
    const replica = replicas.get(from);
    if (replica === undefined) return;
    const { id, seen, live, hintFor = [] } = answer;
    const told = { ...replica, reachable: true, seen, versions: live, hintFor };
    replicas.set(from, told);
    const missing = values ? live.filter(({ value }) => value === undefined) : [];
    if (missing.length === 0) return this.#heard(id, from);
    const done = (found: KeyState<Told>): void => {
      replicas.set(from, { ...told, versions: live.map((version) => versionAt(found.live, version.dot) ?? version) });
      this.#heard(id, from);
    };
    this.#loads.ask(from, { key, versions: missing, done });
  }

  suspected(peer: NodeId, id: number): void {
    this.#heard(id, peer);
  }

  #heard(id: number, node: NodeId): void {
    const waiting = this.#inspections.get(id)?.waiting;
    if (waiting?.delete(node) && waiting.size === 0) this.end(id);
  }

  end(id: number): void {
    const inspection = this.#inspections.get(id);
    if (inspection === undefined) return;
    this.#inspections.delete(id);
    this.#env.calls.end(id);
    const { client, replicas } = inspection;
    this.#env.out.reply(client, { kind: 'inspect', replicas: [...replicas.values()] });
  }
}
