/** Names the keeper's nodes to the tabs of their rooms. A node is in another object, and may sleep, so a *seat* stands in for its socket. */

import { SecretGate } from '../../room/secret/gate.ts';
import { keysOf } from '../../room/secret/keys.ts';
import { openGate } from '../../room/secret/open-gate.ts';
import type { LabelSignaling } from '../../server/cloudflare/keeper-port.ts';
import { type ClientSocket, deaf } from '../../server/dispatcher.ts';
import type { LabelRoom } from './label-rooms.ts';

/** It is deaf, since tabs link to a keeper without signals. */
interface Seat extends ClientSocket {
  readonly name: string;
  readonly node: string;
}

export class Seats {
  readonly #signaling: LabelSignaling;
  /** By the id of the room. */
  readonly #seats = new Map<string, Seat>();

  constructor(signaling: LabelSignaling) {
    this.#signaling = signaling;
  }

  /** Without a room, the seat goes. The present tabs hear of a change. */
  set(id: string, room: LabelRoom | undefined): void {
    const before = this.#seats.get(id);
    if (before?.name === room?.name && before?.node === room?.node) return;
    if (before !== undefined) this.#signaling.leave(before);
    this.#seats.delete(id);
    if (room?.node === undefined) return;
    const { name, node, record } = room;
    const { self } = record.secret
      ? new SecretGate(node, keysOf(record.secret, record.app, record.room))
      : openGate(node);
    const [seat, peer] = [
      { ...deaf, name, node },
      { ...self, takesSockets: true },
    ];
    this.#seats.set(id, seat);
    // No token has this hash, so no client can take the node's id.
    this.#signaling.seat(seat, { room: name, peer, proof: 'keeper', isMember: true, isKept: true, turn: 0 });
    for (const client of this.#signaling.clientsIn(name)) client.relay({ type: 'joined', peer });
  }
}
