/**
 * The gets and puts of one store, as requests to its node. The invariant: the store's session hears of each result ([GET-4]).
 * The caller has checked the options.
 */

import type { Codec, Receipt, Versions } from '../../api/api.ts';
import { OverloadedError, StorageError, UnreachableError } from '../../api/errors.ts';
import { abortable } from '../../async/abortable.ts';
import { throwIfAborted } from '../../async/on-abort.ts';
import { requestBytesMax, sizeOfPut, sizeOfRequest } from '../../core/batching/request-bytes.ts';
import type { ClientReply, GetOutcome, PutRequest, Search } from '../../core/client-requests.ts';
import type { Times } from '../../core/config.ts';
import type { CopiedWrite } from '../../core/dynamo/version/copy.ts';
import { type KeyContext, merge } from '../../core/dynamo/version/state.ts';
import { isChunk } from '../../core/file-keys.ts';
import type { Actor, Dot } from '../../core/ids.ts';
import type { Cipher } from '../../room/sealed/sealing.ts';
import type { Driver } from '../../runtime/driver.ts';
import { type Asked, waitingBytesMax } from '../../runtime/pending-requests.ts';
import { encodeToken } from '../../wire/token.ts';
import type { CallOptions, Given } from '../call-options.ts';
import type { Edge } from '../edge/edge.ts';
import type { UnsyncedKeys } from '../sync/unsynced-keys.ts';
import { checkKey, encodedBy } from '../validation.ts';
import { expectReply, receiptOf, seenIn, TooManySiblingsError, versionsOf } from './answers.ts';
import type { Call } from './call.ts';
import { PendingDeletes } from './pending-deletes.ts';
import { Repeats, repeatTime } from './repeats.ts';
import { Session } from './session.ts';
import { type EditPut, Writes } from './writes.ts';

/** `isBulk` marks the requests of `putMany`, `getMany`, an export or an import ([ROUND-1]). */
type Options = Partial<Given<CallOptions>> & {
  readonly isBulk?: boolean;
  /** Set for the requests of a batch job, which wait for silent nodes ([REQ-6]). A collection's edits do not. */
  readonly isPatient?: true;
  readonly isLocal?: true;
  /** Set for the get of a copy, which needs the value of each version. */
  readonly isCopy?: true;
  readonly search?: Search;
  readonly writers?: readonly Actor[] | undefined;
  readonly isRestore?: boolean | undefined;
  /** The write leaves when this has resolved, and fails if it rejects. */
  readonly after?: Promise<unknown> | undefined;
};

/** How often `update` reads and writes while owners refuse it for the siblings of other tabs. */
const updateAttempts = 20;

const readOnly =
  'this room is open only for reading, for example because it is less protected than the page requires: continue in a new room';

const noSpace = 'this change was not saved, since the device has no space left: free some, then try again';

const noSpaceToDelete =
  'nothing was deleted, because the device has no space left even for a delete: free some outside this room, then try again';

/** A write replaces only what its read has found. If the read has given up on silent nodes, or lacks the caller's own `r`, it may have missed a write that met its quorum ([REQ-5]). */
const afterRead = ({ hasGivenUp, quorum }: GetOutcome, r: number | undefined, receipt: Receipt): Receipt =>
  hasGivenUp || (r && quorum === 'under') ? { ...receipt, quorum: 'under' } : receipt;

interface Parts {
  readonly driver: Driver;
  readonly edge: Edge;
  readonly cipher: Cipher;
  readonly unsynced: UnsyncedKeys;
  readonly isReadOnly: boolean;
  /** Those of the ring. */
  times(): Times;
  /** Whether the link to the keeper may be on its way. The node expects it only for a moment. */
  expectsKeeper(): boolean;
  holds(key: string): boolean;
  /** A plain write has its receipt. */
  advanced(): void;
  /** Set while the node takes keys from the database of a frozen tab ([ID-11]). `fetchesChunk`: the get may bring a second copy ([ID-13]). */
  copying(fetchesChunk?: boolean): Promise<unknown> | undefined;
}

