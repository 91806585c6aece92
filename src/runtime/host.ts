/** The host of a store: its ports, and the identity of its node. */

import type { FaultPort } from '../api/fault-port.ts';
import type { Ports, StoragePort, Stored } from '../api/ports.ts';
import type { Actor, NodeId } from '../core/ids.ts';
import type { PagedState, SeenKey } from '../core/message.ts';
import type { AlarmCode } from '../core/monitoring/alarms.ts';
import type { BorrowingStorage } from './borrowing-storage.ts';
import type { FoundDamage } from './damaged-records.ts';
import type { Bucket } from './quota.ts';
import { timerClock } from './timer-clock.ts';

/** The nodes of this profile's other tabs: closed ones for an heir ([ID-2]), and frozen ones ([ID-11]). */
export interface Orphans {
  /** Set if this tab's storage can borrow chunks ([ID-13]). */
  readonly loans?: Loans;
  /** The nodes that came with a copy of the profile, and are another device's ([ID-21]). */
  readonly copiedNodes?: readonly NodeId[];
  free(): Promise<readonly NodeId[]>;
  /** Whether this page has closed the node itself: then no reload is about to open it again. */
  isClosedHere(node: NodeId): boolean;
  /** The ms since the node's last contact with its room, by its database; 0 if that does not tell. Never rejects. */
  silentFor(node: NodeId): Promise<number>;
  /** All nodes of the room in this profile, also those of open tabs. */
  all(): Promise<readonly NodeId[]>;
  /** The unsynced keys in the node's database ([SYNC-5]). */
  unsynced(node: NodeId): Promise<readonly SeenKey[]>;
  /** Whether the node's tab answers in time, and may link with this one. `isSilent`: the node answers on no link. Never rejects. */
  isRunning(node: NodeId, answerMs: number, isSilent?: boolean): Promise<boolean>;
  /** Changes whenever the node's tab stores keys; undefined if that tab does not answer in time. Never rejects. */
  revisionOf?(node: NodeId, answerMs: number): Promise<string | undefined>;
  /** Whether the node's database is silent for so long, as when a frozen tab has a transaction open. Never rejects. */
  isBlocked?(node: NodeId, answerMs: number): Promise<boolean>;
  /** Lends the node's database for reading, whether or not a tab has it. */
  peek(node: NodeId, use: (data: NodeData) => Promise<void>): Promise<void>;
  /** Sets the function to call when all free nodes are to be taken over now. */
  onHurry?(call: () => void): void;
  /** Undefined if the node is not free. */
  lock(node: NodeId): Promise<Orphan | undefined>;
}

/** Tells the other tabs of this profile that this node has cut them off. */
export interface CutNotices {
  /** Replaces this node's earlier notices. */
  post(peers: readonly NodeId[] | 'all'): void;
  /** The nodes that have cut this one off. Never rejects. */
  read(): Promise<readonly NodeId[]>;
}

export type Loans = Pick<BorrowingStorage, 'redeem' | 'lapses' | 'checksFetched'>;

/** The database of another node, open for reading. */
export interface NodeData extends Pick<StoragePort, 'read'> {
  readonly stored: Stored;
}

/** The database of a closed tab, which no other tab opens until its release. */
export interface Orphan extends Pick<NodeClaim, 'lost'> {
  readonly storage: StoragePort;
  /** Whether the node still runs on another device, and so stays in the ring ([ID-21]). */
  readonly isCopied?: boolean;
  release(): void;
}

/** The databases of this profile that a device which was shut out may have reached ([SEC-22]). */
export interface SetAsideNodes {
  list(): Promise<readonly { readonly name: string; readonly isFree: boolean }[]>;
  /** Lends a database for reading. It is then deleted if `take` resolves with true, and no tab has it. */
  drain(name: string, take: (data: NodeData) => Promise<boolean>): Promise<void>;
  /** The names under which this device has written into them. */
  writers(): ReadonlySet<Actor>;
  /** Whether only tabs of 1.2.0 or earlier have met other devices with them. */
  isOfEarlierBuild(): boolean;
  /** For a later revocation. */
  noteWriter(writer: Actor): void;
  /** Runs `doubt` if a device that has confirmed this one's keys may have been shut out since its last run ([SEC-29]). */
  afterLostWitnesses(doubt: () => Promise<void>): Promise<void>;
  /** Whether this device also has another branch of the room ([SEC-27]). */
  hasBranch(): boolean;
  joinBranches(): Promise<void>;
}

