/**
 * On a slow connection, a request would time out or ask further nodes while its data is still in transit, and so congest the link even
 * more. This file postpones a request's timers while its links still deliver ([NET-14]), or while the keeper is waking.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { NodeId } from '../ids.ts';
import type { Handlers } from '../step/handlers.ts';
import type { CallTimer } from '../step/timers.ts';
import type { Pacing } from './pacing.ts';

/** In ms: how often a postponed timer is checked again. */
const LOOK_MS = 200;

/** In ms: the extra time for an answer from a keeper that has to open its node first ([SLEEP-2]). */
const WAKING_MS = 1000;

interface Parts {
  readonly env: Needs<'calls' | 'timers' | 'rest' | 'group'>;
  readonly pacing: Pick<Pacing, 'isOverdue'>;
  readonly detector: { silentMs(peer: NodeId): number };
}

export const lateCalls = {
  register(on: Handlers, parts: Parts): void {
    on.timers.intercept(['check', 'hedge', 'end'], (timer) => postponeCall(parts, timer));
  },
};

/** Called when a request's timer fires. If an answer may still be on its way, it sets the timer again and returns true. */
function postponeCall({ env, pacing, detector }: Parts, timer: CallTimer): boolean {
  const { id, of, kind, dueAt = env.now } = timer;
  const wait = { id, dueAt, isAck: of === 'put' || of === 'round-put' };
  // The failure detector allows a busy link a longer silence. Only the request's final timeout shares that patience: the timer that asks a further
  // node (a hedge) fires once the peer has been silent for the usual time.
  const delivers = (peer: NodeId): boolean => kind === 'end' || detector.silentMs(peer) < env.times.suspectAfter;
  const awaited = env.calls.awaited(id);
  // A put for tabs of the group may travel by way of the hub, so the progress of the link to the hub counts too.
  const { hub } = env.group;
  const carriers = hub !== undefined && awaited.some((peer) => env.group.has(peer)) ? [hub, ...awaited] : awaited;
  // Once the hub is awake and has answered, the tabs behind it get only the usual time of a hedge, not the time for waking.
  const wakingMs =
    hub === undefined || awaited.includes(hub) || env.rest.isAsleep(hub) ? WAKING_MS : env.times.hedgeAfter;
  // A check only pings, and must not wait for the hub to find a silent tab.
  const wakes = (peer: NodeId): boolean =>
    kind !== 'check' && env.now < Math.min(dueAt, env.rest.asleepUntil(peer)) + wakingMs;
  const isPostponed = carriers.some((peer) => wakes(peer) || (delivers(peer) && !pacing.isOverdue(peer, wait)));
  if (isPostponed) env.timers.at(env.now + LOOK_MS, { ...timer, dueAt });
  return isPostponed;
}
