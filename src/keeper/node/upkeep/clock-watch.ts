/** Notices jumps of the server's clock. Ages count from the last jump, so a wrong clock deletes nothing early ([DAY-7]). */
import type { KeeperReport } from '../folder.ts';

const dayMs = 86_400_000;
/** A wrong time zone is no jump, nor is a night without power. A longer outage cannot be told from a jump, and counts as one. */
const jumpMs = 2 * dayMs;

export class ClockWatch {
  #jumpedAt: number | undefined;
  /** Wall time minus running time, in ms. */
  #offset: number;

  /** `last`: the last report of the previous server. */
  constructor(last: KeeperReport | undefined) {
    this.#jumpedAt = last?.jumpedAt;
    this.#offset = (last?.at ?? Date.now()) - performance.now();
  }

  /** The wall time in ms just after the last jump, which may be now. */
  jumpedAt(): number | undefined {
    const offset = Date.now() - performance.now();
    const ms = offset - this.#offset;
    this.#offset = offset;
    if (Math.abs(ms) > jumpMs) {
      this.#jumpedAt = Date.now();
      console.log(
        `${new Date().toISOString()} the clock has moved by ${Math.round(ms / dayMs)} days since the keeper last ran: the ages of snapshots and unused rooms count from now`,
      );
    }
    return this.#jumpedAt;
  }
}
