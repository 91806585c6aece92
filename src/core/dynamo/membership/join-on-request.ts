/**
 * The paper's explicit membership changes (P§4.8.1): a node joins and leaves when its administrator asks for it. A node that knows no ring
 * first waits for the history of a peer, and founds a ring if none comes. Tabs have no administrator, and use absence/lifecycle.ts instead.
 */
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Fact } from '../ring/history.ts';
import type { Membership } from './membership.ts';

type Env = Needs<'out' | 'timers' | 'reach' | 'events'> & { leaves: boolean };

export class JoinOnRequest {
  readonly #env: Env;
  readonly #membership: Membership;
  /** The request that waits for the history of a peer, and until when. */
  #asked: { readonly request: number; readonly until: number } | undefined;

  constructor(env: Env, membership: Membership) {
    this.#env = env;
    this.#membership = membership;
  }

  register(on: Handlers): void {
    on.timers.handle('join', () => this.#env.events.emit('historyMayHaveChanged'));
  }

  joining(request: number, time: number): void {
    const { now, times, timers } = this.#env;
    this.#asked = { request, until: now + 2 * times.gossip };
    this.#env.leaves = false;
    this.#membership.joinTime = time;
    timers.at(this.#asked.until, { kind: 'join' });
    this.tick();
  }

  leaving(): void {
    if (this.#asked) this.#env.out.reply(this.#asked.request, { kind: 'failed', error: 'closed' });
    this.#asked = undefined;
    this.#env.leaves = true;
    this.tick();
  }

  /** Time has passed, or something was heard of the ring. */
  tick(): void {
    const { now, self, options, zone, leaves, reach } = this.#env;
    const membership = this.#membership;
    // The leave is repeated if a checkpoint has dropped it ([RING-16]).
    if (leaves && membership.isMember) membership.say([{ kind: 'leave', node: self }]);
    if (this.#asked === undefined) return;
    const { request, until } = this.#asked;
    const knowsNoRing = membership.history.length === 0;
    if (knowsNoRing && now < until && reach.linked().some((peer) => !membership.yields(peer))) return;
    this.#asked = undefined;
    const facts: Fact[] = [];
    if (knowsNoRing) facts.push({ kind: 'found', partitions: options.partitions, ...options.replication });
    if (!membership.isMember) facts.push({ kind: 'join', node: self, weight: options.weight, zone });
    membership.asked(request, facts);
  }
}
