/**
 * Copies that a background task sends to its peers, with a bounded number and bounded bytes
 * under way to each ([AE-3]). Hints and anti-entropy use it. The invariant: a copy under way
 * is a call of the task until it is answered, its peer is suspected, or the task gives it up.
 * Scenarios: sim/scenarios/hints.test.ts.
 */
import type { Answer, PeerPurpose } from '../calls.ts';
import { patienceFor } from '../config.ts';
import type { Environment } from '../environment.ts';
import type { Dot, NodeId } from '../ids.ts';
import { limits } from '../limits.ts';
import type { StoreReason } from '../message.ts';
import type { StateSender } from '../replica/state-sender.ts';
import { type KeyState, sizeOf } from '../version/state.ts';

/** The items under way in one direction, with their bytes. */
export class SendWindow<K> {
  readonly #count: number;
  readonly #entries = new Map<K, number>();
  #bytes = 0;

  constructor(count: number) {
    this.#count = count;
  }

  get size(): number {
    return this.#entries.size;
  }

  get hasRoom(): boolean {
    return this.#entries.size < this.#count && this.#bytes < limits.windowBytes;
  }

  /** Whether half of it is free. A window that is filled only then carries many items in each frame and each commit. */
  get isLow(): boolean {
    return this.#entries.size <= this.#count / 2;
  }

  entries(): K[] {
    return [...this.#entries.keys()];
  }

  get bytes(): number {
    return this.#bytes;
  }

  add(entry: K, bytes: number): void {
    this.delete(entry);
    this.#entries.set(entry, bytes);
    this.#bytes += bytes;
  }

  delete(entry: K): boolean {
    this.#bytes -= this.#entries.get(entry) ?? 0;
    return this.#entries.delete(entry);
  }
}

/** Has the states to send. */
export interface States {
  state(key: string): KeyState;
}

interface Task {
  readonly purpose: PeerPurpose;
  readonly reason: StoreReason;
  /** How many copies may be under way to one peer. */
  readonly window: number;
}

/** A copy that the receiver has not acknowledged yet. */
export interface SentCopy {
  readonly key: string;
  readonly to: NodeId;
  /** The state that the peer knows once it has stored the copy. */
  readonly state: KeyState;
  /** Whether it has left without a value that could not be read. Then the peer knows less. */
  lacksValue?: true;
  /** The ids of its messages that are not acknowledged yet. */
  readonly left: Set<number>;
  /** When the copy is given up without an answer. */
  readonly until: number;
}

/** After a long copy has come too late, the next ones to that peer get this many times as long, up to the most. */
const SLOWDOWN = { step: 4, most: 16 };

export class WindowedSender {
  readonly #env: Environment;
  readonly #states: States;
  readonly #sender: StateSender;
  readonly #task: Task;
  /** By the ids of their messages. */
  readonly #copies = new Map<number, SentCopy>();
  readonly #windows = new Map<NodeId, SendWindow<SentCopy>>();
  /** For peers whose link seems slower than the slowest one, because other copies share it: by which factor ([NET-14]). */
  readonly #slowdowns = new Map<NodeId, number>();

  constructor(env: Environment, states: States, sender: StateSender, task: Task) {
    this.#env = env;
    this.#states = states;
    this.#sender = sender;
    this.#task = task;
  }

  hasRoom(peer: NodeId): boolean {
    const window = this.#windows.get(peer);
    return window === undefined || (window.hasRoom && window.bytes < this.#env.windowTo(peer));
  }

  isLow(peer: NodeId): boolean {
    return this.#windows.get(peer)?.isLow ?? true;
  }

  /** The keys of the copies under way to the peer. */
  keysTo(peer: NodeId): string[] {
    const copies = this.#windows.get(peer)?.entries() ?? [];
    return copies.map(({ key }) => key);
  }

  /** The bytes of copies on their way to this peer. */
  bytesTo(peer: NodeId): number {
    return this.#windows.get(peer)?.bytes ?? 0;
  }

  /**
   * Sends the state of the key, without the versions that the peer has (`known`).
   * `strict`: this node may drop its own copy once the peer has it ([STO-10]).
   */
  send(key: string, to: NodeId, strict: boolean, known: readonly Dot[] = []): void {
    const { calls, now, times } = this.#env;
    const { purpose, reason, window } = this.#task;
    const state = this.#states.state(key);
    const underWay = this.#windows.get(to) ?? new SendWindow<SentCopy>(window);
    const bytes = sizeOf(state.live);
    const patience = patienceFor((underWay.bytes + bytes) * (this.#slowdowns.get(to) ?? 1), times);
    const copy: SentCopy = { key, to, state, left: new Set(), until: now + patience };
    underWay.add(copy, bytes);
    this.#windows.set(to, underWay);
    const nextId = (): number => {
      const id = calls.begin(purpose, to);
      copy.left.add(id);
      this.#copies.set(id, copy);
      return id;
    };
    this.#sender.send(key, state, to, { nextId, reason, strict }, known, () => (copy.lacksValue = true));
  }

  /** The peer has answered. Returns the copy if all of it is acknowledged, or some is refused. */
  answered(from: NodeId, answer: Answer): SentCopy | undefined {
    const copy = this.#copies.get(answer.id);
    if (copy?.to !== from) return undefined;
    this.#over(answer.id);
    if (copy.left.size > 0 && answer.type === 'stored') return undefined;
    if (answer.type === 'stored' && !copy.lacksValue) this.#env.committed(from, copy.key, copy.state.seen);
    this.#end(copy);
    if (!this.#windows.has(from)) this.#slowdowns.delete(from);
    return copy;
  }

  #over(id: number): void {
    this.#copies.get(id)?.left.delete(id);
    this.#copies.delete(id);
    this.#env.calls.end(id);
  }

  #end(copy: SentCopy): void {
    for (const id of copy.left) this.#over(id);
    const window = this.#windows.get(copy.to);
    window?.delete(copy);
    if (window?.size === 0) this.#windows.delete(copy.to);
  }

  /** The peer is suspected, or storage was opened again: the copies under way to the peer are given up. */
  forget(peer: NodeId): void {
    this.#slowdowns.delete(peer);
    this.#giveUp(({ to }) => to === peer);
  }

  /** Gives up the copies that have had their time. */
  giveUpLate(): void {
    const isLate = ({ until }: SentCopy): boolean => this.#env.now > until;
    for (const [peer, window] of this.#windows) {
      if (window.bytes <= this.#env.limits.answerBytes || !window.entries().some(isLate)) continue;
      this.#slowdowns.set(peer, Math.min(SLOWDOWN.most, (this.#slowdowns.get(peer) ?? 1) * SLOWDOWN.step));
    }
    this.#giveUp(isLate);
  }

  #giveUp(which: (copy: SentCopy) => boolean): void {
    for (const copy of new Set(this.#copies.values())) if (which(copy)) this.#end(copy);
  }
}
