/**
 * Tells observers what the node does, step by step. The invariant: it changes nothing, and without an
 * observer it notes nothing. An answer names no key: it is told with the key of the message that it answers.
 */
import type { TraceEvent, TreePart } from '../api/trace.ts';
import type { ClientReply } from '../core/client-requests.ts';
import { covers } from '../core/dynamo/version/seen.ts';
import { type KeyState, nothing as noState } from '../core/dynamo/version/state.ts';
import { type Dot, dotName, type NodeId } from '../core/ids.ts';
import type { Message } from '../core/message.ts';
import type { RoundMessage } from '../core/messages/round-message.ts';
import type { RingNode } from '../core/node.ts';
import type { Input, Ready } from '../core/ready.ts';
import type { WriteBatch } from '../core/storage.ts';

type Stepping = Pick<RingNode, 'step'>;
type KeyedState = KeyState & { readonly key: string };
type Told = Pick<TraceEvent, 'at' | 'kind' | 'name'> & Partial<TraceEvent>;
type Passing = Told & { readonly from: NodeId; readonly to: NodeId };

export type TraceReader = (event: TraceEvent) => void;

/** Sees the node before and after each step, and before the step's effects are carried out. It must not throw. */
export interface StepReader {
  before(input: Input): void;
  after(ready: Ready): void;
}

/** The fields of an event that do not apply to it. */
const nothing = {
  request: undefined,
  key: undefined,
  dots: [],
  hintFor: [],
  reason: undefined,
  tree: undefined,
  receipt: undefined,
};

/** The questions that are remembered for their answers. */
const callsMax = 1000;

/** An inspection sends other messages than a read: these names tell them apart. */
const inspections: Readonly<Record<string, string>> = { fetch: 'inspect', fetched: 'inspected' };

interface Asked {
  readonly about: { readonly request: number; readonly name: string; readonly key: string; readonly deletes?: true };
  /** For a put, its writes, and whether this node has begun to commit them. Only a copy has several. */
  dots?: Dot[];
  isWritten?: true;
}

const isPutIn = ({ dots }: Asked, { seen }: Pick<KeyState, 'seen'>): boolean =>
  dots?.every((dot) => covers(seen, dot)) === true;

/** The subject of a question. */
interface Call {
  readonly about: Pick<TraceEvent, 'key' | 'request' | 'reason'>;
  readonly isInspection: boolean;
}

const unknownCall: Call = { about: nothing, isInspection: false };

/** A message about one key. */
type Question = Extract<Message, { key: string }>;

export class Traces {
  /** Gets each step as it is. */
  onStep: ((input: Input, ready: Ready) => void) | undefined;
  readonly stepReaders = new Set<StepReader>();
  readonly #readers = new Set<TraceReader>();
  /** The subjects of questions, by the asking node, and its number of the question. The gets or puts of a round have several. */
  readonly #calls = new Map<string, readonly Call[]>();
  readonly #requests = new Map<number, Asked>();
  /** The same by key, since thousands may wait. */
  readonly #requestsOf = new Map<string, Asked[]>();
  /** For each write under way, the events that its end will cause. */
  readonly #writes = new Map<number, readonly Partial<TraceEvent>[]>();
  #self: NodeId = '';
  #seq = 0;
  #stateOf: RingNode['state'] = () => noState;

  /** Wraps the node, so that its steps can be traced. */
  around(self: NodeId, node: Stepping & Partial<Pick<RingNode, 'state'>>): Stepping {
    this.#self = self;
    this.#stateOf = (key) => node.state?.(key) ?? noState;
    return {
      step: (now, input) => {
        for (const reader of this.stepReaders) reader.before(input);
        if (this.isRead) this.#given(now, input);
        const ready = node.step(now, input);
        for (const reader of this.stepReaders) reader.after(ready);
        if (this.isRead) this.#stepped(now, ready);
        this.onStep?.(input, ready);
        return ready;
      },
    };
  }

