/** The types of the public API. Ids such as [PUT-3] are rules of docs/SPEC.md. */
// Compilers that are told of ES2022 alone know no AsyncDisposable.
/// <reference lib="esnext.disposable" preserve="true" />

import type { NodeId } from '../core/ids.ts';
import type { AlarmCode } from '../core/monitoring/alarms.ts';
import type { FaultInjection } from './faults.ts';
import type { EventWith, IceServer, Listener, ListenerOptions } from './host-types.ts';
import type { NodeDigest } from './node-digest.ts';
import type { Latency, NodeView, Placement, RingConfig } from './node-view.ts';
import type { Ports } from './ports.ts';
import type { PrefixChanges, WatchPrefixOptions } from './prefix-changes.ts';
import type { ReplicaState } from './replica-state.ts';
import type {
  Batch,
  Context,
  KeyCopy,
  KeyListing,
  KeyOutcome,
  KeysOptions,
  PutEntry,
  RequestOptions,
} from './request-options.ts';
import type { SignalingFunction } from './signaling-function.ts';
import type { TraceEvent } from './trace.ts';

export type {
  AlarmCode,
  Context,
  KeyOutcome,
  Latency,
  NodeId,
  NodeView,
  Placement,
  PutEntry,
  RequestOptions,
  RingConfig,
};

/** Turns values into bytes and back. The store copies the bytes in both directions, so a codec may reuse its buffers. */
export interface Codec<T> {
  encode(value: T): Uint8Array;
  /** May throw. The get then rejects with a DecodeError, which has the context of the key. */
  decode(bytes: Uint8Array): T;
}

