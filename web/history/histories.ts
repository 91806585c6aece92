/**
 * The histories of a store's keys, recorded from the steps of its node while an inspector is mounted. Invariant: they are only
 * in memory, have a bounded size, and cause no message.
 */
import type { Store } from '../../src/api/api.ts';
import { isCommandKey } from '../../src/api/command-keys.ts';
import { isHidden } from '../../src/api/room-keys.ts';
import { onAbort } from '../../src/async/on-abort.ts';
import { tombstone } from '../../src/collection/item/markers.ts';
import type { ClientReply, ClientRequest } from '../../src/core/client-requests.ts';
import { type KeyState, versionAt, wholeOf } from '../../src/core/dynamo/version/state.ts';
import type { Dot, NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import type { Input, Notice, Ready } from '../../src/core/ready.ts';
import type { Write } from '../../src/core/storage.ts';
import { historyLimits, KeyHistory, type Sighted } from '../../src/history/key-history.ts';
import { internalsOf } from '../../src/store/internals.ts';
import type { StepPort } from '../../src/store/monitoring/step-port.ts';
import { RecentHistories } from './recent-histories.ts';

/** The keys of documents and files are written once, and would crowd out all others. */
const hasHistory = (key: string): boolean =>
  !isHidden(key) && !isCommandKey(key) && !/^(yjs|tabring\.files)\//.test(key);

/** Further reads of replaced values at a time would slow a bulk of writes down. */
const readsMax = 50;

/** By the signal `closed`, which all copies of a store share. */
const byStore = new WeakMap<AbortSignal, Histories>();

type KeyedState = KeyState<Sighted> & { readonly key: string; readonly all?: string };

function statesIn(message: Message): readonly KeyedState[] {
  switch (message.type) {
    case 'store':
    case 'offer':
    case 'changed':
      return [message];
    case 'round':
      return message.puts?.states ?? [];
    case 'page':
    case 'prefix-changed':
    case 'prefix-fetched':
      return message.states;
    case 'listed':
      return message.entries;
    default:
      return [];
  }
}

export class Histories {
  readonly #recent = new RecentHistories();
  readonly #port: StepPort;
  /** The gets, puts and inspections without a reply. `dot`: of a put that has got its name. */
  readonly #requests = new Map<number, { readonly request: ClientRequest & { readonly key: string }; dot?: Dot }>();
  readonly #stop: () => void;
  #users = 0;
  #reads = 0;

  /** A store has one, which records until the signals of all callers have aborted. */
  static of(store: Pick<Store<unknown>, 'closed'>, signal: AbortSignal): Histories {
    const shared = byStore.get(store.closed) ?? new Histories(internalsOf(store).steps());
    byStore.set(store.closed, shared);
    shared.#users += 1;
    onAbort([signal, store.closed], () => {
      shared.#users -= 1;
      if (shared.#users > 0) return;
      byStore.delete(store.closed);
      shared.#stop();
    });
    return shared;
  }

  private constructor(port: StepPort) {
    this.#port = port;
    this.#stop = port.read({
      before: (input) => this.#guarded(() => this.#before(input)),
      after: (ready) => this.#guarded(() => this.#after(ready)),
    });
  }

  get(key: string): KeyHistory | undefined {
    return this.#recent.get(key);
  }

  /** The keys that this tab has seen change, the latest first. */
  changed(): string[] {
    return this.#recent.changed();
  }

  /** Those that are now deleted. */
  deleted(prefix: string): string[] {
    return this.changed().filter((key) => key.startsWith(prefix) && this.get(key)?.isDeleted);
  }

  /** Undefined if the value cannot be decrypted. */
  decode(key: string, stored: Uint8Array): unknown {
    try {
      return this.#port.decode(key, stored);
    } catch {
      return undefined;
    }
  }

  /** An error within a step would stop the application's node. */
  #guarded(record: () => void): void {
    try {
      record();
    } catch (error) {
      this.#stop();
      console.error('Tabring: the inspector has stopped recording the histories of keys. Please report this.', error);
    }
  }

  /** `name`: the key's stored name, as steps have it. A key's history begins with the state that this node had. */
  #record(name: string, record: (history: KeyHistory, key: string) => void): void {
    const key = this.#port.keyOf(name);
    if (key === undefined || !hasHistory(key)) return;
    const known = this.get(key);
    const history = known ?? new KeyHistory((stored) => this.#port.isText(key, stored, tombstone));
    if (!known) history.whole(this.#port.state(key));
    const { revision } = history;
    record(history, key);
    if (known && revision === history.revision) return;
    history.trim();
    this.#recent.set(key, history);
  }

  #before(input: Input): void {
    if (input.type === 'message') this.#received(input.from, input.message);
    if (input.type !== 'request') return;
    const { id, request } = input;
    if (request.kind !== 'get' && request.kind !== 'put' && request.kind !== 'inspect') return;
    this.#requests.set(id, { request });
    if (request.kind !== 'put') return;
    this.#record(request.key, (history) => {
      if (request.isRestore && request.deleted) history.copiedDeletion(request.context.seen);
    });
  }

  #received(from: NodeId, message: Message): void {
    if (message.type === 'relay')
      return message.from === undefined ? undefined : this.#received(message.from, message.message);
    const isPut = message.type === 'round' || (message.type === 'store' && message.reason === 'put');
    for (const told of statesIn(message))
      this.#record(told.key, (history, key) => {
        // A shortened clock that this tab cannot complete would look like a smaller context.
        const state = wholeOf(told, this.#port.state(key).seen) ?? wholeOf(told, history.state.seen);
        if (!state) return;
        if (message.type === 'store' && message.restores && state.live.length === 0) history.copiedDeletion(state.seen);
        if (isPut) history.put(state, from);
        else if (message.type === 'changed') history.whole(state);
        else history.part(state);
      });
  }

  #after({ notices, writes, replies }: Ready): void {
    for (const notice of notices) if (notice.kind === 'named' && !notice.isCopy) this.#named(notice);
    for (const write of writes?.writes ?? []) if (write.kind === 'key') this.#stored(write);
    for (const { id, reply } of replies) this.#replied(id, reply);
  }

  #named({ request: id, key, dot, time }: Extract<Notice, { kind: 'named' }>): void {
    const asked = this.#requests.get(id);
    if (asked?.request.kind !== 'put') return;
    const { value, context, deleted } = asked.request;
    asked.dot = dot;
    this.#record(key, (history) => history.write({ dot, time, value }, context.seen, deleted));
  }

  #stored({ key: name, entry, values, drop }: Extract<Write, { kind: 'key' }>): void {
    if (entry === undefined) return;
    this.#record(name, (history, key) => {
      history.whole(entry);
      for (const [dot, value] of values) history.setValue(dot, value);
      void this.#rescue(name, key, history, drop);
    });
  }

  /** Reads the values that this tab has not seen yet, before a write removes them from its disk. */
  async #rescue(name: string, key: string, history: KeyHistory, dropped: readonly Dot[]): Promise<void> {
    const dots = dropped.filter((dot) => {
      const { value, size = Number.POSITIVE_INFINITY } = history.versionAt(dot) ?? {};
      return !value && size <= historyLimits.valueBytes;
    });
    if (dots.length === 0 || this.#reads >= readsMax) return;
    this.#reads += 1;
    const values = await this.#port.values(key, dots).catch(() => undefined);
    this.#reads -= 1;
    if (this.get(key) !== history) return;
    this.#record(name, () => dots.forEach((dot, at) => void history.setValue(dot, values?.[at])));
  }

  #replied(id: number, reply: ClientReply): void {
    if (reply.kind === 'prefix')
      for (const [key, state] of reply.changes) this.#record(key, (history) => history.whole(state));
    const asked = this.#requests.get(id);
    if (!asked) return;
    this.#requests.delete(id);
    this.#record(asked.request.key, (history) => {
      if (reply.kind === 'get') {
        const { context, siblings } = reply.outcome;
        history.whole({ ...context, live: context.live.map((each) => versionAt(siblings, each.dot) ?? each) });
      } else if (reply.kind === 'inspect') {
        // A lagging replica shows which writes are no deletes, so it comes first.
        for (const { seen, versions } of reply.replicas.toSorted((a, b) => b.versions.length - a.versions.length))
          history.whole({ seen, live: versions });
      } else if (reply.kind === 'put' && asked.dot) {
        const { outcome } = reply;
        if (outcome.ok) history.whole(outcome.context);
        else if (outcome.acks.length === 0 && ['siblings', 'closed'].includes(outcome.error)) history.remove(asked.dot);
      }
    });
  }
}
