/**
 * A frame and a commit cost a browser far more than their content. So a node with many gets and puts works in *rounds*, each with one commit and
 * one message to each peer ([ROUND-1]). A round handles no failure: a request whose owners are not well goes alone (put.ts, get.ts).
 *
 *   pause ─► the inbox is stored in one write ─► the write ends ─► the calls get their names and owners ─► one message to each peer
 *
 * Only the calls of a busy node *may wait* for the pause (client-load.ts). Other calls that come together, such as those of `putMany`, form a round
 * at once, and their owners take it at once. A lone call goes alone. This node is a peer like any other: its own share goes to its inbox.
 *
 * The invariant: an owner gets the calls of one key in the order in which the client has made them.
 * Shortcut: at 1,000 requests a second, a request of 8 tabs takes 0.7 frames and 0.1 commits, instead of 4.3 messages and 1.5 writes.
 * Scenarios: sim/scenarios/rounds.test.ts, sim/scenarios/rounds.busy.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { GetRequest } from '../client-requests.ts';
import type { Gets } from '../dynamo/coordinator/get.ts';
import type { NamedPut, Puts } from '../dynamo/coordinator/put.ts';
import type { NodeId } from '../ids.ts';
import { asksInRound } from '../message.ts';
import type { RoundMessage } from '../messages/round-message.ts';
import type { Input } from '../ready.ts';
import type { Asking, Handlers } from '../step/handlers.ts';
import type { Inbox } from './inbox.ts';
import type { Mail } from './mail.ts';
import { COMMIT_MS, type Pace } from './pace.ts';
import type { RoundGet, RoundGets } from './round-gets.ts';
import type { RoundPut, RoundPuts } from './round-puts.ts';
import type { Window } from './window.ts';

/** Bytes that a put takes in a message beside its key and value, at most. */
const PUT_BYTES = 200;

interface Parts {
  readonly env: Needs<'timers' | 'reach'>;
  readonly puts: Pick<Puts, 'request'>;
  readonly gets: Pick<Gets, 'request'>;
  readonly roundPuts: RoundPuts;
  readonly roundGets: RoundGets;
  readonly window: Pick<Window, 'admit'>;
  readonly inbox: Inbox;
  readonly mail: Mail;
  readonly pace: Pace;
}

interface Call {
  readonly request: GetRequest | NamedPut;
  readonly asking: Asking;
}

/** The calls of a round that has not been sent yet. */
class Draft {
  readonly puts: RoundPut[] = [];
  readonly gets: RoundGet[] = [];
  readonly readKeys = new Set<string>();
  bytes = 0;
}