/** The options of `openStore`. Only `room` is required. */
export interface StoreOptions<T> {
  /** The name of the room, 1 to 128 characters. All tabs of a room form one ring. */
  room: string;
  /**
   * The name of the application, at most 128 characters; default ''. It separates rooms of the same name that belong to different
   * applications on one origin or signaling server ([ID-1]).
   */
  app?: string;
  /**
   * The URL of the signaling server ([SIG-1]): `ws(s)://`, `http(s)://`, or relative to the page. Default: the address in the page's
   * `<meta name="tabring-signaling">`, else the root of the page's own server. Stored data of a room
   * without a secret belongs to this host and path: with another address, the tab is a new node.
   *
   * With `false`, the store contacts no server, and the room has the tabs of this browser profile alone ([SIG-30]). If the page later
   * opens that room with a server, its data joins the room there ([SIG-30]).
   *
   * If the address has a token that expires, pass a function. The store calls it before each new socket.
   */
  signaling?: string | URL | false | SignalingFunction;
  /**
   * Admits only tabs that have the same secret ([SEC-1]). `createSecret()` makes one, 43 characters long. Without a secret, everybody
   * who knows the room's name can join. Each secret has a room of its own, with its own data.
   *
   * With a secret of `createSealedSecret()`, the store also encrypts values, names and presence, so that a keeper cannot read them ([SEAL-2]).
   */
  secret?: string;
  /**
   * Default false: `openStore` rejects with a TypeError if `secret` is there but undefined, or is left out although the room's name
   * begins with ~. With true, it opens the public room of that name.
   */
  allowPublic?: boolean;
  /** Called with the new secret after a tab has replaced it ([SEC-3]). Keep it for the next `openStore`. */
  onSecret?: (secret: string) => void;
  /**
   * Set this if the room comes from somebody's invitation; default false. Until a new device has met somebody who has the room,
   * `view().waiting` is set, no list is `live`, and a get that finds nothing is `under`. The tab can write meanwhile ([INV-3]).
   */
  invited?: boolean;
  /**
   * Default false. With true, each call that would change the room's keys, settings, members, invitation or keeper rejects with a TypeError. Other
   * tabs do not see this tab's presence, and the option `keep` has no effect. The node still stores and passes on the room's data. `pageInvitation` sets it for a room with too little protection.
   */
  readOnly?: boolean;
  /**
   * How many replicas a key has (`n`), and how many nodes must answer a get (`r`) and commit a put (`w`); default 3, 2 and 2. Only
   * the node that founds the ring sets them. `configure` changes them later.
   */
  replication?: { n?: number; r?: number; w?: number };
  /** This node's share of the data relative to the others, from 0.1 to 100; default 1. */
  weight?: number;
  /**
   * When this tab becomes a member, which owns part of the data ([MEM-7]). Until then it is a visitor, which reads, writes and watches.
   * 'auto', the default: at once while the ring has few members, else after `probationMs`, up to 16 members. 'now': at once. 'visit': only if there is no
   * member, or none was within reach for `outAfterMs`.
   */
  join?: 'now' | 'auto' | 'visit';
  /**
   * With `join: 'auto'`: if the ring has fewer members than this, the tab takes its share of the data at once, without waiting for `probationMs`
   * ([MEM-37]). From 0 to 16; default 0. Data then moves for each short visit.
   */
  membersAtOnce?: number;
  /** The failure domain, at most 256 characters. Replicas of a key prefer different zones. Default: this browser profile. */
  zone?: string;
  /**
   * Asks the server's keeper to keep the room, at each connection until it does ([SYNC-8]). Only the keeper then makes a write synced. If
   * the keeper needs a token, pass that, or a function that gets one for each request. `openSync` says how it goes.
   *
   * 'auto' is like true if the server has a keeper, but asks only at the room's first write. Without a keeper, other devices make a write synced.
   * Default: 'auto' with a secret of `createSealedSecret()` that hides names, else false. With that default, other devices make a write
   * synced until the keeper has the room, and a keeper that takes no new room raises no alarm.
   */
  keep?: boolean | 'auto' | (string & {}) | (() => string | undefined | Promise<string | undefined>) | undefined;
  /** How values become bytes; default: values are bytes. `json<T>()` is a codec for JSON. */
  codec?: Codec<T>;
  /**
   * When a replica acknowledges this node's puts ([STO-9]). 'strict', the default: after it has committed the write to disk.
   * 'one-strict': one replica does so, the others commit without waiting for the disk. 'relaxed': none waits for the disk.
   */
  durability?: 'strict' | 'one-strict' | 'relaxed';
  /** Whether a put resolves ('accept', the default) or rejects if fewer than W nodes have stored it ([PUT-4]). */
  underQuorum?: 'accept' | 'reject';
  /**
   * STUN and TURN servers; default: those that the signaling server names. A hosted service's JSON reply `{ iceServers }` is taken as
   * it is. A function's answer is used for a minute. If it fails, the node uses its last answer and the signaling server's.
   */
  iceServers?: IceServer[] | (() => IceServer[] | Promise<IceServer[]>);
  /** 'relay' connects by TURN servers alone, so that tabs do not learn each other's addresses; default 'all'. */
  iceTransportPolicy?: 'all' | 'relay';
  /** Aborts the opening. Once the store is open, it closes the store. */
  signal?: AbortSignal;
  /** Called while the store opens, with what it waits for next. */
  onWaiting?: (waitsFor: WaitsFor) => void;
  /** Replaces the browser's network, disk, clock or randomness, for tests and other hosts. */
  ports?: Partial<Ports>;
}

/**
 * The next thing that an opening store needs. 'storage': the browser's locks and database. 'introducer': the signaling server's first answer.
 * 'ring': the membership history of the ring, and its commit.
 */
export type WaitsFor = 'storage' | 'introducer' | 'ring';

/** All versions of a key that no other version has replaced. */
export interface Versions<T> {
  /**
   * The values, one for each version. Several values were written without knowledge of each other: merge them. Concurrent writes that only
   * repeat the value of equal siblings give one value ([REPEAT-1]).
   */
  values: T[];
  /** The name of each value's version, as `inspect` has it. */
  dots: string[];
  /** Names the versions that this get has seen. Pass it to `put` to replace them. */
  context: Context;
  /**
   * Whether the key has a value. 'never': no node that answered remembers a write of the key, or a deletion ([DEL-2]).
   * With `quorum: 'under'`, nodes that are out of reach may have a value.
   */
  found: 'value' | 'deleted' | 'never';
  /** The nodes that answered, fastest first. */
  replicas: NodeId[];
  /** 'under' if fewer than R nodes answered, or if they lack something that this store has seen before ([GET-12]). */
  quorum: 'met' | 'under';
}

