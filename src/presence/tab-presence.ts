/**
 * All presences that are open on one store. The core carries one state for each node, so they share it. The
 * invariant: under each name, the tab has the state that an open presence has set last.
 */
import type { Store } from '../api/api.ts';
import type { NodeId } from '../core/ids.ts';
import type { PresencePort } from '../runtime/presence-port.ts';
import { internalsOf, selfOf } from '../store/internals.ts';
import { decodeStates, encodeStates, type States } from './states.ts';

/** An open presence. */
export interface Participant {
  readonly name: string;
  /** That of the participant's own bundle, so that its errors pass `instanceof`. */
  readonly encode: typeof encodeStates;
  /** The state of some tab may have changed. */
  changed(): void;
}

export class TabPresence {
  readonly self: NodeId;
  readonly #port: PresencePort;
  /** The state that each has set. The one that has set its state last is last. */
  #participants = new Map<Participant, unknown>();
  #own: States = new Map();
  #ownBytes: Uint8Array | undefined;
  #ownSealed: Uint8Array | undefined;
  #others = new Map<NodeId, { readonly bytes: Uint8Array; readonly states: States }>();
  #isSendDue = false;

  static of(store: Pick<Store<unknown>, 'view'>): TabPresence {
    const port = internalsOf(store).presence();
    port.user ??= new TabPresence(selfOf(store), port);
    return port.user as TabPresence;
  }

  private constructor(self: NodeId, port: PresencePort) {
    this.self = self;
    this.#port = port;
    port.heard = (states) => this.#heard(states);
  }

  /** The state of each tab under this name, with this tab first. An unchanged state stays the same object. */
  statesOf(name: string): [NodeId, unknown][] {
    const others = [...this.#others].map(([node, { states }]): [NodeId, unknown] => [node, states.get(name)]);
    const own: [NodeId, unknown] = [this.self, this.#own.get(name)];
    return [own, ...others].filter(([, state]) => state !== undefined);
  }

  add(participant: Participant): void {
    this.#participants.set(participant, undefined);
    if (this.#participants.size === 1) this.#sendSoon();
  }

  /** Throws a ValueTooLargeError or a TypeError, and changes nothing then. */
  set(participant: Participant, state: unknown): void {
    this.#take(this.#without(participant).set(participant, state), participant.encode);
  }

  remove(participant: Participant): void {
    const rest = this.#without(participant);
    try {
      this.#take(rest);
    } catch {
      // An earlier state of this name would come back, and no longer fits beside those of other names.
      for (const other of rest.keys()) if (other.name === participant.name) rest.set(other, undefined);
      this.#take(rest);
    }
  }

  #without(participant: Participant): Map<Participant, unknown> {
    return new Map([...this.#participants].filter(([other]) => other !== participant));
  }

  #take(participants: Map<Participant, unknown>, encode = encodeStates): void {
    const withState = [...participants].filter(([, state]) => state !== undefined);
    const own = new Map(withState.map(([{ name }, state]) => [name, state]));
    const bytes = encode(own);
    // A component may set the same state at each render.
    if (participants.size === 0 || String(bytes) !== String(this.#ownBytes)) {
      this.#ownSealed = bytes && this.#port.seal(this.self, bytes);
      this.#sendSoon();
    }
    this.#ownBytes = bytes;
    this.#own = own;
    this.#participants = participants;
    this.#tell();
  }

  /** Of many changes in a row, the core gets the last. A presence that replaces another at once loses no states. */
  #sendSoon(): void {
    if (this.#isSendDue) return;
    this.#isSendDue = true;
    queueMicrotask(() => {
      this.#isSendDue = false;
      if (this.#participants.size > 0) return this.#port.set(this.#ownSealed);
      this.#others = new Map();
      this.#port.close();
    });
  }

  #heard(states: ReadonlyMap<NodeId, Uint8Array>): void {
    if (this.#participants.size === 0 && !this.#isSendDue) return;
    // Tabs keep their places, so that a list of people does not jump.
    for (const node of this.#others.keys()) if (!states.has(node)) this.#others.delete(node);
    for (const [node, bytes] of states) {
      if (this.#others.get(node)?.bytes !== bytes) this.#others.set(node, { bytes, states: decodeStates(bytes) });
    }
    this.#tell();
  }

  #tell(): void {
    for (const participant of [...this.#participants.keys()]) participant.changed();
  }
}