/** A host's claim to its node ([ID-1], [ID-4]). */
export interface NodeClaim {
  /** The weak points of the claim, each an alarm with its code, for as long as the node runs. */
  readonly alarms: Readonly<Partial<Record<AlarmCode, string>>>;
  /** Resolves if another tab has the node: this one must stop. */
  readonly lost: Promise<void>;
}

/** Why another tab needs the store to close, as its last alarm. */
export interface Eviction {
  readonly code: AlarmCode;
  readonly message: string;
}

/** The copies of the room's collections that 1.0.0 has left in a browser ([HOLD-9]). */
export interface Copies {
  readonly areThere: boolean;
  /** Passes all their keys to `hold`, and then deletes them. If that fails, they stay for the next opening. Never rejects. */
  moveTo(hold: (prefix: string, states: readonly PagedState[]) => Promise<void>): Promise<void>;
  /** Deletes them all. Never rejects. */
  remove(): Promise<void>;
}

export interface StoreHost {
  readonly ports: Ports;
  /** The node's id. If it is missing, the node is named after its store id. */
  readonly node?: NodeId;
  /** Whether the node is new, with no database yet. */
  readonly fresh?: boolean;
  /** The default failure domain. */
  readonly zone?: string;
  /**
   * Whether the node of a closed tab is free and has a membership history. This tab then opens that node
   * in place of its new one ([ID-1]). Missing if the host has no other nodes.
   */
  isHistoryFree?(): Promise<boolean>;
  readonly orphans?: Orphans;
  readonly cutNotices?: CutNotices;
  /** Only in a browser, in a room with a secret. */
  readonly setAside?: SetAsideNodes;
  /** Missing if the storage is not a browser's. */
  readonly copies?: Copies;
  /** Missing if no other tab can have the node. */
  readonly claim?: NodeClaim;
  /** Resolves if another tab of the profile erases the room, or has its new link ([SEC-20]). */
  readonly evicted?: Promise<Eviction>;
  /** Aborts if the profile turns out to be a copy. The next opening is a new device ([ID-21]). */
  readonly copied?: AbortSignal;
  /** The zone of that device, in which its further tabs open. */
  readonly newZone?: () => string | undefined;
  /** Missing if the storage is not a browser's, or the browser tells nothing about it. */
  readonly bucket?: Bucket | undefined;
  /** Whether the bucket's `persist` shows no prompt. Never rejects. */
  readonly persistsWithoutPrompt?: () => Promise<boolean>;
  /** Resolves when the page has painted its next frame. Missing unless the node may wait for that ([STO-40]). */
  readonly painted?: (() => Promise<void>) | undefined;
  /** Missing if the storage reports no damage of its own accord. */
  readonly damage?: FoundDamage;
  /** Lets the page set up its cuts before the node meets any peer. */
  exposeFaults?(port: FaultPort): void;
  /** The node starts. */
  starts?(): void;
  /** The database was deleted: notes again which node this tab has, in case that note is gone, too ([STO-6]). */
  remember?(): void;
  /** Says whether the store has edits that the end of its page would lose. */
  guardEdits?(hasEdits: boolean): void;
  /** Frees the node for the next claimant; after its storage was closed. */
  release?(): void;
  /** Tells whether the page is hidden: now if it is, and at each change until `closed` aborts ([MEM-4]). */
  onHidden?(call: (hidden: boolean) => void, closed: AbortSignal): void;
}

/** The storages that end with their process, and that no node opens again. */
export const volatileStorages = new WeakSet<StoragePort>();

export const randomSeed = (): number => crypto.getRandomValues(new Int32Array(1))[0] ?? 0;

/** A host made of the given ports. There is no page, so no other tab can have the node. */
export const givenHost = (given: Partial<Ports> & Pick<Ports, 'transport' | 'storage'>): StoreHost => ({
  ports: { ...given, clock: given.clock ?? timerClock(), random: given.random ?? randomSeed },
});
