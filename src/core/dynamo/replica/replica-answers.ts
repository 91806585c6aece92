/**
 * The replica's side of a coordinator's requests (P§4.5): it stores puts, hints and repairs, answers gets, and sends large values.
 * The invariant: the ack `stored` leaves only when the write, and every earlier one of that key, is committed ([PUT-3]). If the
 * disk refuses the write, `refused` leaves instead ([STO-2]).
 * Scenarios: sim/scenarios/puts.test.ts.
 */

import { compareDots, type NodeId, type Partition, sameDot } from '../../ids.ts';
import type { MessageOf, Told } from '../../message.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { Needs } from '../capabilities/needs.ts';
import { covers, digestOf } from '../version/seen.ts';
import { completes, type KeyState, merge, sizeOf, statePartOf, type Version, wholeOf } from '../version/state.ts';
import type { Entrance } from './entrance.ts';
import type { EntryLoader } from './entry-loader.ts';
import { partsOf } from './message-bytes.ts';
import type { Replica } from './replica.ts';
import { hasTooManySiblings } from './sibling-limit.ts';
import type { ValueReader } from './value-reader.ts';

type Env = Needs<'out' | 'placement' | 'reach' | 'inventory' | 'pacing' | 'routes' | 'copies' | 'events'>;

type ReplicaRequest = MessageOf<'store' | 'fetch' | 'load'>;

/** Bytes that a hint takes on disk beside its values, roughly. */
const hintOverhead = 256;

/** How many refusals are remembered, so that a duplicate of the message is refused too. A duplicate comes within seconds, if at all. */
const refusalsKept = 256;

/** Tells whether this node has all data of a partition, which is then *whole* ([GET-6]). repair/hand-off.ts implements it. */
interface Completeness {
  isWhole(partition: Partition): boolean;
}

export class ReplicaAnswers {
  readonly #env: Env;
  readonly #replica: Replica;
  readonly #entrance: Entrance;
  readonly #values: ValueReader;
  readonly #completeness: Completeness;
  /** For each disk write under way, the `store` messages whose acks wait for it. */
  readonly #waiting = new Map<number, { readonly to: NodeId; readonly id: number }[]>();
  /** The last puts that were refused for too many siblings. Their clients were told that nothing is stored ([VER-6]). */
  #refusedForSiblings: readonly string[] = [];

  constructor(env: Env, replica: Replica, entrance: Entrance, values: ValueReader, completeness: Completeness) {
    this.#env = env;
    this.#replica = replica;
    this.#entrance = entrance;
    this.#values = values;
    this.#completeness = completeness;
  }

