/**
 * Matches the answers of peers to the requests that this node has sent. The core has no promises, so each outstanding request (a *call*) is a
 * record: its id, the part of the node that made it, and the peers that were asked.
 *
 * The invariant: an answer goes only to the part that asked, and if the failure detector suspects a peer, all parts that wait for that peer
 * are told. A call stays until its part ends it, so that a late answer of a suspected peer still counts. Ending a call cancels its timers.
 */
import type { NodeId } from '../ids.ts';
import type { Message, MessageOf } from '../message.ts';
import type { Random } from './random.ts';
import type { Timers } from './timers.ts';

/** In the order in which the parts hear of a suspicion: clients first. */
const peerPurposes = [
  'put',
  'get',
  'round-put',
  'round-get',
  'load',
  'inspect',
  'search',
  'list',
  'copy',
  'second-hand',
] as const;
/** The part of a node that made a call. */
export type PeerPurpose = (typeof peerPurposes)[number];

export const answerTypes = ['stored', 'refused', 'lacking', 'fetched', 'loaded'] as const;
const answers: ReadonlySet<string> = new Set(answerTypes);

/** The answers to a call. */
export type Answer = MessageOf<(typeof answerTypes)[number]>;

export const isAnswer = (message: Message): message is Answer => answers.has(message.type);

/** A part that makes calls to peers. */
export interface CallOwner {
  answered?(from: NodeId, answer: Answer): void;
  /** The peer is suspected: most likely no answer will come. A part that forgets all calls to such a peer need not hear it. */
  suspected?(peer: NodeId, id: number): void;
  /** From now on, the call does not wait for silent peers (membership/silence.ts). One of its own may have just become silent. */
  passSilent?(id: number): void;
  /** The call's timer `hedge` has fired: other nodes are asked as well. */
  hedge?(id: number): void;
  /** Its timer `end` has fired: the call ends with what it has. */
  end?(id: number): void;
}

interface Call {
  readonly purpose: PeerPurpose;
  readonly peers: NodeId[];
  /** The peers that have not answered yet. */
  awaited: readonly NodeId[];
}

export class Calls {
  readonly #calls = new Map<number, Call>();
  readonly #timers: Pick<Timers, 'drop'>;
  #next: number;

  /** Ids start at a random number, so that an answer to an earlier process of this node matches no call. */
  constructor(random: Random, timers: Pick<Timers, 'drop'>) {
    this.#next = random.below(2 ** 31) * 2 ** 21;
    this.#timers = timers;
  }

  /** An id that no call has had, for a message whose answer no part waits for. */
  nextId(): number {
    return this.#next++;
  }

  begin(purpose: PeerPurpose, ...peers: NodeId[]): number {
    const id = this.nextId();
    this.#calls.set(id, { purpose, peers, awaited: [...peers] });
    return id;
  }

  /** One more peer is asked under this id. */
  asked(id: number, peer: NodeId): void {
    const call = this.#calls.get(id);
    if (call === undefined) return;
    call.peers.push(peer);
    call.awaited = [...call.awaited, peer];
  }

  answered(id: number, peer: NodeId): void {
    const call = this.#calls.get(id);
    if (call) call.awaited = call.awaited.filter((other) => other !== peer);
  }

  awaited(id: number): readonly NodeId[] {
    return this.#calls.get(id)?.awaited ?? [];
  }

  /** Stops waiting for answers to the call. */
  end(id: number): void {
    this.#calls.delete(id);
    this.#timers.drop(id);
  }

  /** Undefined if no part waits for an answer. */
  purpose(id: number): PeerPurpose | undefined {
    return this.#calls.get(id)?.purpose;
  }

  /** The open calls in which this peer was asked. */
  to(peer: NodeId): { readonly id: number; readonly purpose: PeerPurpose }[] {
    const calls = [...this.#calls].filter(([, { peers }]) => peers.includes(peer));
    return peerPurposes.flatMap((purpose) =>
      calls.filter(([, call]) => call.purpose === purpose).map(([id]) => ({ id, purpose })),
    );
  }

  get size(): number {
    return this.#calls.size;
  }
}
