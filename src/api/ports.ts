/**
 * The four edges of a node. Each has a browser implementation and one in memory, which tests and other
 * hosts use; one contract suite runs over both.
 */
import type { NodeId } from '../core/ids.ts';
import type { Found, Opened, Read, StoredEntries, WriteBatch } from '../core/storage.ts';
import type { Lane } from '../wire/lanes.ts';
import type { ServerTrouble } from './server-trouble.ts';

export type { Lane };

/** The services that a node needs from its host. */
export interface Ports {
  transport: TransportPort;
  storage: StoragePort;
  clock: ClockPort;
  /** Returns random whole numbers of 32 bits. A node takes its names from them at each opening. */
  random: () => number;
}

/** The state of a link. 'connecting': until it carries messages. 'cut': while `store.faults` drops its messages. */
export type LinkState = 'open' | 'connecting' | 'closed' | 'cut';

/** A link with a peer. */
export interface KnownLink {
  readonly peer: NodeId;
  readonly state: LinkState;
  /** For a cut link that would otherwise be open: the direction of the cut; default 'both'. */
  readonly cut?: 'both' | 'send' | 'receive' | undefined;
  /** Set if the peer is the keeper of the signaling server. */
  readonly isKeeper?: boolean;
}

/**
 * The links to peers, one for each. A link that is up delivers whole messages, in order within a lane. Messages to a peer whose link is
 * down are dropped, and the node asks again.
 */