  /** Calls the reader until the returned function is called. */
  read(reader: TraceReader): () => void {
    this.#readers.add(reader);
    return () => {
      this.#readers.delete(reader);
      if (this.isRead) return;
      for (const noted of [this.#calls, this.#requests, this.#requestsOf, this.#writes]) noted.clear();
    };
  }

  get isRead(): boolean {
    return this.#readers.size > 0;
  }

  /** Only while `isRead`. */
  sent(at: number, to: NodeId, message: Message, via?: NodeId): void {
    // A relayed message is told as one between its two ends. Its gateway tells a 'relay'.
    if (message.type === 'relay' && message.to) return this.sent(at, message.to, message.message, to);
    this.#passed({ at, kind: 'sent', name: message.type, from: this.#self, to, ...(via && { via }) }, message);
    if (message.type !== 'store') return;
    // So is each copy of a put that the hub is to pass on ([GROUP-4]).
    const { also = [], standIns = [], ...store } = message;
    for (const tab of also) {
      const hintFor = standIns.filter(({ by }) => by === tab).map((hint) => hint.for);
      this.sent(at, tab, { ...store, hintFor }, to);
    }
  }

  #received(at: number, from: NodeId, message: Message, via?: NodeId): void {
    if (message.type === 'relay' && message.from) return this.#received(at, message.from, message.message, from);
    const passing = { at, kind: 'received', name: message.type, from, to: this.#self, ...(via && { via }) } as const;
    if (message.type !== 'prefix-changed' || message.states.length === 0) return this.#passed(passing, message);
    for (const state of message.states) this.#emit({ ...passing, ...this.#carried(passing, state) });
  }

  #carried({ kind }: Told, state: KeyedState): Partial<TraceEvent> {
    return { key: state.key, dots: names(state.live), ...(kind === 'received' && { news: this.#newsIn(state) }) };
  }

  /** A delete leaves no version, only its dot as the last one of its writer. */
  #newsIn({ key, seen, live }: KeyedState): string[] {
    const known = this.#stateOf(key).seen;
    const dots =
      live.length > 0 ? live.map(({ dot }) => dot) : seen.map(([actor, , spans]): Dot => [actor, spans.at(-1) ?? 0]);
    return dots.filter((dot) => !covers(known, dot)).map(dotName);
  }

  /** Before the step, while the node has not seen the input. */
  #given(at: number, input: Input): void {
    if (input.type === 'request') this.#asked(at, input);
    if (input.type === 'message' && input.from !== this.#self) this.#received(at, input.from, input.message);
    if (input.type === 'written') this.#committed(at, input.id);
    if (input.type === 'write-failed') this.#writes.delete(input.id);
  }

  #stepped(at: number, ready: Ready): void {
    for (const notice of ready.notices) {
      if (notice.kind === 'mark') this.#emit({ at, kind: 'mark', name: notice.name });
      const asked = notice.kind === 'named' && this.#requests.get(notice.request);
      if (asked) asked.dots = [...(asked.dots ?? []), notice.dot];
    }
    if (ready.writes) this.#writing(ready.writes);
    for (const { id, reply } of ready.replies) this.#answered(at, id, reply);
  }

  #asked(at: number, { id, request }: Extract<Input, { type: 'request' }>): void {
    if (request.kind !== 'get' && request.kind !== 'put' && request.kind !== 'inspect') return;
    const deletes = request.kind === 'put' && request.deleted;
    const { kind: name, key } = request;
    const asked: Asked = { about: { request: id, name, key, ...(deletes && { deletes }) } };
    const ofKey = this.#requestsOf.get(key) ?? [];
    ofKey.push(asked);
    this.#requestsOf.set(key, ofKey);
    this.#requests.set(id, asked);
    this.#emit({ at, kind: 'asked', ...asked.about });
  }

  #answered(at: number, request: number, reply: ClientReply): void {
    const asked = this.#requests.get(request);
    if (!asked) return;
    this.#requests.delete(request);
    const { dots: named = [], about } = asked;
    const ofKey = this.#requestsOf.get(about.key) ?? [];
    ofKey.splice(ofKey.indexOf(asked), 1);
    if (ofKey.length === 0) this.#requestsOf.delete(about.key);
    const dots = about.deletes ? [] : named.map(dotName);
    this.#emit({ at, kind: 'answered', ...about, dots, ...outcomeOf(reply) });
  }

