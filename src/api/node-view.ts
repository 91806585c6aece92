/** A node's view of itself and its ring, and the settings of the ring. */

import type { NodeId } from '../core/ids.ts';
import type { AlarmCode } from '../core/monitoring/alarms.ts';

/** How long this tab's own requests took, in milliseconds, as percentiles. All are 0 while `count` is 0. */
export interface Latency {
  count: number;
  p50: number;
  p95: number;
  p99: number;
  p999: number;
}

/** Settings that all nodes of the ring share, and that `configure` changes ([CFG-1]). Times are in milliseconds. */
export interface RingConfig {
  /** Replicas of each key, 1 to 16; default 3. */
  n: number;
  /** Answers that a get waits for, 1 to `n`; default 2. */
  r: number;
  /** Commits that a put waits for, 1 to `n`; default 2. */
  w: number;
  /**
   * A node is suspected after this silence; 1,000 to 60,000, default 1,800 ([MEM-3]). Most requests stop waiting for it after a third of
   * this time ([REQ-4]).
   */
  suspectAfterMs: number;
  /**
   * A request also asks the next node after this silence; 10 to 60,000, default 400. Gets ask sooner if peers usually answer faster
   * ([GET-3]), puts of long values later.
   */
  hedgeAfterMs: number;
  /**
   * A request ends after this time with the answers that it has; 500 to 60,000, default 4,000. A get may wait longer for a long value
   * ([REQ-1], [REQ-2]).
   */
  requestTimeoutMs: number;
  /** Nodes remember a deleted key in full at least this long; from 1,000, default 7 days ([DEL-2]). */
  reapMemoryMs: number;
  /**
   * A node that no other node has heard from for this time is out: others take over its data until it is back. Default 10 minutes; 0: never.
   * After a goodbye the time is a twentieth, and if few members are left a tenth ([MEM-6]).
   * In a room of short visits, members wait longer ([MEM-33]).
   */
  outAfterMs: number;
  /** A node that no other node has heard from for this time is removed. 0, the default: after up to 30 days of the room's use ([MEM-34]). */
  removeAfterMs: number;
  /** Another tab of the profile hands over the data of a tab that was closed for this time; default 30 s, 0: never ([ID-2]). */
  heirAfterMs: number;
  /** A visitor that stays this long without a break becomes a member; default 10 minutes, 0: at once ([MEM-7]). */
  probationMs: number;
}

/** An immutable snapshot of what this node knows. */
export interface NodeView {
  /**
   * This node. `actor` is its name in the dots of versions that it writes now. `epoch` grows with each opening. `visits`: whether it is
   * a visitor, which owns nothing ([MEM-7]).
   */
  self: { id: NodeId; actor: string; epoch: number; zone: string; weight: number; visits: boolean };
  /** Set while this device came by an invitation, and has met nobody who has the room ([INV-3]). */
  waiting?: true;
  /** Linked nodes that own nothing: visitors, and nodes that are about to join. */
  visitors: NodeId[];
  /** Set while the room is a crowd, in which each visitor links to a few members only ([CROWD-1]). */
  crowd?: {
    /** The members within reach, and the number of visitors that each of them serves. The numbers may be some seconds old. */
    members: { id: NodeId; visitors: number }[];
    /** If this node is a visitor, the members to which it is linked. The first one serves it. */
    gateways: NodeId[];
  };
  /** All members of the ring. */
  members: {
    id: NodeId;
    /** 'out': no node has heard from it for `outAfterMs`; it owns nothing until it is back ([MEM-6]). */
    status: 'up' | 'suspect' | 'unreachable' | 'hidden' | 'out' | 'left';
    /** Whether its page was closed and said goodbye. Otherwise an unreachable node has crashed or is cut off ([NET-2]). */
    closed: boolean;
    zone: string;
    weight: number;
    /** Milliseconds since this node last heard from it; undefined if never. */
    heardMsAgo: number | undefined;
    rttMs: number | undefined;
  }[];
  /** The owners of each part of the data. */
  ring: {
    partitions: number;
    /** Nodes with equal hashes have equal tables of partitions. */
    hash: string;
    /** The number of events in the membership history. */
    history: number;
    /** The owner of each partition; '' before the first join. */
    owners: NodeId[];
    /** The nodes that keep the keys of each partition, at most `n`, in the order in which they are asked ([RING-3]). */
    primaries: NodeId[][];
    n: number;
    r: number;
    w: number;
    /** The present settings. `version` grows with each change; it is 0 before the first. */
    config: RingConfig & { version: number };
  };
  /** The connections of this tab. */
  links: { peer: NodeId; state: 'open' | 'connecting' | 'closed' | 'cut' }[];
  /**
   * The peers to which this tab has no connection, and the member through which it reaches each ([RELAY-1]). All other peers that
   * are up are reached directly. Left out if there is no such peer.
   */
  relayed?: { peer: NodeId; via: NodeId }[];
  /** The connection to the signaling server. 'off': the store was opened with `signaling: false`. */
  signaling: 'open' | 'connecting' | 'closed' | 'off';
  /** Copies that this node keeps for owners out of reach. */
  hints: { held: number; bytes: number };
  /** Comparisons with other replicas, and keys sent after them. */
  repair: { rounds: number; sent: number };
  /** How many keys are stored here, in any role. */
  keys: number;
  metrics: { get: Latency; put: Latency };
  /** Requests of this tab: those under way, those that wait and their bytes, and unfinished updates ([OVR-1]). */
  requests: { underWay: number; waiting: number; waitingBytes: number; updates: number };
  /** Nodes of closed tabs whose data a tab of this profile hands over in `inMs` milliseconds; 0: now ([ID-2]). */
  heirOf: { node: NodeId; inMs: number }[];
  /**
   * The browser's last estimate of the storage of this page's origin, for all rooms and tabs together. It is made once a minute while
   * the page is shown. Undefined before the first estimate, over plain http, and with a storage of your own.
   */
  storage:
    | {
        /** Bytes, as the browser rounds them. */
        usageBytes: number;
        /** Bytes that the browser lets the origin store. Chromium says 10 GiB more than is stored, or what the disk has. */
        quotaBytes: number;
        /** If false, the browser may delete all of it when space runs short. */
        persisted: boolean;
        estimatedMsAgo: number;
      }
    | undefined;
  /** How many frames from peers were refused, by reason ([NET-3]). */
  rejected: Readonly<Record<string, number>>;
  /** Present problems. `message` says the cause and what to do; `since` is the wall time in milliseconds. */
  alarms: { code: AlarmCode; message: string; since: number }[];
}

/** Which nodes keep a key, and why ([RING-3]). */
export interface Placement {
  /** The encrypted name under which nodes know the key, if the room hides names ([SEAL-6]). */
  storedKey?: string;
  /** The MD5 hash of that name, or else of the key, as 32 hex digits. */
  position: string;
  partition: number;
  /** All nodes clockwise from the partition's owner. `reason` says why a node was skipped. */
  walk: { node: NodeId; role: 'primary' | 'fallback' | 'skipped'; reason?: string }[];
}
