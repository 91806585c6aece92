/**
 * A user's edit must survive a reload, even if the owners of its key are slow or away. So a node commits its client's put to its own disk at
 * once, and only the messages wait for the window ([PUT-18]). That concerns the keys that the node *holds* (it stores all keys of their prefix,
 * whichever nodes own them), the keys of files, and any put that has to wait and would reach this disk anyway.
 * Quick successive puts of one key are merged, and travel as one.
 *
 *   request ─► the write gets its name ─┬► this node's disk ─► views ──────┬► receipt
 *                                       └► the window ─► the owners ───────┘
 *
 * The invariant: the local commit waits for no other node, and for no other put. It marks the key as *unsynced* (not yet known
 * to be on another device), so the write is also sent after a reload.
 * Shortcut: with merged puts, typing in an item of 20 kB takes 685 kB instead of 1,237 kB.
 * Tests: tests/stores/files/own-disk.test.ts, sim/scenarios/window.test.ts.
 */

import type { Needs } from '../capabilities/needs.ts';
import type { PutRequest } from '../client-requests.ts';
import type { NamedPut, Puts } from '../dynamo/coordinator/put.ts';
import type { PutSender, Receipts } from '../dynamo/coordinator/receipts.ts';
import type { Replica } from '../dynamo/replica/replica.ts';
import { hasTooManySiblings } from '../dynamo/replica/sibling-limit.ts';
import { contextOf, type KeyState, merge, sizeOf, type Version } from '../dynamo/version/state.ts';
import { withLastWriters } from '../dynamo/version/writer-limit.ts';
import type { PutOutcome } from '../message.ts';
import { SHORT_BYTES } from '../message-contents.ts';
import type { Asking, Handlers } from '../step/handlers.ts';
import type { Importing } from './importing.ts';
import type { Window } from './window.ts';

/** When a key's pending puts reach either limit, further ones wait and are merged. A slow connection could not carry them all ([PUT-19]). */
const OF_KEY = { puts: 4, bytes: SHORT_BYTES };

interface Parts {
  readonly env: Needs<'out' | 'holds' | 'storing' | 'reach'>;
  readonly replica: Pick<Replica, 'state'>;
  readonly holds: { store(key: string, write: KeyState<Version>, ended: (isStored: boolean) => void): void };
  readonly puts: Pick<Puts, 'begin' | 'request'>;
  readonly window: Pick<Window, 'request' | 'has' | 'hasKey' | 'isFullFor' | 'urge'>;
  readonly receipts: Receipts;
  readonly importing: Importing;
  isHidden(): boolean;
}

interface OwnPut {
  readonly client: number;
  readonly request: PutRequest;
  readonly write: KeyState<Version>;
  readonly isBulk: boolean;
  /** Whether this node has not stored the write: its disk has refused it, or the key has too many siblings. */
  isRefused: boolean;
}

/** Puts that travel as one, under the id of the last. `write`: the merge of theirs. */
interface MergedPuts {
  readonly earlier: readonly OwnPut[];
  readonly last: OwnPut;
  readonly write: KeyState<Version>;
}

/** The puts of one key that have no outcome yet. */
interface OpenKey {
  /** The puts that wait for room in `OF_KEY`, merged into one. */
  gathered: MergedPuts | undefined;
  readonly underWay: Map<number, MergedPuts>;
}

function hasRoom({ underWay }: OpenKey): boolean {
  let bytes = 0;
  for (const { write } of underWay.values()) bytes += sizeOf(write.live);
  return underWay.size < OF_KEY.puts && bytes < OF_KEY.bytes;
}