  register(on: Handlers, { loader }: { readonly loader: EntryLoader }): void {
    on.messages.handle(['store', 'fetch', 'load'], (message, from) => {
      const take = (): void => {
        this.receive(from, message);
        if (message.type === 'store' && message.reason === 'sync')
          this.#env.events.emit('syncReceived', from, message.key);
      };
      loader.inOrder(() => (this.#replica.isOpen ? take() : loader.whenKnown(message.key, take)));
    });
  }

  receive(from: NodeId, message: ReplicaRequest): void {
    switch (message.type) {
      case 'store':
        return this.#store(from, message);
      case 'fetch':
        return this.#fetch(from, message);
      case 'load':
        return this.#load(from, message);
      default:
        message satisfies never;
    }
  }

  #store(from: NodeId, message: MessageOf<'store'>): void {
    const { id, key, hintFor, reason, strict } = message;
    const { out } = this.#env;
    const isMine = this.#env.placement.owns(this.#replica.place(key).partition);
    // The put may carry only the latest writers of its clock. If this node cannot fill in the others, it asks for the
    // whole put: it must not ack without knowing which versions the put replaces ([VER-9]). Likewise for a copy that omits versions ([VER-26]).
    const own = this.#replica.state(key);
    const state = wholeOf(message, own.seen);
    if (state === undefined || !completes(own, message)) {
      out.send(from, { type: 'refused', id, why: 'seen' });
      return;
    }
    if (reason === 'put' && this.#refusesForSiblings(from, message, state)) {
      out.mark('siblings-refused');
      out.send(from, { type: 'refused', id, why: 'siblings' });
      return;
    }
    const isHint = hintFor.length > 0 && !isMine;
    if (isHint && from !== this.#env.self && !this.#hasRoom(key, state)) {
      out.mark('hint-refused');
      out.send(from, { type: 'refused', id });
      return;
    }
    // A restored write that was deleted long ago is stored under a new dot. Not so if the key has `writersMax` writers: its
    // entry forgets replaced writes within days, and a restore would bring those back as new ones ([REAP-5]).
    const mayRename = message.restores && own.seen.length < this.#env.limits.writersMax;
    const arriving = mayRename ? this.#replica.reaped.renamed(key, state, own) : state;
    const write = this.#entrance.enter(key, arriving, { way: reason, from, hintFor, strict });
    if (isHint) out.mark('hint-stored');
    this.acknowledge(from, id, strict, write);
  }

  #refusesForSiblings(from: NodeId, { id, key }: MessageOf<'store'>, put: KeyState): boolean {
    if (this.#refusedForSiblings.length > 0 && this.#refusedForSiblings.includes(`${from} ${id}`)) return true;
    if (!hasTooManySiblings(this.#replica.state(key), put, this.#env.limits)) return false;
    this.#refusedForSiblings = [`${from} ${id}`, ...this.#refusedForSiblings].slice(0, refusalsKept);
    return true;
  }

  /** Hints for other nodes' clients are bounded ([HINT-3]). Hints for this node's own clients are not. */
  #hasRoom(key: string, { live }: KeyState): boolean {
    const { hints } = this.#replica;
    const before = this.#replica.entryOf(key);
    if (before?.hintFor.length === 0) return true;
    const news = live.filter(({ dot }) => !covers(before?.seen ?? [], dot));
    return (
      news.length === 0 || hints.bytes + sizeOf(news) + (hints.size + 1) * hintOverhead <= this.#env.limits.hintBytes
    );
  }

  /** `write` is the number of the batch that stores the state. The driver holds `stored` back until that batch is committed. */
  acknowledge(to: NodeId, id: number, strict: boolean, write: number | undefined): void {
    this.#env.out.send(to, { type: 'stored', id, strict }, write);
    if (write === undefined) return;
    const waiting = this.#waiting.get(write);
    if (waiting) waiting.push({ to, id });
    else this.#waiting.set(write, [{ to, id }]);
  }

  /** A disk write has ended. If it has failed, this sends `refused`. If it is complete, the driver sends the `stored` that it has held back. */
  writeEnded(write: number, complete: boolean): void {
    const waiting = this.#waiting.get(write) ?? [];
    this.#waiting.delete(write);
    if (complete) return;
    for (const { to, id } of waiting) this.#env.out.send(to, { type: 'refused', id });
  }

  #fetch(from: NodeId, message: MessageOf<'fetch'>): void {
    const { id, key, brief, knows, writers } = message;
    this.tell(key, brief === true, (state) => {
      const told = writers
        ? merge(state, { seen: this.#replica.reaped.obsoleteOf(key, writers, state), live: [] })
        : state;
      const { partition } = this.#replica.place(key);
      const settled = this.#completeness.isWhole(partition);
      // `isLost`: the disk has lost values of the key, and anti-entropy has not brought them back yet ([GET-6]). `isBehind`: the
      // disk has refused a write that may concern the key. In both cases a miss could be false, so the node refuses instead.
      const isLost = !settled && this.#replica.losses.has(key, partition);
      const isBehind = this.#env.reach.linked().length > 0 && this.#replica.lacksRefused(key, settled, this.#env.now);
      if ((isLost || isBehind) && told.live.length === 0 && !brief)
        return this.#env.out.send(from, { type: 'refused', id });
      // An incomplete answer does not count towards R. But if no other owner can bring lost values back, what is left is complete.
      const isIncomplete = isBehind || (isLost && this.#isOneOfSeveral(partition));
      const { hintFor = [] } = this.#replica.entryOf(key) ?? {};
      const isNoOwner = !this.#env.copies.countsInQuorum(key);
      this.#env.out.send(from, {
        type: 'fetched',
        id,
        ...told,
        ...(knows && knows === digestOf(told.seen) && { seen: [], all: knows }),
        settled,
        ...((isIncomplete || isNoOwner) && { lost: true }),
        ...(hintFor.length > 0 && { hintFor }),
        ...(!settled &&
          this.#env.routes.crowd.isOwnVisitor(from) && { holders: this.#env.inventory.nonOwnersWith(partition) }),
      });
    });
  }

  /** Calls `tell` with the key's state and, unless `isBrief`, its short values, or with undefined if this node may lack something of the key. */
  tellIfComplete(key: string, isBrief: boolean, tell: (told: KeyState<Told> | undefined) => void): void {
    this.tell(key, isBrief, (told) => {
      const isSettled = this.#completeness.isWhole(this.#replica.place(key).partition);
      tell(isSettled && !this.#replica.lacksRefused(key, isSettled, this.#env.now) ? told : undefined);
    });
  }

  /** Calls `tell` with the key's current state, and its values if they are short ([VER-14]). If these are on disk, it does so in a later step. */
  tell(key: string, isBrief: boolean, tell: (told: KeyState<Told>) => void): void {
    const state = this.#replica.state(key);
    if (isBrief || sizeOf(state.live) > this.#env.limits.answerBytes)
      return tell({ seen: state.seen, live: state.live });
    this.#values.read(key, state.live, (live) => {
      // Some values were lost, or the key has changed during the read.
      if (this.#replica.state(key).live !== state.live) this.tell(key, isBrief, tell);
      else tell({ seen: this.#replica.state(key).seen, live });
    });
  }

  #load(from: NodeId, message: MessageOf<'load'>): void {
    const { self, limits, pacing, placement } = this.#env;
    const bytes = Math.min(sizeOf(this.#replica.state(message.key).live), limits.partBytes);
    if (from === self || !placement.isKept(self) || bytes <= limits.answerBytes) this.#sendValues(from, message);
    else pacing.answerInTurn(from, { id: message.id, bytes, send: (sent) => this.#sendValues(from, message, sent) });
  }

  /**
   * `sent`: set if the answer has waited for room on the link. It then takes the link's bulk lane even if it is short,
   * since pacing sends a progress marker behind it in that lane.
   */
  #sendValues(from: NodeId, { id, key, dots, stores }: MessageOf<'load'>, sent?: () => void): void {
    const { out } = this.#env;
    const { carried } = this.#env.pacing;
    const isAsked = ({ dot }: { dot: readonly [string, number] }): boolean => dots.some((other) => sameDot(other, dot));
    const state = this.#replica.state(key);
    const asked = state.live.filter(isAsked);
    const versions =
      asked.length < dots.length ? [...asked, ...state.live.filter((version) => !isAsked(version))] : asked;
    // One message has a bounded size: the reader asks again for the rest.
    const [some = []] = partsOf(versions, this.#env.limits.partBytes);
    this.#values.read(key, some, (found: readonly Version[]) => {
      const versions = found
        .filter((version) => !(stores && carried.omit(from, key, version)))
        .sort((a, b) => compareDots(a.dot, b.dot));
      // If a requested version was replaced, the answer has its replacement, and it names all other versions. That waits for the disk,
      // since the asker may be a watcher, which must see only committed versions ([WATCH-2]).
      const tellsMore = asked.length < dots.length || asked.length < state.live.length;
      const write = tellsMore ? this.#replica.uncommitted(key) : undefined;
      const answer = { type: 'loaded', id, ...statePartOf(state, versions), ...(stores && { key }) } as const;
      if (sent || (write === undefined && found.some((version) => carried.isUnderWay(from, key, version))))
        out.sendBehind(from, answer, write);
      else out.send(from, answer, write);
      sent?.();
    });
  }

  /** Whether this node is an owner, and another owner can be asked. */
  #isOneOfSeveral(partition: Partition): boolean {
    const { self } = this.#env;
    const { primaries } = this.#env.placement.preference(partition);
    return primaries.includes(self) && primaries.some((node) => node !== self && this.#env.reach.isUsable(node));
  }
}
