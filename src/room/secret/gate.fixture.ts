/** The gate of a room with these keys, or without a secret. */
import type { NodeId } from '../../core/ids.ts';
import { SecretGate } from './gate.ts';
import type { RoomKeys } from './keys.ts';
import { type Gate, openGate } from './open-gate.ts';

export const gateOf = (id: NodeId, keys: RoomKeys | undefined): Gate =>
  keys === undefined ? openGate(id) : new SecretGate(id, keys);
