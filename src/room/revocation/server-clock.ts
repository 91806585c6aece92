/**
 * The clock for the times of revocations and contacts ([SEC-30]). Both need the signaling server, so its clock orders them, also if a user
 * sets the clock of a device in between.
 */

/** In ms. A smaller difference may be the delay of the server's message. */
const toleranceMs = 60_000;

class ServerClock {
  /** In ms, ahead of this machine's wall clock. */
  #lead = 0;
  /** Whether a server has welcomed this program. */
  isSet = false;

  /** `now`: that field of a welcome. Without it, the machine's own clock counts. */
  told(now: number | undefined): void {
    this.isSet = true;
    if (now === undefined) return;
    const lead = now - Date.now();
    this.#lead = Math.abs(lead) > toleranceMs ? lead : 0;
  }

  fromLocal(time: number): number {
    return time + this.#lead;
  }

  now(): number {
    return this.fromLocal(Date.now());
  }
}

export const serverClock = new ServerClock();