export interface TransportPort {
  /** Starts meeting peers as `self`. Called once; after `stop` it does nothing. */
  start(self: NodeId, handlers: TransportHandlers): void;
  /**
   * Resolves when it is known who else is in the room: the ids of present peers (empty: nobody). While the
   * signaling server is away, these are the peers that can be met without it ([SIG-7]). Rejects with SignalingError if it is
   * there, and goes on refusing this tab ([SIG-3]).
   */
  introduced(): Promise<readonly NodeId[]>;
  /** Keeps links to these peers: missing ones are dialled with backoff, for ever. */
  dial(
    peers: readonly NodeId[],
    about?: {
      /** Whether this node is a member of the ring. */
      readonly isMember: boolean;
      /**
       * Links to close, since neither side needs them: both sides make no new one unless one of them dials the other, or
       * asks for a link.
       */
      readonly hangUp: readonly NodeId[];
      /** Set while a keeper relays: the presence of another device is then no reason for a link. A transport may ignore this. */
      readonly isSparse?: boolean;
      /** The linked peer that passes signals on towards each node, for the time when the server is gone. A transport may ignore this. */
      readonly routes?: readonly (readonly [to: NodeId, by: NodeId])[];
      /** The peers that a relay reaches, so that their direct links can wait. A transport may ignore this. */
      readonly relayed?: readonly NodeId[];
    },
  ): void;
  /** Queues one encoded message; all messages of one turn to one peer travel together ([NET-1]). */
  send(peer: NodeId, message: Uint8Array, lane: Lane): void;
  /**
   * Says something to the other end of an open link that is none of the core's messages. It comes once or not at all; a
   * build that does not know it leaves it out. Missing where there is no way to.
   */
  sendPayload?(peer: NodeId, payload: Uint8Array): void;
  /** Every peer ever dialled or met, with the state of its link. */
  links(): readonly KnownLink[];
  /**
   * 'open' once the signaling server has said who is in the room. Until that first happens, a node alone meets no quorum ([PUT-15]).
   * 'off' if the room has no signaling server, and so no peers but those that the transport meets by itself ([SIG-30]).
   */
  signaling(): 'open' | 'connecting' | 'closed' | 'off';
  /** Those of whom the signaling server says that they are in the room, and to whom there is no link ([PUT-12]). */
  unlinked?(): readonly NodeId[];
  /** Whether the room has so many tabs that the signaling server names only some ([SIG-13]). */
  isCrowd?(): boolean;
  /**
   * The transport's present problems, in words. Each is an alarm while it lasts: a signaling server that can be reached refuses this
   * tab ([SIG-3]), no link opens though other tabs are there, or the keeper says that the secret was replaced ([KEEP-20]).
   */
  troubles?(): {
    readonly signaling: string | undefined;
    readonly 'no-links': string | undefined;
    readonly 'link-replaced'?: string | undefined;
  };
  /** For `server` and `movedTo` of the sync state. */
  server?(): {
    readonly trouble?: ServerTrouble | undefined;
    readonly movedTo?: string | undefined;
    /** Whether the transport has just begun to connect, and a keeper may still answer ([KEEP-16]). */
    readonly isConnecting?: boolean;
  };
  /** Drops frames from and/or to these peers until `heal`, here or at the other end ([faults]). */
  cut(peers: readonly NodeId[], direction: 'both' | 'send' | 'receive'): void;
  /**
   * Ends the cuts of these peers, or all, at both ends. A peer without a link learns of it when the next link opens. With `onlyHere`,
   * the peers need not be told.
   */
  heal(peers?: readonly NodeId[], options?: { readonly onlyHere?: boolean }): void;
  /** Counts of what was rejected, by reason ([NET-3]). */
  rejected(): Readonly<Record<string, number>>;
  /**
   * Replaces the room's secret, and tells it to all that are linked ([SEC-3]); resolves when they are linked by it, or have had
   * time for that. Missing where there is none.
   */
  rotate?(secret: string): Promise<void>;
  /** Replaces the room's secret, and tells it to no peer ([SEC-21]). Resolves with the new secret, which may be that of an earlier try. */
  revoke?(secret: string, hasKeeper?: boolean): Promise<string>;
  /** The revocation that this device has begun, or by which it has made the present secret. */
  revocation?(): Revocation | undefined;
  /** Makes a secret for `rotate` or `revoke` that leads to the room's server ([SEC-23]). If it is missing, any secret does. */
  successor?(): Promise<string>;
  /** The room's present secret, from which a sealed room makes the next one. Missing where there is none. */
  secret?(): string;
  /** The data keys of a sealed room that this device has had ([SEAL-8]). Without them, a store finds the earlier keys only in the room. */
  dataKeys?(): readonly string[];
  noteDataKeys?(keys: readonly string[]): void;
  /** The keeper of the room's signaling server ([KEEP-4]). Missing, or undefined, where there can be none. */
  keeper?(): KeeperLink | undefined;
  /** Says goodbye and ends all links ([NET-2]); without a word if it is to look as if the tab had died. */
  stop(isDeath?: boolean): void;
}

/** A revocation by this device. */
export interface Revocation {
  /** The new secret. */
  readonly secret: string;
  /** False while the keeper has not answered. The room may then have either secret. */
  readonly isConfirmed: boolean;
}

/** Whether the transport can meet all peers that are in the room now. */
export function reachesRoom(transport: Pick<TransportPort, 'signaling'>): boolean {
  const state = transport.signaling();
  return state === 'open' || state === 'off';
}

/** 'unknown': the server has not answered. 'none': it has no keeper. 'offered': its keeper does not have this room. */
export type KeeperState = 'unknown' | 'none' | 'offered' | 'kept';

/** Without a `refusal`, the room is kept. `overflows`: how often the keeper has refused a write because of the room's limit. */
export interface KeeperAnswer {
  readonly refusal?: string | undefined;
  readonly overflows?: number | undefined;
  readonly space?: { readonly usedBytes: number; readonly limitBytes: number } | undefined;
}

/** The way to a keeper. */
export interface KeeperLink {
  readonly state: KeeperState;
  /** Asks the keeper to keep the room. Resolves with undefined if the server has not answered. */
  ask(token: string | undefined): Promise<KeeperAnswer | undefined>;
  /** Asks for a link to the keeper's node, and names that node while the link is open. Missing if the server says that it keeps no snapshots. */
  nodeWithDays?(): NodeId | undefined;
}

