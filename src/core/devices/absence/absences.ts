/**
 * Runs the roll call (attendance.ts) and the vote on absent members (out-voting.ts) at each tick. The vote may change the membership history.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { Membership } from '../../dynamo/membership/membership.ts';
import type { Attendance } from './attendance.ts';
import type { OutVoting } from './out-voting.ts';

interface Parts {
  readonly env: Needs<'clocks'>;
  readonly membership: Membership;
  readonly attendance: Attendance;
  readonly outVoting: OutVoting;
}

export class Absences {
  readonly #parts: Parts;
  #hasCalledRoll = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  tick(): void {
    const { membership, attendance, outVoting } = this.#parts;
    this.#hasCalledRoll = attendance.tick();
    membership.say(outVoting.tick());
  }

  /** Whether this tick's roll call must be stored now, since the node may close before its next note. */
  get needsNote(): boolean {
    return this.#hasCalledRoll && this.#parts.env.clocks.mayCloseSoon;
  }
}