export class KeyRequests {
  readonly session: Session;
  readonly writes: Writes;
  readonly repeats: Repeats;
  /** The updates, and the deletes without a context, that have not ended. */
  readonly readingFirst = { calls: 0, bytes: 0 };
  readonly #deletes = new PendingDeletes((key) => this.session.seen(key));
  readonly #driver: Driver;
  readonly #edge: Edge;
  readonly #cipher: Cipher;
  readonly #times: () => Times;
  readonly #isReadOnly: boolean;
  readonly #copying: Parts['copying'];
  readonly #expectsKeeper: Parts['expectsKeeper'];
  readonly #holds: Parts['holds'];
  /** The outcomes of edits' puts that their collections have yet to hear of. */
  readonly #outcomes: (() => void)[] = [];
  /** Set while requests wait for the link to the keeper. */
  #linking: Promise<void> | undefined;

  constructor(parts: Parts) {
    const { driver, cipher, times, unsynced, isReadOnly, copying, expectsKeeper, holds } = parts;
    const send = (puts: readonly EditPut[], isBulk: boolean) => this.#sendTogether(puts, isBulk);
    this.writes = new Writes({ unsynced, advanced: parts.advanced, deletes: this.#deletes, send });
    this.#expectsKeeper = expectsKeeper;
    this.#holds = holds;
    this.#copying = copying;
    this.#isReadOnly = isReadOnly;
    this.#driver = driver;
    this.#edge = parts.edge;
    this.#cipher = cipher;
    this.repeats = new Repeats(cipher);
    this.#times = times;
    this.session = new Session(
      () => driver.deadlines.now(),
      () => times().reapMemory,
    );
  }

  /** Calls `came` with the length of the values. */
  async get<T>(key: string, options: Options, codec: Codec<T>, came?: (bytes: number) => void): Promise<Versions<T>> {
    checkKey(key);
    const outcome = await this.#readWithKeeper(key, options);
    came?.(outcome.siblings.reduce((sum, { value }) => sum + value.length, 0));
    return options.isCopy ? versionsOf(key, outcome, codec, this.#cipher) : this.shown(key, outcome, codec);
  }

  /** The versions as a reader gets them ([REPEAT-1]). */
  shown<T>(key: string, outcome: GetOutcome, codec: Codec<T>): Versions<T> {
    const siblings = this.repeats.shown(key, outcome.siblings);
    return versionsOf(key, siblings === outcome.siblings ? outcome : { ...outcome, siblings }, codec, this.#cipher);
  }

  /**
   * Reads again if the keeper's link was missing at the start or the end of the read ([KEEP-16]). The link may come too late for the read, and a
   * page that wakes may learn only during the read that its socket is dead.
   */
  async #readWithKeeper(key: string, options: Options): Promise<GetOutcome> {
    const wasExpected = this.#expectsKeeper();
    const outcome = await this.read(key, options);
    const hasOwnQuorum = Boolean(options.r) && outcome.quorum === 'met';
    if (hasOwnQuorum || options.search || !this.#awaitsKeeper(key, wasExpected)) return outcome;
    await this.#keeperLink(options.signal);
    return this.read(key, options);
  }

  /** A held key is on this tab's disk, and its edits never wait for a link. */
  #awaitsKeeper(key: string, wasExpected = false): boolean {
    return (wasExpected || this.#expectsKeeper()) && !this.#holds(key);
  }

  /** The expectation ends by itself. A deadline here would run out while the page is frozen. */
  #keeperLink(signal: AbortSignal | undefined): Promise<void> {
    this.#linking ??= this.#driver
      .until(() => !this.#expectsKeeper(), Number.POSITIVE_INFINITY)
      .finally(() => {
        this.#linking = undefined;
      });
    return abortable(this.#linking, signal);
  }

  /** Sends a get to the core. Without `r`, it takes the ring's R. */
  async read(key: string, options: Options): Promise<GetOutcome> {
    const { r = 0, w, signal, isBulk, isPatient, search, writers } = options;
    const writing = this.writes.beforeRead(key);
    if (writing !== undefined) await abortable(writing, signal, this.#driver.closed);
    const copying = this.#copying(isChunk(key) && search !== 'here');
    if (copying !== undefined) await abortable(copying, signal, this.#driver.closed);
    const how = {
      ...(search && { search }),
      ...(writers && { writers }),
      ...(w || isPatient ? { isPatient: true as const } : {}),
    };
    const request = { kind: 'get', key, r, session: this.session.seen(key), ...how } as const;
    const { outcome } = expectReply(await this.#edge.request(request, signal, isBulk), 'get');
    // Later gets would wait in vain for writes that no entry has.
    if (writers) return outcome;
    this.session.saw(key, outcome.context);
    // The get may be `under` only because the session has asked for versions that no node remembers.
    const asksForLess = outcome.quorum === 'under' && this.session.forgetOutnumbered(key, outcome.context);
    return asksForLess ? this.read(key, options) : outcome;
  }

  /** A put, or a delete with a context. */
  write(key: string, value: Uint8Array, deleted: boolean, options: Options): Promise<Receipt> {
    return this.writes.during(key, deleted ? 'delete' : 'value', (call) => this.#write(call, value, options));
  }

  /** A put that repeats earlier writes ([COPY-1]). */
  writeCopy(key: string, copied: CopiedWrite, options: Options): Promise<Receipt> {
    const { value, deleted } = copied;
    return this.writes.during(key, deleted ? 'delete' : 'value', (call) => this.#write(call, value, options, copied));
  }

  async #write(call: Call, value: Uint8Array, options: Options, copied?: CopiedWrite): Promise<Receipt> {
    const { key, number, kind } = call;
    const { context, signal, w = 0, isBulk, isPatient, isLocal, isRestore } = options;
    const request = {
      ...this.#requestOf(key, kind === 'delete' ? undefined : value, context, number),
      w,
      ...(copied && this.#fieldsOfCopy(key, copied)),
      ...(isLocal && { isLocal }),
      ...(isRestore && { isRestore }),
      ...(isPatient && { isPatient }),
    };
    if (options.after) await options.after;
    // The core waits for the keeper alone ([KEEP-13]). A larger W also needs the tabs behind it.
    if (w > 2 && this.#awaitsKeeper(key)) await this.#keeperLink(signal);
    const send = () => this.#edge.request(request, signal, isBulk, this.#namerOf(request, number));
    return this.#receiptIn(request, await (kind === 'delete' ? this.writes.afterEdits(call, signal, send) : send()));
  }

  /** Without a value, it is a delete. */
  #requestOf(key: string, value: Uint8Array | undefined, context: Options['context'], number: number): PutRequest {
    if (this.#isReadOnly) throw new TypeError(readOnly);
    const replaced = this.#deletes.replaceable(key, number, seenIn(context, key));
    return {
      kind: 'put',
      key,
      value: value === undefined ? new Uint8Array() : this.#cipher.seal(key, value),
      deleted: value === undefined,
      w: 0,
      time: value && this.repeats.isRepeat(key, value, replaced) ? repeatTime : Date.now(),
      context: replaced,
    };
  }

  #fieldsOfCopy(
    key: string,
    { dot, context, time, siblings }: CopiedWrite,
  ): Pick<PutRequest, 'dot' | 'context' | 'time' | 'siblings'> {
    const sealed = siblings?.map((sibling) => ({ dot: sibling.dot, value: this.#cipher.seal(key, sibling.value) }));
    return { dot, context, time, ...(sealed && { siblings: sealed }) };
  }

  #namerOf({ key, deleted, context }: PutRequest, call: number): (dot: Dot) => void {
    return (dot) => this.#deletes.named(key, { call, dot, deleted, replaces: context.seen });
  }

  #receiptIn({ key, deleted }: PutRequest, reply: ClientReply): Receipt {
    const { outcome } = expectReply(reply, 'put');
    if (!outcome.ok && outcome.error === 'storage' && this.#driver.alarms().some(({ code }) => code === 'storage-full'))
      throw new StorageError(deleted ? noSpaceToDelete : noSpace, { reason: 'full' });
    const receipt = receiptOf(key, outcome);
    if (outcome.ok) this.session.saw(key, outcome.context);
    return receipt;
  }

  /** One commit takes puts of up to `requestBytesMax`. */
  #sendTogether(puts: readonly EditPut[], isBulk: boolean): void {
    let sent = 0;
    try {
      const all = puts.map((put) => this.#joinedPutOf(put));
      while (sent < all.length) {
        let bytes = 0;
        const rest = all.slice(sent);
        const over = rest.findIndex(({ request }, at) => {
          bytes += sizeOfPut(request);
          return at > 0 && bytes > requestBytesMax;
        });
        const together = over === -1 ? rest : rest.slice(0, over);
        this.#edge.requestTogether(together, isBulk);
        sent += together.length;
      }
    } catch (error) {
      for (const put of puts.slice(sent)) this.#tellSoon(() => put.failed(error));
    }
  }

  #joinedPutOf(put: EditPut): Asked<PutRequest> {
    const request = this.#requestOf(put.key, put.value, put.context, put.number);
    const tell = (reply: ClientReply): void => {
      let receipt: Receipt;
      try {
        receipt = this.#receiptIn(request, reply);
      } catch (error) {
        return put.failed(error);
      }
      put.stored(receipt);
    };
    return {
      request,
      named: this.#namerOf(request, put.number),
      resolve: (reply) => this.#tellSoon(() => tell(reply)),
      reject: (error) => this.#tellSoon(() => put.failed(error)),
    };
  }

  /** Replies come within a step of the node. A collection hears of them after it, and after its watch has shown the puts ([PREFIX-8]). */
  #tellSoon(tell: () => void): void {
    if (this.#outcomes.push(tell) > 1) return;
    void Promise.resolve()
      .then()
      .then(() => {
        for (const each of this.#outcomes.splice(0)) each();
      });
  }

  /** The calls that read a key before they write it run one at a time. One that is aborted while it waits never begins. */
  async #readingFirst(
    key: string,
    kind: Call['kind'],
    signal: AbortSignal | undefined,
    run: (call: Call) => Promise<Receipt>,
  ) {
    const [load, bytes] = [this.readingFirst, sizeOfRequest(key)];
    throwIfAborted(signal);
    if (load.bytes + bytes > waitingBytesMax)
      throw new OverloadedError(`${load.calls} updates and deletes are already queued: wait for some of them`);
    load.calls += 1;
    load.bytes += bytes;
    try {
      return await this.writes.during(key, kind, async (call) => {
        await abortable(new Promise<void>((resolve) => this.writes.inTurn(call, resolve)), signal);
        return run(call);
      });
    } finally {
      load.calls -= 1;
      load.bytes -= bytes;
    }
  }

  /** Reads the key, and replaces its values by the result of `change`. */
  update<T>(key: string, change: (siblings: T[]) => T, { signal, r, w }: Options, codec: Codec<T>): Promise<Receipt> {
    return this.#readingFirst(key, 'change', signal, async (call) => {
      for (let attempt = 1; ; attempt++) {
        const outcome = await this.#readWithKeeper(key, { signal, r, w });
        const { values, context } = this.shown(key, outcome, codec);
        try {
          const value = encodedBy(codec, key, change(values));
          return afterRead(outcome, r, await this.#write(call, value, { context, signal, w }));
        } catch (error) {
          // Other tabs have filled the key since the read. Nothing was written, and the next attempt replaces their siblings.
          if (!(error instanceof TooManySiblingsError) || attempt === updateAttempts) throw error;
        }
      }
    });
  }

  /** Reads the key, and deletes what it finds. A delete removes only versions that it names, so it fails if it knows none and there may be some ([DEL-4]). */
  readAndDelete(key: string, { signal, r, w }: Options): Promise<Receipt> {
    return this.#readingFirst(key, 'delete', signal, async (call) => {
      // The session also knows versions that only absent nodes have.
      const seen = this.session.seen(key);
      const found = ({ context, unread = context }: GetOutcome): KeyContext => merge(unread, seen);
      const isBlind = (outcome: GetOutcome): boolean =>
        outcome.quorum === 'under' && this.#deletes.replaceable(key, call.number, found(outcome)).seen.length === 0;
      let outcome = await this.#readWithKeeper(key, { signal, r, w });
      if (isBlind(outcome)) {
        await this.waitForFirstLinks(signal);
        outcome = await this.read(key, { signal, r, w });
      }
      if (isBlind(outcome))
        throw new UnreachableError(
          `nothing was deleted: no reachable node has ${JSON.stringify(key)}, and nodes that may have it are away; delete it again when they are back`,
        );
      const context = encodeToken(key, found(outcome));
      return afterRead(outcome, r, await this.#write(call, new Uint8Array(), { context, signal, w }));
    });
  }

  /** A returning member opens before it has links, and a frozen page resumes without them. Requests that need other nodes wait for those links. */
  async waitForFirstLinks(signal: AbortSignal | undefined): Promise<void> {
    await abortable(Promise.resolve(this.#copying()), signal, this.#driver.closed);
    if (this.#expectsKeeper()) await this.#keeperLink(signal);
    return this.#driver.introducedWithin(this.#times().requestTimeout, signal);
  }
}
