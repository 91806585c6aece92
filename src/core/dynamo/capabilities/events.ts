/**
 * Lets one part of a node tell several others what has happened, without knowing them. Each event has an ordered list of listeners:
 * listeners.ts has the lists. A listener is a part with a method of the event's name, or a function.
 * The invariant: `emit` returns only when all listeners have run. A listener may emit further events.
 */
import type { ClientReply } from '../../client-requests.ts';
import type { NodeId, Partition } from '../../ids.ts';
import type { Message, MessageOf } from '../../message.ts';
import type { Input } from '../../ready.ts';
import type { Alive, Entry, Opened, StoredEntries } from '../../storage.ts';
import type { Origin } from '../version/origin.ts';

/** The change of one key on disk by a write. */
export interface StoredChange {
  readonly key: string;
  readonly before: Entry | undefined;
  readonly after: Entry | undefined;
}

/** `more`: further entries follow. `isFirst`: this is no reopening. */
export type Opening = Opened & { readonly more: boolean; readonly isFirst: boolean };

export interface NodeEvents {
  // Steps

  /** The step is `ms` late. Messages that arrived meanwhile are handled only after it, so this time is not the silence of a peer ([MEM-16]). */
  postpone: (ms: number) => void;
  /** The node ran no code for `ms`. */
  stalled: (ms: number) => void;
  /** The node is about to handle this input. */
  inputArrives: (input: Input) => void;
  /** The node has handled an input, the timers that were due, and its messages to itself. If a listener sends more of those, it is called again. */
  drained: () => void;
  /** A client's request has its reply. */
  replied: (request: number, reply: ClientReply) => void;
  /** The step ends. */
  stepped: () => void;
  /** Twice a second: pings, verdicts, and work that waits for a better moment. */
  tick: () => void;
  visibilityChanged: (isHidden: boolean) => void;
  /** The node may be frozen or closed without another step. */
  mayEnd: () => void;
  /** The node's last step ends. No key changes after this. */
  closing: () => void;

  // The disk

  /** Storage was opened, for the first time or again. `note`: the node's own record, as its last run has left it. */
  opened: (note: Alive | undefined, opening: Opening) => void;
  /** After `opened`: work that relied on the earlier storage is void. */
  clear: () => void;
  /** After `clear`: the entries are about to be loaded. */
  loading: (opening: Opening) => void;
  entriesLoaded: (entries: StoredEntries) => void;
  allLoaded: () => void;
  /** After each part of the entries. The first part is enough for a join. */
  partLoaded: () => void;
  /** The node writes its note. Each listener adds its fields. */
  noting: (note: Alive) => void;
  /** The key has a new entry. `isOnlyNews`: no earlier disk write of the key is under way. */
  entered: (key: string, origin: Origin, isOnlyNews: boolean) => void;
  /** A write is on disk if it is `complete`. Otherwise the disk has refused it, and its changes are undone. */
  writeEnded: (write: number, complete: boolean, changes: readonly StoredChange[]) => void;
  /** The disk has lost a value of a key. */
  valueLost: () => void;

  // Peers

  linkUp: (peer: NodeId) => void;
  /** The direct link has closed. A third node may still carry messages to the peer. */
  linkDown: (peer: NodeId, saidGoodbye: boolean) => void;
  /** The driver has listed the room's nodes for the first time. */
  introduced: () => void;
  /** A link has brought a message, which is about to be handled. */
  heard: (from: NodeId, message: Message) => void;
  sent: (to: NodeId, message: Message) => void;
  /** The failure detector may have changed its verdicts. The events of single peers follow. */
  verdictsChanged: () => void;
  /** The links to these peers have come up, or carry answers again. They may have missed any `status` until now. */
  peersMet: (peers: readonly NodeId[]) => void;
  /** After `peersMet`, unless all of them are visitors of this member: work that has waited for the peers can go on. */
  peersUsable: (peers: readonly NodeId[]) => void;
  /** A peer has become silent, or is back. */
  silenceChanged: () => void;
  /** No link to the peer is left. */
  peerDown: (peer: NodeId, saidGoodbye: boolean) => void;
  /** The link has gone, or has carried no answer for long. */
  peerSuspected: (peer: NodeId, isOwnVisitor: boolean) => void;
  /** Calls to the peer have failed, and other work with it must end too. */
  outOfReach: (peer: NodeId) => void;

  // The ring

  statusHeard: (from: NodeId, status: MessageOf<'status'>) => void;
  historyMayHaveChanged: () => void;
  ringChanged: () => void;
  /** The client asks to join, at this wall time. One listener must reply. */
  joining: (request: number, time: number) => void;
  leaving: () => void;

  // Repair

  /** This node and its peers may differ by more than the writes under way. */
  mayBeBehind: () => void;
  /** It is time to compare with all peers that share partitions with this node. */
  repairDue: () => void;
  /** A comparison has shown that the peer has data of these partitions. */
  peerHas: (peer: NodeId, partitions: readonly Partition[]) => void;
  /** A key has come that anti-entropy may have asked for. */
  syncReceived: (from: NodeId, key: string) => void;
  /** This node lacks nothing that the peer had of the partition. */
  compared: (peer: NodeId, partition: Partition) => void;
  /** The peer's disk may now accept the copies that it has refused. */
  peerHasSpace: (peer: NodeId) => void;
}

type EventName = keyof NodeEvents;

type Listener<Name extends EventName> = NodeEvents[Name] | Pick<NodeEvents, Name>;

export type Listeners = { readonly [Name in EventName]?: readonly Listener<Name>[] };

/** No event has more arguments. Passing them one by one is faster than spreading an array, and each step emits several events. */
type Call = (first: unknown, second: unknown, third: unknown) => void;

export class Events {
  readonly #calls = new Map<string, readonly Call[]>();

  listen(listeners: Listeners): void {
    for (const [name, list] of Object.entries(listeners) as [EventName, (Call | Record<EventName, Call>)[]][]) {
      const calls = list.map((listener) => (typeof listener === 'function' ? listener : listener[name].bind(listener)));
      this.#calls.set(name, calls);
    }
  }

  emit<Name extends EventName>(name: Name, ...args: Parameters<NodeEvents[Name]>): void;
  emit(name: EventName, first?: unknown, second?: unknown, third?: unknown): void {
    const calls = this.#calls.get(name);
    if (calls) for (const call of calls) call(first, second, third);
  }
}

/** A listener that takes the peers one after the other through all these steps. */
export const forEachPeer =
  (...steps: readonly ((peer: NodeId) => void)[]) =>
  (peers: readonly NodeId[]): void => {
    for (const peer of peers) for (const step of steps) step(peer);
  };

/** A listener that adds the part's fields to the node's note. */
export const addsToNote =
  (part: { toStore(): object }) =>
  (note: Alive): void =>
    void Object.assign(note, part.toStore());
