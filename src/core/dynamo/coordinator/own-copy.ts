/**
 * The coordinator's own disk is the last fallback node of each put (put.ts), so that no put fails because other nodes are away or silent
 * ([PUT-13]). This file says when the coordinator keeps a write for the owners, and when a put waits for that disk.
 * A node *holds* a key if it stores all keys of its prefix. It has then begun to commit the write before it was sent (commit-first.ts).
 * Scenarios: sim/scenarios/visitors.test.ts.
 */

import type { NodeId } from '../../ids.ts';
import type { Needs } from '../capabilities/needs.ts';
import type { Target } from '../ring/preference.ts';
import type { Fanout } from './fanout.ts';
import type { Put } from './open-put.ts';

/**
 * Whether this node adds its own copy if too few members are there for W. Even a visitor, which is in no preference list, does that, unless it
 * was opened to store no data. Such a visitor keeps only a write that no other node has.
 */
export const makesUpQuorum = ({ options }: Needs<never>): boolean => options.join === 'auto';

/** Makes this node a fallback node for all owners that neither have the write nor are likely to get it. Undefined if it is leaving, or was asked. */
export function keepHere(
  { self, leaves, placement }: Needs<'placement'>,
  key: string,
  fanout: Fanout,
  acks: readonly NodeId[] = [],
): Target | undefined {
  const served = [...acks, ...fanout.awaited.map(({ node }) => node)];
  const hintFor = placement.preferenceOf(key).primaries.filter((owner) => !served.includes(owner));
  return leaves ? undefined : fanout.add({ node: self, primary: false, hintFor });
}

/**
 * An owner's refusal for too many siblings ends the put, unless this node holds the key. In that case it has checked the limit on its own
 * replica, and may have stored the write already.
 */
export const isRefused = ({ copies }: Needs<'copies'>, put: Put): boolean =>
  put.hasTooManySiblings && !copies.isHeld(put.key);

/**
 * Whether no node has stored a held write so far, and this node's disk is still at work on it. If the put failed now, the client would take
 * back an edit that this disk is still going to store ([PUT-20]).
 */
export function needsOwnCommit({ self, copies, disk }: Needs<'copies' | 'disk'>, { key, tally, fanout }: Put): boolean {
  const isCommitting = !disk.isClosed && fanout.waiting.some(({ node }) => node === self);
  return isCommitting && tally.acks.length === 0 && copies.isHeld(key);
}