export class CommitFirst implements PutSender {
  readonly #parts: Parts;
  readonly #keys = new Map<string, OpenKey>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.requests.intercept('put', (request, asking) => {
      if (request.isLocal) this.#putLocally(asking, request);
      else if (this.#comesFirst(request, asking)) this.#request(request, asking);
      else return false;
      return true;
    });
  }

  isWriting(key: string): boolean {
    return this.#keys.has(key);
  }

  /** Whether a write of the key has yet to be sent to the owners. */
  isWaiting(key: string): boolean {
    const open = this.#keys.get(key);
    if (open === undefined) return false;
    return open.gathered !== undefined || [...open.underWay.keys()].some((id) => this.#parts.window.has(id));
  }

  #request(request: PutRequest, asking: Asking): void {
    const { window, importing } = this.#parts;
    if (this.#keys.has(request.key)) importing.addAgain(request.key);
    else if (asking.isBulk || window.isFullFor(request)) importing.add(request.key);
    const put = this.#commit(asking, request);
    const open = this.#open(request.key);
    this.#gather(open, put);
    if (hasRoom(open) || put.isRefused || this.#parts.isHidden()) this.#send(open, asking);
    else if (!put.isBulk) window.urge(request.key);
  }

  /** Sends all gathered puts now, since the page may end before the next step. */
  flush(): void {
    for (const open of this.#keys.values()) this.#send(open);
  }

  /**
   * Whether the put is committed here first. A put with a given `dot` (a `putCopy`, which repeats a write) is not, since
   * the owners may drop it, or store it under another dot ([REAP-5]).
   */
  #comesFirst(request: PutRequest, { mayAbort, mayWait }: Asking): boolean {
    const { env, window } = this.#parts;
    const { key, dot } = request;
    if (dot !== undefined || env.leaves) return false;
    if (env.holds.covers(key)) return true;
    // A plain put must not pass an earlier request of its key, and stays abortable while it waits if its client has asked for that.
    if (mayAbort || !window.isFullFor(request) || window.hasKey(key)) return false;
    // A node without links, as at the end of its page, is the only place for a put.
    if (env.reach.linked().length === 0) return true;
    // A busy node commits in rounds. A commit for each put would deepen its overload.
    return !mayWait && env.storing.isOwner(env.self, key);
  }

  #open(key: string): OpenKey {
    const open = this.#keys.get(key) ?? { gathered: undefined, underWay: new Map() };
    this.#keys.set(key, open);
    return open;
  }

  #commit({ id: client, isBulk = false }: Asking, request: PutRequest, then?: (put: OwnPut) => void): OwnPut {
    const { env, replica, holds, puts } = this.#parts;
    const put: OwnPut = { client, request, write: puts.begin(client, request), isBulk, isRefused: false };
    const ended = (isStored: boolean): void => {
      put.isRefused = !isStored;
      then?.(put);
    };
    if (hasTooManySiblings(replica.state(request.key), put.write, env.limits)) ended(false);
    else holds.store(request.key, put.write, ended);
    return put;
  }

  /** A local put succeeds with this node's commit ([PUT-17]). It is sent only after that commit, so that no peer has a write that has failed. */
  #putLocally(asking: Asking, request: PutRequest): void {
    const client = asking.id;
    const { env } = this.#parts;
    const reply = (outcome: PutOutcome): void => env.out.reply(client, { kind: 'put', outcome });
    if (env.leaves) return reply({ ok: false, error: 'closed', acks: [], needed: 1 });
    this.#commit(asking, request, ({ write, isRefused }) => {
      if (isRefused) return reply({ ok: false, error: 'storage', acks: [], needed: 1 });
      const context = contextOf(write);
      reply({ ok: true, context, acks: [env.self], hinted: [], quorum: 'met', durable: 0, needed: 1 });
      // The value of a file's chunk is not sent here. The sync state (unsynced/) uploads it, as fast as the connection takes it.
      if (!env.leaves && (request.deleted || env.storing.hasOwners(request.key)))
        this.#parts.puts.request(client, { ...request, write });
    });
  }

  #gather(open: OpenKey, put: OwnPut): void {
    const merged = open.gathered && this.#joined(open.gathered, put);
    if (merged === undefined) this.#send(open);
    open.gathered = merged ?? { earlier: [], last: put, write: put.write };
  }

  /** Undefined if the put cannot share their message or outcome. */
  #joined(merged: MergedPuts, put: OwnPut): MergedPuts | undefined {
    const write = merge(merged.write, put.write);
    const fits = write.live.length <= 1 || sizeOf(write.live) <= this.#parts.env.limits.frameBytes;
    if (!fits || put.isRefused || put.request.w !== merged.last.request.w) return undefined;
    if (put.request.isPatient !== merged.last.request.isPatient) return undefined;
    return { earlier: [...merged.earlier, merged.last], last: put, write };
  }

  #send(open: OpenKey, asking?: Asking): void {
    const merged = open.gathered;
    if (merged === undefined) return;
    const { client, request } = merged.last;
    open.gathered = undefined;
    open.underWay.set(client, merged);
    this.#parts.receipts.redirect(client, this);
    if (merged.earlier.length > 0) this.#parts.env.out.mark('puts-gathered');
    const named: NamedPut = { ...request, write: merged.write };
    const { window } = this.#parts;
    // If there is room, it leaves alone and at once, as `flush` needs.
    const isBulk = window.isFullFor(named) && [...merged.earlier, merged.last].every((put) => put.isBulk);
    window.request(named, asking ?? { id: client, isBulk });
  }

  /**
   * A put to the owners has ended: gives a receipt to each put that was merged into it. `write`: set if some node has
   * committed the put, unless the put is a `putCopy`.
   */
  ended(client: number, key: string, outcome: PutOutcome, write?: KeyState<Version>): void {
    const { receipts } = this.#parts;
    const open = this.#keys.get(key);
    const merged = open?.underWay.get(client);
    if (open === undefined || merged === undefined) return receipts.give(client, key, outcome, write);
    open.underWay.delete(client);
    for (const put of [...merged.earlier, merged.last])
      receipts.give(put.client, key, this.#outcomeOf(put, outcome), write && put.write);
    if (hasRoom(open)) this.#send(open);
    if (open.underWay.size === 0) this.#keys.delete(key);
    this.#parts.importing.ended(key, !this.#keys.has(key));
  }

  /** If this node has stored the write, a failure becomes `unknown`: the other errors would tell the client that no node has the write. */
  #outcomeOf({ write, isRefused }: OwnPut, outcome: PutOutcome): PutOutcome {
    if (!outcome.ok) return isRefused ? outcome : { ...outcome, error: 'unknown' };
    return { ...outcome, context: contextOf(withLastWriters(write, this.#parts.env.limits.writersMax)) };
  }
}
