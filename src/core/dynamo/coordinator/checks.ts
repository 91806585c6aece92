/**
 * A request is checked once, when it has taken longer than usual. It then tells the failure detector which peers it waits for, and passes over
 * those that are silent ([REQ-4]). membership/silence.ts judges the peers.
 * The invariant: a request gives a peer that was silent before it began the usual time to answer, since that peer may be back.
 */
import type { CallOwner } from '../../step/calls.ts';
import type { CallTimer } from '../../step/timers.ts';
import type { Needs } from '../capabilities/needs.ts';

type Env = Needs<'calls' | 'timers' | 'silence'>;

type Check = Extract<CallTimer, { kind: 'check' }>;

/** Sets the check of a request that has just asked its nodes. */
export function checkLater({ calls, timers, silence, now, self }: Env, of: Check['of'], id: number): void {
  const peers = calls.awaited(id).filter((node) => node !== self);
  const usualMs = Math.max(...peers.map((peer) => silence.usualMs(peer)));
  if (peers.length > 0) timers.at(now + usualMs, { kind: 'check', of, id });
}

export function check({ calls, silence }: Env, { id }: Check, request: CallOwner | undefined): void {
  for (const peer of calls.awaited(id)) silence.pingOverdue(peer);
  request?.passSilent?.(id);
}
