/**
 * The life of the one link between this node and one peer ([NET-1]). The invariant: there is at most
 * one connection, open or in the making, and `up` and `down` are reported in strict alternation.
 *
 *             ask: a signal without data        start / accept an offer
 *     idle ──────────► asking ──────────────────► trying ──────────► open
 *      ▲  backoff        │ no answer                │ too slow         │ closed, replaced
 *      └─────────────────┴──────────────────────────┴──────────────────┘
 *     (waiting: it would start, but this node is setting up enough connections already)
 *
 * The node with the smaller id starts every attempt and numbers them. The other one asks for one. A peer that was
 * never heard, or was just tried in vain, is asked first ([MEM-8]). Each ask names the last attempt that the
 * asker knows of. If it names the open link, the asker's end of that is gone; if it names an earlier one, the ask
 * was overtaken. A peer's new instance (its page load) replaces the one before, but never while that has an open
 * link that answers ([SIG-4]). A replaced one is heard again only if it is presented while there is no link.
 */
import type { KnownLink, Lane, LinkState } from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import type { PeerName, Signal } from '../../signaling/protocol.ts';
import { parseSteps } from '../signaling/negotiation-steps.ts';
import { Tries } from './backoff.ts';
import type { Closed, LinkEvents, PeerLink } from './connection.ts';
import { areYouThere } from './link-payloads.ts';
import { isDirect, type PairState, type PairWorld, type Path, timings } from './link-state.ts';
import { PageLoads } from './peer-instances.ts';

const idle: PairState = { kind: 'idle' };
const waiting: PairState = { kind: 'waiting' };
/** No peer counts so far ahead while it is away: a higher number is made up. */
const leapMax = 1_000_000;

export class Pair {
  readonly peer: NodeId;
  readonly #world: PairWorld;
  readonly #starts: boolean;
  readonly #tries = new Tries();
  readonly #loads = new PageLoads();
  #state: PairState = idle;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The page load that is said to have replaced the linked one. */
  #claimant: string | undefined;
  /** Until when the open link has time to answer, by performance.now(); infinite while it was not asked. */
  #answersBy = Number.POSITIVE_INFINITY;
  #wanted = false;
  /** Whether neither side needs a link, as far as is known: then none is made only because the peer is there ([NET-12]). */
  isApart = false;
  #cut: KnownLink['cut'];
  /** The last attempt that was started here, or offered by the peer's present instance. A connection always belongs to it. */
  #attempt = 0;
  /** The ways on which the peer was reached last, or is to be reached. */
  #paths: readonly Path[] = [];

  constructor(peer: NodeId, world: PairWorld) {
    this.peer = peer;
    this.#world = world;
    this.#starts = world.self.id < peer;
  }

