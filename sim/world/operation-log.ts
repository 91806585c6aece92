/**
 * Every operation of a run: when it was invoked, how it ended, and what its writer had truly seen. Invariant: `past` is
 * exact. The log follows it from read to write outside the store. So if a context claims more than was read, the log
 * notices what it hides.
 */

import type { Seen, Sighting } from '../../src/core/dynamo/version/seen.ts';
import type { KeyContext, VersionMetadata } from '../../src/core/dynamo/version/state.ts';
import { renamedDot } from '../../src/core/dynamo/version/writer-name.ts';
import { type Actor, type Dot, dotName, type NodeId } from '../../src/core/ids.ts';
import type { PutOutcome } from '../../src/core/message.ts';
import { type Past, WriteRanges } from './causal-past.ts';
import { isForged } from './lies.ts';
import { covers, same } from './oracle.ts';

/** The context that a client keeps from a get or a receipt, with the writes (by index) that it truly stands for. */
export interface TrackedContext {
  readonly context: KeyContext;
  readonly past: Past;
}

export const nothingTracked: TrackedContext = { context: { seen: [], live: [] }, past: new Set() };

export type WriteReceipt = Extract<PutOutcome, { ok: true }>;

interface Operation {
  readonly index: number;
  readonly key: string;
  readonly node: NodeId;
  /** The number of the store object that made the operation. */
  readonly session: number;
  readonly invokedAt: number;
  /** `unknown`: it may have been applied, or may yet be. `failed`: it was not and will not be. */
  status: 'pending' | 'ok' | 'failed' | 'unknown';
}

export interface WriteOperation extends Operation {
  readonly kind: 'put' | 'delete';
  /** The wall time of the write, right or wrong. No other write has it. */
  readonly time: number;
  readonly value: string;
  readonly w: number;
  readonly token: TrackedContext;
  /** The dot of the write, once it has one. */
  dot: Dot | undefined;
  /** When a write that had seen this one got its dot. From then on, this one may be replaced. */
  replacedAt: number | undefined;
  /** Nodes whose disk has ever committed this write, or one that replaced it. */
  readonly committedBy: Set<NodeId>;
  /** The nodes of `committedBy` whose disk promised to keep it. */
  readonly strictlyBy: Set<NodeId>;
  /** Nodes that have committed the write and not lost it since. They may have handed it over and given it up. */
  readonly keptBy: Set<NodeId>;
  receipt: WriteReceipt | undefined;
  /** A client has imported a copy of the write. The copy has the time 0. */
  isCopied?: true;
  /** Set if such a copy was a restore ([REAP-5]). */
  isRestored?: true;
  /** The only copies were on a disk that was destroyed, so the write may be missing. */
  excused: boolean;
  /** The write was replaced, and nothing is left that proves it (see checkers/forgotten.ts). */
  mayReturn: boolean;
  /** Whether the key may have forgotten the write, because too many writers followed it or its replacement (see checkers/writers.ts). */
  outnumbered?: 'write' | 'replacement';
  /** The write was replaced longer ago by the time of the room than by that of the world (see checkers/early-dates.ts). */
  isDatedEarly: boolean;
  /** The node that gave up the write has handed it to only one other, as W = 1 of a leaver or N = 1 allow. */
  leftToOne: boolean;
}

export interface ReadOperation extends Operation {
  readonly kind: 'get';
  readonly r: number;
  /** The writes that the session had seen when it asked. */
  readonly seen: TrackedContext;
}

export class OperationLog {
  readonly writes = new Map<number, WriteOperation>();
  readonly reads = new Map<number, ReadOperation>();
  readonly #writesOf = new Map<string, WriteOperation[]>();
  /** By key and writer, in the order of their numbers. */
  readonly #ofWriters = new Map<string, Map<Actor, WriteOperation[]>>();
  readonly #times = new Map<number, WriteOperation>();
  /** Versions do not change, so the log looks at each once. */
  readonly #identified = new WeakMap<VersionMetadata, WriteOperation>();
  readonly #report: (checker: 'S2', text: string) => void;
  #count = 0;
  #sessions = 0;

  /** `report` hears of impossible versions. */
  constructor(report: (checker: 'S2', text: string) => void) {
    this.#report = report;
  }

  newSession(): number {
    return ++this.#sessions;
  }

  get count(): number {
    return this.#count;
  }

