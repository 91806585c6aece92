/**
 * The states of a room's secret on this device ([SEC-21]). `RevokingTransport.#transition` makes this tab's transitions, and
 * `RevokingTransport.#advance` does the work of each state.
 *
 *   valid ──intended──► revoking ──revoked──► valid, with the new secret
 *     │                    └──────refused───► valid, or replaced
 *     ├──a member rotates──► rotating ──the old links end──► valid, with the new secret
 *     ├──the keeper lacks a part of the lineage──► keeper-behind ──repeated──► valid
 *     └──the secret is retired─┬─► replaced ◄──────rotation-refused──┐
 *                              └─► rotation-interrupted ─────────────┴──rotated──► valid, with the new secret
 *
 * The state is derived and never stored, since the device's other tabs, peers and the keeper change its facts too.
 */
import type { Lineage } from './lineage.ts';

export type SecretState =
  | { readonly kind: 'valid' }
  /** The device has stored the new `secret`, and does not know whether the keeper has taken it. */
  | { readonly kind: 'revoking'; readonly secret: string }
  /** The links move to a secret that all peers hear, also the keeper's node. */
  | { readonly kind: 'rotating' }
  /** A tab of this device has died during its rotation to `secret`, which the keeper may have followed ([SEC-5]). */
  | { readonly kind: 'rotation-interrupted'; readonly secret: string }
  /** The keeper may have the room under an earlier secret, as after a restore ([SEC-25]). */
  | { readonly kind: 'keeper-behind' }
  /** The device needs a new invitation. */
  | { readonly kind: 'replaced' };

export type SecretEvent =
  /** The keeper has proved itself, or the room has none. If another tab has proposed a secret before, that one counts. */
  | { readonly kind: 'intended'; readonly proposed: string }
  /** `wasRetired`: an earlier request has done it, at a time that this tab does not know. */
  | { readonly kind: 'revoked'; readonly secret: string; readonly wasRetired: boolean }
  | { readonly kind: 'refused' }
  | { readonly kind: 'rotated'; readonly secret: string }
  | { readonly kind: 'rotation-refused' }
  /** The keeper had the lineage `to`, and has answered to this device's `own`. */
  | { readonly kind: 'repeated'; readonly to: Lineage; readonly own: Lineage };

interface Facts {
  /** The secret of a revocation whose outcome is unknown. */
  readonly pending: string | undefined;
  /** The secret of the last rotation that this device has begun. */
  readonly announced: string | undefined;
  /** Whether the device knows that the secret is replaced. */
  readonly isRetired: boolean;
  readonly isRotating: boolean;
  readonly isKeeperBehind: boolean;
}

export function stateOf({ pending, announced, isRetired, isRotating, isKeeperBehind }: Facts): SecretState {
  if (pending !== undefined) return { kind: 'revoking', secret: pending };
  if (isRetired) return announced ? { kind: 'rotation-interrupted', secret: announced } : { kind: 'replaced' };
  if (isRotating) return { kind: 'rotating' };
  return { kind: isKeeperBehind ? 'keeper-behind' : 'valid' };
}