  get link(): LinkState {
    if (this.#cut !== undefined) return 'cut';
    if (this.#state.kind === 'open') return 'open';
    return this.#state.kind === 'idle' ? 'closed' : 'connecting';
  }

  get open(): boolean {
    return this.#state.kind === 'open';
  }

  /** The direction in which the open link is cut. */
  get cutWay(): KnownLink['cut'] {
    return this.open ? this.#cut : undefined;
  }

  /** Whether this node is setting up a connection to the peer. */
  get starting(): boolean {
    return this.#starts && this.#state.kind === 'trying';
  }

  /** Whether the peer is still unproven: it is no member, and there was no link to it. */
  get isStranger(): boolean {
    return !this.#tries.wasLinked && !this.#world.isMember(this.peer);
  }

  get failures(): number {
    return this.#tries.failures;
  }

  get instance(): string {
    return this.#loads.present;
  }

  get wanted(): boolean {
    return this.#wanted;
  }

  /** Whether to keep a link, and make it again for ever. An open link stays open either way. */
  want(wanted: boolean): void {
    if (wanted === this.#wanted) return;
    this.#wanted = wanted;
    if (wanted) this.kick();
    else if (this.#state.kind === 'idle') clearTimeout(this.#timer);
    else if (this.#state === waiting) this.#enter(idle);
  }

  /** The peer is presented, or presents itself (`isHeard`). This instance replaces the one before, unless that one's link answers. */
  met(instance: string, isHeard = false): void {
    if (!this.open) this.#loads.presented(instance);
    if (!this.#meet(instance)) return;
    this.#loads.isHeard ||= isHeard;
    this.kick();
  }

  /** The introducer has lost sight of the peer. The link is asked, so that the peer's next page load need not wait if it has crashed. */
  missed(): void {
    if (this.#answersBy < Number.POSITIVE_INFINITY) return;
    this.#answersBy = performance.now() + timings.silent;
    this.sendPayload(areYouThere);
  }

  /** A change makes the next try worthwhile now, in place of an old one. */
  kick(): void {
    this.#tries.again();
    const { kind } = this.#state;
    if (kind === 'trying' ? this.#tries.isOld : kind === 'asking' && !this.#paths.some(isDirect)) this.#abandon();
    if (this.#state.kind !== 'idle') return;
    if (this.#courtesy === 0) this.#begin();
    else this.#beginIn(this.#courtesy);
  }

  /** Continues a start that had to wait, if it may now. */
  resume(): void {
    if (this.#state === waiting) this.#start();
  }

  send(message: Uint8Array, lane: Lane): void {
    if (this.#state.kind === 'open') this.#state.link.send(message, lane);
  }

  sendPayload(payload: Uint8Array): void {
    if (this.#state.kind === 'open') this.#state.link.sendPayload(payload);
  }

  /** Drops messages, and keeps the link. A link is made in a cut, too, or no heal would get to the other end. */
  cut(direction: KnownLink['cut']): void {
    if (direction === this.#cut) return;
    this.#cut = direction;
    if (this.#state.kind === 'open') this.#state.link.cut(direction);
    this.#world.changed();
  }

  /** The peer, or this node, has said goodbye. */
  end(): void {
    this.#abandon(true);
  }

  /** One end has no use for the link. If this node dials the peer, it makes the link again. */
  hangUp(): void {
    this.isApart = !this.#world.isMember(this.peer);
    if (this.isApart) this.want(false);
    this.#abandon();
  }

  /** A signal of the peer, which came on this path. */
  receive(from: PeerName, signal: Signal, path: Path): void {
    if (!['', this.#world.self.instance].includes(signal.toInstance)) return;
    const attempt = Number(signal.attempt);
    if (!Number.isSafeInteger(attempt) || attempt < 0) return this.#world.rejected('signal');
    if (!this.#meet(from.instance)) return;
    this.#loads.isHeard = true;
    if (attempt > this.#attempt + leapMax) return this.#world.rejected('signal');
    if (signal.data === '') this.#asked(attempt, path);
    else if (this.#starts || attempt === this.#attempt) this.#described(attempt, signal.data, path);
    else if (attempt > this.#attempt) this.#offered(attempt, signal.data, path);
  }

  /** Returns false for an instance that the present one has replaced, or that the present one's link keeps out. */
  #meet(instance: string): boolean {
    if (instance === this.instance) return true;
    if (!this.#loads.maySpeak(instance)) return false;
    if (this.open) {
      this.#doubt(instance);
      return false;
    }
    // If no instance was known yet, this one takes over what is under way.
    if (this.#succeed(instance)) this.#abandon();
    return true;
  }

  /** Asks the link, which ends only by its own silence. If several instances claim its place meanwhile, the last one gets it. */
  #doubt(claimant: string): void {
    if (this.#claimant === undefined) {
      this.missed();
      const leftMs = this.#answersBy - performance.now();
      this.#timer = setTimeout(() => {
        this.#abandon();
        // The signals that the claimant has sent meanwhile were not taken.
        this.#begin();
      }, leftMs);
    }
    this.#claimant = claimant;
  }

  /** A message came over the open link, or the link has ended. */
  #doubtNoMore(): true {
    clearTimeout(this.#timer);
    this.#claimant = undefined;
    this.#answersBy = Number.POSITIVE_INFINITY;
    return true;
  }

  #succeed(instance: string): boolean {
    if (!this.#loads.succeed(instance)) return false;
    if (!this.#starts) this.#attempt = 0;
    this.#tries.again();
    return true;
  }

  #begin(): void {
    if (!this.#wanted || this.#state.kind !== 'idle') return;
    this.#paths = this.#world.paths(this.peer, this.failures);
    if (this.#paths.length === 0) return this.#fail();
    // If it is unknown whether the peer lives, a connection is only set up once it asks.
    const isThere = this.#loads.isHeard && this.failures === 0 && this.#paths.some(isDirect);
    if (this.#starts && isThere) this.#start();
    else this.#ask();
  }

  #beginIn(delay: number): void {
    clearTimeout(this.#timer);
    if (this.#wanted) this.#timer = setTimeout(() => this.#begin(), delay);
  }

  #ask(): void {
    this.#enter({ kind: 'asking' }, timings.ask);
    this.#post('');
  }

  #start(): void {
    if (!this.#world.mayStart(this)) return this.#enter(waiting);
    this.#attempt++;
    this.#connect();
  }

  #connect(): PeerLink {
    this.#tries.setUp();
    const mine = () => 'link' in this.#state && this.#state.link === link;
    const events: LinkEvents = {
      signal: (step) => mine() && this.#post(JSON.stringify([step])),
      open: () => mine() && this.#opened(link),
      message: (bytes) => mine() && this.#doubtNoMore() && this.#world.message(this.peer, bytes),
      payload: (bytes) => mine() && this.#doubtNoMore() && this.#world.payload(this, bytes),
      rejected: (reason) => this.#world.rejected(reason),
      closed: (why) => mine() && this.#closed(why),
    };
    const link = this.#world.makeLink(this.#starts, events, { id: this.peer, instance: this.instance });
    // The side that starts decides when to start again. The other side only makes sure that the attempt ends.
    const forMs = this.#starts ? this.#tries.patience : 3 * this.#tries.described();
    this.#enter({ kind: 'trying', link, sent: [] }, forMs);
    return link;
  }

  #post(data: string): void {
    // If the peer does not answer, it may have another page load now.
    const toInstance = data === '' && this.failures > 0 ? '' : this.instance;
    const signal = { toInstance, attempt: String(this.#attempt), data };
    if (this.#state.kind === 'trying') this.#state.sent.push(signal);
    // From here on, the peer can answer.
    if (this.#starts && this.#state.kind === 'trying' && this.#state.sent.length === 1)
      this.#enter(this.#state, this.#tries.patience);
    this.#world.post(this.peer, signal, this.#paths);
  }

  /** The peer wants a link. `attempt`: the last one that it knows of. */
  #asked(attempt: number, path: Path): void {
    const state = this.#state;
    if (state.kind === 'waiting') return;
    if ('link' in state) {
      if (attempt < this.#attempt) return state.kind === 'trying' ? this.#resend(state, path) : undefined;
      this.#abandon();
    }
    // An attempt that this node never started was made up by a node in between: the count goes on from there.
    if (this.#starts) this.#attempt = Math.max(this.#attempt, attempt);
    this.#paths = [path];
    if (!this.#starts) this.#ask();
    else if (this.#tries.mayAccept(state.kind === 'idle' && this.#wanted && this.isStranger)) this.#start();
  }

  /** The peer does not know of the present attempt: its signals may not have arrived. */
  #resend(state: Extract<PairState, { kind: 'trying' }>, path: Path): void {
    if (!this.#starts || this.#tries.ageMs < timings.crossing) return;
    this.#paths = [path];
    for (const signal of state.sent) this.#world.post(this.peer, { ...signal, toInstance: this.instance }, [path]);
  }

  #described(attempt: number, data: string, path: Path): void {
    const state = this.#state;
    if (!('link' in state) || attempt !== this.#attempt) return;
    const steps = parseSteps(data);
    if (steps === undefined) return this.#world.rejected('signal');
    this.#paths = [path];
    // A slow answer is not a lost one: the connection gets its time from here on.
    if (state.kind === 'trying' && steps.some(({ type }) => type === 'answer'))
      this.#enter(state, this.#tries.described());
    state.link.signal(steps);
  }

  #offered(attempt: number, data: string, path: Path): void {
    const steps = parseSteps(data);
    if (steps === undefined) return this.#world.rejected('signal');
    if (steps[0]?.type !== 'offer' || !this.#tries.mayAccept(false)) return;
    this.#abandon();
    this.#attempt = attempt;
    this.#paths = [path];
    this.#connect().signal(steps);
  }

  #opened(link: PeerLink): void {
    const isAgain = this.#tries.linked();
    this.#enter({ kind: 'open', link });
    link.cut(this.#cut);
    this.#world.up(this.peer, isAgain);
  }

  #closed(why: Closed): void {
    // A peer that sends malformed data, or takes nothing, is not worth hurrying for.
    if (why === 'malformed' || why === 'overflow') this.#tries.punish();
    else if (!this.open) this.#tries.failed();
    this.#abandon();
  }

  /** Gives up the present try. */
  #fail(): void {
    if (this.#state.kind === 'asking') this.#world.unanswered(this.peer);
    this.#tries.failed();
    this.#abandon();
  }

  /** How many ms the other side goes first. The starting side begins if it has heard the peer, otherwise the asking side. */
  get #courtesy(): number {
    return this.#starts === this.#loads.isHeard ? 0 : timings.askDelay;
  }

  /** Ends the connection, if there is one, and rests until the next try. */
  #abandon(saidGoodbye = false): void {
    const state = this.#state;
    this.#enter(idle);
    this.#beginIn(this.#tries.backoff(this.isStranger) + this.#courtesy);
    if ('link' in state) state.link.close();
    if (state.kind === 'open') this.#world.down(this.peer, saidGoodbye);
  }

  #enter(state: PairState, forMs?: number): void {
    if (this.#claimant !== undefined) this.#succeed(this.#claimant);
    this.#doubtNoMore();
    if (state !== this.#state) {
      this.#state = state;
      this.#world.changed();
    }
    if (forMs !== undefined) this.#timer = setTimeout(() => this.#fail(), forMs);
  }
}
