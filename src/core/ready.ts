/**
 * The contract between the core and its driver, the loop in a tab, a server or the simulator that does all I/O. The core touches no disk,
 * network or clock, so that any run can be replayed. Each `step` takes an Input, and returns a Ready: the effects, as plain data. The driver
 * carries them out, and feeds the results back as further inputs.
 *
 * A driver must do this with a Ready:
 * 1. put `writes` on disk as one unit, in the order in which Readies came;
 * 2. send at once every message that has no `after`. Hold one with `after` until that write, of this
 *    or an earlier Ready, is complete, and drop it if the write fails. When a write has ended, feed
 *    `written` or `write-failed` BEFORE anything else, then send the messages that waited for it.
 *    If a message is addressed to this node, feed it back as an input. Such a message always has `after`;
 * 3. answer each of `reads`, in any order. If the storage is lost first, answer from the next one;
 * 4. hand `replies` to their clients, keep links to the nodes in `dial`, and call with `wake` at `wakeAt` at the latest.
 */

import type { ClientReply, ClientRequest } from './client-requests.ts';
import type { Dot, NodeId } from './ids.ts';
import type { Message } from './message.ts';
import type { Found, Opened, Read, StoredEntries, WriteBatch } from './storage.ts';

/** The presence of a client: its state, if it has one, and the wall time in ms. */
export interface OwnPresence {
  readonly state: Uint8Array | undefined;
  readonly time: number;
}

/** One input of `step`. */
export type Input =
  /** Storage was opened, for the first time or after it was lost. All stored entries are here, or `more` follow ([STO-7]). */
  | { readonly type: 'opened'; readonly opened: Opened; readonly more?: boolean }
  /** A key may come twice. `completes`: all keys of this prefix have come. */
  | { readonly type: 'entries'; readonly entries: StoredEntries; readonly more: boolean; readonly completes?: string }
  | { readonly type: 'message'; readonly from: NodeId; readonly message: Message }
  | {
      readonly type: 'request';
      readonly id: number;
      readonly request: ClientRequest;
      /** The node is busy, so this get or put may wait for its next round ([ROUND-4]). */
      readonly mayWait?: boolean;
      /** The client may abort the request. */
      readonly mayAbort?: boolean;
      /** The request is one of many, and begins with the next input of another kind. Feed `wake` after the last one ([ROUND-1]). */
      readonly isBulk?: boolean;
      /** Another input follows at once. The effects of this input come with the Ready of that one, so that both share a write. */
      readonly isFollowed?: boolean;
    }
  /** The client no longer waits for these requests. Each that has had no effect so far is dropped, and its reply is `done`. */
  | { readonly type: 'abort'; readonly ids: readonly number[] }
  /** While paused, no request asks other nodes ([PUT-16]). */
  | { readonly type: 'pause'; readonly isPaused: boolean }
  /** The links are about to close, so nothing may wait for a round ([ROUND-7]). */
  | { readonly type: 'ending' }
  | { readonly type: 'written'; readonly id: number }
  /** `isClosed`: the database is closed, and is being opened again. */
  | { readonly type: 'write-failed'; readonly id: number; readonly isClosed?: boolean }
  | { readonly type: 'read'; readonly id: number; readonly found: Found }
  | { readonly type: 'peer-up'; readonly peer: NodeId }
  /** `saidGoodbye`: the peer's page was closed, which ended the link. */
  | { readonly type: 'peer-down'; readonly peer: NodeId; readonly saidGoodbye?: boolean }
  /** The keeper's node sleeps, and its link works. Any message wakes it, with no memory of this node ([SLEEP-2]). */
  | { readonly type: 'peer-asleep' | 'peer-awake'; readonly peer: NodeId }
  /**
   * The nodes that the signaling server lists in the room, and that no link reaches ([PUT-12]).
   * `isUnknown`: the signaling server has not answered since this node's start, so there may be any ([PUT-15]).
   */
  | { readonly type: 'unlinked'; readonly peers: readonly NodeId[]; readonly isUnknown?: boolean }
  /** The signaling server has said whether the room is a crowd ([SIG-13]). */
  | { readonly type: 'crowd'; readonly isCrowd: boolean }
  /** The client's presence; undefined if it has closed it ([PRES-1]). */
  | { readonly type: 'presence'; readonly own: OwnPresence | undefined }
  /** The page was hidden, or was shown ([MEM-4]). */
  | { readonly type: 'hidden'; readonly hidden: boolean }
  /** `wall`: the wall time in ms. The node's clock may stand still while its machine sleeps ([DEL-3]). `isLast`: the node closes after this step. */
  | { readonly type: 'wake'; readonly wall?: number; readonly isLast?: true };

/** A message, and the write that must be complete before it leaves. */
export interface Send {
  readonly to: NodeId;
  readonly message: Message;
  readonly after?: number;
  /** Set if the message takes the bulk lane of its link ([NET-7]). */
  readonly isBulk?: true;
}

/** An event for observers: store events, traces, "sometimes" coverage. */
export type Notice =
  | { readonly kind: 'changed'; readonly key: string }
  | { readonly kind: 'membership' }
  /** The key has become unsynced, or synced ([SYNC-1]). */
  | { readonly kind: 'unsynced'; readonly key: string; readonly isUnsynced: boolean }
  /** The node has become current or stale, or has begun to receive ([SYNC-13]). */
  | { readonly kind: 'freshness' }
  /** The node reaches all members that are present, some of them only through a relay. It says so once ([MEM-27]). */
  | { readonly kind: 'members-reached' }
  /** The node has opened with a valid summary, and now needs the rest of its entries, or those of a prefix ([WAKE-1]). */
  | { readonly kind: 'needs-entries'; readonly prefix: string }
  /** The states of all other nodes, while the client's presence is open. */
  | { readonly kind: 'presence'; readonly states: ReadonlyMap<NodeId, Uint8Array> }
  /**
   * The write of this client request is named `dot`. A copy has a notice for each sibling.
   * `time`: wall time in ms. `date`: in seconds of the room's time ([VER-22]).
   */
  | {
      readonly kind: 'named';
      readonly request: number;
      readonly key: string;
      readonly dot: Dot;
      readonly time: number;
      readonly date: number;
      /** Set if the request has brought the name: the write was made earlier. */
      readonly isCopy?: boolean;
    }
  | { readonly kind: 'mark'; readonly name: string };

/** The direct links that a node keeps and closes. */
export interface LinkPlan {
  readonly dial: readonly NodeId[];
  readonly hangUp: readonly NodeId[];
  /** Set if the presence of another device is no reason for a link ([GROUP-5]). */
  readonly isSparse?: boolean;
  /** The linked peer that passes signals on towards each node ([GROUP-7]). */
  readonly routes?: readonly (readonly [to: NodeId, by: NodeId])[];
  /** The peers that a relay reaches, so that their direct links can wait ([NET-21]). */
  readonly relayed?: readonly NodeId[];
}

/** All that a driver must do after a step. */
export interface Ready {
  readonly writes: WriteBatch | undefined;
  readonly reads: readonly Read[];
  readonly sends: readonly Send[];
  readonly replies: readonly { readonly id: number; readonly reply: ClientReply }[];
  readonly notices: readonly Notice[];
  /** The members to keep links to; undefined if unchanged ([MEM-5]). */
  readonly dial: readonly NodeId[] | undefined;
  /** With `dial`: whether the node is a member, and the links to close ([CROWD-2]). */
  readonly links?: ({ readonly isMember: boolean } & Omit<LinkPlan, 'dial'>) | undefined;
  /** Absolute time of the next deadline; Infinity if there is none. */
  readonly wakeAt: number;
}