  /** An entry belongs to the last put that it brings to the disk. */
  #writing({ id, writes }: WriteBatch): void {
    const events = writes.flatMap((each) => {
      if (each.kind !== 'key' || each.entry === undefined) return [];
      const { key, entry } = each;
      const puts = this.#requestsOf.get(key)?.filter((asked) => !asked.isWritten && isPutIn(asked, entry)) ?? [];
      for (const put of puts) put.isWritten = true;
      return { key, request: puts.at(-1)?.about.request, dots: names(entry.live), hintFor: [...entry.hintFor] };
    });
    this.#writes.set(id, events);
  }

  #committed(at: number, write: number): void {
    const events = this.#writes.get(write) ?? [];
    this.#writes.delete(write);
    for (const told of events) this.#emit({ at, kind: 'committed', name: 'write', ...told });
  }

  #passed(passing: Passing, message: Message): void {
    if (message.type === 'page') {
      for (const state of message.states) this.#emit({ ...passing, ...this.#carried(passing, state), reason: 'sync' });
      return;
    }
    if (message.type === 'round') return this.#passedRound(passing, message);
    if ('key' in message && message.type !== 'loaded') return this.#questions(passing, [message]);
    const known = 'id' in message ? this.#calls.get(`${passing.to} ${message.id}`) : undefined;
    this.#tell(passing, message, known?.[0] ?? unknownCall);
  }

  /** Observers hear of each get or put of a round as if it had a message of its own. */
  #passedRound(passing: Passing, { puts, gets, acks, answers }: RoundMessage): void {
    const callsOf = (id: number) => this.#calls.get(`${passing.to} ${id}${passing.from}`) ?? [];
    for (const call of acks ? callsOf(acks.id).slice(0, acks.count) : [])
      this.#tell(passing, { type: 'stored', id: acks?.id ?? 0, strict: true }, call);
    for (const [at, state] of answers?.states.entries() ?? []) {
      const call = answers && callsOf(answers.id)[answers.first + at];
      if (call && state) this.#tell(passing, { type: 'fetched', id: answers.id, ...state, settled: true }, call);
    }
    const about = { type: 'store', hintFor: [], reason: 'put', strict: true } as const;
    const stores = puts?.states.map((state) => ({ ...about, id: puts.id, ...state }));
    const fetches = gets?.keys.map(([key]) => ({ type: 'fetch', id: gets.id, key }) as const);
    // Each owner has its own share under the round's id.
    for (const questions of [stores, fetches]) if (questions) this.#questions(passing, questions, passing.to);
  }

  /** Tells of the questions, which share an id, and remembers their subjects for the answers. */
  #questions(passing: Passing, questions: readonly Question[], owner = ''): void {
    const [first] = questions;
    const name = first && 'id' in first ? `${passing.from} ${first.id}${owner}` : undefined;
    const known = name === undefined ? undefined : this.#calls.get(name);
    const calls = known ?? questions.map((each) => this.#callOf(passing.from, each));
    if (name !== undefined) this.#calls.set(name, calls);
    if (this.#calls.size > callsMax) this.#forgetOldCalls();
    for (const [at, question] of questions.entries()) this.#tell(passing, question, calls[at] ?? unknownCall);
  }

  #tell(passing: Told, message: Message, call: Call): void {
    const inspection = call.isInspection ? inspections[message.type] : undefined;
    this.#emit({
      ...passing,
      ...call.about,
      ...(call.about.key !== undefined && 'id' in message && { call: message.id }),
      name: inspection ?? message.type,
      dots: 'live' in message ? names(message.live) : [],
      ...(message.type === 'store' && this.#carried(passing, message)),
      hintFor: message.type === 'store' || message.type === 'offer' ? [...(message.hintFor ?? [])] : [],
      tree: treePartOf(message),
    });
  }

  /** A tenth goes at once, since a Map takes long to find its first key after many deletions. */
  #forgetOldCalls(): void {
    for (const oldest of [...this.#calls.keys()].slice(0, callsMax / 10)) this.#calls.delete(oldest);
  }

  #callOf(from: NodeId, message: Question): Call {
    const reason = message.type === 'store' ? message.reason : undefined;
    return {
      about: { key: message.key, request: from === this.#self ? this.#requestOf(message) : undefined, reason },
      isInspection: message.type === 'fetch' && message.brief === true,
    };
  }

  /** The messages of a put belong to the request whose write they have seen. Those of a read belong to the last one of the key. */
  #requestOf(message: Question): number | undefined {
    const isOf = (asked: Asked): boolean =>
      message.type === 'store' ? message.reason === 'put' && isPutIn(asked, message) : asked.about.name !== 'put';
    return this.#requestsOf.get(message.key)?.findLast(isOf)?.about.request;
  }

  #emit(told: Told): void {
    this.#seq += 1;
    for (const reader of this.#readers)
      reader({ seq: this.#seq, from: this.#self, to: this.#self, ...nothing, ...told });
  }
}

function outcomeOf(reply: ClientReply): Partial<TraceEvent> {
  if (reply.kind === 'failed') return { error: reply.error };
  if (reply.kind !== 'put') return {};
  const { outcome } = reply;
  if (!outcome.ok) return { error: outcome.error };
  return { receipt: { acks: [...outcome.acks], hinted: [...outcome.hinted], quorum: outcome.quorum } };
}

function treePartOf(message: Message): TreePart | undefined {
  switch (message.type) {
    case 'compare':
      return {
        level: 'partitions',
        partition: undefined,
        numbers: [...(message.brief?.partitions ?? message.roots.map(([partition]) => partition))],
      };
    case 'compared':
      return { level: 'partitions', partition: undefined, numbers: message.differ.map(({ partition }) => partition) };
    case 'descend':
      return { level: 'branches', partition: message.partition, numbers: [...message.branches] };
    case 'list':
      // A list of keys is no comparison.
      if (message.prefix !== undefined) return undefined;
      return { level: 'leaves', partition: message.partition, numbers: [...message.leaves] };
    default:
      return undefined;
  }
}

const names = (versions: readonly { readonly dot: Dot }[]): string[] => versions.map(({ dot }) => dotName(dot));
