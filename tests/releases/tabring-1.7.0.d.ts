// biome-ignore-all lint: it is built.
// biome-ignore-all format: it is built.
// biome-ignore-all assist: it is built.
/*! The types of Tabring 1.7.0: a namespace for each entry of the package. */
import { StandardSchemaV1 } from "@standard-schema/spec";
import { Page, JSHandle, BrowserContextOptions, Browser, BrowserContext, TestInfo, test as test$1 } from "@playwright/test";
import { ReactiveController, ReactiveControllerHost } from "lit";
import { EventEmitter } from "node:events";
import { IncomingMessage } from "node:http";
import { Server } from "node:net";
import { Awareness } from "y-protocols/awareness";
import { Doc } from "yjs";
type NodeId = string;
type Actor = string;
type Dot = readonly [
    actor: Actor,
    seq: number
];
type Partition = number;
type AlarmCode = "siblings" | "clock-size" | "contradiction" | "history-long" | "hints-old" | "reaping-waits" | "leave-waits" | "isolated" | "late-return" | "storage-full" | "storage-nearfull" | "storage-evictable" | "storage-cleared" | "storage-failed" | "storage-lost" | "records-lost" | "history-mended" | "other-version" | "history-unsound" | "message-unsent" | "signaling" | "keeper" | "no-links" | "no-web-locks" | "link-replaced" | "slow" | "paused" | "taken" | "erased" | "crashed";
interface FaultInjection {
    cut(nodes: NodeId[], options?: {
        direction?: "both" | "send" | "receive";
    }): void;
    heal(nodes?: NodeId[]): void;
    pause(ms: number): void;
    crash(): Promise<void>;
}
interface IceServer {
    urls: string | string[];
    username?: string;
    credential?: string;
}
interface EventWith<Detail> extends Event {
    readonly detail: Detail;
    initCustomEvent(type: string, bubbles?: boolean, cancelable?: boolean, detail?: Detail): void;
}
type Listener = Parameters<EventTarget["addEventListener"]>[1];
type ListenerOptions = Parameters<EventTarget["addEventListener"]>[2];
type SyncedBy = "devices" | "keeper" | NodeId;
interface SyncNote {
    readonly by: SyncedBy;
    readonly runs?: readonly string[];
    readonly upTo: number;
    readonly except: readonly number[];
    readonly at?: number;
}
declare const limits: {
    readonly keyBytes: 1024;
    readonly valueBytes: 1048576;
    readonly sealBytes: 40;
    readonly siblingsAlarm: 25;
    readonly siblingsMax: 100;
    readonly siblingsBytes: 4194304;
    readonly concurrentMax: 2000;
    readonly concurrentBytes: 20971520;
    readonly writersMax: 50;
    readonly writersAlarm: 500;
    readonly reapedMax: 64000;
    readonly writersTold: 8;
    readonly countedKeys: 1000000;
    readonly watches: 1000;
    readonly prefixWatches: 64;
    readonly sharedPrefixes: 256;
    readonly servedPrefixes: 1024;
    readonly innerWatches: 500;
    readonly heldPrefixes: 256;
    readonly askedPrefixes: 512;
    readonly prefixKeys: 250000;
    readonly prefixBytes: 134217728;
    readonly prefixPageKeys: 500;
    readonly prefixPageBytes: 262144;
    readonly sliceKeys: 128;
    readonly answerBytes: 65536;
    readonly partBytes: 2097152;
    readonly listBytes: 8388608;
    readonly listKeys: 1000;
    readonly pageKeys: 256;
    readonly pageBytes: 131072;
    readonly firstKeys: 1000;
    readonly firstKeysBytes: 262144;
    readonly leastPageKeys: 2;
    readonly pullPartitions: 8;
    readonly windowBytes: 4194304;
    readonly readBytes: 67108864;
    readonly messageBytes: 33554432;
    readonly controlBytes: 4194304;
    readonly frameBytes: 16384;
    readonly historyLength: 32;
    readonly historyEvents: 10000;
    readonly historyReserve: 100;
    readonly lamportMax: 281474976710656;
    readonly weightMin: 0.1;
    readonly weightMax: 100;
    readonly zoneLength: 256;
    readonly roomLength: 128;
    readonly timeMax: 315576000000;
    readonly partitionsMax: 4096;
    readonly copiesMax: 16;
    readonly crowdAbove: 12;
    readonly gateways: 2;
    readonly visitorsEach: 16;
    readonly membersMax: 16;
    readonly presenceBytes: 4096;
    readonly presenceNodes: 2000;
    readonly cacheBytes: 33554432;
    readonly keeperCacheBytes: 4194304;
    readonly hintBytes: 67108864;
};
type Limits = Readonly<Record<keyof typeof limits, number>>;
interface NodeOptions {
    readonly self: NodeId;
    readonly join: "now" | "auto" | "visit";
    readonly membersAtOnce?: number;
    readonly invited?: boolean;
    readonly asksForFirstKeys?: boolean;
    readonly seed: number;
    readonly weight: number;
    readonly zone: string;
    readonly syncedBy?: "devices" | "keeper";
    readonly replication: {
        readonly n: number;
        readonly r: number;
        readonly w: number;
    };
    readonly partitions: number;
    readonly durability: "strict" | "one-strict" | "relaxed";
    readonly underQuorum: "accept" | "reject";
    readonly times: Times;
    readonly limits: Limits;
}
declare const ringTimes: {
    readonly suspectAfter: {
        readonly least: 1000;
        readonly most: 60000;
    };
    readonly hedgeAfter: {
        readonly least: 10;
        readonly most: 60000;
    };
    readonly requestTimeout: {
        readonly least: 500;
        readonly most: 60000;
    };
    readonly tombstone: {
        readonly least: 1000;
        readonly most: 315576000000;
    };
    readonly reapMemory: {
        readonly least: 1000;
        readonly most: 315576000000;
    };
    readonly removeAfter: {
        readonly least: 1000;
        readonly most: 315576000000;
        readonly orNever: true;
    };
    readonly outAfter: {
        readonly least: 1000;
        readonly most: 315576000000;
        readonly orNever: true;
    };
    readonly probation: {
        readonly least: 0;
        readonly most: 315576000000;
    };
    readonly heirAfter: {
        readonly least: 1000;
        readonly most: 315576000000;
        readonly orNever: true;
    };
};
type RingTimes = Pick<Times, keyof typeof ringTimes>;
interface Times {
    readonly gossip: number;
    readonly ping: number;
    readonly suspectAfter: number;
    readonly probeTimeout: number;
    readonly hiddenFactor: number;
    readonly stalledAfter: number;
    readonly hedgeAfter: number;
    readonly requestTimeout: number;
    readonly straggler: number;
    readonly hintScan: number;
    readonly hintAge: number;
    readonly syncInterval: number;
    readonly syncAgain: number;
    readonly watchLease: number;
    readonly tombstone: number;
    readonly reapMemory: number;
    readonly day: number;
    readonly alive: number;
    readonly outAfter: number;
    readonly removeAfter: number;
    readonly heirAfter: number;
    readonly probation: number;
    readonly scrub: number;
    readonly slice: number;
}
type Stamp = readonly [
    lamport: number,
    by: NodeId
];
type RingEvent = {
    readonly stamp: Stamp;
    readonly kind: "found";
    readonly partitions: number;
    readonly n: number;
    readonly r: number;
    readonly w: number;
} | {
    readonly stamp: Stamp;
    readonly kind: "join";
    readonly node: NodeId;
    readonly weight: number;
    readonly zone: string;
    readonly onProbation?: true;
} | {
    readonly stamp: Stamp;
    readonly kind: "leave";
    readonly node: NodeId;
} | {
    readonly stamp: Stamp;
    readonly kind: "remove";
    readonly node: NodeId;
} | {
    readonly stamp: Stamp;
    readonly kind: "out";
    readonly node: NodeId;
} | {
    readonly stamp: Stamp;
    readonly kind: "weight";
    readonly node: NodeId;
    readonly weight: number;
} | {
    readonly stamp: Stamp;
    readonly kind: "zone";
    readonly node: NodeId;
    readonly zone: string;
} | ConfigEvent | Checkpoint;
interface ConfigEvent {
    readonly stamp: Stamp;
    readonly kind: "config";
    readonly n: number;
    readonly r: number;
    readonly w: number;
    readonly times: RingTimes;
}
interface Checkpoint {
    readonly stamp: Stamp;
    readonly kind: "checkpoint";
    readonly digest: string;
    readonly folded: number;
    readonly since?: number;
    readonly partitions: number;
    readonly n: number;
    readonly r: number;
    readonly w: number;
    readonly config?: ConfigEvent;
    readonly members: readonly {
        readonly node: NodeId;
        readonly weight: number;
        readonly zone: string;
        readonly onProbation?: true;
    }[];
    readonly out?: readonly NodeId[];
    readonly owners: readonly number[];
    readonly departures?: Departures;
    readonly regulars?: readonly NodeId[];
}
interface Departures {
    readonly after: number;
    readonly nodes: readonly (readonly [
        node: NodeId,
        lamport: number
    ])[];
}
type MembershipHistory = readonly RingEvent[];
type Sighting = readonly [
    actor: Actor,
    at: number,
    spans: readonly number[]
];
type Seen = readonly Sighting[];
interface Dotted {
    readonly dot: Dot;
    readonly size?: number;
    readonly time?: number;
}
interface VersionMetadata extends Dotted {
    readonly size: number;
    readonly time: number;
}
interface KeyState<T extends Dotted = VersionMetadata> {
    readonly seen: Seen;
    readonly live: readonly T[];
}
interface Entry extends KeyState {
    readonly hintFor: readonly NodeId[];
    readonly heldOnly?: true;
    readonly serial?: number;
}
type Write = {
    readonly kind: "key";
    readonly key: string;
    readonly entry: Entry | undefined;
    readonly values: readonly (readonly [
        Dot,
        Uint8Array
    ])[];
    readonly drop: readonly Dot[];
} | {
    readonly kind: "epoch";
    readonly epoch: number;
} | {
    readonly kind: "alive";
    readonly alive: Alive;
} | {
    readonly kind: "history";
    readonly history: MembershipHistory;
};
interface ReapedShard {
    readonly shard: number;
    readonly records: Seen;
}
interface WriteBatch {
    readonly id: number;
    readonly writes: readonly Write[];
    readonly reaped?: readonly ReapedShard[];
    readonly strict: boolean;
}
interface Read {
    readonly id: number;
    readonly key: string;
    readonly dots: readonly Dot[];
    readonly withEntry: boolean;
}
interface Found {
    readonly entry: Entry | undefined;
    readonly values: readonly (Uint8Array | undefined)[];
}
interface Alive {
    readonly uptime: number;
    readonly at: number;
    readonly missed?: number;
    readonly born?: number;
    readonly partial?: readonly Partition[];
    readonly ring?: string;
    readonly holds?: readonly string[];
    readonly watched?: readonly string[];
    readonly roll?: {
        readonly at: number;
        readonly nodes: readonly Absence[];
    };
    readonly synced?: SyncNote;
    readonly heardAt?: number;
    readonly secondHand?: readonly string[];
    readonly runs?: readonly string[];
}
interface Absence {
    readonly node: NodeId;
    readonly metAt?: number;
    readonly missed: number;
    readonly ms: number;
}
interface OpenedEntry extends Entry {
    readonly preloaded?: ReadonlyMap<string, Uint8Array>;
}
type StoredEntries = readonly (readonly [
    key: string,
    entry: OpenedEntry
])[];
interface Opened {
    readonly storeId: string;
    readonly epoch: number;
    readonly history: MembershipHistory;
    readonly alive?: Alive;
    readonly reaped?: readonly ReapedShard[];
    readonly entries: StoredEntries;
}
type Lane = "control" | "bulk";
type ServerTrouble = "login" | "down" | "refused";
interface Ports {
    transport: TransportPort;
    storage: StoragePort;
    clock: ClockPort;
    random: () => number;
}
type LinkState = "open" | "connecting" | "closed" | "cut";
interface KnownLink {
    readonly peer: NodeId;
    readonly state: LinkState;
    readonly cut?: "both" | "send" | "receive" | undefined;
    readonly isKeeper?: boolean;
}
interface TransportPort {
    start(self: NodeId, handlers: TransportHandlers): void;
    introduced(): Promise<readonly NodeId[]>;
    dial(peers: readonly NodeId[], about?: {
        readonly isMember: boolean;
        readonly hangUp: readonly NodeId[];
        readonly isSparse?: boolean;
        readonly routes?: readonly (readonly [
            to: NodeId,
            by: NodeId
        ])[];
        readonly relayed?: readonly NodeId[];
    }): void;
    send(peer: NodeId, message: Uint8Array, lane: Lane): void;
    sendPayload?(peer: NodeId, payload: Uint8Array): void;
    links(): readonly KnownLink[];
    signaling(): "open" | "connecting" | "closed" | "off";
    unlinked?(): readonly NodeId[];
    isCrowd?(): boolean;
    troubles?(): {
        readonly signaling: string | undefined;
        readonly "no-links": string | undefined;
        readonly "link-replaced"?: string | undefined;
    };
    server?(): {
        readonly trouble?: ServerTrouble | undefined;
        readonly movedTo?: string | undefined;
        readonly isConnecting?: boolean;
    };
    cut(peers: readonly NodeId[], direction: "both" | "send" | "receive"): void;
    heal(peers?: readonly NodeId[], options?: {
        readonly onlyHere?: boolean;
    }): void;
    rejected(): Readonly<Record<string, number>>;
    rotate?(secret: string): Promise<void>;
    revoke?(secret: string, hasKeeper?: boolean): Promise<string>;
    revocation?(): Revocation | undefined;
    successor?(): Promise<string>;
    secret?(): string;
    keeper?(): KeeperLink | undefined;
    stop(isDeath?: boolean): void;
}
interface Revocation {
    readonly secret: string;
    readonly isConfirmed: boolean;
}
type KeeperState$1 = "unknown" | "none" | "offered" | "kept";
interface KeeperAnswer {
    readonly refusal?: string | undefined;
    readonly overflows?: number | undefined;
    readonly space?: {
        readonly usedBytes: number;
        readonly limitBytes: number;
    } | undefined;
}
interface KeeperLink {
    readonly state: KeeperState$1;
    ask(token: string | undefined): Promise<KeeperAnswer | undefined>;
    nodeWithDays?(): NodeId | undefined;
}
interface TransportHandlers {
    up(peer: NodeId): void;
    down(peer: NodeId, saidGoodbye?: boolean): void;
    asleep?(peer: NodeId, isAsleep: boolean): void;
    message(peer: NodeId, bytes: Uint8Array): boolean;
    payload?(peer: NodeId, bytes: Uint8Array): boolean;
    greeting?(): Uint8Array | undefined;
    changed(): void;
    ending?(): void;
}
declare class StorageFailure extends Error {
    readonly kind: "full" | "lost" | "failed";
    constructor(kind: "full" | "lost" | "failed", cause: unknown);
    static of(error: unknown): StorageFailure;
}
interface CleanMark {
    readonly epoch: number;
    readonly actor: string;
    readonly seq: number;
    readonly keys: string;
}
interface Stored extends Opened {
    readonly mark?: CleanMark;
    readonly rest?: AsyncIterable<StoredEntries>;
}
interface StoragePort {
    open(onLost: () => void): Promise<Stored>;
    write(batch: WriteBatch): Promise<void>;
    read(read: Read): Promise<Found>;
    readPrefix?(prefix: string): AsyncIterable<StoredEntries>;
    mark?(mark: CleanMark): void;
    close(): Promise<void>;
    destroy(): Promise<void>;
}
interface ClockPort {
    now(): number;
    wakeAt(time: number, call: () => void): void;
    stop(): void;
}
interface NodeDigest {
    node: NodeId;
    at: number;
    actor: string;
    members: {
        id: NodeId;
        status: "up" | "suspect" | "unreachable" | "hidden" | "out";
        to: LinkState;
        from: LinkState;
    }[];
    hints: {
        for: NodeId;
        held: number;
    }[];
    keys: number;
    p99: {
        get: number;
        put: number;
    };
    commits: {
        key?: string;
        dots: string[];
        msAgo: number;
    }[];
}
interface Latency {
    count: number;
    p50: number;
    p95: number;
    p99: number;
    p999: number;
}
interface RingConfig {
    n: number;
    r: number;
    w: number;
    suspectAfterMs: number;
    hedgeAfterMs: number;
    requestTimeoutMs: number;
    tombstoneMs: number;
    reapMemoryMs: number;
    outAfterMs: number;
    removeAfterMs: number;
    heirAfterMs: number;
    probationMs: number;
}
interface NodeView {
    self: {
        id: NodeId;
        actor: string;
        epoch: number;
        zone: string;
        weight: number;
        visits: boolean;
    };
    waiting?: true;
    visitors: NodeId[];
    crowd?: {
        members: {
            id: NodeId;
            visitors: number;
        }[];
        gateways: NodeId[];
    };
    members: {
        id: NodeId;
        status: "up" | "suspect" | "unreachable" | "hidden" | "out" | "left";
        closed: boolean;
        zone: string;
        weight: number;
        heardMsAgo: number | undefined;
        rttMs: number | undefined;
    }[];
    ring: {
        partitions: number;
        hash: string;
        history: number;
        owners: NodeId[];
        primaries: NodeId[][];
        n: number;
        r: number;
        w: number;
        config: RingConfig & {
            version: number;
        };
    };
    links: {
        peer: NodeId;
        state: "open" | "connecting" | "closed" | "cut";
    }[];
    relayed?: {
        peer: NodeId;
        via: NodeId;
    }[];
    signaling: "open" | "connecting" | "closed" | "off";
    hints: {
        held: number;
        bytes: number;
    };
    repair: {
        rounds: number;
        sent: number;
    };
    keys: number;
    metrics: {
        get: Latency;
        put: Latency;
    };
    requests: {
        underWay: number;
        waiting: number;
        waitingBytes: number;
        updates: number;
    };
    heirOf: {
        node: NodeId;
        inMs: number;
    }[];
    storage: {
        usageBytes: number;
        quotaBytes: number;
        persisted: boolean;
        estimatedMsAgo: number;
    } | undefined;
    rejected: Readonly<Record<string, number>>;
    alarms: {
        code: AlarmCode;
        message: string;
        since: number;
    }[];
}
interface Placement {
    position: string;
    partition: number;
    walk: {
        node: NodeId;
        role: "primary" | "fallback" | "skipped";
        reason?: string;
    }[];
}
declare abstract class TabringError extends Error {
    abstract readonly name: string;
    abstract readonly code: string;
}
declare abstract class HalfReadError extends TabringError {
    readonly context: string;
    readonly values: readonly unknown[];
    constructor(message: string, context: string, values: readonly unknown[], options?: ErrorOptions);
}
declare class ValueTooLargeError extends TabringError {
    readonly name = "ValueTooLargeError";
    readonly code = "value-too-large";
}
declare class KeyError extends TabringError {
    readonly name = "KeyError";
    readonly code = "key";
}
declare class ContextError extends TabringError {
    readonly name = "ContextError";
    readonly code = "context";
}
declare class MemberError extends TabringError {
    readonly name = "MemberError";
    readonly code = "member";
}
declare class DecodeError extends HalfReadError {
    readonly name = "DecodeError";
    readonly code = "decode";
}
declare class SiblingsTooLargeError extends HalfReadError {
    readonly name = "SiblingsTooLargeError";
    readonly code = "siblings-too-large";
}
declare class QuorumError extends TabringError {
    readonly name = "QuorumError";
    readonly code = "quorum";
    readonly mayHaveApplied = true;
    readonly acks: readonly string[];
    readonly needed: number;
    constructor(message: string, acks: readonly string[], needed: number);
}
declare class UnknownOutcomeError extends TabringError {
    readonly name = "UnknownOutcomeError";
    readonly code = "unknown-outcome";
    readonly mayHaveApplied = true;
}
declare class UnreachableError extends TabringError {
    readonly name = "UnreachableError";
    readonly code = "unreachable";
}
declare class OverloadedError extends TabringError {
    readonly name = "OverloadedError";
    readonly code = "overloaded";
}
declare class StorageError extends TabringError {
    readonly name = "StorageError";
    readonly code = "storage";
    readonly reason?: "full" | "forbidden" | "newer";
    constructor(message?: string, { reason, ...options }?: ErrorOptions & {
        reason?: StorageError["reason"];
    });
}
declare class ClosedError extends TabringError {
    readonly name = "ClosedError";
    readonly code = "closed";
    readonly mayHaveApplied?: true;
    constructor(message: string, { mayHaveApplied, ...options }?: ErrorOptions & {
        mayHaveApplied?: true;
    });
}
declare class SignalingError extends TabringError {
    readonly name = "SignalingError";
    readonly code = "signaling";
    readonly reason: "refused" | "full" | "silent" | "taken";
    readonly server?: ServerTrouble;
    constructor(reason: "refused" | "full" | "silent" | "taken", message: string, server?: ServerTrouble);
}
declare class KeepError extends TabringError {
    readonly name = "KeepError";
    readonly code = "keep";
    readonly reason: "no-keeper" | "token" | "full" | "rate" | "too-large" | "failed" | "unreachable";
    constructor(reason: KeepError["reason"], message: string);
}
declare class UnsyncedError extends TabringError {
    readonly name = "UnsyncedError";
    readonly code = "unsynced";
    readonly unsynced: number;
    constructor(unsynced: number, message?: string);
}
declare class UnsupportedError extends TypeError {
    readonly name = "UnsupportedError";
    readonly code = "unsupported";
    readonly missing: string;
    constructor(missing: string, message: string);
}
type Context = string;
interface RequestOptions {
    signal?: AbortSignal;
}
type PutEntry<T> = readonly [
    key: string,
    value: T,
    context?: Context
];
type KeyOutcome<R> = {
    index: number;
    key: unknown;
} & PromiseSettledResult<R>;
interface KeysOptions extends RequestOptions {
    prefix?: string;
    deleted?: boolean;
}
interface KeyListing extends AsyncIterable<string> {
    readonly total: number;
    readonly unreached: NodeId[];
    readonly coverage: number;
}
interface KeyCopy {
    values: Uint8Array[];
    context: Context;
}
interface WatchPrefixOptions extends RequestOptions {
    known?: Iterable<readonly [
        key: string,
        context: Context
    ]>;
    hold?: boolean;
    within?: string;
}
interface KeyChange<T> {
    values: T[];
    dots: string[];
    context: Context;
    error?: DecodeError;
}
interface PrefixChanges<T> {
    changes: Map<string, KeyChange<T>>;
    status: "loading" | "live" | "offline";
}
interface ReplicaState<T = unknown> {
    node: NodeId;
    role: "primary" | "fallback";
    hintFor: NodeId[];
    reachable: boolean;
    versions: {
        dot: string;
        context: string;
        seen: Record<string, number>;
        apart: string[];
        deleted: boolean;
        bytes: number;
        value?: T;
    }[];
}
type SignalingFunction = () => string | URL | Promise<string | URL>;
interface TraceEvent {
    seq: number;
    at: number;
    kind: "asked" | "answered" | "sent" | "received" | "committed" | "mark";
    name: string;
    from: NodeId;
    to: NodeId;
    via?: NodeId;
    request: number | undefined;
    key: string | undefined;
    dots: string[];
    hintFor: NodeId[];
    reason: "put" | "repair" | "hint" | "sync" | undefined;
    tree: TreePart | undefined;
    receipt: {
        acks: NodeId[];
        hinted: {
            for: NodeId;
            by: NodeId;
        }[];
    } | undefined;
}
interface TreePart {
    level: "partitions" | "branches" | "leaves";
    partition: number | undefined;
    numbers: number[];
}
interface Codec<T> {
    encode(value: T): Uint8Array;
    decode(bytes: Uint8Array): T;
}
interface StoreOptions<T> {
    room: string;
    app?: string;
    signaling?: string | URL | false | SignalingFunction;
    secret?: string;
    onSecret?: (secret: string) => void;
    invited?: boolean;
    readOnly?: boolean;
    replication?: {
        n?: number;
        r?: number;
        w?: number;
    };
    weight?: number;
    join?: "now" | "auto" | "visit";
    membersAtOnce?: number;
    zone?: string;
    keep?: boolean | "auto" | (string & {}) | (() => string | undefined | Promise<string | undefined>) | undefined;
    codec?: Codec<T>;
    durability?: "strict" | "one-strict" | "relaxed";
    underQuorum?: "accept" | "reject";
    iceServers?: IceServer[] | (() => IceServer[] | Promise<IceServer[]>);
    iceTransportPolicy?: "all" | "relay";
    signal?: AbortSignal;
    onWaiting?: (waitsFor: WaitsFor) => void;
    ports?: Partial<Ports>;
}
type WaitsFor = "storage" | "introducer" | "ring";
interface Versions<T> {
    values: T[];
    dots: string[];
    context: Context;
    found: "value" | "deleted" | "never";
    replicas: NodeId[];
    quorum: "met" | "under";
}
interface Receipt {
    context: Context;
    acks: NodeId[];
    hinted: {
        for: NodeId;
        by: NodeId;
    }[];
    quorum: "met" | "under";
    durable: number;
    kept?: true;
}
type ByteStore = Pick<Store<Uint8Array>, "get" | "put" | "delete" | "watchPrefix">;
interface KeepOptions {
    token?: string | undefined;
    signal?: AbortSignal | undefined;
}
interface StoreEvents {
    change: EventWith<{
        key: string;
    }>;
    membership: EventWith<undefined>;
    alarm: EventWith<{
        code: AlarmCode;
        message: string;
        since: number;
    }>;
}
interface Store<T> extends EventTarget, AsyncDisposable {
    get(key: string, options?: RequestOptions & {
        r?: number;
    }): Promise<Versions<T>>;
    put(key: string, value: T, options?: RequestOptions & {
        context?: Context;
        w?: number;
    }): Promise<Receipt>;
    putMany(entries: Iterable<PutEntry<T>> | AsyncIterable<PutEntry<T>>, options?: RequestOptions & {
        w?: number;
    }): AsyncIterable<KeyOutcome<Receipt>>;
    getMany(keys: Iterable<string> | AsyncIterable<string>, options?: RequestOptions & {
        r?: number;
    }): AsyncIterable<KeyOutcome<Versions<T>>>;
    keys(options?: KeysOptions): KeyListing;
    getCopy(key: string, options?: RequestOptions & {
        r?: number;
    }): Promise<Versions<Uint8Array>>;
    putCopy(key: string, copy: KeyCopy, options?: RequestOptions & {
        w?: number;
    }): Promise<Receipt>;
    delete(key: string, options?: RequestOptions & {
        context?: Context;
        w?: number;
    }): Promise<Receipt>;
    update(key: string, change: (siblings: T[]) => T, options?: RequestOptions & {
        w?: number;
    }): Promise<Receipt>;
    watch(key: string, options?: RequestOptions): AsyncIterable<Versions<T>>;
    watchPrefix(prefix: string, options?: WatchPrefixOptions): AsyncIterable<PrefixChanges<T>>;
    readonly bytes: ByteStore;
    view(): NodeView;
    ask(node: NodeId): Promise<NodeDigest>;
    explain(key: string): Placement;
    inspect(key: string, options?: RequestOptions & {
        values?: boolean;
    }): Promise<ReplicaState<T>[]>;
    held(): AsyncIterable<{
        key: string;
        role: "primary" | "hint" | "extra";
    }>;
    trace(options?: RequestOptions): AsyncIterable<TraceEvent>;
    readonly faults: FaultInjection;
    persist(): Promise<boolean>;
    remove(node: NodeId): Promise<void>;
    configure(change: Partial<RingConfig>): Promise<void>;
    rotate(): Promise<string>;
    keep(options?: KeepOptions): Promise<void>;
    leave(): Promise<void>;
    readonly closed: AbortSignal;
    close(): Promise<void>;
    addEventListener<K extends keyof StoreEvents>(type: K, listener: (event: StoreEvents[K]) => void, options?: ListenerOptions): void;
    addEventListener(type: string, listener: Listener, options?: ListenerOptions): void;
}
declare function json<T>(): Codec<T>;
interface StoredRoom {
    readonly id: string;
    readonly room?: string;
    readonly app?: string;
    readonly hasSecret: boolean;
}
interface RestoreOptions {
    dryRun?: boolean | undefined;
    keepChanges?: boolean | undefined;
    only?: readonly RestoreEntry[] | undefined;
    listAdded?: boolean | undefined;
    remove?: readonly AddedEntry[] | undefined;
    onProgress?: ((keys: number) => void) | undefined;
    signal?: AbortSignal | undefined;
}
interface RestoreCounts {
    missing: number;
    changed: number;
    present: number;
}
interface RestoreEntry {
    kind: "item" | "file" | "document";
    key: string;
    name: string;
    excerpt?: string;
    state: "missing" | "changed";
    files: string[];
    documents?: string[];
    title?: string;
    isUnused?: boolean;
}
interface AddedEntry extends Omit<RestoreEntry, "state"> {
    checksum: string;
}
interface RestoreProblem {
    kind: "item" | "file" | "document" | "line";
    name: string;
    reason: "damaged" | "needs-yjs" | "failed";
    message: string;
}
interface RestoreReport {
    items: RestoreCounts;
    files: RestoreCounts;
    documents: RestoreCounts;
    entries: RestoreEntry[];
    added?: AddedEntry[];
    removed?: AddedEntry[];
    problems: RestoreProblem[];
    room: {
        name: string | undefined;
        isOther: boolean | undefined;
    };
    isIncomplete: boolean;
    keys: number;
    wasCurrent: boolean;
}
interface EarlierDay {
    readonly id: string;
    readonly at: number;
    readonly bytes: number;
}
interface FetchDayOptions {
    onProgress?: ((done: number) => void) | undefined;
    signal?: AbortSignal | undefined;
}
interface FetchedDay {
    readonly day: EarlierDay;
}
type LineEffect = "added" | "replaced" | "sibling" | "deleted" | "same" | "newer";
type FileSource = string | Blob | ReadableStream<Uint8Array> | Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>;
interface ImportOptions extends RequestOptions {
    w?: number;
    prefix?: string;
    restore?: boolean;
    dryRun?: boolean;
    onIncomplete?: (() => void) | undefined;
}
type LineOutcome<R = Receipt> = {
    line: number;
    key: string | undefined;
} & ((PromiseFulfilledResult<R> & {
    effect: LineEffect;
}) | PromiseRejectedResult);
type Target<T> = Pick<Store<T>, "putCopy"> & Partial<Pick<Store<T>, "getCopy">>;
declare function importRoom<T>(store: Target<T>, file: FileSource, options?: ImportOptions & {
    dryRun?: false;
}): AsyncGenerator<LineOutcome, undefined>;
declare function importRoom<T>(store: Target<T>, file: FileSource, options: ImportOptions): AsyncGenerator<LineOutcome<Receipt | undefined>, undefined>;
declare function restoreRoom(store: Store<unknown>, backup: FileSource | FetchedDay, options?: RestoreOptions): Promise<RestoreReport>;
declare function listDays(store: Pick<Store<unknown>, "closed">, { signal }?: RequestOptions): Promise<EarlierDay[]>;
declare function fetchDay(store: Pick<Store<unknown>, "closed">, day: EarlierDay, { onProgress, signal }?: FetchDayOptions): Promise<FetchedDay>;
interface RoomExport extends AsyncIterable<string> {
    readonly keys: number;
    readonly total: number;
    readonly failed: number;
    readonly unreached: NodeId[];
    readonly coverage: number;
}
interface Source<T> extends Pick<Store<T>, "getCopy"> {
    keys(options?: KeysOptions): Omit<KeyListing, "coverage"> & {
        readonly coverage?: number;
    };
}
declare function exportRoom<T>(store: Source<T>, options?: Omit<KeysOptions, "deleted">): RoomExport;
declare class OtherFileError extends SyntaxError {
    readonly name = "OtherFileError";
    readonly code = "other-file";
}
declare class MissingItemError extends Error {
    readonly name = "MissingItemError";
    readonly code = "missing-item";
    readonly id: string;
    constructor(id: string);
}
declare class OutdatedError extends Error {
    readonly name = "OutdatedError";
    readonly code = "outdated";
    constructor(version: number, minVersion: number);
}
interface ItemIssue {
    readonly message: string;
    readonly path: readonly PropertyKey[];
}
declare class InvalidItemError extends Error {
    readonly name = "InvalidItemError";
    readonly code = "invalid-item";
    readonly id: string;
    readonly issues: readonly ItemIssue[];
    readonly fields: Readonly<Record<string, unknown>> | undefined;
    constructor(id: string, issues: readonly ItemIssue[], fields?: Readonly<Record<string, unknown>>);
}
interface CollectionOptions<T, Input = unknown> {
    schema?: StandardSchemaV1<Input, T> | undefined;
    onError?: ((error: unknown, id: string | undefined) => void) | undefined;
    migrate?: {
        migrate(item: Record<string, unknown>): object;
    }["migrate"] | undefined;
    version?: number | undefined;
    minVersion?: number | undefined;
}
interface CollectionSnapshot<T> {
    readonly items: ReadonlyMap<string, T>;
    readonly status: "loading" | "live" | "offline";
    readonly pending: number;
}
interface FullCollectionSnapshot<T> extends CollectionSnapshot<T> {
    readonly unsynced: ReadonlySet<string>;
    readonly leftOut: number;
    readonly outdated: boolean;
    readonly canUndo: boolean;
    readonly canRedo: boolean;
}
type ElementOf<Field> = unknown extends Field ? unknown : Field extends readonly (infer Element)[] ? Element : never;
type ArrayField<T> = {
    [K in keyof T]-?: [
        ElementOf<T[K]>
    ] extends [
        never
    ] ? never : K;
}[keyof T] & string;
type NumberField<T> = {
    [K in keyof T]-?: number extends T[K] ? K : never;
}[keyof T] & string;
interface Collection<T, Input = T> extends AsyncDisposable {
    snapshot(): CollectionSnapshot<T>;
    subscribe(listener: (snapshot: CollectionSnapshot<T>) => void): () => void;
    get(id: string): T | undefined;
    newId(): string;
    set(id: string, item: Input): Promise<Receipt>;
    patch(id: string, fields: Partial<Input>): Promise<Receipt>;
    unset(id: string, field: keyof Input & string): Promise<Receipt>;
    increment(id: string, field: NumberField<Input>, by?: number): Promise<Receipt>;
    delete(id: string): Promise<Receipt>;
    conflicts(id: string): {
        readonly [K in keyof Input]?: readonly Input[K][];
    };
    invalid(): ReadonlyMap<string, InvalidItemError>;
    close(): Promise<void>;
}
interface FullCollection<T, Input = T> extends Collection<T, Input> {
    snapshot(): FullCollectionSnapshot<T>;
    subscribe(listener: (snapshot: FullCollectionSnapshot<T>) => void): () => void;
    seed(id: string, item: Input): Promise<Receipt | undefined>;
    add<Field extends ArrayField<Input>>(id: string, field: Field, value: ElementOf<Input[Field]>): Promise<Receipt>;
    remove<Field extends ArrayField<Input>>(id: string, field: Field, value: ElementOf<Input[Field]>): Promise<Receipt>;
    undo(): Promise<boolean>;
    redo(): Promise<boolean>;
}
type CollectionStore = Pick<Store<unknown>, "bytes" | "closed">;
declare function openCollection<Schema extends StandardSchemaV1>(store: CollectionStore, prefix: string, options: CollectionOptions<unknown> & {
    schema: Schema;
}): Promise<FullCollection<StandardSchemaV1.InferOutput<Schema>, StandardSchemaV1.InferInput<Schema>>>;
declare function openCollection<T = Record<string, unknown>, Input = T>(store: CollectionStore, prefix: string, options?: CollectionOptions<T>): Promise<FullCollection<T, Input>>;
interface PresenceOptions<T> {
    readonly name?: string | undefined;
    readonly accepts?: ((state: T) => boolean) | undefined;
}
interface Presence<T> {
    readonly self: NodeId;
    set(state: T | undefined): void;
    snapshot(): ReadonlyMap<NodeId, T>;
    subscribe(listener: (snapshot: ReadonlyMap<NodeId, T>) => void): () => void;
    close(): void;
}
declare function openPresence<T extends object = Record<string, unknown>>(store: Pick<Store<unknown>, "view" | "closed">, options?: PresenceOptions<T>): Presence<T>;
type Tag = string;
type Range = readonly [
    from: number,
    to: number
];
type SeenTags = readonly (readonly [
    editor: string,
    counters: readonly Range[]
])[];
type Count = readonly [
    upTo: number,
    sum: number,
    goneUpTo: number,
    gone: number
];
interface Typed {
    readonly typed: number;
}
type Share = number | Count | Typed;
type Shares = readonly (readonly [
    tag: Tag,
    share: Share
])[];
interface AddWinsMap {
    readonly entries: readonly (readonly [
        item: string,
        shares: Shares
    ])[];
    readonly seen: SeenTags;
}
declare function emptyMap(): AddWinsMap;
declare function add(map: AddWinsMap, item: string, quantity: number, tag: Tag): AddWinsMap;
declare function setQuantity(map: AddWinsMap, item: string, quantity: number, tag: Tag): AddWinsMap;
declare function remove(map: AddWinsMap, item: string): AddWinsMap;
declare function merge(a: AddWinsMap, b: AddWinsMap): AddWinsMap;
declare function addWins(siblings: readonly AddWinsMap[]): AddWinsMap;
declare function entries(map: AddWinsMap): {
    item: string;
    quantity: number;
}[];
declare function isAddWinsMap(value: unknown): value is AddWinsMap;
type addWinsMap_d_AddWinsMap = AddWinsMap;
type addWinsMap_d_Tag = Tag;
declare const addWinsMap_d_add: typeof add;
declare const addWinsMap_d_addWins: typeof addWins;
declare const addWinsMap_d_emptyMap: typeof emptyMap;
declare const addWinsMap_d_entries: typeof entries;
declare const addWinsMap_d_isAddWinsMap: typeof isAddWinsMap;
declare const addWinsMap_d_merge: typeof merge;
declare const addWinsMap_d_remove: typeof remove;
declare const addWinsMap_d_setQuantity: typeof setQuantity;
declare namespace addWinsMap_d {
    export { addWinsMap_d_add as add, addWinsMap_d_addWins as addWins, addWinsMap_d_emptyMap as emptyMap, addWinsMap_d_entries as entries, addWinsMap_d_isAddWinsMap as isAddWinsMap, addWinsMap_d_merge as merge, addWinsMap_d_remove as remove, addWinsMap_d_setQuantity as setQuantity };
    export type { addWinsMap_d_AddWinsMap as AddWinsMap, addWinsMap_d_Tag as Tag };
}
interface Timed<T> {
    readonly at: number;
    readonly value: T;
}
declare function lastWriteWins<T>(siblings: readonly Timed<T>[]): Timed<T> | undefined;
declare function written<T>(siblings: readonly Timed<T>[], value: T, now: number): Timed<T>;
type lastWriteWins_d_Timed<T> = Timed<T>;
declare const lastWriteWins_d_lastWriteWins: typeof lastWriteWins;
declare const lastWriteWins_d_written: typeof written;
declare namespace lastWriteWins_d {
    export { lastWriteWins_d_lastWriteWins as lastWriteWins, lastWriteWins_d_written as written };
    export type { lastWriteWins_d_Timed as Timed };
}
declare function union<T extends string | number>(siblings: readonly (readonly T[])[]): T[];
declare function withItem<T extends string | number>(set: readonly T[], item: T): T[];
declare function withoutItem<T extends string | number>(set: readonly T[], item: T): T[];
declare const union_d_union: typeof union;
declare const union_d_withItem: typeof withItem;
declare const union_d_withoutItem: typeof withoutItem;
declare namespace union_d {
    export { union_d_union as union, union_d_withItem as withItem, union_d_withoutItem as withoutItem, };
}
interface Invitation {
    readonly room: string;
    readonly secret?: string;
    readonly invited: boolean;
}
interface InvitationOptions {
    sealed?: boolean;
}
declare class InvitationError extends TypeError {
    readonly name = "InvitationError";
    readonly code = "invitation";
    readonly reason: "no-link" | "nameless" | "long" | "cut" | "open";
    constructor(reason: InvitationError["reason"], message?: string);
}
declare function createInvitation(name: string, { sealed }?: InvitationOptions): Invitation;
declare function readInvitation(text: string | URL): Invitation;
declare function formatInvitation({ room, secret }: {
    readonly room: string;
    readonly secret?: string | undefined;
}, page?: string | URL): string;
declare function goToLogin(): void;
interface PageInvitationOptions extends InvitationOptions {
    atLeast?: "sealed" | "secret" | "open";
    secretInAddress?: boolean;
    newRoom?: boolean;
}
declare function pageInvitation(name: string, options?: PageInvitationOptions): Invitation & {
    readonly onSecret: (secret: string) => void;
    readonly readOnly?: true;
};
declare function pageLink(name: string): string;
interface LiveName {
    snapshot(): string;
    subscribe(listener: (name: string) => void): () => void;
    set(name: string): Promise<void>;
}
declare function openRoomName(store: Pick<Store<unknown>, "closed" | "bytes">): LiveName;
declare function openUserName(): LiveName;
declare const createSecret: () => string;
declare const createSealedSecret: () => string;
declare function keeperSecretOf(secret: string): string;
declare function timerClock(): ClockPort;
declare function revokeInvitation(store: Pick<Store<unknown>, "closed">): Promise<string>;
declare function revocationOf(store: Pick<Store<unknown>, "closed">): Revocation | undefined;
declare function resolveSetAside(store: Pick<Store<unknown>, "closed">, decision: "bring" | "discard"): Promise<void>;
declare function joinBranches(store: Pick<Store<unknown>, "closed">): Promise<void>;
declare function listRooms(): Promise<StoredRoom[]>;
interface PageRoom extends StoredRoom {
    readonly link: string;
    readonly openedAt: number;
    readonly name?: string;
    readonly isUnused?: true;
}
declare function pageRooms(name: string): Promise<PageRoom[]>;
declare function eraseRoom<T>(room: (StoreOptions<T> | StoredRoom) & {
    force?: boolean;
}, options?: {
    force?: boolean;
}): Promise<void>;
interface RoomSpace {
    readonly usedBytes: number;
    readonly limitBytes: number;
}
declare function roomSpace(store: Pick<Store<unknown>, "closed">, { signal }?: RequestOptions): Promise<RoomSpace | undefined>;
declare function openStore$1<T = Uint8Array>(options: StoreOptions<T>): Promise<Store<T>>;
declare function createEditor(name?: string): () => string;
interface SyncState {
    readonly saved: "checking" | "device" | "devices" | "server";
    readonly saving?: boolean;
    readonly unsynced: number;
    readonly reach: "keeper" | "devices" | "nobody" | "offline";
    readonly server?: ServerTrouble | undefined;
    readonly movedTo?: string | undefined;
    readonly keeper: "none" | "connecting" | "connected" | "absent" | "refused" | "full";
    readonly refusal?: "quota" | "deleted" | undefined;
    readonly waiting: boolean;
    readonly replaced: boolean;
    readonly revoking?: true | undefined;
    readonly setAside?: number | undefined;
    readonly branched?: true | undefined;
    readonly blocked?: true | undefined;
    readonly slowDisk?: true | undefined;
    readonly syncedAt: number | undefined;
    readonly freshness?: "receiving" | "current" | "stale";
    readonly heardAt?: number | undefined;
}
interface SyncDevice {
    readonly id: string;
    readonly nodes: readonly NodeId[];
    readonly isKeeper: boolean;
    readonly isReached: boolean;
    readonly seenAt: number | undefined;
}
interface Sync {
    snapshot(): SyncState;
    subscribe(listener: (state: SyncState) => void): () => void;
    whenSynced(options?: {
        signal?: AbortSignal | undefined;
    }): Promise<void>;
    keys(): ReadonlySet<string>;
    devices(): SyncDevice[];
}
declare function openSync(store: Pick<Store<unknown>, "closed">): Sync;
type AnyStore$1 = Pick<Store<unknown>, "closed">;
declare function holdPrefix(store: AnyStore$1, prefix: string): Promise<void>;
declare function releasePrefix(store: AnyStore$1, prefix: string): Promise<void>;
type index_d$9_AddWinsMap = AddWinsMap;
type index_d$9_AddedEntry = AddedEntry;
type index_d$9_AlarmCode = AlarmCode;
type index_d$9_ArrayField<T> = ArrayField<T>;
type index_d$9_ByteStore = ByteStore;
type index_d$9_ClockPort = ClockPort;
type index_d$9_ClosedError = ClosedError;
declare const index_d$9_ClosedError: typeof ClosedError;
type index_d$9_Codec<T> = Codec<T>;
type index_d$9_Collection<T, Input = T> = Collection<T, Input>;
type index_d$9_CollectionOptions<T, Input = unknown> = CollectionOptions<T, Input>;
type index_d$9_CollectionSnapshot<T> = CollectionSnapshot<T>;
type index_d$9_Context = Context;
type index_d$9_ContextError = ContextError;
declare const index_d$9_ContextError: typeof ContextError;
type index_d$9_DecodeError = DecodeError;
declare const index_d$9_DecodeError: typeof DecodeError;
type index_d$9_EarlierDay = EarlierDay;
type index_d$9_FetchDayOptions = FetchDayOptions;
type index_d$9_FetchedDay = FetchedDay;
type index_d$9_FileSource = FileSource;
type index_d$9_FullCollection<T, Input = T> = FullCollection<T, Input>;
type index_d$9_FullCollectionSnapshot<T> = FullCollectionSnapshot<T>;
type index_d$9_ImportOptions = ImportOptions;
type index_d$9_InvalidItemError = InvalidItemError;
declare const index_d$9_InvalidItemError: typeof InvalidItemError;
type index_d$9_Invitation = Invitation;
type index_d$9_InvitationError = InvitationError;
declare const index_d$9_InvitationError: typeof InvitationError;
type index_d$9_InvitationOptions = InvitationOptions;
type index_d$9_ItemIssue = ItemIssue;
type index_d$9_KeepError = KeepError;
declare const index_d$9_KeepError: typeof KeepError;
type index_d$9_KeepOptions = KeepOptions;
type index_d$9_KeyChange<T> = KeyChange<T>;
type index_d$9_KeyCopy = KeyCopy;
type index_d$9_KeyError = KeyError;
declare const index_d$9_KeyError: typeof KeyError;
type index_d$9_KeyListing = KeyListing;
type index_d$9_KeyOutcome<R> = KeyOutcome<R>;
type index_d$9_KeysOptions = KeysOptions;
type index_d$9_KnownLink = KnownLink;
type index_d$9_Latency = Latency;
type index_d$9_LineEffect = LineEffect;
type index_d$9_LineOutcome<R = Receipt> = LineOutcome<R>;
type index_d$9_LiveName = LiveName;
type index_d$9_MemberError = MemberError;
declare const index_d$9_MemberError: typeof MemberError;
type index_d$9_MissingItemError = MissingItemError;
declare const index_d$9_MissingItemError: typeof MissingItemError;
type index_d$9_NodeDigest = NodeDigest;
type index_d$9_NodeId = NodeId;
type index_d$9_NodeView = NodeView;
type index_d$9_NumberField<T> = NumberField<T>;
type index_d$9_OtherFileError = OtherFileError;
declare const index_d$9_OtherFileError: typeof OtherFileError;
type index_d$9_OutdatedError = OutdatedError;
declare const index_d$9_OutdatedError: typeof OutdatedError;
type index_d$9_OverloadedError = OverloadedError;
declare const index_d$9_OverloadedError: typeof OverloadedError;
type index_d$9_PageInvitationOptions = PageInvitationOptions;
type index_d$9_PageRoom = PageRoom;
type index_d$9_Placement = Placement;
type index_d$9_Ports = Ports;
type index_d$9_PrefixChanges<T> = PrefixChanges<T>;
type index_d$9_Presence<T> = Presence<T>;
type index_d$9_PresenceOptions<T> = PresenceOptions<T>;
type index_d$9_PutEntry<T> = PutEntry<T>;
type index_d$9_QuorumError = QuorumError;
declare const index_d$9_QuorumError: typeof QuorumError;
type index_d$9_Receipt = Receipt;
type index_d$9_ReplicaState<T = unknown> = ReplicaState<T>;
type index_d$9_RequestOptions = RequestOptions;
type index_d$9_RestoreCounts = RestoreCounts;
type index_d$9_RestoreEntry = RestoreEntry;
type index_d$9_RestoreOptions = RestoreOptions;
type index_d$9_RestoreProblem = RestoreProblem;
type index_d$9_RestoreReport = RestoreReport;
type index_d$9_Revocation = Revocation;
type index_d$9_RingConfig = RingConfig;
type index_d$9_RoomExport = RoomExport;
type index_d$9_RoomSpace = RoomSpace;
type index_d$9_ServerTrouble = ServerTrouble;
type index_d$9_SiblingsTooLargeError = SiblingsTooLargeError;
declare const index_d$9_SiblingsTooLargeError: typeof SiblingsTooLargeError;
type index_d$9_SignalingError = SignalingError;
declare const index_d$9_SignalingError: typeof SignalingError;
type index_d$9_SignalingFunction = SignalingFunction;
type index_d$9_StorageError = StorageError;
declare const index_d$9_StorageError: typeof StorageError;
type index_d$9_StorageFailure = StorageFailure;
declare const index_d$9_StorageFailure: typeof StorageFailure;
type index_d$9_StoragePort = StoragePort;
type index_d$9_Store<T> = Store<T>;
type index_d$9_StoreEvents = StoreEvents;
type index_d$9_StoreOptions<T> = StoreOptions<T>;
type index_d$9_StoredRoom = StoredRoom;
type index_d$9_Sync = Sync;
type index_d$9_SyncDevice = SyncDevice;
type index_d$9_SyncState = SyncState;
type index_d$9_TraceEvent = TraceEvent;
type index_d$9_TransportHandlers = TransportHandlers;
type index_d$9_TransportPort = TransportPort;
type index_d$9_TreePart = TreePart;
type index_d$9_UnknownOutcomeError = UnknownOutcomeError;
declare const index_d$9_UnknownOutcomeError: typeof UnknownOutcomeError;
type index_d$9_UnreachableError = UnreachableError;
declare const index_d$9_UnreachableError: typeof UnreachableError;
type index_d$9_UnsupportedError = UnsupportedError;
declare const index_d$9_UnsupportedError: typeof UnsupportedError;
type index_d$9_UnsyncedError = UnsyncedError;
declare const index_d$9_UnsyncedError: typeof UnsyncedError;
type index_d$9_ValueTooLargeError = ValueTooLargeError;
declare const index_d$9_ValueTooLargeError: typeof ValueTooLargeError;
type index_d$9_Versions<T> = Versions<T>;
type index_d$9_WaitsFor = WaitsFor;
type index_d$9_WatchPrefixOptions = WatchPrefixOptions;
declare const index_d$9_createEditor: typeof createEditor;
declare const index_d$9_createInvitation: typeof createInvitation;
declare const index_d$9_createSealedSecret: typeof createSealedSecret;
declare const index_d$9_createSecret: typeof createSecret;
declare const index_d$9_eraseRoom: typeof eraseRoom;
declare const index_d$9_exportRoom: typeof exportRoom;
declare const index_d$9_fetchDay: typeof fetchDay;
declare const index_d$9_formatInvitation: typeof formatInvitation;
declare const index_d$9_goToLogin: typeof goToLogin;
declare const index_d$9_holdPrefix: typeof holdPrefix;
declare const index_d$9_importRoom: typeof importRoom;
declare const index_d$9_joinBranches: typeof joinBranches;
declare const index_d$9_json: typeof json;
declare const index_d$9_keeperSecretOf: typeof keeperSecretOf;
declare const index_d$9_listDays: typeof listDays;
declare const index_d$9_listRooms: typeof listRooms;
declare const index_d$9_openCollection: typeof openCollection;
declare const index_d$9_openPresence: typeof openPresence;
declare const index_d$9_openRoomName: typeof openRoomName;
declare const index_d$9_openSync: typeof openSync;
declare const index_d$9_openUserName: typeof openUserName;
declare const index_d$9_pageInvitation: typeof pageInvitation;
declare const index_d$9_pageLink: typeof pageLink;
declare const index_d$9_pageRooms: typeof pageRooms;
declare const index_d$9_readInvitation: typeof readInvitation;
declare const index_d$9_releasePrefix: typeof releasePrefix;
declare const index_d$9_resolveSetAside: typeof resolveSetAside;
declare const index_d$9_restoreRoom: typeof restoreRoom;
declare const index_d$9_revocationOf: typeof revocationOf;
declare const index_d$9_revokeInvitation: typeof revokeInvitation;
declare const index_d$9_roomSpace: typeof roomSpace;
declare const index_d$9_timerClock: typeof timerClock;
declare namespace index_d$9 {
    export { index_d$9_ClosedError as ClosedError, index_d$9_ContextError as ContextError, index_d$9_DecodeError as DecodeError, index_d$9_InvalidItemError as InvalidItemError, index_d$9_InvitationError as InvitationError, index_d$9_KeepError as KeepError, index_d$9_KeyError as KeyError, index_d$9_MemberError as MemberError, index_d$9_MissingItemError as MissingItemError, index_d$9_OtherFileError as OtherFileError, index_d$9_OutdatedError as OutdatedError, index_d$9_OverloadedError as OverloadedError, index_d$9_QuorumError as QuorumError, index_d$9_SiblingsTooLargeError as SiblingsTooLargeError, index_d$9_SignalingError as SignalingError, index_d$9_StorageError as StorageError, index_d$9_StorageFailure as StorageFailure, index_d$9_UnknownOutcomeError as UnknownOutcomeError, index_d$9_UnreachableError as UnreachableError, index_d$9_UnsupportedError as UnsupportedError, index_d$9_UnsyncedError as UnsyncedError, index_d$9_ValueTooLargeError as ValueTooLargeError, addWinsMap_d as addWinsMap, index_d$9_createEditor as createEditor, index_d$9_createInvitation as createInvitation, index_d$9_createSealedSecret as createSealedSecret, index_d$9_createSecret as createSecret, index_d$9_eraseRoom as eraseRoom, index_d$9_exportRoom as exportRoom, index_d$9_fetchDay as fetchDay, index_d$9_formatInvitation as formatInvitation, index_d$9_goToLogin as goToLogin, index_d$9_holdPrefix as holdPrefix, index_d$9_importRoom as importRoom, index_d$9_joinBranches as joinBranches, index_d$9_json as json, index_d$9_keeperSecretOf as keeperSecretOf, lastWriteWins_d as lastWriteWins, index_d$9_listDays as listDays, index_d$9_listRooms as listRooms, index_d$9_openCollection as openCollection, index_d$9_openPresence as openPresence, index_d$9_openRoomName as openRoomName, openStore$1 as openStore, index_d$9_openSync as openSync, index_d$9_openUserName as openUserName, index_d$9_pageInvitation as pageInvitation, index_d$9_pageLink as pageLink, index_d$9_pageRooms as pageRooms, index_d$9_readInvitation as readInvitation, index_d$9_releasePrefix as releasePrefix, index_d$9_resolveSetAside as resolveSetAside, index_d$9_restoreRoom as restoreRoom, index_d$9_revocationOf as revocationOf, index_d$9_revokeInvitation as revokeInvitation, index_d$9_roomSpace as roomSpace, index_d$9_timerClock as timerClock, union_d as union };
    export type { index_d$9_AddWinsMap as AddWinsMap, index_d$9_AddedEntry as AddedEntry, index_d$9_AlarmCode as AlarmCode, index_d$9_ArrayField as ArrayField, index_d$9_ByteStore as ByteStore, index_d$9_ClockPort as ClockPort, index_d$9_Codec as Codec, index_d$9_Collection as Collection, index_d$9_CollectionOptions as CollectionOptions, index_d$9_CollectionSnapshot as CollectionSnapshot, index_d$9_Context as Context, index_d$9_EarlierDay as EarlierDay, ElementOf, index_d$9_FetchDayOptions as FetchDayOptions, index_d$9_FetchedDay as FetchedDay, index_d$9_FileSource as FileSource, index_d$9_FullCollection as FullCollection, index_d$9_FullCollectionSnapshot as FullCollectionSnapshot, index_d$9_ImportOptions as ImportOptions, index_d$9_Invitation as Invitation, index_d$9_InvitationOptions as InvitationOptions, index_d$9_ItemIssue as ItemIssue, index_d$9_KeepOptions as KeepOptions, index_d$9_KeyChange as KeyChange, index_d$9_KeyCopy as KeyCopy, index_d$9_KeyListing as KeyListing, index_d$9_KeyOutcome as KeyOutcome, index_d$9_KeysOptions as KeysOptions, index_d$9_KnownLink as KnownLink, index_d$9_Latency as Latency, index_d$9_LineEffect as LineEffect, index_d$9_LineOutcome as LineOutcome, index_d$9_LiveName as LiveName, index_d$9_NodeDigest as NodeDigest, index_d$9_NodeId as NodeId, index_d$9_NodeView as NodeView, index_d$9_NumberField as NumberField, index_d$9_PageInvitationOptions as PageInvitationOptions, index_d$9_PageRoom as PageRoom, index_d$9_Placement as Placement, index_d$9_Ports as Ports, index_d$9_PrefixChanges as PrefixChanges, index_d$9_Presence as Presence, index_d$9_PresenceOptions as PresenceOptions, index_d$9_PutEntry as PutEntry, index_d$9_Receipt as Receipt, index_d$9_ReplicaState as ReplicaState, index_d$9_RequestOptions as RequestOptions, index_d$9_RestoreCounts as RestoreCounts, index_d$9_RestoreEntry as RestoreEntry, index_d$9_RestoreOptions as RestoreOptions, index_d$9_RestoreProblem as RestoreProblem, index_d$9_RestoreReport as RestoreReport, index_d$9_Revocation as Revocation, index_d$9_RingConfig as RingConfig, index_d$9_RoomExport as RoomExport, index_d$9_RoomSpace as RoomSpace, index_d$9_ServerTrouble as ServerTrouble, index_d$9_SignalingFunction as SignalingFunction, index_d$9_StoragePort as StoragePort, index_d$9_Store as Store, index_d$9_StoreEvents as StoreEvents, index_d$9_StoreOptions as StoreOptions, index_d$9_StoredRoom as StoredRoom, index_d$9_Sync as Sync, index_d$9_SyncDevice as SyncDevice, index_d$9_SyncState as SyncState, index_d$9_TraceEvent as TraceEvent, index_d$9_TransportHandlers as TransportHandlers, index_d$9_TransportPort as TransportPort, index_d$9_TreePart as TreePart, index_d$9_Versions as Versions, index_d$9_WaitsFor as WaitsFor, index_d$9_WatchPrefixOptions as WatchPrefixOptions };
}
interface StoredKey {
    entry: Entry;
    readonly values: Map<string, Uint8Array>;
}
declare class MemoryDisk {
    #private;
    readonly keys: Map<string, StoredKey>;
    isFull: boolean;
    constructor(newStoreId?: () => string);
    fill(): void;
    free(): void;
    lose(): void;
    wipe(): void;
    mark(_: NonNullable<Stored["mark"]>): void;
    attach(onLost: () => void): Stored;
    detach(): void;
    apply(write: Write | {
        readonly kind: "reaped";
        readonly shard: ReapedShard;
    }): void;
}
declare class MemoryStorage implements StoragePort {
    #private;
    constructor(disk?: MemoryDisk);
    open(onLost: () => void): Promise<Stored>;
    write(batch: WriteBatch): Promise<void>;
    read(read: Read): Promise<Found>;
    mark(_: NonNullable<Stored["mark"]>): void;
    close(): Promise<void>;
    destroy(): Promise<void>;
}
declare class MemoryHub {
    #private;
    constructor();
    transport(): TransportPort;
    sever(a: NodeId, b: NodeId): void;
}
type index_d$8_MemoryDisk = MemoryDisk;
declare const index_d$8_MemoryDisk: typeof MemoryDisk;
type index_d$8_MemoryHub = MemoryHub;
declare const index_d$8_MemoryHub: typeof MemoryHub;
type index_d$8_MemoryStorage = MemoryStorage;
declare const index_d$8_MemoryStorage: typeof MemoryStorage;
declare namespace index_d$8 {
    export { index_d$8_MemoryDisk as MemoryDisk, index_d$8_MemoryHub as MemoryHub, index_d$8_MemoryStorage as MemoryStorage, };
}
interface RingTab {
    readonly page: Page;
    readonly store: JSHandle<Store<unknown>>;
    readonly id: NodeId;
}
declare function tabOf(page: Page): Promise<RingTab>;
interface RingNode {
    readonly id: NodeId;
}
interface WaitOptions {
    readonly timeout?: number | undefined;
}
interface OpenOptions {
    readonly url?: string;
    readonly together?: boolean;
    readonly contextOptions?: BrowserContextOptions;
    readonly scripts?: readonly ((() => void) | {
        content: string;
    })[];
    readonly prepare?: (page: Page) => Promise<void>;
}
type SoMany<T, N extends number, Found extends T[] = [
]> = number extends N ? T[] : Found["length"] extends N ? Found : SoMany<T, N, [
    ...Found,
    T
]>;
declare class TabRing<T extends RingTab = RingTab> {
    #private;
    tabs: T[];
    readonly keeper: RingNode;
    constructor(browser: Browser, tabOf: (page: Page) => Promise<T>);
    open<N extends number>(count: N, options?: OpenOptions): Promise<SoMany<T, N>>;
    openIn(context: BrowserContext, { url, prepare }?: OpenOptions): Promise<T>;
    adopt(page: Page): Promise<T>;
    newContext({ scripts, contextOptions }?: OpenOptions): Promise<BrowserContext>;
    reload(tab: T): Promise<void>;
    reopen(tab: T): Promise<void>;
    closeTab(tab: T): Promise<void>;
    crash(tab: T): Promise<void>;
    forget(tab: T): void;
    agreed(withinMs?: number): Promise<number>;
    converged(options?: WaitOptions & {
        readonly tabs?: readonly T[] | undefined;
    }): Promise<void>;
    synced(tab: T, { timeout }?: WaitOptions): Promise<void>;
    syncState(tab: T): Promise<SyncState>;
    cut(...groups: readonly (readonly RingNode[])[]): Promise<void>;
    cut(...groups: readonly (readonly T[])[]): Promise<void>;
    cutOneWay(from: readonly RingNode[], to: readonly RingNode[], ...further: never[]): Promise<void>;
    slow(ms: number, ...groups: readonly (readonly RingNode[])[]): Promise<void>;
    offline(...tabs: readonly T[]): Promise<void>;
    online(...tabs: readonly T[]): Promise<void>;
    blockServer(...tabs: readonly T[]): Promise<void>;
    unblockServer(...tabs: readonly T[]): Promise<void>;
    heal(...groups: readonly (readonly RingNode[])[]): Promise<void>;
    heal(): Promise<void>;
    freeze(tab: T, { silent }?: {
        readonly silent?: boolean | undefined;
    }): Promise<void>;
    resume(tab: T): Promise<void>;
    attachReport(info: Pick<TestInfo, "attach">): Promise<void>;
    close(): Promise<void>;
}
declare const test: ReturnType<typeof test$1.extend<{
    ring: TabRing;
}>>;
type playwright_d_OpenOptions = OpenOptions;
type playwright_d_RingNode = RingNode;
type playwright_d_RingTab = RingTab;
type playwright_d_TabRing<T extends RingTab = RingTab> = TabRing<T>;
declare const playwright_d_TabRing: typeof TabRing;
type playwright_d_WaitOptions = WaitOptions;
declare const playwright_d_tabOf: typeof tabOf;
declare const playwright_d_test: typeof test;
declare namespace playwright_d {
    export { playwright_d_TabRing as TabRing, playwright_d_tabOf as tabOf, playwright_d_test as test };
    export type { playwright_d_OpenOptions as OpenOptions, playwright_d_RingNode as RingNode, playwright_d_RingTab as RingTab, playwright_d_WaitOptions as WaitOptions };
}
declare const faultKinds: readonly [
    "halves",
    "one-way",
    "one-way-for-good",
    "bridge",
    "ring",
    "isolate",
    "pair",
    "filter",
    "flap",
    "cut-6s",
    "cut-60s",
    "loss",
    "repetition",
    "jitter",
    "slow-link",
    "bandwidth",
    "crash",
    "power-cut",
    "power-cut-of-all",
    "close",
    "reload",
    "kill-in-write",
    "pause",
    "stall",
    "slow-cpu",
    "timers-1hz",
    "hidden",
    "skew",
    "clock-jump-5min",
    "clock-jump-10years",
    "lid",
    "drift",
    "slow-disk",
    "full-disk",
    "write-error",
    "reopen",
    "closed-database",
    "wipe",
    "rot",
    "partial-loss",
    "restored-profile",
    "partial-loss-at-start",
    "configure",
    "join",
    "duplicate",
    "leave",
    "remove",
    "return",
    "split-brain",
    "absence",
    "signaling-gone",
    "signaling-grey",
    "signaling-lying",
    "visit",
    "heir"
];
declare const allFaultKinds: readonly [
    "halves",
    "one-way",
    "one-way-for-good",
    "bridge",
    "ring",
    "isolate",
    "pair",
    "filter",
    "flap",
    "cut-6s",
    "cut-60s",
    "loss",
    "repetition",
    "jitter",
    "slow-link",
    "bandwidth",
    "crash",
    "power-cut",
    "power-cut-of-all",
    "close",
    "reload",
    "kill-in-write",
    "pause",
    "stall",
    "slow-cpu",
    "timers-1hz",
    "hidden",
    "skew",
    "clock-jump-5min",
    "clock-jump-10years",
    "lid",
    "drift",
    "slow-disk",
    "full-disk",
    "write-error",
    "reopen",
    "closed-database",
    "wipe",
    "rot",
    "partial-loss",
    "restored-profile",
    "partial-loss-at-start",
    "configure",
    "join",
    "duplicate",
    "leave",
    "remove",
    "return",
    "split-brain",
    "absence",
    "signaling-gone",
    "signaling-grey",
    "signaling-lying",
    "visit",
    "heir",
    "offline-visitor",
    "weeks-away"
];
type FaultKind = (typeof allFaultKinds)[number];
declare const workloadKinds: readonly [
    "registers",
    "carts",
    "blind",
    "interleaved",
    "deleters",
    "sessions",
    "sets"
];
type WorkloadKind = (typeof workloadKinds)[number] | "copies" | "newcomers";
declare const lieKinds: readonly [
    "dots",
    "contexts",
    "twins",
    "acks",
    "nothing",
    "everything",
    "votes",
    "events",
    "foundings",
    "settings",
    "ghosts",
    "checkpoints",
    "endless",
    "floods",
    "unasked",
    "newer"
];
type LieKind = (typeof lieKinds)[number];
interface Plan {
    readonly seed: number;
    readonly nodes: number;
    readonly events: number;
    readonly node: Omit<NodeOptions, "self" | "seed" | "weight" | "zone">;
    readonly zones: number;
    readonly weights: readonly number[];
    readonly together: boolean;
    readonly keys: number;
    readonly carts: number;
    readonly operationEvery: number;
    readonly faultEvery: number;
    readonly faults: readonly FaultKind[];
    readonly workloads: readonly WorkloadKind[];
    readonly blind: number;
    readonly diskLatency: number;
    readonly keysAtOnce: number;
    readonly delay: number;
    readonly goodbye: number;
    readonly leavesOneDead: boolean;
    readonly allLeave: boolean;
    readonly liars?: {
        readonly count: number;
        readonly kinds: readonly (LieKind | "circles")[];
        readonly often: number;
    };
    readonly mixed: boolean;
    readonly someOnlyVisit: boolean;
    readonly missingLinks?: number;
    readonly isBusy?: boolean;
    readonly isBulk?: boolean;
    readonly hasCollections?: boolean;
    readonly onlyFaults?: readonly number[];
    readonly onlyOperations?: readonly number[];
    readonly lastsDays?: boolean;
    readonly endsAtViolation?: boolean;
}
declare function makePlan(seed: number, nodes: number, events: number, without?: readonly string[]): Plan;
interface Violation {
    readonly checker: string;
    readonly at: number;
    readonly text: string;
}
interface Outcome {
    readonly seed: number;
    readonly events: number;
    readonly simulatedMs: number;
    readonly operations: number;
    readonly scheduled: {
        readonly faults: number;
        readonly operations: number;
    };
    readonly faults: Readonly<Record<string, number>>;
    readonly violations: readonly Violation[];
    readonly coverage: Readonly<Record<string, number>>;
    readonly sets: Readonly<Record<string, number>>;
    readonly traceHash: string;
    readonly settledMs: number | undefined;
}
declare function simulate(plan: Plan, trace?: (line: string) => void): Outcome;
type index_d$7_FaultKind = FaultKind;
type index_d$7_Outcome = Outcome;
type index_d$7_Plan = Plan;
type index_d$7_Violation = Violation;
type index_d$7_WorkloadKind = WorkloadKind;
declare const index_d$7_faultKinds: typeof faultKinds;
declare const index_d$7_makePlan: typeof makePlan;
declare const index_d$7_simulate: typeof simulate;
declare const index_d$7_workloadKinds: typeof workloadKinds;
declare namespace index_d$7 {
    export { index_d$7_faultKinds as faultKinds, index_d$7_makePlan as makePlan, index_d$7_simulate as simulate, index_d$7_workloadKinds as workloadKinds };
    export type { index_d$7_FaultKind as FaultKind, index_d$7_Outcome as Outcome, index_d$7_Plan as Plan, index_d$7_Violation as Violation, index_d$7_WorkloadKind as WorkloadKind };
}
interface StoreOpening<S> {
    readonly store: S | undefined;
    readonly retry: () => void;
}
type StoreSource<S> = S | StoreOpening<S> | undefined;
interface CollectionValues<T> extends CollectionSnapshot<T> {
    readonly invalid: ReadonlyMap<string, InvalidItemError>;
    readonly error: unknown;
}
interface FullCollectionValues<T> extends CollectionValues<T>, FullCollectionSnapshot<T> {
}
interface CollectionUser {
    readonly options: CollectionOptions<unknown>;
    changed(): void;
}
type CollectionMethods<T, Input = T> = Pick<Collection<T, Input>, "set" | "patch" | "unset" | "increment" | "delete" | "newId" | "conflicts">;
type FullCollectionMethods<T, Input = T> = CollectionMethods<T, Input> & Pick<FullCollection<T, Input>, "seed" | "add" | "remove" | "undo" | "redo">;
type Fields = Record<string, unknown>;
declare class CollectionUse implements CollectionUser {
    #private;
    options: CollectionOptions<unknown>;
    changed: () => void;
    constructor(source: StoreSource<CollectionStore>, prefix: string, options: CollectionOptions<unknown>);
    next(source: StoreSource<CollectionStore>, prefix: string, options: CollectionOptions<unknown>): CollectionUse;
    readonly now: () => FullCollectionValues<unknown>;
    readonly follow: (changed: () => void) => (() => void);
    readonly methods: FullCollectionMethods<unknown, Fields>;
}
type Needed = "get" | "watch" | "update" | "delete";
type Unused = Exclude<keyof Store<unknown>, Needed>;
interface KeyStore<T> extends Pick<Store<T>, Needed>, Partial<Record<Unused, unknown>> {
}
interface PresenceValues<T> {
    readonly states: ReadonlyMap<NodeId, T>;
    readonly self: NodeId | undefined;
    readonly error: unknown;
}
type AnyStore = Pick<Store<unknown>, "view" | "closed">;
declare class PresenceUse<T extends object> {
    #private;
    constructor(source: StoreSource<AnyStore>, options: PresenceOptions<T>);
    next(source: StoreSource<AnyStore>, options: PresenceOptions<T>): PresenceUse<T>;
    commit(state: T | undefined, options: PresenceOptions<T>): void;
    readonly now: () => PresenceValues<T>;
    readonly follow: (changed: () => void) => (() => void);
    readonly set: (state: T | undefined) => void;
}
type SharedStoreOptions<T> = Omit<StoreOptions<T>, "signal">;
type Options = SharedStoreOptions<unknown>;
type Opening<T> = {
    readonly retry: () => void;
} & ({
    readonly state: "opening";
    readonly store: undefined;
    readonly error: undefined;
    readonly waitsFor: WaitsFor;
} | {
    readonly state: "ready";
    readonly store: Store<T>;
    readonly error: undefined;
} | {
    readonly state: "failed";
    readonly store: undefined;
    readonly error: unknown;
});
interface StoreUser {
    readonly options: Options;
    changed(): void;
}
type WriteOptions = RequestOptions & {
    w?: number;
};
interface KeyValues<T> {
    readonly state: "loading" | "ready" | "failed";
    readonly values: T[];
    readonly error: unknown;
    readonly quorum?: "met" | "under" | undefined;
    readonly editError?: unknown;
}
declare class WatchedKey<T> {
    #private;
    constructor(source: StoreSource<KeyStore<T>>, key: string);
    next(source: StoreSource<KeyStore<T>>, key: string): WatchedKey<T>;
    readonly now: () => KeyValues<T>;
    readonly follow: (changed: () => void) => (() => void);
    readonly update: (change: (siblings: T[]) => T, options?: WriteOptions) => Promise<Receipt>;
    readonly delete: (options?: WriteOptions) => Promise<Receipt>;
    merged<V>(merge: (siblings: T[]) => V): V;
}
type UsedKey<T> = KeyValues<T> & Pick<WatchedKey<T>, "update" | "delete">;
declare function useStore<T = Uint8Array>(options: SharedStoreOptions<T> | undefined): Opening<T>;
declare function useKey<T>(source: StoreSource<KeyStore<T>>, key: string): UsedKey<T>;
declare function useKey<T, V>(source: StoreSource<KeyStore<T>>, key: string, merge: (siblings: T[]) => V): UsedKey<T> & {
    readonly value: V;
};
type UsedCollection<T, Input = T> = CollectionValues<T> & CollectionMethods<T, Input>;
type FullUsedCollection<T, Input = T> = FullCollectionValues<T> & FullCollectionMethods<T, Input>;
declare function useCollection<Schema extends StandardSchemaV1>(source: StoreSource<Store<unknown>>, prefix: string, options: CollectionOptions<unknown> & {
    schema: Schema;
}): FullUsedCollection<StandardSchemaV1.InferOutput<Schema>, StandardSchemaV1.InferInput<Schema>>;
declare function useCollection<T = Record<string, unknown>, Input = T>(source: StoreSource<Store<unknown>>, prefix: string, options?: CollectionOptions<T>): FullUsedCollection<T, Input>;
type UsedPresence<T extends object> = PresenceValues<T> & Pick<PresenceUse<T>, "set">;
declare function usePresence<T extends object = Record<string, unknown>>(source: StoreSource<Store<unknown>>, state?: T, options?: PresenceOptions<T>): UsedPresence<T>;
declare function useSync(source: StoreSource<Store<unknown>>): SyncState;
declare function useUserName(): readonly [
    name: string,
    setName: (name: string) => Promise<void>
];
type react_d$2_CollectionMethods<T, Input = T> = CollectionMethods<T, Input>;
type react_d$2_CollectionValues<T> = CollectionValues<T>;
type react_d$2_FullCollectionMethods<T, Input = T> = FullCollectionMethods<T, Input>;
type react_d$2_FullCollectionValues<T> = FullCollectionValues<T>;
type react_d$2_FullUsedCollection<T, Input = T> = FullUsedCollection<T, Input>;
type react_d$2_KeyStore<T> = KeyStore<T>;
type react_d$2_KeyValues<T> = KeyValues<T>;
type react_d$2_Opening<T> = Opening<T>;
type react_d$2_PresenceValues<T> = PresenceValues<T>;
type react_d$2_SharedStoreOptions<T> = SharedStoreOptions<T>;
type react_d$2_SyncState = SyncState;
type react_d$2_UsedCollection<T, Input = T> = UsedCollection<T, Input>;
type react_d$2_UsedKey<T> = UsedKey<T>;
type react_d$2_UsedPresence<T extends object> = UsedPresence<T>;
declare const react_d$2_useCollection: typeof useCollection;
declare const react_d$2_useKey: typeof useKey;
declare const react_d$2_usePresence: typeof usePresence;
declare const react_d$2_useStore: typeof useStore;
declare const react_d$2_useSync: typeof useSync;
declare const react_d$2_useUserName: typeof useUserName;
declare namespace react_d$2 {
    export { react_d$2_useCollection as useCollection, react_d$2_useKey as useKey, react_d$2_usePresence as usePresence, react_d$2_useStore as useStore, react_d$2_useSync as useSync, react_d$2_useUserName as useUserName };
    export type { react_d$2_CollectionMethods as CollectionMethods, react_d$2_CollectionValues as CollectionValues, react_d$2_FullCollectionMethods as FullCollectionMethods, react_d$2_FullCollectionValues as FullCollectionValues, react_d$2_FullUsedCollection as FullUsedCollection, react_d$2_KeyStore as KeyStore, react_d$2_KeyValues as KeyValues, react_d$2_Opening as Opening, react_d$2_PresenceValues as PresenceValues, react_d$2_SharedStoreOptions as SharedStoreOptions, react_d$2_SyncState as SyncState, react_d$2_UsedCollection as UsedCollection, react_d$2_UsedKey as UsedKey, react_d$2_UsedPresence as UsedPresence };
}
interface Host {
    requestUpdate(): void;
}
declare class SourceReader {
    #private;
    readonly host: Host;
    constructor(host: Host);
    read<S>(source: StoreSource<S>): StoreSource<S>;
    connect(): void;
    disconnect(): void;
}
declare class StoreUse<T> implements StoreUser {
    #private;
    options: SharedStoreOptions<T>;
    changed: () => void;
    readonly unopened: Opening<T>;
    constructor(options: SharedStoreOptions<T> | undefined);
    next(options: SharedStoreOptions<T> | undefined): StoreUse<T>;
    commit(options: SharedStoreOptions<T> | undefined): void;
    readonly follow: (changed: () => void) => (() => void);
    readonly now: () => Opening<T>;
}
interface SyncUse {
    readonly now: Sync["snapshot"];
    readonly follow: (changed: () => void) => () => void;
}
declare class Following<F extends {
    follow(changed: () => void): () => void;
}> implements ReactiveController {
    #private;
    protected followed: F | undefined;
    constructor(host: ReactiveControllerHost, next: (followed: F | undefined, reader: SourceReader) => F);
    hostConnected(): void;
    hostUpdate(): void;
    protected refresh(): F;
    hostUpdated(): void;
    hostDisconnected(): void;
}
declare class StoreController<T = Uint8Array> extends Following<StoreUse<T>> {
    #private;
    constructor(host: ReactiveControllerHost, options: () => SharedStoreOptions<T> | undefined);
    hostUpdate(): void;
    get opening(): Opening<T>;
    get state(): Opening<T>["state"];
    get store(): Store<T> | undefined;
    get error(): unknown;
    retry(): void;
}
declare class KeyController<T, V = undefined> extends Following<WatchedKey<T>> implements KeyValues<T> {
    #private;
    constructor(host: ReactiveControllerHost, what: () => readonly [
        source: StoreSource<KeyStore<T>>,
        key: string
    ], merge?: (siblings: T[]) => V);
    get state(): KeyValues<T>["state"];
    get values(): T[];
    get value(): V;
    get quorum(): KeyValues<T>["quorum"];
    get error(): unknown;
    get editError(): unknown;
    readonly update: WatchedKey<T>["update"];
    readonly delete: WatchedKey<T>["delete"];
}
declare class CollectionController<T = Record<string, unknown>, Input = T> extends Following<CollectionUse> implements FullCollectionValues<T> {
    #private;
    constructor(host: ReactiveControllerHost, what: () => readonly [
        source: StoreSource<Store<unknown>>,
        prefix: string
    ], options?: CollectionOptions<T> & {
        schema?: StandardSchemaV1<Input, T> | undefined;
    });
    get items(): ReadonlyMap<string, T>;
    get status(): CollectionValues<T>["status"];
    get pending(): number;
    get unsynced(): ReadonlySet<string>;
    get invalid(): CollectionValues<T>["invalid"];
    get error(): unknown;
    get leftOut(): number;
    get outdated(): boolean;
    get canUndo(): boolean;
    get canRedo(): boolean;
    readonly set: CollectionMethods<T, Input>["set"];
    readonly patch: CollectionMethods<T, Input>["patch"];
    readonly unset: CollectionMethods<T, Input>["unset"];
    readonly increment: CollectionMethods<T, Input>["increment"];
    readonly delete: CollectionMethods<T, Input>["delete"];
    readonly seed: FullCollectionMethods<T, Input>["seed"];
    readonly add: FullCollectionMethods<T, Input>["add"];
    readonly remove: FullCollectionMethods<T, Input>["remove"];
    readonly undo: FullCollectionMethods<T, Input>["undo"];
    readonly redo: FullCollectionMethods<T, Input>["redo"];
    readonly newId: () => string;
    readonly conflicts: CollectionMethods<T, Input>["conflicts"];
}
declare class PresenceController<T extends object = Record<string, unknown>> extends Following<PresenceUse<T>> implements PresenceValues<T> {
    #private;
    constructor(host: ReactiveControllerHost, what: () => readonly [
        source: StoreSource<Store<unknown>>,
        state?: T | undefined
    ], options?: PresenceOptions<T>);
    get states(): PresenceValues<T>["states"];
    get self(): PresenceValues<T>["self"];
    get error(): unknown;
    readonly set: (state: T | undefined) => void;
}
declare class SyncController extends Following<SyncUse> {
    constructor(host: ReactiveControllerHost, source: () => StoreSource<Store<unknown>>);
    get state(): SyncState;
}
type lit_d$1_CollectionController<T = Record<string, unknown>, Input = T> = CollectionController<T, Input>;
declare const lit_d$1_CollectionController: typeof CollectionController;
type lit_d$1_CollectionMethods<T, Input = T> = CollectionMethods<T, Input>;
type lit_d$1_CollectionValues<T> = CollectionValues<T>;
type lit_d$1_FullCollectionMethods<T, Input = T> = FullCollectionMethods<T, Input>;
type lit_d$1_FullCollectionValues<T> = FullCollectionValues<T>;
type lit_d$1_KeyController<T, V = undefined> = KeyController<T, V>;
declare const lit_d$1_KeyController: typeof KeyController;
type lit_d$1_KeyStore<T> = KeyStore<T>;
type lit_d$1_KeyValues<T> = KeyValues<T>;
type lit_d$1_Opening<T> = Opening<T>;
type lit_d$1_PresenceController<T extends object = Record<string, unknown>> = PresenceController<T>;
declare const lit_d$1_PresenceController: typeof PresenceController;
type lit_d$1_PresenceValues<T> = PresenceValues<T>;
type lit_d$1_SharedStoreOptions<T> = SharedStoreOptions<T>;
type lit_d$1_StoreController<T = Uint8Array> = StoreController<T>;
declare const lit_d$1_StoreController: typeof StoreController;
type lit_d$1_SyncController = SyncController;
declare const lit_d$1_SyncController: typeof SyncController;
type lit_d$1_SyncState = SyncState;
declare namespace lit_d$1 {
    export { lit_d$1_CollectionController as CollectionController, lit_d$1_KeyController as KeyController, lit_d$1_PresenceController as PresenceController, lit_d$1_StoreController as StoreController, lit_d$1_SyncController as SyncController };
    export type { lit_d$1_CollectionMethods as CollectionMethods, lit_d$1_CollectionValues as CollectionValues, lit_d$1_FullCollectionMethods as FullCollectionMethods, lit_d$1_FullCollectionValues as FullCollectionValues, lit_d$1_KeyStore as KeyStore, lit_d$1_KeyValues as KeyValues, lit_d$1_Opening as Opening, lit_d$1_PresenceValues as PresenceValues, lit_d$1_SharedStoreOptions as SharedStoreOptions, lit_d$1_SyncState as SyncState };
}
interface PrecacheOptions {
    readonly editable?: RegExp | undefined;
}
interface PrecachePlugin {
    readonly name: "tabring-precache";
    readonly apply: "build";
    readonly writeBundle: {
        readonly order: "post";
        handler(output: {
            readonly dir?: string | undefined;
        }): void;
    };
}
declare function precache(options?: PrecacheOptions): PrecachePlugin;
declare function writeServiceWorker(folder: string, options?: PrecacheOptions): void;
interface GivenConfig {
    readonly root?: string | undefined;
    readonly server?: {
        readonly fs?: {
            readonly deny?: unknown;
        } | undefined;
        readonly watch?: unknown;
    } | undefined;
}
interface KeeperConfig {
    readonly root?: string;
    readonly cacheDir?: string;
    readonly publicDir?: string;
    readonly build?: {
        readonly outDir?: string;
    };
    readonly logger?: {
        warnOnce(message: string): void;
        info?(message: string): void;
    };
}
interface ViteServer {
    readonly httpServer: EventEmitter | null;
    readonly middlewares?: {
        use(handler: (request: object, response: unknown, next: () => void) => void): unknown;
    };
    readonly config: KeeperConfig & {
        readonly base: string;
        readonly server?: {
            readonly allowedHosts?: AllowedHosts;
            readonly middlewareMode?: unknown;
            readonly hmr?: unknown;
        };
        readonly preview?: {
            readonly allowedHosts?: AllowedHosts;
        };
    };
}
type AllowedHosts = readonly string[] | true | undefined;
interface TabringPlugin {
    readonly name: "tabring";
    readonly apply: "serve";
    readonly enforce: "post";
    config?(config: GivenConfig): object | undefined;
    configureServer(server: ViteServer): void;
    configurePreviewServer(server: ViteServer): void;
    closeBundle(): void;
    transform(code: string, id: string, options?: {
        ssr?: boolean | undefined;
    }): {
        code: string;
        map: null;
    } | undefined;
}
interface TabringOptions {
    readonly keep?: boolean | string | undefined;
}
declare function tabring({ keep }?: TabringOptions): TabringPlugin;
type vite_d_PrecacheOptions = PrecacheOptions;
type vite_d_PrecachePlugin = PrecachePlugin;
type vite_d_TabringOptions = TabringOptions;
type vite_d_TabringPlugin = TabringPlugin;
declare const vite_d_precache: typeof precache;
declare const vite_d_tabring: typeof tabring;
declare const vite_d_writeServiceWorker: typeof writeServiceWorker;
declare namespace vite_d {
    export { vite_d_precache as precache, vite_d_tabring as tabring, vite_d_writeServiceWorker as writeServiceWorker };
    export type { vite_d_PrecacheOptions as PrecacheOptions, vite_d_PrecachePlugin as PrecachePlugin, vite_d_TabringOptions as TabringOptions, vite_d_TabringPlugin as TabringPlugin };
}
interface NodeStoreOptions<T> extends Omit<StoreOptions<T>, "room" | "signaling" | "join" | "zone" | "ports"> {
    signaling?: string | URL | SignalingFunction;
    folder?: string | URL;
    join?: "now" | "auto" | "visit";
    zone?: string;
    whenAlone?: "warn" | "reject";
    signalingTimeoutMs?: number;
    origin?: string;
    udpPorts?: {
        readonly first: number;
        readonly last: number;
    };
}
interface RoomAddress {
    room: string;
    signaling: string | URL | SignalingFunction;
}
declare function openStore<T = Uint8Array>(link: string | URL, options?: NodeStoreOptions<T>): Promise<Store<T>>;
declare function openStore<T = Uint8Array>(options: NodeStoreOptions<T> & RoomAddress): Promise<Store<T>>;
type index_d$6_AddWinsMap = AddWinsMap;
type index_d$6_AddedEntry = AddedEntry;
type index_d$6_AlarmCode = AlarmCode;
type index_d$6_ArrayField<T> = ArrayField<T>;
type index_d$6_ByteStore = ByteStore;
type index_d$6_ClockPort = ClockPort;
type index_d$6_ClosedError = ClosedError;
declare const index_d$6_ClosedError: typeof ClosedError;
type index_d$6_Codec<T> = Codec<T>;
type index_d$6_Collection<T, Input = T> = Collection<T, Input>;
type index_d$6_CollectionOptions<T, Input = unknown> = CollectionOptions<T, Input>;
type index_d$6_CollectionSnapshot<T> = CollectionSnapshot<T>;
type index_d$6_Context = Context;
type index_d$6_ContextError = ContextError;
declare const index_d$6_ContextError: typeof ContextError;
type index_d$6_DecodeError = DecodeError;
declare const index_d$6_DecodeError: typeof DecodeError;
type index_d$6_EarlierDay = EarlierDay;
type index_d$6_FetchDayOptions = FetchDayOptions;
type index_d$6_FetchedDay = FetchedDay;
type index_d$6_FileSource = FileSource;
type index_d$6_FullCollection<T, Input = T> = FullCollection<T, Input>;
type index_d$6_FullCollectionSnapshot<T> = FullCollectionSnapshot<T>;
type index_d$6_ImportOptions = ImportOptions;
type index_d$6_InvalidItemError = InvalidItemError;
declare const index_d$6_InvalidItemError: typeof InvalidItemError;
type index_d$6_Invitation = Invitation;
type index_d$6_InvitationError = InvitationError;
declare const index_d$6_InvitationError: typeof InvitationError;
type index_d$6_InvitationOptions = InvitationOptions;
type index_d$6_ItemIssue = ItemIssue;
type index_d$6_KeepError = KeepError;
declare const index_d$6_KeepError: typeof KeepError;
type index_d$6_KeepOptions = KeepOptions;
type index_d$6_KeyChange<T> = KeyChange<T>;
type index_d$6_KeyCopy = KeyCopy;
type index_d$6_KeyError = KeyError;
declare const index_d$6_KeyError: typeof KeyError;
type index_d$6_KeyListing = KeyListing;
type index_d$6_KeyOutcome<R> = KeyOutcome<R>;
type index_d$6_KeysOptions = KeysOptions;
type index_d$6_KnownLink = KnownLink;
type index_d$6_Latency = Latency;
type index_d$6_LineEffect = LineEffect;
type index_d$6_LineOutcome<R = Receipt> = LineOutcome<R>;
type index_d$6_LiveName = LiveName;
type index_d$6_MemberError = MemberError;
declare const index_d$6_MemberError: typeof MemberError;
type index_d$6_MissingItemError = MissingItemError;
declare const index_d$6_MissingItemError: typeof MissingItemError;
type index_d$6_NodeDigest = NodeDigest;
type index_d$6_NodeId = NodeId;
type index_d$6_NodeStoreOptions<T> = NodeStoreOptions<T>;
type index_d$6_NodeView = NodeView;
type index_d$6_NumberField<T> = NumberField<T>;
type index_d$6_OtherFileError = OtherFileError;
declare const index_d$6_OtherFileError: typeof OtherFileError;
type index_d$6_OutdatedError = OutdatedError;
declare const index_d$6_OutdatedError: typeof OutdatedError;
type index_d$6_OverloadedError = OverloadedError;
declare const index_d$6_OverloadedError: typeof OverloadedError;
type index_d$6_PageInvitationOptions = PageInvitationOptions;
type index_d$6_PageRoom = PageRoom;
type index_d$6_Placement = Placement;
type index_d$6_Ports = Ports;
type index_d$6_PrefixChanges<T> = PrefixChanges<T>;
type index_d$6_Presence<T> = Presence<T>;
type index_d$6_PresenceOptions<T> = PresenceOptions<T>;
type index_d$6_PutEntry<T> = PutEntry<T>;
type index_d$6_QuorumError = QuorumError;
declare const index_d$6_QuorumError: typeof QuorumError;
type index_d$6_Receipt = Receipt;
type index_d$6_ReplicaState<T = unknown> = ReplicaState<T>;
type index_d$6_RequestOptions = RequestOptions;
type index_d$6_RestoreCounts = RestoreCounts;
type index_d$6_RestoreEntry = RestoreEntry;
type index_d$6_RestoreOptions = RestoreOptions;
type index_d$6_RestoreProblem = RestoreProblem;
type index_d$6_RestoreReport = RestoreReport;
type index_d$6_Revocation = Revocation;
type index_d$6_RingConfig = RingConfig;
type index_d$6_RoomAddress = RoomAddress;
type index_d$6_RoomExport = RoomExport;
type index_d$6_RoomSpace = RoomSpace;
type index_d$6_ServerTrouble = ServerTrouble;
type index_d$6_SiblingsTooLargeError = SiblingsTooLargeError;
declare const index_d$6_SiblingsTooLargeError: typeof SiblingsTooLargeError;
type index_d$6_SignalingError = SignalingError;
declare const index_d$6_SignalingError: typeof SignalingError;
type index_d$6_SignalingFunction = SignalingFunction;
type index_d$6_StorageError = StorageError;
declare const index_d$6_StorageError: typeof StorageError;
type index_d$6_StorageFailure = StorageFailure;
declare const index_d$6_StorageFailure: typeof StorageFailure;
type index_d$6_StoragePort = StoragePort;
type index_d$6_Store<T> = Store<T>;
type index_d$6_StoreEvents = StoreEvents;
type index_d$6_StoreOptions<T> = StoreOptions<T>;
type index_d$6_StoredRoom = StoredRoom;
type index_d$6_Sync = Sync;
type index_d$6_SyncDevice = SyncDevice;
type index_d$6_SyncState = SyncState;
type index_d$6_TraceEvent = TraceEvent;
type index_d$6_TransportHandlers = TransportHandlers;
type index_d$6_TransportPort = TransportPort;
type index_d$6_TreePart = TreePart;
type index_d$6_UnknownOutcomeError = UnknownOutcomeError;
declare const index_d$6_UnknownOutcomeError: typeof UnknownOutcomeError;
type index_d$6_UnreachableError = UnreachableError;
declare const index_d$6_UnreachableError: typeof UnreachableError;
type index_d$6_UnsupportedError = UnsupportedError;
declare const index_d$6_UnsupportedError: typeof UnsupportedError;
type index_d$6_UnsyncedError = UnsyncedError;
declare const index_d$6_UnsyncedError: typeof UnsyncedError;
type index_d$6_ValueTooLargeError = ValueTooLargeError;
declare const index_d$6_ValueTooLargeError: typeof ValueTooLargeError;
type index_d$6_Versions<T> = Versions<T>;
type index_d$6_WaitsFor = WaitsFor;
type index_d$6_WatchPrefixOptions = WatchPrefixOptions;
declare const index_d$6_createEditor: typeof createEditor;
declare const index_d$6_createInvitation: typeof createInvitation;
declare const index_d$6_createSealedSecret: typeof createSealedSecret;
declare const index_d$6_createSecret: typeof createSecret;
declare const index_d$6_eraseRoom: typeof eraseRoom;
declare const index_d$6_exportRoom: typeof exportRoom;
declare const index_d$6_fetchDay: typeof fetchDay;
declare const index_d$6_formatInvitation: typeof formatInvitation;
declare const index_d$6_goToLogin: typeof goToLogin;
declare const index_d$6_holdPrefix: typeof holdPrefix;
declare const index_d$6_importRoom: typeof importRoom;
declare const index_d$6_joinBranches: typeof joinBranches;
declare const index_d$6_json: typeof json;
declare const index_d$6_keeperSecretOf: typeof keeperSecretOf;
declare const index_d$6_listDays: typeof listDays;
declare const index_d$6_listRooms: typeof listRooms;
declare const index_d$6_openCollection: typeof openCollection;
declare const index_d$6_openPresence: typeof openPresence;
declare const index_d$6_openRoomName: typeof openRoomName;
declare const index_d$6_openStore: typeof openStore;
declare const index_d$6_openSync: typeof openSync;
declare const index_d$6_openUserName: typeof openUserName;
declare const index_d$6_pageInvitation: typeof pageInvitation;
declare const index_d$6_pageLink: typeof pageLink;
declare const index_d$6_pageRooms: typeof pageRooms;
declare const index_d$6_readInvitation: typeof readInvitation;
declare const index_d$6_releasePrefix: typeof releasePrefix;
declare const index_d$6_resolveSetAside: typeof resolveSetAside;
declare const index_d$6_restoreRoom: typeof restoreRoom;
declare const index_d$6_revocationOf: typeof revocationOf;
declare const index_d$6_revokeInvitation: typeof revokeInvitation;
declare const index_d$6_roomSpace: typeof roomSpace;
declare const index_d$6_timerClock: typeof timerClock;
declare namespace index_d$6 {
    export { index_d$6_ClosedError as ClosedError, index_d$6_ContextError as ContextError, index_d$6_DecodeError as DecodeError, index_d$6_InvalidItemError as InvalidItemError, index_d$6_InvitationError as InvitationError, index_d$6_KeepError as KeepError, index_d$6_KeyError as KeyError, index_d$6_MemberError as MemberError, index_d$6_MissingItemError as MissingItemError, index_d$6_OtherFileError as OtherFileError, index_d$6_OutdatedError as OutdatedError, index_d$6_OverloadedError as OverloadedError, index_d$6_QuorumError as QuorumError, index_d$6_SiblingsTooLargeError as SiblingsTooLargeError, index_d$6_SignalingError as SignalingError, index_d$6_StorageError as StorageError, index_d$6_StorageFailure as StorageFailure, index_d$6_UnknownOutcomeError as UnknownOutcomeError, index_d$6_UnreachableError as UnreachableError, index_d$6_UnsupportedError as UnsupportedError, index_d$6_UnsyncedError as UnsyncedError, index_d$6_ValueTooLargeError as ValueTooLargeError, addWinsMap_d as addWinsMap, index_d$6_createEditor as createEditor, index_d$6_createInvitation as createInvitation, index_d$6_createSealedSecret as createSealedSecret, index_d$6_createSecret as createSecret, index_d$6_eraseRoom as eraseRoom, index_d$6_exportRoom as exportRoom, index_d$6_fetchDay as fetchDay, index_d$6_formatInvitation as formatInvitation, index_d$6_goToLogin as goToLogin, index_d$6_holdPrefix as holdPrefix, index_d$6_importRoom as importRoom, index_d$6_joinBranches as joinBranches, index_d$6_json as json, index_d$6_keeperSecretOf as keeperSecretOf, lastWriteWins_d as lastWriteWins, index_d$6_listDays as listDays, index_d$6_listRooms as listRooms, index_d$6_openCollection as openCollection, index_d$6_openPresence as openPresence, index_d$6_openRoomName as openRoomName, index_d$6_openStore as openStore, index_d$6_openSync as openSync, index_d$6_openUserName as openUserName, index_d$6_pageInvitation as pageInvitation, index_d$6_pageLink as pageLink, index_d$6_pageRooms as pageRooms, index_d$6_readInvitation as readInvitation, index_d$6_releasePrefix as releasePrefix, index_d$6_resolveSetAside as resolveSetAside, index_d$6_restoreRoom as restoreRoom, index_d$6_revocationOf as revocationOf, index_d$6_revokeInvitation as revokeInvitation, index_d$6_roomSpace as roomSpace, index_d$6_timerClock as timerClock, union_d as union };
    export type { index_d$6_AddWinsMap as AddWinsMap, index_d$6_AddedEntry as AddedEntry, index_d$6_AlarmCode as AlarmCode, index_d$6_ArrayField as ArrayField, index_d$6_ByteStore as ByteStore, index_d$6_ClockPort as ClockPort, index_d$6_Codec as Codec, index_d$6_Collection as Collection, index_d$6_CollectionOptions as CollectionOptions, index_d$6_CollectionSnapshot as CollectionSnapshot, index_d$6_Context as Context, index_d$6_EarlierDay as EarlierDay, ElementOf, index_d$6_FetchDayOptions as FetchDayOptions, index_d$6_FetchedDay as FetchedDay, index_d$6_FileSource as FileSource, index_d$6_FullCollection as FullCollection, index_d$6_FullCollectionSnapshot as FullCollectionSnapshot, index_d$6_ImportOptions as ImportOptions, index_d$6_Invitation as Invitation, index_d$6_InvitationOptions as InvitationOptions, index_d$6_ItemIssue as ItemIssue, index_d$6_KeepOptions as KeepOptions, index_d$6_KeyChange as KeyChange, index_d$6_KeyCopy as KeyCopy, index_d$6_KeyListing as KeyListing, index_d$6_KeyOutcome as KeyOutcome, index_d$6_KeysOptions as KeysOptions, index_d$6_KnownLink as KnownLink, index_d$6_Latency as Latency, index_d$6_LineEffect as LineEffect, index_d$6_LineOutcome as LineOutcome, index_d$6_LiveName as LiveName, index_d$6_NodeDigest as NodeDigest, index_d$6_NodeId as NodeId, index_d$6_NodeStoreOptions as NodeStoreOptions, index_d$6_NodeView as NodeView, index_d$6_NumberField as NumberField, index_d$6_PageInvitationOptions as PageInvitationOptions, index_d$6_PageRoom as PageRoom, index_d$6_Placement as Placement, index_d$6_Ports as Ports, index_d$6_PrefixChanges as PrefixChanges, index_d$6_Presence as Presence, index_d$6_PresenceOptions as PresenceOptions, index_d$6_PutEntry as PutEntry, index_d$6_Receipt as Receipt, index_d$6_ReplicaState as ReplicaState, index_d$6_RequestOptions as RequestOptions, index_d$6_RestoreCounts as RestoreCounts, index_d$6_RestoreEntry as RestoreEntry, index_d$6_RestoreOptions as RestoreOptions, index_d$6_RestoreProblem as RestoreProblem, index_d$6_RestoreReport as RestoreReport, index_d$6_Revocation as Revocation, index_d$6_RingConfig as RingConfig, index_d$6_RoomAddress as RoomAddress, index_d$6_RoomExport as RoomExport, index_d$6_RoomSpace as RoomSpace, index_d$6_ServerTrouble as ServerTrouble, index_d$6_SignalingFunction as SignalingFunction, index_d$6_StoragePort as StoragePort, index_d$6_Store as Store, index_d$6_StoreEvents as StoreEvents, index_d$6_StoreOptions as StoreOptions, index_d$6_StoredRoom as StoredRoom, index_d$6_Sync as Sync, index_d$6_SyncDevice as SyncDevice, index_d$6_SyncState as SyncState, index_d$6_TraceEvent as TraceEvent, index_d$6_TransportHandlers as TransportHandlers, index_d$6_TransportPort as TransportPort, index_d$6_TreePart as TreePart, index_d$6_Versions as Versions, index_d$6_WaitsFor as WaitsFor, index_d$6_WatchPrefixOptions as WatchPrefixOptions };
}
interface InspectorElement extends HTMLElement {
    store: Store<unknown> | null | undefined;
    roomFaults: boolean;
}
interface InspectorOptions {
    open?: boolean | undefined;
    dock?: boolean | undefined;
    roomFaults?: boolean | undefined;
}
declare function mountInspector(store: Store<unknown> | null | undefined, options?: InspectorOptions): () => void;
type ReactProps$1<Elements> = (Elements extends {
    div: infer Div;
} ? Omit<Div, "ref"> : unknown) & {
    ref?: {
        current: InspectorElement | null;
    } | ((element: InspectorElement | null) => void) | null | undefined;
    store?: Store<unknown> | null | undefined;
    "room-faults"?: boolean | undefined;
};
type index_d$5_InspectorElement = InspectorElement;
type index_d$5_InspectorOptions = InspectorOptions;
declare const index_d$5_mountInspector: typeof mountInspector;
declare namespace index_d$5 {
    export { index_d$5_mountInspector as mountInspector };
    export type { index_d$5_InspectorElement as InspectorElement, index_d$5_InspectorOptions as InspectorOptions };
}
interface Environment {
    readonly SIGNALING?: ObjectNamespace;
    readonly ASSETS?: Fetcher;
}
interface Fetcher {
    fetch(request: Request): Promise<Response>;
}
interface ObjectNamespace {
    idFromName(name: string): object;
    get(id: object): Fetcher;
}
interface HibernatingSocket {
    send(text: string): void;
    close(code?: number, reason?: string): void;
    serializeAttachment(value: unknown): void;
    deserializeAttachment<Value>(): Value | null;
}
interface Sql {
    exec(query: string, ...values: (string | number)[]): {
        toArray(): Record<string, unknown>[];
    };
}
interface ObjectState {
    readonly storage: {
        readonly sql: Sql;
    };
    acceptWebSocket(socket: HibernatingSocket): void;
    getWebSockets(): HibernatingSocket[];
    setWebSocketAutoResponse(pair: object): void;
    getWebSocketAutoResponseTimestamp(socket: HibernatingSocket): Date | null;
}
declare class SignalingRooms$1 {
    #private;
    constructor(state: ObjectState, environment: Environment);
    fetch(request: Request): Response;
    webSocketMessage(socket: HibernatingSocket, data: string | ArrayBuffer): void;
    webSocketClose(socket: HibernatingSocket): void;
    webSocketError(socket: HibernatingSocket): void;
}
declare const worker$1: {
    fetch(request: Request, environment: Environment): Promise<Response>;
};
type index_d$4_Environment = Environment;
declare namespace index_d$4 {
    export { SignalingRooms$1 as SignalingRooms, worker$1 as default };
    export type { index_d$4_Environment as Environment };
}
interface Account {
    readonly owner: string;
    readonly roomOwner?: string | undefined;
    readonly quota?: Quota | undefined;
}
interface Quota {
    readonly rooms?: number | undefined;
    readonly roomBytes?: number | undefined;
}
interface KeptRoom {
    readonly id: string;
    readonly invitationId?: string | undefined;
    readonly app: string;
    readonly room: string;
    readonly owner?: string | undefined;
    readonly bytes?: number | undefined;
    readonly usedAt?: number | undefined;
}
type Admitted = Account | false | null | undefined;
type Admit = (request: Request) => Admitted | Promise<Admitted>;
interface WorkerOptions<Bindings> {
    readonly admit?: ((request: Request, environment: Bindings, invitationId?: string) => Admitted | Promise<Admitted>) | undefined;
}
interface KeeperWorker<Bindings> {
    fetch(request: Request, environment: Bindings): Promise<Response>;
}
interface WorkerKeeper {
    rooms(owner?: string): AsyncIterable<KeptRoom>;
    forget(id: string): Promise<boolean>;
    disconnect(owner: string): Promise<void>;
}
interface KeeperEnvironment extends Environment {
    readonly KEEPER?: ObjectNamespace;
}
interface BinarySocket extends HibernatingSocket {
    send(data: string | Uint8Array): void;
}
interface ObjectStorage {
    readonly sql: {
        readonly databaseSize: number;
        exec(query: string, ...values: unknown[]): {
            toArray(): Record<string, unknown>[];
        };
    };
    transactionSync<T>(work: () => T): T;
    getAlarm(): Promise<number | null>;
    setAlarm(time: number): Promise<void>;
    deleteAlarm(): Promise<void>;
    deleteAll(): Promise<void>;
}
interface KeeperState extends ObjectState {
    readonly id: {
        equals(other: object): boolean;
    };
    readonly storage: ObjectStorage;
    getWebSockets(): BinarySocket[];
}
declare function invitationIdOf(invitation: {
    readonly room: string;
    readonly secret?: string | undefined;
    readonly app?: string | undefined;
}): string;
declare class SignalingRooms {
    #private;
    constructor(state: KeeperState, environment: KeeperEnvironment);
    fetch(request: Request): Promise<Response>;
    webSocketMessage(socket: HibernatingSocket, data: string | ArrayBuffer): void;
    webSocketClose(socket: HibernatingSocket): void;
    webSocketError(socket: HibernatingSocket): void;
}
declare class KeptRooms {
    #private;
    constructor(state: KeeperState, environment: KeeperEnvironment);
    fetch(request: Request): Promise<Response>;
    alarm(): Promise<void>;
    webSocketMessage(socket: BinarySocket, data: string | ArrayBuffer): void;
    webSocketClose(socket: BinarySocket): void;
    webSocketError(socket: BinarySocket): void;
}
declare function createWorker<Bindings extends KeeperEnvironment>(options?: WorkerOptions<Bindings>): KeeperWorker<Bindings>;
declare const worker: KeeperWorker<KeeperEnvironment>;
declare function keeperOf(environment: KeeperEnvironment): WorkerKeeper;
type index_d$3_Account = Account;
type index_d$3_Admitted = Admitted;
type index_d$3_KeeperEnvironment = KeeperEnvironment;
type index_d$3_KeeperWorker<Bindings> = KeeperWorker<Bindings>;
type index_d$3_KeptRoom = KeptRoom;
type index_d$3_KeptRooms = KeptRooms;
declare const index_d$3_KeptRooms: typeof KeptRooms;
type index_d$3_Quota = Quota;
type index_d$3_SignalingRooms = SignalingRooms;
declare const index_d$3_SignalingRooms: typeof SignalingRooms;
type index_d$3_WorkerKeeper = WorkerKeeper;
type index_d$3_WorkerOptions<Bindings> = WorkerOptions<Bindings>;
declare const index_d$3_createWorker: typeof createWorker;
declare const index_d$3_invitationIdOf: typeof invitationIdOf;
declare const index_d$3_keeperOf: typeof keeperOf;
declare namespace index_d$3 {
    export { index_d$3_KeptRooms as KeptRooms, index_d$3_SignalingRooms as SignalingRooms, index_d$3_createWorker as createWorker, worker as default, index_d$3_invitationIdOf as invitationIdOf, index_d$3_keeperOf as keeperOf };
    export type { index_d$3_Account as Account, index_d$3_Admitted as Admitted, index_d$3_KeeperEnvironment as KeeperEnvironment, index_d$3_KeeperWorker as KeeperWorker, index_d$3_KeptRoom as KeptRoom, index_d$3_Quota as Quota, index_d$3_WorkerKeeper as WorkerKeeper, index_d$3_WorkerOptions as WorkerOptions };
}
interface KeeperOptions {
    readonly folder: string;
    readonly path?: string | undefined;
    readonly admit?: ((request: Request, incoming: IncomingMessage, invitationId?: string) => Admitted | Promise<Admitted>) | undefined;
    readonly environment?: Readonly<Record<string, string | undefined>> | undefined;
}
interface AttachedKeeper {
    rooms(owner?: string): AsyncIterable<KeptRoom>;
    forget(id: string): Promise<boolean>;
    disconnect(owner: string): void;
    metrics(): string;
    problems(): string[];
    close(): Promise<void>;
}
declare function attachKeeper(server: Server, options: KeeperOptions): Promise<AttachedKeeper>;
type server_d_Account = Account;
type server_d_Admit = Admit;
type server_d_Admitted = Admitted;
type server_d_AttachedKeeper = AttachedKeeper;
type server_d_KeeperOptions = KeeperOptions;
type server_d_KeptRoom = KeptRoom;
type server_d_Quota = Quota;
declare const server_d_attachKeeper: typeof attachKeeper;
declare const server_d_invitationIdOf: typeof invitationIdOf;
declare namespace server_d {
    export { server_d_attachKeeper as attachKeeper, server_d_invitationIdOf as invitationIdOf };
    export type { server_d_Account as Account, server_d_Admit as Admit, server_d_Admitted as Admitted, server_d_AttachedKeeper as AttachedKeeper, server_d_KeeperOptions as KeeperOptions, server_d_KeptRoom as KeptRoom, server_d_Quota as Quota };
}
declare const maxFileBytes = 134217728;
interface FileReference {
    id: string;
    name: string;
    type: string;
    size: number;
}
interface ListedFile extends FileReference {
    state: "whole" | "uploading";
    time: number;
}
interface FileProgress {
    loaded: number;
    total: number;
}
interface FileTransfer extends Readonly<FileProgress> {
    readonly file: FileReference;
    readonly direction: "up" | "down";
}
interface Transfers {
    snapshot(): readonly FileTransfer[];
    subscribe(listener: (transfers: readonly FileTransfer[]) => void): () => void;
}
interface FileCopy extends FileProgress {
    node: string;
    device: string;
    isHere: boolean;
    isKeeper: boolean;
    isWhole: boolean;
}
interface FreeOptions {
    afterMs?: number | undefined;
    now?: readonly FileReference[] | undefined;
    signal?: AbortSignal | undefined;
}
interface TransferOptions {
    signal?: AbortSignal | undefined;
    onProgress?: ((progress: FileProgress) => void) | undefined;
}
interface PutOptions extends TransferOptions {
    prepare?: ((blob: Blob) => Blob | Promise<Blob>) | undefined;
}
interface Files {
    put(blob: Blob, options?: PutOptions): Promise<FileReference>;
    get(reference: FileReference, options?: TransferOptions): Promise<File>;
    stream(reference: FileReference, options?: TransferOptions): ReadableStream<Uint8Array>;
    url(reference: FileReference, options: TransferOptions & {
        signal: AbortSignal;
    }): Promise<string>;
    delete(reference: FileReference, options?: TransferOptions): Promise<void>;
    list(options?: Pick<TransferOptions, "signal">): Promise<ListedFile[]>;
    hold(reference: FileReference, options?: TransferOptions): Promise<void>;
    release(reference: FileReference): Promise<void>;
    holdAll(): Promise<void>;
    releaseAll(): Promise<void>;
}
declare class FileError extends Error {
    readonly name = "FileError";
    readonly code = "file";
    readonly reason: "too-large" | "unreachable" | "deleted" | "damaged" | "disk-full" | "keeper-full";
    constructor(reason: FileError["reason"], message: string, options?: ErrorOptions);
}
declare function locateFile(store: Store<unknown>, reference: FileReference, options?: Pick<TransferOptions, "signal">): Promise<FileCopy[]>;
declare function openFiles(store: Store<unknown>): Files;
declare function openTransfers(store: Store<unknown>): Transfers;
declare function freeUnusedFiles(store: Store<unknown>, prefixes: readonly string[], { afterMs, now, signal }?: FreeOptions): Promise<FileReference[]>;
declare function findUnusedFiles(store: Store<unknown>, prefixes: readonly string[], { signal }?: Pick<FreeOptions, "signal">): Promise<FileReference[] | undefined>;
type index_d$2_FileCopy = FileCopy;
type index_d$2_FileError = FileError;
declare const index_d$2_FileError: typeof FileError;
type index_d$2_FileProgress = FileProgress;
type index_d$2_FileReference = FileReference;
type index_d$2_FileTransfer = FileTransfer;
type index_d$2_Files = Files;
type index_d$2_FreeOptions = FreeOptions;
type index_d$2_ListedFile = ListedFile;
type index_d$2_PutOptions = PutOptions;
type index_d$2_TransferOptions = TransferOptions;
type index_d$2_Transfers = Transfers;
declare const index_d$2_findUnusedFiles: typeof findUnusedFiles;
declare const index_d$2_freeUnusedFiles: typeof freeUnusedFiles;
declare const index_d$2_locateFile: typeof locateFile;
declare const index_d$2_maxFileBytes: typeof maxFileBytes;
declare const index_d$2_openFiles: typeof openFiles;
declare const index_d$2_openTransfers: typeof openTransfers;
declare namespace index_d$2 {
    export { index_d$2_FileError as FileError, index_d$2_findUnusedFiles as findUnusedFiles, index_d$2_freeUnusedFiles as freeUnusedFiles, index_d$2_locateFile as locateFile, index_d$2_maxFileBytes as maxFileBytes, index_d$2_openFiles as openFiles, index_d$2_openTransfers as openTransfers };
    export type { index_d$2_FileCopy as FileCopy, index_d$2_FileProgress as FileProgress, index_d$2_FileReference as FileReference, index_d$2_FileTransfer as FileTransfer, index_d$2_Files as Files, index_d$2_FreeOptions as FreeOptions, index_d$2_ListedFile as ListedFile, index_d$2_PutOptions as PutOptions, index_d$2_TransferOptions as TransferOptions, index_d$2_Transfers as Transfers };
}
interface FileUrl {
    readonly url: string | undefined;
    readonly error: unknown;
    readonly progress: FileProgress | undefined;
}
declare function useFileUrl(source: StoreSource<Store<unknown>>, reference: FileReference | null | undefined): FileUrl;
type react_d$1_FileUrl = FileUrl;
declare const react_d$1_useFileUrl: typeof useFileUrl;
declare namespace react_d$1 {
    export { react_d$1_useFileUrl as useFileUrl };
    export type { react_d$1_FileUrl as FileUrl };
}
type What = readonly [
    source: StoreSource<Store<unknown>>,
    reference: FileReference | null | undefined
];
declare class FileUrlController implements ReactiveController, FileUrl {
    #private;
    constructor(host: ReactiveControllerHost, what: () => What);
    get url(): FileUrl["url"];
    get error(): unknown;
    get progress(): FileUrl["progress"];
    hostConnected(): void;
    hostUpdate(): void;
    hostUpdated(): void;
    hostDisconnected(): void;
}
type lit_d_FileUrl = FileUrl;
type lit_d_FileUrlController = FileUrlController;
declare const lit_d_FileUrlController: typeof FileUrlController;
declare namespace lit_d {
    export { lit_d_FileUrlController as FileUrlController };
    export type { lit_d_FileUrl as FileUrl };
}
declare function deleteDocument(store: Pick<Store<unknown>, "bytes" | "view" | "closed">, name: string): Promise<void>;
interface RestoreConflict {
    text(): string;
    doc(): Doc;
    restore(): Promise<void>;
    dismiss(): Promise<void>;
}
type ProviderStatus = "connecting" | "connected" | "disconnected";
interface ProviderEvents {
    synced: {
        synced: boolean;
    };
    status: {
        status: ProviderStatus;
        connected: boolean;
    };
    error: Error;
}
interface EditorEvents extends ProviderEvents {
    sync: boolean;
    deleted: Doc;
    reload: Doc;
    update: unknown;
}
interface RestoreEvents {
    conflicts: readonly RestoreConflict[];
}
interface VersionEvents {
    outdated: true;
}
interface ProviderOptions {
    readonly awareness?: Awareness | undefined;
    readonly connect?: boolean | undefined;
    readonly seed?: ((doc: Doc) => void) | undefined;
    readonly version?: number | undefined;
    readonly minVersion?: number | undefined;
}
type ProviderStore = Pick<Store<unknown>, "bytes" | "view" | "closed" | "addEventListener">;
declare class TabringProvider {
    #private;
    readonly doc: Doc;
    readonly awareness: Awareness;
    readonly prefix: string;
    readonly whenSynced: Promise<void>;
    constructor(store: ProviderStore, name: string, doc: Doc, options?: ProviderOptions);
    get synced(): boolean;
    get status(): ProviderStatus;
    get connected(): boolean;
    get outdated(): boolean;
    get conflicts(): readonly RestoreConflict[];
    on<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void;
    on<E extends keyof RestoreEvents>(name: E, listener: (event: RestoreEvents[E]) => void): void;
    on<E extends keyof VersionEvents>(name: E, listener: (event: VersionEvents[E]) => void): void;
    on<E extends keyof EditorEvents>(name: E, listener: (event: EditorEvents[E]) => void): void;
    once<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void;
    once<E extends keyof RestoreEvents>(name: E, listener: (event: RestoreEvents[E]) => void): void;
    once<E extends keyof VersionEvents>(name: E, listener: (event: VersionEvents[E]) => void): void;
    once<E extends keyof EditorEvents>(name: E, listener: (event: EditorEvents[E]) => void): void;
    off<E extends keyof ProviderEvents>(name: E, listener: (event: ProviderEvents[E]) => void): void;
    off<E extends keyof RestoreEvents>(name: E, listener: (event: RestoreEvents[E]) => void): void;
    off<E extends keyof VersionEvents>(name: E, listener: (event: VersionEvents[E]) => void): void;
    off<E extends keyof EditorEvents>(name: E, listener: (event: EditorEvents[E]) => void): void;
    readonly connect: () => void;
    readonly disconnect: () => void;
    readonly flush: () => Promise<void>;
    readonly destroy: () => Promise<void>;
}
type index_d$1_EditorEvents = EditorEvents;
type index_d$1_ProviderEvents = ProviderEvents;
type index_d$1_ProviderOptions = ProviderOptions;
type index_d$1_ProviderStatus = ProviderStatus;
type index_d$1_RestoreConflict = RestoreConflict;
type index_d$1_RestoreEvents = RestoreEvents;
type index_d$1_TabringProvider = TabringProvider;
declare const index_d$1_TabringProvider: typeof TabringProvider;
type index_d$1_VersionEvents = VersionEvents;
declare const index_d$1_deleteDocument: typeof deleteDocument;
declare namespace index_d$1 {
    export { index_d$1_TabringProvider as TabringProvider, index_d$1_deleteDocument as deleteDocument };
    export type { index_d$1_EditorEvents as EditorEvents, index_d$1_ProviderEvents as ProviderEvents, index_d$1_ProviderOptions as ProviderOptions, index_d$1_ProviderStatus as ProviderStatus, index_d$1_RestoreConflict as RestoreConflict, index_d$1_RestoreEvents as RestoreEvents, index_d$1_VersionEvents as VersionEvents };
}
interface UsedDocument {
    readonly provider: TabringProvider | undefined;
    readonly synced: boolean;
    readonly status: ProviderStatus;
    readonly error: Error | undefined;
}
interface FullUsedDocument extends UsedDocument {
    readonly conflicts: readonly RestoreConflict[];
    readonly outdated: boolean;
}
type DocumentOptions = Pick<ProviderOptions, "seed" | "version" | "minVersion">;
declare function useDocument(source: StoreSource<Store<unknown>>, name: string, { seed, version, minVersion }?: DocumentOptions): FullUsedDocument;
type react_d_FullUsedDocument = FullUsedDocument;
type react_d_UsedDocument = UsedDocument;
declare const react_d_useDocument: typeof useDocument;
declare namespace react_d {
    export { react_d_useDocument as useDocument };
    export type { react_d_FullUsedDocument as FullUsedDocument, react_d_UsedDocument as UsedDocument };
}
declare const english: {
    opening: string;
    notOpen: string;
    checking: string;
    saving: string;
    savedOnDevice: string;
    savedOnDevices: string;
    savedOnServer: string;
    receiving: string;
    lastUpdate: string;
    maybeStale: string;
    uploading: string;
    downloading: string;
    offline: string;
    waiting: string;
    linkReplaced: string;
    readOnly: string;
    viewOnly: string;
    shutOutUnknown: string;
    setAsideNotice: string;
    branchedNotice: string;
    serverFull: string;
    serverRefuses: string;
    quotaFull: string;
    roomDeleted: string;
    deviceFull: string;
    stopped: string;
    newVersion: string;
    outdatedText: string;
    reload: string;
    unsavedQuestion: string;
    noSpace: string;
    notSaved: string;
    slowDisk: string;
    otherTabFrozen: string;
    needsLogin: string;
    loginOrMove: string;
    logIn: string;
    copiedProfile: string;
    notLetIn: string;
    tryAgain: string;
    serverDown: string;
    moved: string;
    movedSending: string;
    movedUnsynced: string;
    movedUnkept: string;
    movedOtherRooms: string;
    openMoved: string;
    decide: string;
    later: string;
    show: string;
    openNoSpace: string;
    openForbidden: string;
    openNewer: string;
    openStorage: string;
    openCrowded: string;
    openRefused: string;
    openUnsupported: string;
    openFailed: string;
    details: string;
    menu: string;
    close: string;
    back: string;
    working: string;
    invite: string;
    inviteNote: string;
    localLink: string;
    invitation: string;
    qrCode: string;
    share: string;
    copy: string;
    copied: string;
    copyYourself: string;
    paste: string;
    pasteNote: string;
    join: string;
    noInvitation: string;
    damagedInvitation: string;
    otherSite: string;
    rooms: string;
    roomOpenedAt: string;
    earlierRoom: string;
    noOtherRoom: string;
    newRoom: string;
    install: string;
    installOnIos: string;
    persist: string;
    persisted: string;
    notPersisted: string;
    backup: string;
    backupSaved: string;
    backupPartial: string;
    shutOut: string;
    shutOutQuestion: string;
    shutOutYes: string;
    shutOutDone: string;
    unconfirmedNote: string;
    newInvitation: string;
    conflictNotice: string;
    compareTexts: string;
    conflictNote: string;
    conflictNow: string;
    conflictWithout: string;
    conflictKeep: string;
    conflictGoBack: string;
    conflictKept: string;
    conflictUndone: string;
    setAside: string;
    setAsideQuestion: string;
    bringAlong: string;
    broughtAlong: string;
    discard: string;
    discardQuestion: string;
    discarded: string;
    branches: string;
    branchesQuestion: string;
    branchesYes: string;
    branchesJoined: string;
    lastCopy: string;
    lastInvitation: string;
    unconfirmedQuestion: string;
    unconfirmedYes: string;
    needsServer: string;
    remove: string;
    removeQuestion: string;
    removeYes: string;
    unsyncedQuestion: string;
    unsyncedYes: string;
    removed: string;
    continue: string;
    groupRooms: string;
    groupData: string;
    groupDevices: string;
    groupOpen: string;
    groupLate: string;
    offlineEntries: string;
    unusedRooms: string;
    unusedNote: string;
    rename: string;
    renameNote: string;
    userName: string;
    userNameNote: string;
    name: string;
    save: string;
    earlierDays: string;
    chooseDay: string;
    noEarlierDay: string;
    olderDays: string;
    dayName: string;
    fetchingDay: string;
    openBackup: string;
    noBackup: string;
    backupEmpty: string;
    restoreReading: string;
    restoreCompared: string;
    restoreItems: string;
    restoreFiles: string;
    restoreTexts: string;
    restoreMissing: string;
    restoreChanged: string;
    restorePresent: string;
    restoreNote: string;
    restoreReplaces: string;
    restoreEverything: string;
    restoreChosen: string;
    restoreSearch: string;
    restoreMore: string;
    restoreIsMissing: string;
    restoreIsChanged: string;
    restoreIsAdded: string;
    restoreIsAddedText: string;
    restoreIsUnused: string;
    restoreUnused: string;
    restoreAdded: string;
    restoreNotInFile: string;
    restoreMarkAll: string;
    restoreMarkTexts: string;
    restoreEmpties: string;
    restoreRemoves: string;
    restoreRemove: string;
    restoreAndRemove: string;
    restoreRemoved: string;
    restoreSkipped: string;
    restoreOtherRoom: string;
    restoreUnknownRoom: string;
    restoreRoomName: string;
    restoreSeenByAll: string;
    restoreIncomplete: string;
    restoredChoice: string;
    restoreNothing: string;
    restoreStale: string;
    restoreDeleted: string;
    restoreAll: string;
    restoreChanges: string;
    restoreAsNew: string;
    restoring: string;
    restored: string;
    restoredPartly: string;
    restoreReturned: string;
    restoreReverted: string;
    restoreKept: string;
    restoreProblems: string;
    restoreLine: string;
    restoreDamaged: string;
    restoreNeedsText: string;
    restoreFailed: string;
    space: string;
    spaceUsed: string;
    spaceUnknown: string;
    unusedFiles: string;
    noUnusedFiles: string;
    unusedUnknown: string;
    freeNote: string;
    free: string;
    freed: string;
    freedPartly: string;
};
type TextName = keyof typeof english;
type ElementTexts = {
    readonly [Name in TextName]?: string;
};
interface RoomProperties {
    store: Store<unknown> | null | undefined;
    options: StoreOptions<unknown> | undefined;
    texts: ElementTexts | undefined;
}
interface ShownTransfer {
    readonly file: {
        readonly name: string;
    };
    readonly direction: "up" | "down";
    readonly loaded: number;
    readonly total: number;
}
interface BadgeElement extends HTMLElement, RoomProperties {
    transfers: {
        subscribe(listener: (transfers: readonly ShownTransfer[]) => void): () => void;
    } | undefined;
    pageErrors: boolean;
}
interface RoomMenuElement extends HTMLElement, RoomProperties {
    name: string;
    askName?: boolean;
}
type ReactProps<Elements, Element> = (Elements extends {
    div: infer Div;
} ? Omit<Div, "ref"> : unknown) & Partial<RoomProperties> & {
    ref?: {
        current: Element | null;
    } | ((element: Element | null) => void) | null | undefined;
};
type index_d_BadgeElement = BadgeElement;
type index_d_ElementTexts = ElementTexts;
type index_d_RoomMenuElement = RoomMenuElement;
declare namespace index_d {
    export type { index_d_BadgeElement as BadgeElement, index_d_ElementTexts as ElementTexts, index_d_RoomMenuElement as RoomMenuElement };
}
export { index_d$4 as cloudflare, index_d$3 as cloudflareKeeper, index_d as elements, index_d$2 as files, lit_d as filesLit, react_d$1 as filesReact, index_d$5 as inspector, lit_d$1 as lit, index_d$6 as node, playwright_d as playwright, react_d$2 as react, server_d as server, index_d$7 as sim, index_d$9 as tabring, index_d$8 as testing, vite_d as vite, index_d$1 as yjs, react_d as yjsReact };
