/**
 * A user's edit must survive a reload, even if the owners of its key are slow or away. So if this node *holds* the key (it stores
 * all keys of that prefix, whichever nodes own them), it commits the write to its own disk at once, and sends it to the owners in
 * parallel. The same goes for the keys of a file ([PUT-18]). Quick successive puts of one key are merged, and travel as one.
 *
 *   request ─► the write gets its name ─┬► this node's disk ─► views ─┬► receipt
 *                                       └► the owners (put.ts) ───────┘
 *
 * The invariant: the local commit waits for no other node, and for no other put. It marks the key as *unsynced* (not yet known
 * to be on another device), so the write is also sent after a reload.
 * Shortcut: with merged puts, typing in an item of 20 kB takes 685 kB instead of 1,237 kB.
 * Tests: tests/stores/files/own-disk.test.ts.
 */

import type { Bulk } from '../../batching/bulk.ts';
import type { Needs } from '../../capabilities/needs.ts';
import type { PutRequest } from '../../client-requests.ts';
import type { NamedPut, Puts } from '../../dynamo/coordinator/put.ts';
import type { PutSender, Receipts } from '../../dynamo/coordinator/receipts.ts';
import type { Replica } from '../../dynamo/replica/replica.ts';
import { hasTooManySiblings } from '../../dynamo/replica/sibling-limit.ts';
import { contextOf, type KeyState, merge, sizeOf, type Version } from '../../dynamo/version/state.ts';
import { withLastWriters } from '../../dynamo/version/writer-limit.ts';
import type { PutOutcome } from '../../message.ts';
import { SHORT_BYTES } from '../../message-contents.ts';
import type { Asking, Handlers } from '../../step/handlers.ts';
import type { Importing } from './importing.ts';

/** When a key's pending puts reach either limit, further ones wait and are merged. A slow connection could not carry them all ([PUT-19]). */
const WINDOW = { puts: 4, bytes: SHORT_BYTES };

interface Parts {
  readonly env: Needs<'out' | 'holds' | 'storing'>;
  readonly replica: Pick<Replica, 'state'>;
  readonly holds: { store(key: string, write: KeyState<Version>, ended: (isStored: boolean) => void): void };
  readonly puts: Pick<Puts, 'begin' | 'request'>;
  readonly bulk: Pick<Bulk, 'gather'>;
  readonly receipts: Receipts;
  readonly importing: Importing;
  isHidden(): boolean;
}

type Pace = Pick<Asking, 'mayWait' | 'isBulk'>;

interface HeldPut {
  readonly client: number;
  readonly request: PutRequest;
  readonly write: KeyState<Version>;
  /** Whether this node has not stored the write: its disk has refused it, or the key has too many siblings. */
  isRefused: boolean;
}

/** Puts that travel as one, under the id of the last. `write`: the merge of theirs. */
interface MergedPuts {
  readonly earlier: readonly HeldPut[];
  readonly last: HeldPut;
  readonly write: KeyState<Version>;
}

/** The puts of one key that have no outcome yet. */
interface OpenKey {
  /** By request id, the puts that are saved on this disk, but that admission control has not let through to the owners yet ([OVR-1]). */
  readonly waiting: Map<number, HeldPut>;
  /** The puts that wait for room in `WINDOW`, merged into one. */
  gathered: MergedPuts | undefined;
  readonly underWay: Map<number, MergedPuts>;
}

function hasRoom({ underWay }: OpenKey): boolean {
  let bytes = 0;
  for (const { write } of underWay.values()) bytes += sizeOf(write.live);
  return underWay.size < WINDOW.puts && bytes < WINDOW.bytes;
}

export class HeldPuts implements PutSender {
  readonly #parts: Parts;
  readonly #keys = new Map<string, OpenKey>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  register(on: Handlers): void {
    on.requests.intercept('put', (request, asking) => {
      if (!this.#takes(asking.id, request)) return false;
      this.request(asking.id, request, asking);
      return true;
    });
    on.requests.handle('save', ({ client, put }, { id }) => this.save(id, client, put));
  }

  isWriting(key: string): boolean {
    return this.#keys.has(key);
  }

  /** Whether a write of the key has yet to be sent to the owners. */
  isWaiting(key: string): boolean {
    const open = this.#keys.get(key);
    return open !== undefined && (open.waiting.size > 0 || open.gathered !== undefined);
  }

