/**
 * The store object of one tab, for as long as the tab lives: what it has seen, and its requests as the public store
 * makes them. Invariant: if the tab ends before an operation is answered, the operation is `unknown`: it may have been
 * applied.
 */

import type { ClientReply, GetOutcome } from '../../src/core/client-requests.ts';
import { covers, dateOf } from '../../src/core/dynamo/version/seen.ts';
import { type KeyContext, merge, partOf } from '../../src/core/dynamo/version/state.ts';
import { isOutnumbered } from '../../src/core/dynamo/version/writer-limit.ts';
import type { Dot } from '../../src/core/ids.ts';
import type { PutError } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import {
  nothingTracked,
  type ReadOperation,
  type TrackedContext,
  type WriteOperation,
} from '../world/operation-log.ts';
import { bytesOf } from '../world/text.ts';
import type { World } from '../world/world.ts';

/** Errors after which nothing was written. */
const definite: ReadonlySet<PutError> = new Set<PutError>(['siblings', 'closed']);

interface WriteOptions {
  readonly token?: TrackedContext;
  readonly w?: number;
  /** The name of the write, in place of one from the node's writer. */
  readonly dot?: Dot;
}

type AfterWrite = (reply: ClientReply) => void;

export class ClientSession {
  readonly host: Host;
  readonly number: number;
  /** The last context of each key, from a get or a receipt. */
  readonly tokens = new Map<string, TrackedContext>();
  /** Keys with an edit under way. Edits of one key follow one another. */
  readonly busy = new Set<string>();
  readonly #world: World;
  readonly #pending = new Set<ReadOperation | WriteOperation>();
  readonly #seen = new Map<string, TrackedContext>();

  constructor(world: World, host: Host) {
    this.#world = world;
    this.host = host;
    this.number = world.log.newSession();
  }

  get pending(): ReadonlySet<ReadOperation | WriteOperation> {
    return this.#pending;
  }

  get(key: string, r: number, then?: (outcome: GetOutcome, token: TrackedContext) => void): void {
    const seen = this.#seen.get(key) ?? nothingTracked;
    const about = {
      key,
      node: this.host.id,
      session: this.number,
      invokedAt: this.#world.now,
      r,
      seen,
    };
    const read = this.#world.log.beginRead(about);
    this.#pending.add(read);
    this.#world.ask(this.host, { kind: 'get', key, r, session: seen.context }, (reply) => {
      this.#pending.delete(read);
      read.status = reply.kind === 'get' ? 'ok' : 'unknown';
      if (reply.kind === 'get' && reply.outcome.lacksSiblings) {
        // The public store throws an error with the values. No client here reads them.
        read.status = 'unknown';
        this.#world.mark('read in part');
      } else if (reply.kind === 'get') {
        const { context, siblings } = reply.outcome;
        const token = { context, past: this.#world.log.pastOf(key, siblings, context) };
        if (reply.outcome.quorum === 'under') this.#forgetOutnumbered(key, context);
        this.#saw(key, token);
        this.#world.tell((observer) => observer.answered?.(read, reply));
        then?.(reply.outcome, token);
      } else this.#world.tell((observer) => observer.answered?.(read, reply));
    });
  }

  put(key: string, value: (index: number) => string, options: WriteOptions, then?: AfterWrite): WriteOperation {
    return this.#write('put', key, value, options, then);
  }

  delete(key: string, options: WriteOptions, then?: AfterWrite): WriteOperation {
    return this.#write('delete', key, () => '', options, then);
  }

  /** Called when the tab has ended. */
  end(): void {
    for (const operation of this.#pending) operation.status = 'unknown';
    this.#pending.clear();
  }

  #write(
    kind: 'put' | 'delete',
    key: string,
    value: (index: number) => string,
    { token = nothingTracked, w = 0, dot }: WriteOptions,
    then?: AfterWrite,
  ): WriteOperation {
    const { log, now } = this.#world;
    const about = {
      kind,
      key,
      node: this.host.id,
      session: this.number,
      invokedAt: now,
      w,
      token,
    };
    const write = log.beginWrite(about, value, this.host.clock.wall);
    this.#pending.add(write);
    const { context } = token;
    const { time } = write;
    const request = { kind: 'put', key, value: bytesOf(write.value), deleted: kind === 'delete' } as const;
    this.#world.ask(this.host, { ...request, context, w, time, ...(dot && { dot }) }, (reply) => {
      this.#pending.delete(write);
      this.#ended(write, reply);
      this.#world.tell((observer) => observer.answered?.(write, reply));
      then?.(reply);
    });
    return write;
  }

  #ended(write: WriteOperation, reply: ClientReply): void {
    if (reply.kind !== 'put' || !reply.outcome.ok) {
      const isDefinite = reply.kind === 'put' && !reply.outcome.ok && definite.has(reply.outcome.error);
      write.status = isDefinite ? 'failed' : 'unknown';
      return;
    }
    const { context } = reply.outcome;
    write.status = 'ok';
    write.receipt = reply.outcome;
    this.#saw(write.key, { context, past: this.#world.log.past(write.key, [write.token.past], [write.index]) });
  }

  /** As the public store does ([VER-24]). `past` keeps these writes, so that the checkers judge whether they may be missing. */
  #forgetOutnumbered(key: string, found: KeyContext): void {
    const { context, past } = this.#seen.get(key) ?? nothingTracked;
    const { writersMax } = this.#world.plan.node.limits;
    const kept = context.live.filter(
      ({ dot }) => covers(found.seen, dot) || !isOutnumbered(dateOf(context.seen, dot[0]) ?? 0, found.seen, writersMax),
    );
    if (kept.length === context.live.length) return;
    this.#seen.set(key, { context: partOf(context, kept), past });
    this.#world.mark('session stopped asking');
  }

  #saw(key: string, token: TrackedContext): void {
    this.tokens.set(key, token);
    const seen = this.#seen.get(key) ?? nothingTracked;
    this.#seen.set(key, {
      context: merge(seen.context, token.context),
      past: this.#world.log.past(key, [seen.past, token.past]),
    });
  }
}
