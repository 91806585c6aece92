/**
 * The ids that have left, each reserved for the client with its token ([SIG-4]). One list for all rooms: with a list for
 * each room, a stranger could empty a room, or join it under many ids, and the server would forget the others.
 */

export interface ReservationBounds {
  readonly keptMs: number;
  readonly keptIds: number;
}

/** `key` names an id in a room, and `proof` is the hash of a token. */
export interface Reservations {
  /** Undefined if the id is not reserved, or its time has passed. */
  proofOf(key: string, now: number): string | undefined;
  /** Reserves the id for `keptMs`. Above `keptIds` ids, the oldest goes. */
  add(key: string, proof: string, now: number): void;
  delete(key: string): void;
}

export class MemoryReservations implements Reservations {
  readonly #bounds: ReservationBounds;
  /** Oldest first. */
  readonly #entries = new Map<string, { readonly proof: string; readonly until: number }>();

  constructor(bounds: ReservationBounds) {
    this.#bounds = bounds;
  }

  proofOf(key: string, now: number): string | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && entry.until > now ? entry.proof : undefined;
  }

  add(key: string, proof: string, now: number): void {
    this.#entries.set(key, { proof, until: now + this.#bounds.keptMs });
    for (const [oldest, { until }] of this.#entries) {
      if (until > now && this.#entries.size <= this.#bounds.keptIds) return;
      this.#entries.delete(oldest);
    }
  }

  delete(key: string): void {
    this.#entries.delete(key);
  }
}
