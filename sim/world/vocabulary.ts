/**
 * The vocabulary of the transcripts: messages, requests and stored data in words. Invariant: equal things have equal
 * words, whatever the random ids of the run, and every kind of message and request has some.
 */

import type { ClientReply, ClientRequest, GetOutcome } from '../../src/core/client-requests.ts';
import type { RingEvent } from '../../src/core/dynamo/ring/history.ts';
import type { Seen } from '../../src/core/dynamo/version/seen.ts';
import type { KeyContext, KeyState } from '../../src/core/dynamo/version/state.ts';
import type { Actor, Dot, NodeId } from '../../src/core/ids.ts';
import type { Message, MessageOf, PutOutcome, Told } from '../../src/core/message.ts';
import { isPrefixMessage, type KeyedState, type PrefixMessage } from '../../src/core/messages/prefix-messages.ts';
import type { Write } from '../../src/core/storage.ts';
import { textOf } from './text.ts';

export class Vocabulary {
  readonly #nodes = new Map<NodeId, string>();
  readonly #writers = new Map<Actor, string>();

  /** Gives the node its letter. */
  call(node: NodeId, letter: string): void {
    this.#nodes.set(node, letter);
  }

  /** Names a writer by the letter of its node, with a number after each opening but the first. */
  writes(node: NodeId, actor: Actor): void {
    if (this.#writers.has(actor)) return;
    const name = this.node(node);
    const before = [...this.#writers.values()].filter((other) => other.replace(/\d+$/, '') === name).length;
    this.#writers.set(actor, before === 0 ? name : `${name}${before + 1}`);
  }

  node(node: NodeId): string {
    return this.#nodes.get(node) ?? node;
  }

  nodes(nodes: readonly NodeId[]): string {
    return nodes
      .map((node) => this.node(node))
      .sort()
      .join(' ');
  }

  actor(actor: Actor): string {
    return this.#writers.get(actor) ?? actor;
  }

  dot([actor, seq]: Dot): string {
    return `${this.actor(actor)}:${seq}`;
  }

  /** `a:1-3 b:2`. */
  seen(seen: Seen): string {
    const spans = seen.flatMap(([actor, , ends]) =>
      ends.flatMap((first, at) => (at % 2 === 0 ? [{ actor, first, last: ends[at + 1] ?? first }] : [])),
    );
    const sorted = this.#sorted(spans, ({ actor, first }) => [actor, first]);
    return (
      sorted
        .map(({ actor, first, last }) => `${this.dot([actor, first])}${last > first ? `-${last}` : ''}`)
        .join(' ') || 'nothing'
    );
  }

  /** `{a:1}`, or `{a:1 | b:1}` for siblings. `deleted` if something was seen, and no version is left. */
  state({ seen, live }: KeyState): string {
    const sorted = this.#sorted(live, ({ dot }) => dot);
    if (live.length === 0 && seen.length > 0) return `deleted, having seen ${this.seen(seen)}`;
    return braced(sorted.map(({ dot }) => this.dot(dot)));
  }

  /** The same with the values, and with all that was seen. */
  #round({ puts, gets, acks, answers, mayWait }: MessageOf<'round'>): string {
    const parts = [
      acks && `${acks.count} stored`,
      answers && `have ${answers.states.map((state) => (state ? this.#told(state) : 'to be asked alone')).join(', ')}`,
      puts && `store: ${puts.states.map((state) => `${state.key} ${this.#told(state)}`).join(', ')}`,
      gets && `what do you have of ${gets.keys.map(([key]) => key).join(' ')}?`,
      mayWait && 'in your next round',
    ];
    return parts.filter(Boolean).join('; ');
  }

  #told({ seen, live }: { readonly seen: Seen; readonly live: readonly Told[] }): string {
    const values = this.#sorted(live, ({ dot }) => dot).map(({ dot, value }) => {
      return `${this.dot(dot)} ${value ? quoted(value) : 'a long value'}`;
    });
    return `${braced(values)}${seen.length > 0 ? `, having seen ${this.seen(seen)}` : ''}`;
  }

  /** Sorts by the names that are shown, since ids are random. */
  #sorted<T>(list: readonly T[], dotOf: (each: T) => Dot): T[] {
    return list.toSorted((a, b) => {
      const [one, first] = dotOf(a);
      const [other, second] = dotOf(b);
      if (one === other) return first - second;
      return this.actor(one) < this.actor(other) ? -1 : 1;
    });
  }

  request(request: ClientRequest): string {
    switch (request.kind) {
      case 'get': {
        const seen = isEmpty(request.session) ? '' : `; this session has seen ${this.seen(request.session.seen)}`;
        return `get ${request.key}${request.r > 0 ? `, R = ${request.r}` : ''}${seen}`;
      }
      case 'put':
        return this.#put(request);
      case 'inspect':
      case 'watch':
        return `${request.kind} ${request.key}`;
      case 'keys':
        return `keys from ${request.prefix}, after ${request.after}`;
      case 'watch-prefix':
        return `watch ${request.prefix}…, knowing ${many(request.known.length, 'key')}`;
      case 'hold':
      case 'release':
        return `${request.kind} ${request.prefix}…`;
      case 'unwatch':
        return 'end the watch';
      case 'join':
      case 'leave':
      case 'keeper-lost':
      case 'witnesses-lost':
      case 'copied':
        return request.kind;
      case 'unsynced':
        return `a closed tab has ${many(request.states.length, 'unsynced key')}`;
      case 'remove':
        return `remove ${this.node(request.node)}`;
      case 'inherit':
        return `inherit ${request.states.length} keys`;
      case 'inherited':
        return `take the place of ${this.node(request.node)}`;
      case 'configure':
        return `from now on N ${request.config.n} R ${request.config.r} W ${request.config.w}`;
      default:
        return request satisfies never;
    }
  }

  reply(reply: ClientReply): string {
    switch (reply.kind) {
      case 'put':
        return this.#outcome(reply.outcome);
      case 'get':
      case 'watch': {
        const { outcome } = reply;
        const context = isEmpty(outcome.context) ? '' : `, context ${this.seen(outcome.context.seen)}`;
        const from = reply.kind === 'get' ? `, from ${this.nodes(outcome.replicas)}` : '';
        return `${this.#answer(outcome)}${context}${from}${outcome.quorum === 'under' ? ', UNDER quorum' : ''}`;
      }
      case 'inspect':
        return reply.replicas
          .map(({ node, seen, versions }) => `${this.node(node)} ${this.state({ seen, live: versions })}`)
          .join(', ');
      case 'keys':
        return `keys, as ${this.nodes([...reply.listed.keys()])} list them`;
      case 'prefix':
        return `${reply.status}: ${this.#keyed(reply.changes.map(([key, state]) => ({ key, ...state })))}`;
      case 'prefix-refused':
        return `refused: ${reply.why}`;
      case 'done':
        return 'done';
      case 'failed':
        return `failed: ${reply.error}`;
      default:
        return reply satisfies never;
    }
  }

  write(write: Write): string {
    switch (write.kind) {
      case 'key': {
        if (write.entry === undefined) return `drops ${write.key}`;
        const { hintFor } = write.entry;
        return `${write.key} ${this.state(write.entry)}${hintFor.length > 0 ? `, kept for ${this.nodes(hintFor)}` : ''}`;
      }
      case 'epoch':
        return `epoch ${write.epoch}`;
      case 'history':
        return 'the history';
      case 'alive':
        return 'how long it has run';
      default:
        return write satisfies never;
    }
  }

  event(event: RingEvent): string {
    switch (event.kind) {
      case 'config':
        return `N ${event.n} R ${event.r} W ${event.w} from now on`;
      case 'checkpoint':
        return `${event.folded} events folded, with ${many(event.members.length, 'member')}`;
      case 'found':
        return `a ring of ${event.partitions} partitions, N ${event.n} R ${event.r} W ${event.w}`;
      case 'join':
      case 'leave':
        return `${this.node(event.node)} ${event.kind === 'join' ? 'joins' : 'leaves'}`;
      case 'remove':
        return `${this.node(event.stamp[1])} removes ${this.node(event.node)}`;
      case 'out':
        return `${this.node(event.node)} is out, says ${this.node(event.stamp[1])}`;
      case 'weight':
        return `${this.node(event.node)} has weight ${event.weight}`;
      case 'zone':
        return `${this.node(event.node)} is in ${event.zone}`;
      default:
        return event satisfies never;
    }
  }

  message(message: Message): string {
    if (isPrefixMessage(message)) return this.#ofPrefix(message);
    switch (message.type) {
      case 'store':
        return this.#store(message);
      case 'offer':
        return `store ${message.key}, if you have its values`;
      case 'lacking':
        return 'send the values';
      case 'stored':
        return message.strict ? 'stored' : 'stored, relaxed';
      case 'refused':
        if (message.why === 'seen') return 'what else had the writer seen?';
        return message.why === 'siblings' ? 'too many siblings' : 'refused';
      case 'fetch':
        return `what do you have of ${message.key}?${message.brief ? ' No values' : ''}`;
      case 'fetched':
        return [
          `have ${this.#told(message)}`,
          message.settled ? '' : ', but may lack something',
          message.lost ? ', and has lost some of it' : '',
        ].join('');
      case 'round':
        return this.#round(message);
      case 'load':
        return `the values of ${message.dots.map((dot) => this.dot(dot)).join(' ')} of ${message.key}?`;
      case 'loaded':
        return `here they are: ${this.#told(message)}`;
      case 'watch':
        if (message.lease === 0) return `end of the lease on ${message.key}`;
        if (message.shared !== undefined) return `watch ${message.key} for me; I have state ${message.shared}`;
        return `lease on ${message.key} for ${message.lease / 1000} s${message.told ? ', knowing what you told last' : ''}`;
      case 'changed':
        return `changed: ${message.key} ${this.#told(message)}`;
      default:
        return this.#upkeep(message);
    }
  }

  #ofPrefix(message: PrefixMessage): string {
    switch (message.type) {
      case 'prefix-watch':
        return message.lease === 0 ? 'end of the subscription' : `send me the changes of ${message.prefix}…`;
      case 'prefix-changed':
        return `changed: ${this.#keyed(message.states)}`;
      case 'prefix-confirm':
        return 'I have these changes';
      case 'prefix-refused':
        return 'I serve too many watchers';
      case 'prefix-fetch':
        return `of the prefix: ${message.query.kind}?`;
      case 'prefix-fetched':
        return message.checksums.length > 0 ? many(message.checksums.length, 'checksum') : this.#keyed(message.states);
      default:
        return message satisfies never;
    }
  }

  #keyed(states: readonly KeyedState[]): string {
    return states.map((state) => `${state.key} ${this.state(state)}`).join(', ') || 'no keys';
  }

  #upkeep(message: Exclude<Message, { type: DataType } | PrefixMessage>): string {
    switch (message.type) {
      case 'status': {
        const extras = message.extras.length;
        return `digest of my history${extras > 0 ? `; I still hold ${many(extras, 'partition')} of others` : ''}${this.#ofCrowd(message)}`;
      }
      case 'relay':
        return `${message.to ? 'for' : 'from'} ${this.node(message.to ?? message.from ?? '')}: ${this.message(message.message)}`;
      case 'group':
        return `${message.after === undefined ? 'my other tabs' : 'news of'}: ${[...message.tabs.map(({ node }) => node), ...(message.gone ?? [])].map((node) => this.node(node)).join(', ') || 'none'}`;
      case 'hub-lost':
        return `${this.node(message.node)} has lost the hub`;
      case 'relay-request':
        return `I lack links to: ${message.nodes.map((node) => this.node(node)).join(', ') || 'nobody'}`;
      case 'relay-offer':
        return `I relay for you to: ${message.nodes.map((node) => this.node(node)).join(', ') || 'nobody'}`;
      case 'history':
        return `history: ${this.#events(message)}`;
      case 'news':
        return message.events.length === 0 ? 'what has come since my digest?' : `since then: ${this.#events(message)}`;
      case 'ping':
      case 'pong':
        return message.type;
      case 'probe':
        return `can you reach ${this.node(message.target)}?`;
      case 'probed':
        return `${message.alive ? 'yes, I reach' : 'no, nor do I reach'} ${this.node(message.target)}`;
      case 'absence':
        return `I have not heard of ${this.node(message.node)} for ${Math.round(message.ms / 1000)} s: have you?`;
      case 'absence-vote':
        return `${message.agrees ? 'no, nor have I heard of' : 'yes, I have heard of'} ${this.node(message.node)}`;
      case 'compare':
        if (message.brief) return `compare: a digest of ${many(message.brief.partitions.length, 'root')}`;
        return `compare: roots of ${many(message.roots.length, 'partition')}`;
      case 'compared': {
        if (message.needsRoots) return 'send me the roots';
        const differ = message.differ.map(({ partition }) => partition).join(' ');
        return differ === '' ? 'equal' : `differ in partition ${differ}`;
      }
      case 'descend':
        return `partition ${message.partition}, leaves below ${many(message.branches.length, 'branch', 'branches')}?`;
      case 'leaves':
        return `partition ${message.partition}: ${message.leaves.length === 0 ? 'no leaves' : many(message.leaves.length, 'leaf', 'leaves')}`;
      case 'list':
        return `partition ${message.partition}, keys of ${many(message.leaves.length, 'leaf', 'leaves')}?`;
      case 'listed': {
        const keys = message.entries.map((entry) => `${entry.key} ${this.state(entry)}`);
        return `partition ${message.partition}: ${keys.length === 0 ? 'no keys' : keys.join(', ')}`;
      }
      case 'want':
        return `please send ${message.keys.map(([key]) => key).join(' ')}`;
      case 'presence':
        return message.update === undefined ? 'tell me who is here' : 'who is here';
      case 'synced':
        return 'now you lack nothing';
      case 'pull':
        return `please send ${many(message.partitions.length, 'partition', 'partitions')}`;
      case 'page':
        return `a page of ${many(message.states.length, 'key', 'keys')}`;
      case 'reaped':
        return message.records.length === 0
          ? 'the digests of my reaped set'
          : `${message.records.length} of my reaped records`;
      case 'unsynced':
        return `do you have ${many(message.states.length + message.copies.length, 'unsynced key')}?`;
      case 'confirmed':
        return `I confirm ${many(message.states.length, 'key')}`;
      case 'reaped-ack':
        return message.differ.length === 0 ? 'my reaped set is the same' : 'my reaped set differs';
      default:
        return message satisfies never;
    }
  }

  #ofCrowd({ census, visit }: MessageOf<'status'>): string {
    const names = (nodes: readonly NodeId[]): string => nodes.map((node) => this.node(node)).join(' ');
    if (census === undefined) return visit?.gateways.length ? `; my gateways are ${names(visit.gateways)}` : '';
    const asks = census.join ? '; please join' : census.moveTo ? `; please move to ${this.node(census.moveTo)}` : '';
    return `; I reach ${names(census.members.map(([node]) => node))}${asks}`;
  }

  #events({ events }: MessageOf<'history' | 'news'>): string {
    return events.map((event) => this.event(event)).join('; ');
  }

  #store({ key, hintFor, reason, strict, ...state }: MessageOf<'store'>): string {
    const verb = { put: 'store', repair: 'read repair', hint: 'hint', sync: 'you lack' }[reason];
    const hint = hintFor.length > 0 ? `, keep it for ${this.nodes(hintFor)}` : '';
    return `${verb}: ${key} ${this.#told(state)}${hint}${strict ? '' : ', relaxed'}`;
  }

  #put(put: Extract<ClientRequest, { kind: 'put' }>): string {
    const values = [...(put.siblings ?? []), put].map(({ value }) => quoted(value));
    const what = put.deleted ? `delete ${put.key}` : `put ${put.key} = ${values.join(' and ')}`;
    const after = isEmpty(put.context) ? '' : ` after ${this.seen(put.context.seen)}`;
    return `${what}${after}${put.w > 0 ? `, W = ${put.w}` : ''}`;
  }

  #answer({ siblings, context }: GetOutcome): string {
    if (siblings.length === 0) return isEmpty(context) ? 'never written' : 'deleted';
    return this.#sorted(siblings, ({ dot }) => dot)
      .map(({ value }) => quoted(value))
      .join(' and ');
  }

  #outcome(outcome: PutOutcome): string {
    if (!outcome.ok) return `failed: ${outcome.error}, on disk at ${this.nodes(outcome.acks) || 'nobody'}`;
    const hints = outcome.hinted.map((hint) => `, ${this.node(hint.by)} keeps it for ${this.node(hint.for)}`);
    const quorum = outcome.quorum === 'met' ? 'quorum met' : `UNDER quorum of ${outcome.needed}`;
    return `on disk at ${this.nodes(outcome.acks)}${hints.join('')}, ${quorum}, context ${this.seen(outcome.context.seen)}`;
  }
}

type DataType =
  | 'offer'
  | 'lacking'
  | 'store'
  | 'round'
  | 'stored'
  | 'refused'
  | 'fetch'
  | 'fetched'
  | 'load'
  | 'loaded'
  | 'watch'
  | 'changed';

export function many(count: number, one: string, more = `${one}s`): string {
  return `${count} ${count === 1 ? one : more}`;
}

const isEmpty = ({ seen }: KeyContext): boolean => seen.length === 0;

const quoted = (value: Uint8Array): string => JSON.stringify(textOf(value));

const braced = (all: readonly string[]): string => (all.length === 0 ? 'nothing' : `{${all.join(' | ')}}`);