/** Where a write is stored. */
export interface Receipt {
  /** Names the versions that the writer has seen, with this one. Pass it to the next `put`, unless the key was read again meanwhile. */
  context: Context;
  /** The nodes that have committed the write ([PUT-3]). */
  acks: NodeId[];
  /** Copies for owners out of reach: `by` keeps the write for `for` until that node is back. */
  hinted: { for: NodeId; by: NodeId }[];
  /** 'met' if at least W nodes have committed the write. An `update` or `delete` says 'under' also if its read has missed its own `r`, or has given up on silent tabs ([REQ-5]). */
  quorum: 'met' | 'under';
  /** How many owners have committed it to disk. */
  durable: number;
  /** Set if a kept node has committed the write, so that it outlives all tabs ([KEEP-2]). */
  kept?: true;
}

/** Methods of a store for values as bytes. */
export type ByteStore = Pick<Store<Uint8Array>, 'get' | 'put' | 'delete' | 'watchPrefix'>;

/** The options of `keep`. */
export interface KeepOptions {
  /** The token from the application's backend, if the keeper asks for one. A room that is kept already needs none. */
  token?: string | undefined;
  /** Ends the wait. The keeper may have accepted the room by then. */
  signal?: AbortSignal | undefined;
}

/** The events of a store, for `addEventListener`. */
export interface StoreEvents {
  /** A key that this node stores has changed. */
  change: EventWith<{ key: string }>;
  /** Members, links, signaling or hints have changed. `view()` has the new state. */
  membership: EventWith<undefined>;
  /** A problem has begun. */
  alarm: EventWith<{ code: AlarmCode; message: string; since: number }>;
}

/**
 * An open node of a ring, as `openStore` returns it.
 *
 * Every method may reject with a ClosedError after `close` or `leave`, and with the signal's reason after an abort. An aborted put may
 * have been applied. A method refuses an option that it does not have with a TypeError. Methods also work apart from the store, as in `const { get } = store`.
 *
 * At most 1,000 requests with 16 MiB are under way; further ones wait in order. While 64 MiB wait, new requests reject with an
 * OverloadedError ([OVR-1]). A request counts 512 bytes, two bytes for each character of its key, and 256 bytes for each writer that its
 * context names.
 */
