/**
 * Collects the node's condition from its parts, and passes it to the alarms (alarms.ts).
 */

import type { Needs } from '../capabilities/needs.ts';
import type { Membership } from '../dynamo/membership/membership.ts';
import type { JoinsAndLeaves } from '../dynamo/reactions/joins-and-leaves.ts';
import type { Hints } from '../dynamo/repair/hints.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import type { Alarms } from './alarms.ts';

interface Parts {
  readonly env: Needs<'reach'>;
  readonly alarms: Alarms;
  readonly replica: Replica;
  readonly hints: Hints;
  readonly membership: Membership;
  readonly joinsAndLeaves: JoinsAndLeaves;
  readonly uptime: { readonly away: number; heard(now: number): void };
}

export class AlarmChecks {
  readonly #parts: Parts;
  /** Since when no other node can be reached, though there are members. */
  #aloneSince: number | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  check(): void {
    const { env, replica, hints, uptime, alarms, membership } = this.#parts;
    const others = [...env.ring.members.keys()].filter((node) => node !== env.self);
    // Any usable peer means that this node is not alone, even a visitor or a node that is out.
    const isAlone = others.length > 0 && !env.reach.linked().some((node) => env.reach.isUsable(node));
    // Time in which the node is cut off counts as absence for the alarm `late-return`, though the node runs ([DEL-7]).
    if (!isAlone) uptime.heard(env.now);
    this.#aloneSince = isAlone ? (this.#aloneSince ?? env.now) : undefined;
    const isLate = uptime.away > env.times.reapMemory;
    alarms.update(env.now, {
      oversized: replica.oversized,
      isAlone: this.#aloneSince !== undefined && env.now - this.#aloneSince >= env.times.suspectAfter,
      isLeaving: env.leaves,
      leaveWaitsFor: this.#parts.joinsAndLeaves.leaveWaitsFor(),
      stranded: hints.stranded,
      isLate,
      unfolded: membership.unfolded,
    });
  }
}
