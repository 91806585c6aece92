/**
 * `sent-once`: the bytes of long values that a node sends a peer are hardly more than those that were new to the peer ([NET-18]).
 * A value is new once, unless the peer's disk has had it for a while, or the peer has sent it and keeps a copy. A get may fetch it once more.
 * A value that the peer's disk has refused is new again; `stays-awake` bounds such retries.
 */
import { type Dot, dotName, type NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import { type LongValue, longValuesIn } from '../world/long-values.ts';
import { type Log, time } from './log.ts';
import { clock } from './platform/clock.ts';

/** `slackBytes`: a visit begins with the unsynced writes, which the peer may have. */
const bound = { factor: 1.1, slackBytes: 65_536 };

/** In ms. A sender cannot know what the peer has got from a third node since their last exchange. */
const NEWS_MS = 2000;

/** One direction of a link. */
interface Count {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The values that the sender has sent on the link, each with its last message. */
  readonly names: Map<string, Message>;
  /** Those that it has got by the link. A tab that only coordinates a put keeps no copy, and may become an owner later. */
  readonly got: Set<string>;
  sentBytes: number;
  newBytes: number;
  lastOld: string;
}

export interface ObservedNode {
  readonly name: string;
  isLinkedTo(peer: NodeId): boolean;
  /** Whether its disk knows the write. */
  knows(key: string, dot: Dot): boolean;
  committedAt(key: string): number;
  holds(key: string): boolean;
}

export class SentOnceChecker {
  readonly #nodes: ReadonlyMap<NodeId, ObservedNode>;
  readonly #log: Log;
  readonly #counts = new Map<string, Count>();

  constructor(nodes: ReadonlyMap<NodeId, ObservedNode>, log: Log) {
    this.#nodes = nodes;
    this.#log = log;
  }

  stepped(id: NodeId, input: Input, { sends }: Ready): void {
    // A link takes the values with it that were on their way. Those that have arrived are on the peer's disk.
    if (input.type === 'peer-down') this.#counts.get(`${id} ${input.peer}`)?.names.clear();
    if (input.type === 'write-failed') this.#pagesRefused(id);
    if (input.type === 'message')
      for (const { key, dot } of longValuesIn(input.message))
        this.#count(id, input.from).got.add(`${key} ${dotName(dot)}`);
    for (const { to, message } of sends) {
      if (message.type === 'refused') this.#refused(this.#count(to, id), message.id);
      if (!this.#nodes.get(to)?.isLinkedTo(id) || message.type === 'relay') continue;
      for (const value of longValuesIn(message)) this.#sent(this.#count(id, to), value, message);
    }
  }

  #refused({ names }: Count, id: number): void {
    for (const [name, message] of names) if (message.type === 'store' && message.id === id) names.delete(name);
  }

  /** No answer to a page of a pull says that the disk has refused it. */
  #pagesRefused(id: NodeId): void {
    for (const { to, names } of this.#counts.values()) {
      if (to !== id) continue;
      const pages = new Set([...names.values()].filter(({ type }) => type === 'page'));
      for (const { key, dot } of [...pages].flatMap((page) => [...longValuesIn(page)]))
        if (key !== undefined && !this.#nodes.get(id)?.knows(key, dot)) names.delete(`${key} ${dotName(dot)}`);
    }
  }

  #count(from: NodeId, to: NodeId): Count {
    const count = this.#counts.get(`${from} ${to}`) ?? {
      from,
      to,
      names: new Map<string, Message>(),
      got: new Set<string>(),
      sentBytes: 0,
      newBytes: 0,
      lastOld: '',
    };
    this.#counts.set(`${from} ${to}`, count);
    return count;
  }

  #sent(count: Count, { key, dot, size }: LongValue, message: Message): void {
    // The answer to a get has the values, whether the get is alone or in a round ([VER-14]).
    if (key === undefined) return;
    const name = `${key} ${dotName(dot)}`;
    const peer = this.#nodes.get(count.to);
    const isRecent = clock.now - (peer?.committedAt(key) ?? 0) < NEWS_MS;
    const isStored = peer?.knows(key, dot);
    const comesBack = count.got.has(name) && (isStored || peer?.holds(key));
    if ((isStored && !isRecent) || comesBack || count.names.has(name))
      count.lastOld = `${key} in a '${message.type}' at ${time()}`;
    else count.newBytes += size;
    count.names.set(name, message);
    count.sentBytes += size;
  }

  stopped(id: NodeId): void {
    for (const [link, { from, to, sentBytes, newBytes, lastOld }] of this.#counts) {
      if (from !== id && to !== id) continue;
      this.#counts.delete(link);
      this.#log.count('long values counted');
      if (sentBytes <= bound.factor * newBytes + bound.slackBytes) continue;
      const sent = `${this.#nodes.get(from)?.name} sent ${this.#nodes.get(to)?.name} ${sentBytes} bytes of long values, of which ${newBytes} were new`;
      this.#log.report('sent-once', `${sent}; not new was ${lastOld}`);
    }
  }
}