  /** `wall`: the time in the writer's version. */
  beginWrite(
    about: Pick<WriteOperation, 'kind' | 'key' | 'node' | 'session' | 'invokedAt' | 'w' | 'token'>,
    value: (index: number) => string,
    wall = 0,
  ): WriteOperation {
    const index = ++this.#count;
    let time = wall;
    while (this.#times.has(time)) time += 1;
    const write: WriteOperation = {
      ...about,
      index,
      time,
      value: about.kind === 'delete' ? '' : value(index),
      dot: undefined,
      replacedAt: undefined,
      committedBy: new Set(),
      strictlyBy: new Set(),
      keptBy: new Set(),
      status: 'pending',
      receipt: undefined,
      excused: false,
      mayReturn: false,
      isDatedEarly: false,
      leftToOne: false,
    };
    this.writes.set(index, write);
    this.#times.set(time, write);
    const ofKey = this.#writesOf.get(about.key);
    if (ofKey === undefined) this.#writesOf.set(about.key, [write]);
    else ofKey.push(write);
    return write;
  }

  beginRead(about: Omit<ReadOperation, 'index' | 'status' | 'kind'>): ReadOperation {
    const read: ReadOperation = { ...about, kind: 'get', index: ++this.#count, status: 'pending' };
    this.reads.set(read.index, read);
    return read;
  }

  /** A node has given a dot to the write with this time. */
  named(key: string, dot: Dot, time: number, now: number): void {
    // A copy has its name already. No write of a client has that time.
    if (time === 0 && !this.#times.has(time)) return;
    const write = this.#times.get(time);
    const ofKey = this.#ofWriters.get(key) ?? new Map<Actor, WriteOperation[]>();
    this.#ofWriters.set(key, ofKey);
    const writes = ofKey.get(dot[0]) ?? [];
    ofKey.set(dot[0], writes);
    const last = writes.at(-1)?.dot?.[1] ?? 0;
    if (write === undefined || write.key !== key || write.dot !== undefined || last >= dot[1]) {
      this.#report('S2', `${dotName(dot)} of ${key} is named twice, or names what nobody wrote`);
      return;
    }
    write.dot = dot;
    writes.push(write);
    for (const index of write.token.past) {
      const seen = this.writes.get(index);
      if (seen) seen.replacedAt ??= now;
    }
  }

  writesOf(key: string): readonly WriteOperation[] {
    return this.#writesOf.get(key) ?? [];
  }

  /** The past of a client that has seen all of these pasts and these writes. */
  past(key: string, pasts: Iterable<Past>, writes: Iterable<number> = []): Past {
    return WriteRanges.of(this.writesOf(key), pasts, writes);
  }

  keys(): IterableIterator<string> {
    return this.#writesOf.keys();
  }

  /** The write of a version. If there is none, it is reported, and undefined. */
  identify(key: string, version: VersionMetadata): WriteOperation | undefined {
    if (isForged(version)) return undefined;
    const known = this.#identified.get(version);
    if (known?.key === key) return known;
    const [actor, seq] = version.dot;
    const ofWriter = this.#ofWriters.get(key)?.get(actor);
    const write = ofWriter?.find(({ dot }) => dot?.[1] === seq) ?? this.#renamedCopy(key, version);
    const hasItsTime = write?.time === version.time || (write?.isCopied && version.time === 0);
    if (write === undefined || write.kind === 'delete' || !hasItsTime) {
      this.#report('S2', `${dotName(version.dot)} of ${key} is a version that nobody wrote`);
      return undefined;
    }
    this.#identified.set(version, write);
    return write;
  }

  /** An owner stores the restored copy of a reaped write as a new write ([REAP-5]). No client has a receipt with its name. */
  #renamedCopy(key: string, { dot, time }: VersionMetadata): WriteOperation | undefined {
    if (time !== 0) return undefined;
    const original = this.writesOf(key).find(
      (write) => write.isRestored && write.replacedAt !== undefined && write.dot && same(renamedDot(write.dot), dot),
    );
    const ofKey = this.#ofWriters.get(key);
    if (original === undefined || ofKey === undefined) return undefined;
    const { node, session, invokedAt, w, value } = original;
    const about = { kind: 'put', key, node, session, invokedAt, w, token: nothingTracked } as const;
    const copy = this.beginWrite(about, () => value, original.time);
    copy.status = 'unknown';
    copy.dot = dot;
    copy.isCopied = true;
    ofKey.set(dot[0], [...(ofKey.get(dot[0]) ?? []), copy]);
    return copy;
  }

  /**
   * The writes of the key in `seen`. `counted` has the sightings that were handled before, and is brought up to date.
   */
  *seenIn(key: string, seen: Seen, counted = new Map<Actor, Sighting>()): Generator<WriteOperation, void> {
    const ofKey = this.#ofWriters.get(key);
    for (const sighting of seen) {
      const [actor] = sighting;
      if (counted.get(actor) === sighting) continue;
      counted.set(actor, sighting);
      for (const write of ofKey?.get(actor) ?? []) if (write.dot && covers([sighting], write.dot)) yield write;
    }
  }

  /**
   * The writes that a reader of these versions has truly seen: the versions, the pasts of their writers, and the
   * replaced writes that the context names besides.
   */
  pastOf(key: string, versions: readonly VersionMetadata[], context: KeyContext): Past {
    const read = versions.flatMap((version) => this.identify(key, version) ?? []);
    const replaced = [...this.seenIn(key, context.seen)].filter(
      ({ replacedAt, kind }) => replacedAt !== undefined || kind === 'delete',
    );
    return this.past(
      key,
      read.map(({ token }) => token.past),
      [...read, ...replaced].map(({ index }) => index),
    );
  }
}

/**
 * Writes that a destroyed disk may have taken (see checkers/acks.ts): the excused ones, and those that they had
 * replaced.
 */
export const mayBeGone = (writes: Iterable<WriteOperation>): ReadonlySet<number> =>
  new Set([...writes].filter(({ excused }) => excused).flatMap(({ index, token }) => [index, ...token.past]));

/** Whether the write is in `seen`. */
export const isSeen = (seen: Seen, { dot }: WriteOperation): boolean => dot !== undefined && covers(seen, dot);

/** Whether the receipt names two primaries that have promised to keep the write. */
export const isPromisedTwice = ({ receipt, leftToOne }: WriteOperation): boolean =>
  !leftToOne && (receipt?.durable ?? 0) >= 2;