  /** Whether the put is this part's business. Any other put goes straight to the coordinator. */
  #takes(client: number, request: PutRequest): boolean {
    return (
      request.isLocal === true || this.#isHeld(request) || this.#keys.get(request.key)?.waiting.has(client) === true
    );
  }

  request(client: number, request: PutRequest, pace: Pace): void {
    if (request.isLocal) return this.#putLocally(client, request);
    const saved = this.#keys.get(request.key)?.waiting.get(client);
    if (saved === undefined) this.#noteForImport(request.key, pace.isBulk === true);
    const put = saved ?? this.#commit(client, request);
    const open = this.#open(request.key);
    open.waiting.delete(client);
    this.#gather(open, put);
    if (hasRoom(open) || put.isRefused || this.#parts.isHidden()) this.#send(open, pace);
  }

  /** Commits a held put that still waits for admission control. `request` is called for the same put later, and sends it. */
  save(id: number, client: number, request: PutRequest): void {
    const reply = (): void => this.#parts.env.out.reply(id, { kind: 'done' });
    if (!this.#isHeld(request)) return reply();
    this.#noteForImport(request.key, true);
    this.#open(request.key).waiting.set(client, this.#commit(client, request, reply));
  }

  /** Sends all gathered puts now, since the page may end before the next step. */
  flush(): void {
    for (const open of this.#keys.values()) this.#send(open);
  }

  /**
   * Whether the put is committed here first. A put with a given `dot` (a `putCopy`, which repeats a write) is not, since
   * the owners may drop it, or store it under another dot ([REAP-5]).
   */
  #isHeld({ key, dot }: PutRequest): boolean {
    const { env } = this.#parts;
    return dot === undefined && !env.leaves && env.holds.covers(key);
  }

  /** `isOneOfMany`: the put is part of a bulk, or waits for admission control. */
  #noteForImport(key: string, isOneOfMany: boolean): void {
    if (this.#keys.has(key)) this.#parts.importing.addAgain(key);
    else if (isOneOfMany) this.#parts.importing.add(key);
  }

  #open(key: string): OpenKey {
    const open = this.#keys.get(key) ?? { waiting: new Map(), gathered: undefined, underWay: new Map() };
    this.#keys.set(key, open);
    return open;
  }

  #commit(client: number, request: PutRequest, then?: (put: HeldPut) => void): HeldPut {
    const { env, replica, holds, puts } = this.#parts;
    const put: HeldPut = { client, request, write: puts.begin(client, request), isRefused: false };
    const ended = (isStored: boolean): void => {
      put.isRefused = !isStored;
      then?.(put);
    };
    if (hasTooManySiblings(replica.state(request.key), put.write, env.limits)) ended(false);
    else holds.store(request.key, put.write, ended);
    return put;
  }

  /** A local put succeeds with this node's commit ([PUT-17]). It is sent only after that commit, so that no peer has a write that has failed. */
  #putLocally(client: number, request: PutRequest): void {
    const { env } = this.#parts;
    const reply = (outcome: PutOutcome): void => env.out.reply(client, { kind: 'put', outcome });
    if (env.leaves) return reply({ ok: false, error: 'closed', acks: [], needed: 1 });
    this.#commit(client, request, ({ write, isRefused }) => {
      if (isRefused) return reply({ ok: false, error: 'storage', acks: [], needed: 1 });
      const context = contextOf(write);
      reply({ ok: true, context, acks: [env.self], hinted: [], quorum: 'met', durable: 0, needed: 1 });
      // The value of a file's chunk is not sent here. The sync state (unsynced/) uploads it, as fast as the connection takes it.
      if (!env.leaves && (request.deleted || env.storing.hasOwners(request.key)))
        this.#sendToOwners(client, { ...request, write }, {});
    });
  }

  #gather(open: OpenKey, put: HeldPut): void {
    const merged = open.gathered && this.#joined(open.gathered, put);
    if (merged === undefined) this.#send(open);
    open.gathered = merged ?? { earlier: [], last: put, write: put.write };
  }

  /** Undefined if the put cannot share their message or outcome. */
  #joined(merged: MergedPuts, put: HeldPut): MergedPuts | undefined {
    const write = merge(merged.write, put.write);
    const fits = write.live.length <= 1 || sizeOf(write.live) <= this.#parts.env.limits.frameBytes;
    if (!fits || put.isRefused || put.request.w !== merged.last.request.w) return undefined;
    if (put.request.isPatient !== merged.last.request.isPatient) return undefined;
    return { earlier: [...merged.earlier, merged.last], last: put, write };
  }

  #send(open: OpenKey, pace: Pace = {}): void {
    const merged = open.gathered;
    if (merged === undefined) return;
    const { client, request } = merged.last;
    open.gathered = undefined;
    open.underWay.set(client, merged);
    this.#parts.receipts.redirect(client, this);
    if (merged.earlier.length > 0) this.#parts.env.out.mark('puts-gathered');
    this.#sendToOwners(client, { ...request, write: merged.write }, pace);
  }

  #sendToOwners(client: number, request: NamedPut, { mayWait, isBulk }: Pace): void {
    const { bulk, puts } = this.#parts;
    if (!isBulk || !bulk.gather(client, request)) puts.request(client, request, mayWait);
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
    if (open.waiting.size + open.underWay.size === 0) this.#keys.delete(key);
    this.#parts.importing.ended(key, !this.#keys.has(key));
  }

  /** If this node has stored the write, a failure becomes `unknown`: the other errors would tell the client that no node has the write. */
  #outcomeOf({ write, isRefused }: HeldPut, outcome: PutOutcome): PutOutcome {
    if (!outcome.ok) return isRefused ? outcome : { ...outcome, error: 'unknown' };
    return { ...outcome, context: contextOf(withLastWriters(write, this.#parts.env.limits.writersMax)) };
  }
}