/** The functions that a transport calls. */
export interface TransportHandlers {
  /** A link is open. */
  up(peer: NodeId): void;
  /** A link has ended. `saidGoodbye`: because the peer's page was closed ([NET-2]). */
  down(peer: NodeId, saidGoodbye?: boolean): void;
  /**
   * The keeper's node sleeps behind its open link, or has woken with no memory of that link ([SLEEP-2]). The transport repeats `true`
   * whenever it finds that the link still works.
   */
  asleep?(peer: NodeId, isAsleep: boolean): void;
  /** A message has arrived. Returns false if it was malformed. */
  message(peer: NodeId, bytes: Uint8Array): boolean;
  /** A payload of `sendPayload` has arrived. Returns false if it was malformed. */
  payload?(peer: NodeId, bytes: Uint8Array): boolean;
  /** The node's first message on each link. A transport may send a copy ahead, even before it knows the peer, to save a round trip. */
  greeting?(): Uint8Array | undefined;
  /** The state of a link or of signaling has changed. */
  changed(): void;
  /** The transport is about to end all links by itself, as when its page is left. Messages sent during this call still leave. */
  ending?(): void;
}

/** The error with which a `StoragePort` rejects. */
export class StorageFailure extends Error {
  /** 'full': no space is left. 'lost': the database is deleted or closed. 'failed': any other reason. */
  readonly kind: 'full' | 'lost' | 'failed';
  constructor(kind: 'full' | 'lost' | 'failed', cause: unknown) {
    super(`storage ${kind}: ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
    this.name = 'StorageFailure';
    this.kind = kind;
  }

  /** Makes a StorageFailure of any error. It keeps the `kind` of one from another copy of this package. */
  static of(error: unknown): StorageFailure {
    if (error instanceof StorageFailure) return error;
    const { kind }: { kind?: unknown } = Object(error);
    return new StorageFailure(kind === 'full' || kind === 'lost' ? kind : 'failed', error);
  }
}

/** The contents of a database, without the values. */
export interface Stored extends Opened {
  /** The entries that are not in `entries`, each key once: where there are many, the node is of use before all are read ([STO-7]). */
  readonly rest?: AsyncIterable<StoredEntries>;
}

/** The database of one node. It applies writes in the order of the calls. */
export interface StoragePort {
  /**
   * Opens the database (or opens it again after a loss), and returns all that is stored but the values, with an epoch
   * higher than that of each opening before, unless the disk was full then. A new database gets a new store id: 12 characters of `a-z2-7`, at
   * random; with another one `openStore` rejects with StorageError.
   * An opening during which `close`, or `open` again, is called rejects, or what it opened is closed.
   * An opening fails after a minute without a call of `onProgress`.
   */
  open(onLost: () => void, onProgress?: () => void): Promise<Stored>;
  /**
   * Resolves when the batch is complete (and synced, if strict); rejects with StorageFailure. All
   * batches of one turn are committed as one transaction, strict if any of them is ([STO-8]).
   */
  write(batch: WriteBatch): Promise<void>;
  /** Reads the entry of a key, or values of it. */
  read(read: Read): Promise<Found>;
  /**
   * All entries whose keys begin with `prefix`, in parts. The store calls it while it reads `rest`, so that a list need not wait for
   * other keys ([STO-7]). It may leave deleted keys to `rest`. Once it has ended, `rest` may leave out what it gave.
   */
  readPrefix?(prefix: string): AsyncIterable<StoredEntries>;
  /** Closes the database. */
  close(): Promise<void>;
  /** Deletes the database, after `close`. */
  destroy(): Promise<void>;
}

/** A clock that never goes back, with one alarm at a time. */
export interface ClockPort {
  /** The present time in milliseconds. */
  now(): number;
  /** Calls `call` once, at `time` or later. It replaces an earlier alarm. */
  wakeAt(time: number, call: () => void): void;
  /** Cancels the alarm. */
  stop(): void;
}
