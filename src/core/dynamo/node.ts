/**
 * One Dynamo node as a state machine without I/O, so that a tab, a server and the simulator run the same code. A driver calls `step` with one
 * input, and carries out the effects that it returns (ready.ts).
 *
 * This file only dispatches. Each input, request, message and timer goes to the part that has registered for it (step/handlers.ts). An answer
 * goes to the part that has asked (step/calls.ts).
 */

import { assert } from '../basics/assert.ts';
import type { NodeId, Partition } from '../ids.ts';
import type { Input, Ready, Send } from '../ready.ts';
import { type Answer, answerTypes } from '../step/calls.ts';
import type { Handlers } from '../step/handlers.ts';
import type { CallTimer } from '../step/timers.ts';
import { check } from './coordinator/checks.ts';
import type { DynamoParts } from './parts.ts';
import type { KeyState } from './version/state.ts';
import { type Explanation, explanationOf, type Held, heldBy, type RingView, ringViewOf } from './view.ts';

/**
 * In ms. A step that is later than this counts as a stall; a node that is only busy is late by less. After a stall, deadlines are extended,
 * but each moves at least this much closer per step, so that every request ends.
 */
const LATE_MS = 50;

/** A page whose timers are throttled takes one step a second. Its deadlines then move twice as far, so that a request ends within a minute. */
const progressMs = (stalledMs: number): number => (stalledMs < 1000 - LATE_MS ? LATE_MS : 2 * LATE_MS);

const noEffects = { writes: undefined, reads: [], sends: [], replies: [], notices: [], dial: undefined } as const;

export class DynamoNode {
  readonly #parts: DynamoParts;
  readonly #on: Handlers;

  /** `parts`: the result of `composeDynamo`, or the same parts with extensions. */
  constructor(parts: DynamoParts) {
    const { env, handlers: on } = parts;
    this.#parts = parts;
    this.#on = on;
    on.inputs.handle('request', (input) => {
      assert(on.requests.has(input.request.kind), 'a part of this node handles the request');
      on.requests.dispatch(input.request, input);
    });
    on.messages.handle([...answerTypes], (answer, from) => this.#answer(from, answer));
    on.timers.handle(['check', 'hedge', 'end'], (timer) => this.#callTimer(timer));
    on.timers.handle('slice', () => env.slices.due());
    on.timers.handle('ping', (timer) => {
      // A visitor that has all its gateways and no call has nothing to judge ([CROWD-7]).
      const isIdle = env.calls.size === 0 && env.routes.gateways.areAllUsable;
      env.timers.repeat(env.now, isIdle ? env.times.gossip : env.times.ping, timer);
      env.events.emit('tick');
    });
  }

  /** Takes one input at absolute time `now` (ms, never going back). Returns what to do. */
  step(now: number, input: Input): Ready {
    const { env } = this.#parts;
    const { out, timers, events } = env;
    const on = this.#on;
    const isLast = input.type === 'wake' && input.isLast === true;
    this.#advanceTo(now);
    events.emit('inputArrives', input);
    if (isLast) events.emit('mayEnd');
    on.inputs.dispatch(input);
    if (input.type === 'request' && input.isFollowed) return { ...noEffects, wakeAt: timers.next };
    for (let timer = timers.due(now); timer; timer = timers.due(now)) on.timers.dispatch(timer);
    do {
      for (let said = out.next(); said; said = out.next()) on.messages.dispatch(said, env.self);
      events.emit('drained');
    } while (out.hasMessageToSelf);
    events.emit('stepped');
    if (isLast) events.emit('closing');
    const taken = out.take(timers.next);
    return { ...taken, sends: env.pacing.dispatch(taken.sends).map((send) => this.#routed(send)) };
  }

  #advanceTo(now: number): void {
    const { env } = this.#parts;
    const stalledMs = now - env.now;
    // Requests that come together leave due timers to the last of them. A timer's lateness up to the previous step has been counted.
    const lateMs = now - Math.max(env.timers.next, env.now);
    env.now = now;
    env.slices.refill();
    if (lateMs > LATE_MS) {
      const ms = Math.min(lateMs + LATE_MS, stalledMs - progressMs(stalledMs));
      env.timers.postponeAnswers(ms);
      env.events.emit('postpone', ms);
    }
    if (stalledMs > env.times.stalledAfter) env.events.emit('stalled', stalledMs);
    // Other nodes may have gone on without this one.
    if (stalledMs > env.times.suspectAfter) env.events.emit('mayBeBehind');
  }

  #routed(send: Send): Send {
    const { events, routes } = this.#parts.env;
    events.emit('sent', send.to, send.message);
    return routes.route(send);
  }

  /** If the call has ended, the answer is dropped. */
  #answer(from: NodeId, answer: Answer): void {
    const { calls } = this.#parts.env;
    calls.answered(answer.id, from);
    const purpose = calls.purpose(answer.id);
    if (purpose) this.#on.callers.get(purpose)?.answered?.(from, answer);
  }

  #callTimer(timer: CallTimer): void {
    const { env, membership } = this.#parts;
    if (timer.of === 'event') return membership.end(timer.id);
    const caller = this.#on.callers.get(timer.of);
    if (timer.kind === 'check') check(env, timer, caller);
    else caller?.[timer.kind]?.(timer.id);
  }

  // For observers

  view(): RingView {
    return ringViewOf(this.#parts);
  }

  explain(key: string): Explanation {
    return explanationOf(this.#parts, key);
  }

  held(): Iterable<Held> {
    return heldBy(this.#parts);
  }

  /** The state of a key, in whatever role this node has it. For checkers. */
  state(key: string): KeyState {
    return this.#parts.replica.state(key);
  }

  /** Merkle root of a partition, '' if it is empty. For checkers. */
  root(partition: Partition): string {
    return this.#parts.replica.root(partition);
  }
}
