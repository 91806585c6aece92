/** Decides whether the keeper takes a new room ([KEEP-4], [KEEP-6]). The invariant: a refused request costs its address nothing. */

import type { Account } from '../server/admit.ts';
import type { KeepRequest } from '../wire/signaling/client-messages.ts';
import { TokenBucket } from '../wire/signaling/token-bucket.ts';
import { hasPlace, type OwnedRooms } from './ownership.ts';
import type { KeeperSettings } from './settings.ts';
import { tokenRefusal } from './token.ts';

/** The rooms that are kept already. */
export interface KeptRooms extends OwnedRooms {
  readonly rooms: number;
  hasToken(token: string): boolean;
}

export class Admission {
  readonly #settings: KeeperSettings;
  /** By address, the new rooms that it may still keep. */
  readonly #allowances = new Map<string, TokenBucket>();

  constructor(settings: KeeperSettings) {
    this.#settings = settings;
  }

  /** Undefined if the room is admitted, which counts against the address. */
  refusalOf(request: KeepRequest, address: string, kept: KeptRooms, account?: Account): string | undefined {
    const { secret, rooms, roomsPerHour } = this.#settings;
    if (secret !== undefined) {
      const refusal = tokenRefusal(request, secret, Date.now());
      if (refusal !== undefined) return refusal;
      // A token names a room without its secret, and each secret is another room.
      if (kept.hasToken(request.token ?? '')) return 'token-used';
    }
    if (account && !hasPlace(account, kept)) return 'quota';
    if (kept.rooms >= rooms) return 'full';
    const now = performance.now();
    const allowance = this.#allowances.get(address) ?? new TokenBucket(roomsPerHour / 3600, roomsPerHour, now);
    this.#allowances.set(address, allowance);
    return allowance.take(now) ? undefined : 'rate';
  }

  /** Forgets the addresses that have their whole allowance again. */
  sweep(): void {
    for (const [address, allowance] of this.#allowances) {
      if (allowance.isFull(performance.now())) this.#allowances.delete(address);
    }
  }
}