export class Rounds {
  readonly #parts: Parts;
  #calls: Call[] = [];
  /** Whether one of the calls may not wait. */
  #isUrgent = false;
  /** Whether the input is a request in bulk, so that further ones follow. */
  #expectsMore = false;
  /** The write of the round under way. */
  #commit: { readonly write: number; readonly since: number; hasEnded: boolean } | undefined;
  #timerAt = Number.POSITIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    const { inbox } = this.#parts;
    on.requests.intercept(['get', 'put'], (request, asking) => this.#queue(request, asking));
    // These requests and messages must not pass an earlier put.
    on.requests.intercept(['keys', 'inspect', 'leave'], () => this.#place(false));
    on.messages.intercept(['store', 'fetch'], ({ key }) => void (inbox.has(key) && inbox.take()));
    on.messages.handle('round', (message, from) => this.receive(from, message));
    // The end of each step does the timer's work.
    on.timers.handle('round', () => undefined);
    on.inputs.handle('ending', () => this.flush());
  }

  /** Whether anything waits for a round. */
  get isWaiting(): boolean {
    const { inbox, mail } = this.#parts;
    return this.#calls.length > 0 || !inbox.isEmpty || !mail.isEmpty;
  }

  /** Returns false if the call is alone. */
  #queue(request: Call['request'], asking: Asking): boolean {
    // Without a link there is no frame to save. The links also close when the page ends, which leaves no time for a pause.
    const mayWait = asking.mayWait === true && this.#parts.env.reach.linked().length > 0;
    if (this.#calls.length === 0 && !mayWait && !asking.isFollowed && !asking.isBulk) return false;
    this.#calls.push({ request, asking });
    this.#isUrgent ||= !mayWait;
    return true;
  }

  receive(from: NodeId, message: RoundMessage): void {
    const { roundPuts, roundGets, inbox } = this.#parts;
    if (message.acks) roundPuts.acked(from, message.acks);
    if (message.answers) roundGets.heard(from, message.answers);
    if (!asksInRound(message)) return;
    inbox.add(from, message);
    if (!message.mayWait) inbox.take();
  }

  inputArrives(input: Input): void {
    this.#expectsMore = input.type === 'request' && input.isBulk === true;
  }

  writeEnded(write: number): void {
    if (write === this.#commit?.write) this.#commit.hasEnded = true;
  }

  /** Sends and stores all that waits, since the node may not run again ([ROUND-7]). */
  flush(): void {
    const { inbox, mail } = this.#parts;
    inbox.take();
    this.#place(false);
    mail.sendAll();
  }

  drained(): void {
    const { env, window, mail } = this.#parts;
    window.admit();
    // An ack that ends a round's commit leaves with that round. Any other mail that is due must not begin a round.
    if (!this.#commit) mail.sendDue();
    // A call that fails at once makes room for the next.
    do {
      const isGathering = this.#expectsMore && this.#calls.length < env.limits.pageKeys;
      if (this.#isUrgent && !isGathering) this.#place(false);
      if (env.now >= this.#dueAt) this.#advance();
    } while (window.admit());
    mail.sendDue();
    this.#setTimer();
  }

  /** When the pause, or the wait for the commit, is over. */
  get #dueAt(): number {
    const { env, inbox, mail, pace } = this.#parts;
    if (this.#commit) return this.#commit.hasEnded ? env.now : this.#commit.since + COMMIT_MS;
    const hasWork = !inbox.isEmpty || !mail.isEmpty || (this.#calls.length > 0 && !this.#isUrgent);
    return hasWork ? pace.nextAt : Number.POSITIVE_INFINITY;
  }

  /** Begins a round, or ends it after its commit. So the calls share their messages with the commit's acks. */
  #advance(): void {
    const { env, inbox, mail, pace } = this.#parts;
    const write = this.#commit ? undefined : inbox.take();
    if (write !== undefined) {
      this.#commit = { write, since: env.now, hasEnded: false };
      return;
    }
    pace.roundEnded(
      env.now,
      this.#commit && env.now - this.#commit.since,
      env.reach.linked().length,
      this.#calls.length,
    );
    this.#commit = undefined;
    this.#place(!this.#isUrgent);
    mail.sendAll();
  }

  #setTimer(): void {
    const { now, timers } = this.#parts.env;
    if (now >= this.#timerAt) this.#timerAt = Number.POSITIVE_INFINITY;
    const dueAt = this.#dueAt;
    if (dueAt >= this.#timerAt) return;
    this.#timerAt = dueAt;
    timers.at(dueAt, { kind: 'round' });
  }

  /** Gives the calls their names and owners, and sends them. */
  #place(mayWait: boolean): void {
    const { env, roundPuts, roundGets } = this.#parts;
    const { pageKeys, pageBytes, frameBytes, leastRoundCalls } = env.limits;
    const calls = this.#calls;
    this.#calls = [];
    this.#isUrgent = false;
    const areFew = !mayWait && calls.length < leastRoundCalls;
    let draft = new Draft();
    const send = (): void => {
      this.#send(draft, mayWait);
      draft = new Draft();
    };
    for (const call of calls) {
      const { request, asking } = call;
      const bytes = request.kind === 'put' ? PUT_BYTES + request.key.length + request.value.length : 0;
      // Only bulk work makes long messages. On a slow link they queue behind files, and are acked late.
      const isFull =
        draft.puts.length + draft.gets.length >= pageKeys ||
        draft.bytes + bytes > (asking.isBulk ? pageBytes : frameBytes);
      // An owner takes the puts of a round before its gets.
      if (isFull || (request.kind === 'put' && draft.readKeys.has(request.key))) send();
      const put = !areFew && request.kind === 'put' && roundPuts.prepare(asking.id, request);
      const get = !areFew && request.kind === 'get' && roundGets.prepare(asking.id, request);
      if (put) {
        draft.puts.push(put);
        draft.bytes += bytes;
      } else if (get) {
        draft.gets.push(get);
        draft.readKeys.add(request.key);
      } else {
        if (draft.puts.some(({ key }) => key === request.key)) send();
        this.#beginAlone(call);
      }
    }
    this.#send(draft, mayWait);
  }

  #beginAlone({ request, asking }: Call): void {
    if (request.kind === 'put') this.#parts.puts.request(asking.id, request);
    else this.#parts.gets.request(asking.id, request);
  }

  #send(draft: Draft, mayWait: boolean): void {
    const { roundPuts, roundGets, mail } = this.#parts;
    const allPuts = roundPuts.begin(draft.puts, mayWait);
    const allGets = roundGets.begin(draft.gets, mayWait);
    for (const owner of new Set([...allPuts.keys(), ...allGets.keys()])) {
      const [puts, gets] = [allPuts.get(owner), allGets.get(owner)];
      mail.post(owner, { type: 'round', ...(puts && { puts }), ...(gets && { gets }), ...(mayWait && { mayWait }) });
    }
  }
}
