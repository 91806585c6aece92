/**
 * Keeps a large value from crossing one link several times. A put, a repair, a subscription and a get may all need the same
 * value at once. This file remembers the values that are crossing each link, or have just crossed it in either direction. So
 * the first message carries a value, and the others only name it ([NET-18]).
 *
 * The invariant: this is only a guess at what the peer has. A peer that lacks a named value asks again, and then gets it.
 * Shortcut: an item of 30 kB costs each phone 60 kB instead of 76 kB.
 */

import type { VersionMetadata } from '../dynamo/version/state.ts';
import { dotName, type NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import { statesIn } from '../message-contents.ts';
import type { Convoy } from './link-progress.ts';

/** A shorter value costs less than the messages that would avoid it. */
const LEAST_BYTES = 512;

interface Passage {
  readonly convoy: Pick<Convoy, 'arrivedAt'>;
  /** Whether the peer has asked for the value since it crossed the link, and got only its name. */
  isOmitted: boolean;
}

const nameOf = (key: string, { dot }: VersionMetadata): string => `${dotName(dot)} ${key}`;

export class CarriedValues {
  readonly #passages = new Map<NodeId, Map<string, Passage>>();
  readonly #isDirectPeer: (peer: NodeId) => boolean;

  /** `isDirectPeer`: false behind a relay, where no value is left out. */
  constructor(isDirectPeer: (peer: NodeId) => boolean) {
    this.#isDirectPeer = isDirectPeer;
  }

  /** A message goes to the peer, or has come from it. */
  note(peer: NodeId, message: Message, convoy: Passage['convoy']): void {
    for (const { key, live } of statesIn(message)) {
      for (const version of live) {
        if (version.size < LEAST_BYTES || version.value === undefined) continue;
        const passages = this.#passages.get(peer) ?? new Map<string, Passage>();
        this.#passages.set(peer, passages.set(nameOf(key, version), { convoy, isOmitted: false }));
      }
    }
  }

  has(peer: NodeId, key: string, version: VersionMetadata): boolean {
    return this.#passageOf(peer, key, version) !== undefined;
  }

  /** Whether the value is still in the link's queue for long messages (the bulk lane). A message that only names it must queue behind it. */
  isUnderWay(peer: NodeId, key: string, version: VersionMetadata): boolean {
    return this.#passageOf(peer, key, version)?.convoy.arrivedAt === Number.POSITIVE_INFINITY;
  }

  /**
   * Whether to leave out a value that the peer has asked for, since it is crossing the link or has just done so. After its arrival it is left out
   * only once: a peer that asks a second time really lacks it.
   */
  omit(peer: NodeId, key: string, version: VersionMetadata): boolean {
    const passage = this.#passageOf(peer, key, version);
    if (passage === undefined || passage.isOmitted || !this.#isDirectPeer(peer)) return false;
    passage.isOmitted = !this.isUnderWay(peer, key, version);
    return true;
  }

  #passageOf(peer: NodeId, key: string, version: VersionMetadata): Passage | undefined {
    return version.size < LEAST_BYTES ? undefined : this.#passages.get(peer)?.get(nameOf(key, version));
  }

  lost(peer: NodeId): void {
    this.#passages.delete(peer);
  }

  /** Forgets the values that arrived before this time. */
  forgetBefore(time: number): void {
    for (const passages of this.#passages.values())
      for (const [name, { convoy }] of passages) if (convoy.arrivedAt < time) passages.delete(name);
  }
}
