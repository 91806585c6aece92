import type { NodeId } from '../core/ids.ts';

/** Something that a node has done or heard, as `store.trace` yields it. */
export interface TraceEvent {
  /** Counts from 1. Missing numbers are events that were dropped because the reader was too slow. */
  seq: number;
  /** When it happened, on the clock of `performance.now()`. */
  at: number;
  /**
   * 'asked', 'answered': a get, put or inspection of this tab begins or ends. 'sent', 'received': a message; a sent one may still be lost.
   * 'committed': this node's storage has completed a write. 'mark': any other event; later versions may have other marks.
   */
  kind: 'asked' | 'answered' | 'sent' | 'received' | 'committed' | 'mark';
  /** The kind of request, such as 'put'; the type of a message, such as 'store' or 'fetch'; or the name of a mark, such as 'hint-stored'. */
  name: string;
  /** The sender of a message; otherwise this node. */
  from: NodeId;
  /** The receiver of a message; otherwise this node. */
  to: NodeId;
  /** Set if the message does not travel directly: the keeper or the member that passes it on. */
  via?: NodeId;
  /**
   * The number of the request of this tab that caused it; undefined if none did. If several gets of a key run at once, a message may have
   * the number of the later one.
   */
  request: number | undefined;
  /** The number that a message about a key shares with its answer. The asking node chooses it. */
  call?: number;
  key: string | undefined;
  /** The names of the versions that are sent or stored, or that an answered put has written, as `inspect` has them. A deletion has none. */
  dots: string[];
  /**
   * If this node receives a key's state: those of `dots` that it had not seen. A deletion has the last write of each writer instead, if
   * this node had not seen that. The delete is one of these writes.
   */
  news?: string[];
  /** Set if an asked or answered put deletes its key. */
  deletes?: true;
  /** The absent owners for which a copy is kept. */
  hintFor: NodeId[];
  /** Why a 'store' message was sent; the same for its answer. */
  reason: 'put' | 'repair' | 'hint' | 'sync' | undefined;
  /** If two nodes compare their data ([AE-1]): the part that is compared, or that was found to differ. */
  tree: TreePart | undefined;
  /** If a put is answered and has succeeded: the nodes that count for its quorum, the fallback nodes among them, and whether they are enough. */
  receipt: { acks: NodeId[]; hinted: { for: NodeId; by: NodeId }[]; quorum: 'met' | 'under' } | undefined;
  /** If a request is answered and has failed: the reason, such as 'quorum', 'storage', 'siblings', 'closed' or 'unknown'. */
  error?: string;
}

/** A part of the Merkle trees: partitions of the ring, or some of the 16 branches or 256 leaves of one partition. */
export interface TreePart {
  level: 'partitions' | 'branches' | 'leaves';
  /** The partition of the branches or leaves. */
  partition: number | undefined;
  numbers: number[];
}