export interface Store<T> extends EventTarget, AsyncDisposable {
  /**
   * Reads a key from R of its owners, and merges their answers.
   *
   * Rejects with a KeyError, DecodeError or SiblingsTooLargeError.
   */
  get(key: string, options?: RequestOptions & { r?: number }): Promise<Versions<T>>;
  /**
   * Writes a key, and resolves when W nodes have committed it. With the `context` of a get, the value replaces what that get has
   * seen. Without it, the value becomes a further version.
   *
   * Rejects with a KeyError, ValueTooLargeError, ContextError, OverloadedError, StorageError or UnknownOutcomeError, and with a QuorumError
   * if `underQuorum` is 'reject'.
   */
  put(key: string, value: T, options?: RequestOptions & { context?: Context; w?: number }): Promise<Receipt>;
  /**
   * Puts many entries. Await the result, which rejects if an entry fails, or loop over it for the outcome of each. Nothing happens before
   * that. A refused entry does not stop the others. With a loop, the source may be longer than memory: entries are taken as outcomes are
   * read. Leaving the loop drops the entries that wait.
   *
   * If the signal aborts, the store closes or the source throws, entries already taken still get an outcome; then the loop throws the
   * reason. Throws a TypeError if `entries` cannot be iterated.
   */
  putMany(
    entries: Iterable<PutEntry<T>> | AsyncIterable<PutEntry<T>>,
    options?: RequestOptions & { w?: number },
  ): Batch<KeyOutcome<Receipt>>;
  /** Gets many keys, in the same way as a loop over `putMany` puts them. Only some long values are in memory at a time. */
  getMany(
    keys: Iterable<string> | AsyncIterable<string>,
    options?: RequestOptions & { r?: number },
  ): AsyncIterable<KeyOutcome<Versions<T>>>;
  /**
   * Lists the keys of all nodes within reach, each once, in the order of `sort()` ([KEY-3]). Keys that are written or deleted meanwhile
   * may be missing or included.
   *
   * Throws a TypeError or KeyError for a wrong prefix. The loop throws a ClosedError or the signal's reason.
   */
  keys(options?: KeysOptions): KeyListing;
  /** Reads a key like `get`, but returns the bytes of all its versions. Use it with `putCopy`, here or in another room ([COPY-1]). */
  getCopy(key: string, options?: RequestOptions & { r?: number }): Promise<Versions<Uint8Array>>;
  /**
   * Merges a copy of a key into this room. Newer versions stay, and versions that were replaced or deleted here do not come back.
   *
   * Rejects like `put`, and with a TypeError if `copy` is none.
   */
  putCopy(key: string, copy: KeyCopy, options?: RequestOptions & { w?: number }): Promise<Receipt>;
  /**
   * Deletes the versions that the `context` has seen. Without a context it reads the key first, from `r` owners. Versions written at the same time
   * elsewhere survive ([DEL-4], [DEL-1]), and so do this store's later writes.
   *
   * Rejects like `put`, and with an UnreachableError if that read finds nothing and is `under`, as when the tab is offline ([DEL-4]).
   */
  delete(key: string, options?: RequestOptions & { context?: Context; r?: number; w?: number }): Promise<Receipt>;
  /**
   * Reads a key, passes all its versions to `change`, and puts the result in their place. For a new key the list is empty. Updates of
   * one key, and its deletes without a context, run in call order. If other tabs add 20 MiB of siblings meanwhile, it reads again
   * and calls `change` again.
   *
   * Rejects like `get` and `put`.
   */
  update(
    key: string,
    change: (siblings: T[]) => T,
    options?: RequestOptions & { r?: number; w?: number },
  ): Promise<Receipt>;
  /**
   * Yields the present versions of a key, then each new state. A slow reader skips to the latest ([WATCH-1]). The loop ends with the
   * signal or the store. `quorum` is that of the moment. A key without a value is yielded again when `under` becomes `met` ([WATCH-6]).
   *
   * Throws like `get`. With 1,000 watchers open, the next one throws an OverloadedError.
   */
  watch(key: string, options?: RequestOptions): AsyncIterable<Versions<T>>;
  /**
   * Yields the present keys that begin with `prefix`, in batches, and then each change and deletion ([PREFIX-1]). A slow reader skips
   * to the latest state of each key. The loop ends with the signal or the store. A value that the codec refuses does not end it.
   *
   * Throws a TypeError or KeyError for a wrong prefix or `known`. The loop throws a ContextError for a context of another key, and an
   * OverloadedError above 64 prefix watches, or 250,000 keys or 128 MiB in all of them ([PREFIX-9]).
   */
  watchPrefix(prefix: string, options?: WatchPrefixOptions): AsyncIterable<PrefixChanges<T>>;
  /** Reads, writes and watches bytes, whatever the store's codec: for code with a format of its own, such as collections. */
  readonly bytes: ByteStore;
  /** This node's view of itself, the ring, its links and its problems. */
  view(): NodeView;
  /** The present state of this node, or of one that it is linked to directly, in short. Rejects with a TimeoutError after 2 s. */
  ask(node: NodeId): Promise<NodeDigest>;
  /** Which nodes keep a key, and why. */
  explain(key: string): Placement;
  /**
   * The versions of a key that each node of its preference list holds. Nothing is repaired. With `values`, the nodes also send the
   * values, which costs as much as a get from all of them.
   */
  inspect(key: string, options?: RequestOptions & { values?: boolean }): Promise<ReplicaState<T>[]>;
  /** Yields the keys that this node stores. 'hint': for an owner out of reach. 'extra': until their new owners have them. */
  held(): AsyncIterable<{ key: string; role: 'primary' | 'hint' | 'extra' }>;
  /**
   * Yields what this node does and hears from now on. Up to 1,000 events wait for a slow reader, then the oldest are dropped. The
   * loop ends with the signal or the store.
   */
  trace(options?: RequestOptions): AsyncIterable<TraceEvent>;
  /** Cuts, pauses and crashes of this node, for tests and demonstrations. */
  readonly faults: FaultInjection;
  /**
   * Asks the browser not to delete this page's data when space runs short, and resolves with its answer. Firefox asks the
   * user, so call it when a button is pressed, not at load. Chromium decides by how the page is used, Safari by whether it is installed. A
   * refusal raises the alarm `storage-evictable`. Resolves with false, without an alarm, if no browser can be asked, as over plain http.
   */
  persist(): Promise<boolean>;
  /** Removes a member that will not come back ([MEM-9]). Rejects with a MemberError if the node is no member. */
  remove(node: NodeId): Promise<void>;
  /**
   * Changes settings of the whole ring ([CFG-1]). Settings that `change` does not name stay as this node has them. Of several changes at
   * once, or on two sides of a network partition, the last one holds as a whole. Resolves when this node has stored the change.
   *
   * Rejects with a RangeError for values out of range and for unknown names.
   */
  configure(change: Partial<RingConfig>): Promise<void>;
  /**
   * Replaces the room's secret, and resolves with the new one ([SEC-3]). Linked tabs get it by themselves. Give it to everybody else.
   * If the room has a keeper, the call resolves only when the keeper's disk has the new secret ([KEEP-9]).
   *
   * A sealed room keeps its data key ([SEAL-4]).
   *
   * Rejects with a TypeError if the store has no secret or a keeper's, and with a StorageError, with nothing changed, if the disk refuses. If the
   * room's keeper is out of reach or cannot write, it changes nothing and rejects with a KeepError. If the keeper fails during the call,
   * the KeepError has the new `secret`, which the room uses from then on.
   */
  rotate(): Promise<string>;
  /**
   * Asks the signaling server to keep this room, so that its data outlives all tabs ([KEEP-4]). The server must run as
   * `tabring serve --keep`. Unless the room is sealed, it gets the room's secret, and can read the room from then on.
   *
   * Resolves when the keeper has on its disk every value and deletion that a node within reach had at the call. Any tab may call it
   * again, for example at each opening. Rejects with a KeepError, whose `reason` names the cause.
   */
  keep(options?: KeepOptions): Promise<void>;
  /**
   * Leaves the ring for good: hands all data over, closes the store and deletes its database. If data belongs to owners out of reach, and no
   * kept node takes it, it waits for them. The alarm `leave-waits` names them; `remove` or `close` ends the wait.
   *
   * If no other node is left to take the data, it rejects with an UnsyncedError, and the node stays ([XFER-6]). With `force`, the data is deleted.
   */
  leave(options?: { force?: boolean | undefined }): Promise<void>;
  /** Aborts when the store has ended: after `close` or `leave`, or because it had to stop, as its alarms say ([ID-4]). */
  readonly closed: AbortSignal;
  /**
   * Closes the store. The node stays in the ring, and the next `openStore` of this browser resumes it. It first waits for the writes that
   * were called before, as long as they are being saved. If none advances for 3 s, they reject with a ClosedError.
   */
  close(): Promise<void>;
  /** Listens to an event of `StoreEvents`. */
  addEventListener<K extends keyof StoreEvents>(
    type: K,
    listener: (event: StoreEvents[K]) => void,
    options?: ListenerOptions,
  ): void;
  addEventListener(type: string, listener: Listener, options?: ListenerOptions): void;
}
