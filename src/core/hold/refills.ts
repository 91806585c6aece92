/**
 * Sends held keys to owners that lack them ([HOLD-3]). The invariant: a refill proves nothing, so it may be lost. The holder keeps
 * its key, and its next comparison finds what is still missing.
 * Scenarios: sim/scenarios/holds.test.ts.
 */
import type { Answer, CallOwner } from '../calls.ts';
import { mustBeStrict } from '../config.ts';
import type { Environment } from '../environment.ts';
import type { Dot, NodeId } from '../ids.ts';
import { type States, WindowedSender } from '../repair/windowed-sender.ts';
import type { StateSender } from '../replica/state-sender.ts';

/** The keys under way to one owner. With round trips of 100 ms, a visit of ten seconds can refill some 20,000. */
const WINDOW = 256;

export class Refills implements CallOwner {
  readonly #env: Environment;
  readonly #sender: WindowedSender;
  /** By owner, the keys that wait, each with the versions that the owner has. */
  readonly #queues = new Map<NodeId, Map<string, readonly Dot[]>>();

  constructor(env: Environment, states: States, sender: StateSender) {
    this.#env = env;
    this.#sender = new WindowedSender(env, states, sender, { purpose: 'refill', reason: 'repair', window: WINDOW });
  }

  get isBusy(): boolean {
    return this.#env.reached().some((peer) => this.#sender.keysTo(peer).length > 0);
  }

  add(owner: NodeId, key: string, known: readonly Dot[]): void {
    if (this.#sender.keysTo(owner).includes(key)) return;
    const queue = this.#queues.get(owner) ?? new Map<string, readonly Dot[]>();
    this.#queues.set(owner, queue.set(key, known));
    this.#pump(owner);
  }

  #pump(owner: NodeId): void {
    const queue = this.#queues.get(owner);
    if (queue === undefined) return;
    for (const [key, known] of queue) {
      if (!this.#sender.hasRoom(owner)) return;
      queue.delete(key);
      this.#sender.send(key, owner, mustBeStrict(this.#env.options), known);
      this.#env.out.mark('refill');
    }
    this.#queues.delete(owner);
  }

  answered(from: NodeId, answer: Answer): void {
    if (this.#sender.answered(from, answer) === undefined) return;
    if (answer.type !== 'stored') this.#queues.delete(from);
    else if (this.#sender.isLow(from)) this.#pump(from);
  }

  tick(): void {
    this.#sender.giveUpLate();
    for (const owner of this.#queues.keys()) this.#pump(owner);
  }

  /** The peer is out of reach. */
  forget(peer: NodeId): void {
    this.#queues.delete(peer);
    this.#sender.forget(peer);
  }
}
