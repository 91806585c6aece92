/**
 * Serves the application's requests to watch a prefix: it opens a view of the keys for each request, and replies with the changed keys and the
 * status. If the node holds (stores) the prefix, the view reads the node's replica. Any other request gets a watch of its own in memory, since
 * each brings its own `known`: the keys that its client already has. All share one limit on keys and bytes ([PREFIX-9]).
 * Scenarios: sim/scenarios/prefix-watch.test.ts.
 */

import type { Needs } from '../../capabilities/needs.ts';
import type { KnownKey, PrefixRefusal, WatchPrefixRequest } from '../../client-requests.ts';
import type { KeyState, Version } from '../../dynamo/version/state.ts';
import type { ReapedSet } from '../../forgetting/reaped-set.ts';
import type { PrefixStatus } from '../../messages/prefix-messages.ts';
import type { Handlers } from '../../step/handlers.ts';
import type { PrefixWatches } from './prefix-watches.ts';
import { areOverLimits, type ShownKeys } from './shown-keys.ts';
import { WatchedKeys } from './watched-keys.ts';

type Env = Needs<'out' | 'clocks'>;

/** `reading`: the watcher does not yet have all that its node has on disk. */
export type ViewStatus = PrefixStatus | 'reading';

/** One client's view of a prefix. */
export interface PrefixView {
  readonly shown: ShownKeys;
  status(): ViewStatus;
  /** Whether the node holds the prefix, and has yet to load it for the first time ([HOLD-21]). */
  lacksCopy?(): boolean;
  begin(): void;
  takeChanged(): readonly string[];
  wrote(key: string, write: KeyState<Version>): void;
  /** Ends the view. `isTooLarge`: it has exceeded the limits. Its prefix is then released too, or the node would go on fetching it. */
  end(isTooLarge: boolean): void;
}

export interface ViewListener {
  /** The keys or the status may have changed. */
  worked(): void;
  refused(): void;
}

interface Client {
  readonly prefix: string;
  readonly view: PrefixView;
  readonly isInner: boolean;
  /** The status of the last reply. */
  told: ViewStatus;
  /** Whether the node lacked a copy at the last reply. */
  lackedCopy?: boolean | undefined;
}

export class PrefixClients {
  readonly #env: Env;
  readonly #reaped: ReapedSet;
  readonly #watches: PrefixWatches;
  readonly #heldView: (prefix: string, listener: ViewListener, within?: string) => PrefixView;
  readonly #clients = new Map<number, Client>();

  constructor(
    env: Env,
    reaped: ReapedSet,
    watches: PrefixWatches,
    heldView: (prefix: string, listener: ViewListener, within?: string) => PrefixView,
  ) {
    this.#env = env;
    this.#reaped = reaped;
    this.#watches = watches;
    this.#heldView = heldView;
  }

  register(on: Handlers): void {
    on.requests.handle('watch-prefix', (request, { id }) => this.watch(id, request));
    // The id may also be that of a key's watch, so the request goes on.
    on.requests.intercept('unwatch', ({ watch }) => this.unwatch(watch));
  }

  watch(id: number, { prefix, known, hold, within }: WatchPrefixRequest): void {
    const { innerWatches, prefixWatches } = this.#env.limits;
    const isInner = within !== undefined;
    const alike = [...this.#clients.values()].filter((client) => client.isInner === isInner);
    if (alike.length >= (isInner ? innerWatches : prefixWatches))
      return this.#refuse(id, isInner ? 'inner' : 'watches');
    const listener = { worked: () => this.#reply(id), refused: () => this.#refuse(id, 'peer') };
    const view = hold ? this.#heldView(prefix, listener, within) : this.#memoryView(prefix, known, listener);
    this.#clients.set(id, { prefix, view, isInner, told: view.status() });
    view.begin();
  }

  #memoryView(prefix: string, known: readonly KnownKey[], listener: ViewListener): PrefixView {
    const watches = this.#watches;
    const sink = new WatchedKeys(this.#env, this.#reaped, known, false);
    const watch = watches.add({ prefix, sink, isShared: false, isWanted: () => true }, listener);
    const begin = (): void =>
      watches.run(watch, () => {
        sink.know(this.#env.limits.prefixPageKeys);
        if (sink.isReady) watch.update();
        else watches.later(begin);
      });
    return {
      shown: sink.shown,
      status: () => watch.status,
      begin,
      takeChanged: () => sink.takeChanged(),
      wrote: (key, write) => sink.wrote(key, write),
      end: () => watches.end(watch),
    };
  }

  unwatch(id: number, isTooLarge = false): void {
    const client = this.#clients.get(id);
    this.#clients.delete(id);
    client?.view.end(isTooLarge);
  }

  /** A write of this node's client is on some node's disk. Watchers get it before the client gets its receipt ([PREFIX-8]). */
  wrote(key: string, write: KeyState<Version>): void {
    for (const [id, { prefix, view }] of this.#clients) {
      if (!key.startsWith(prefix)) continue;
      view.wrote(key, write);
      this.#reply(id);
    }
  }

  #reply(id: number): void {
    const client = this.#clients.get(id);
    if (client === undefined) return;
    const { view } = client;
    const changes = view.takeChanged().map((key) => [key, view.shown.state(key)] as const);
    if (changes.length > 0 && this.#isOverLimits) return this.#refuse(id, 'size');
    const status = view.status();
    // A list that another holder has brought may stay `offline`, and its client must still learn that it has come.
    const hasGotCopy = status === 'offline' && client.lackedCopy && !view.lacksCopy?.();
    if (changes.length === 0 && status === client.told && !hasGotCopy) return;
    client.told = status;
    client.lackedCopy = view.lacksCopy?.();
    if (status === 'reading') this.#env.out.reply(id, { kind: 'prefix', changes, status: 'loading', isReading: true });
    else this.#env.out.reply(id, { kind: 'prefix', changes, status });
  }

  get #isOverLimits(): boolean {
    const shown = [...this.#clients.values()].map(({ view }) => view.shown);
    return areOverLimits(this.#env, shown);
  }

  #refuse(id: number, why: PrefixRefusal): void {
    this.unwatch(id, why === 'size');
    this.#env.out.reply(id, { kind: 'prefix-refused', why });
  }
}
