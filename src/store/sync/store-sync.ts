/** The sync state of one store. The invariant: it stores nothing, and says only what its node and its transport know. */

import { isReplaced } from '../../api/link-replaced.ts';
import { checkNames } from '../../api/options.ts';
import type { TransportPort } from '../../api/ports.ts';
import { keyRecords } from '../../api/room-keys.ts';
import { abortable } from '../../async/abortable.ts';
import { isSignal } from '../../async/on-abort.ts';
import { Subscribers } from '../../async/subscribers.ts';
import { keeperZone } from '../../core/dynamo/ring/kept.ts';
import type { SyncView } from '../../core/view.ts';
import type { Sync, SyncDevice, SyncState } from './api.ts';
import type { UnsyncedKeys } from './unsynced-keys.ts';

/** In ms. */
const wait = {
  /** A tab that has just opened is not offline while it connects for the first time. */
  server: 2000,
  /** For the link to the keeper. */
  keeper: 10_000,
  /** Between two snapshots that differ only in their times. */
  times: 60_000,
};

export interface SyncHost {
  readonly keys: UnsyncedKeys;
  readonly transport: Pick<TransportPort, 'signaling' | 'keeper' | 'troubles' | 'server' | 'revocation'>;
  readonly closed: AbortSignal;
  view(): SyncView;
  /** Resolves when the disk knows of all keys that have become synced, or has stalled. */
  noted(): Promise<void>;
  keeperTrouble(): { readonly kind: 'refused' | 'full'; readonly refusal: SyncState['refusal'] } | undefined;
  setAside(): { readonly count: number; readonly hasBranch: boolean } | undefined;
  isBlocked(): boolean;
  isDiskSlow(): boolean;
  isDiskRefusing(): boolean;
  hasLostData(): boolean;
  hasLostUnsynced(): boolean;
  dismissLoss(): Promise<void>;
  /** The node's clock, in ms. */
  now(): number;
}

export class StoreSync {
  readonly #host: SyncHost;
  readonly #subscribers = new Subscribers(() => this.#snapshot());
  #state: SyncState | undefined;
  #keys: ReadonlySet<string> | undefined;
  #isChecking = true;
  #connectsUntil: number;
  #keeperDueAt: number;

  constructor(host: SyncHost) {
    this.#host = host;
    this.#connectsUntil = host.now() + wait.server;
    this.#keeperDueAt = host.now() + wait.keeper;
    host.keys.saving.listen(() => this.#subscribers.announceSoon());
    host.keys.listen(() => {
      this.#keys = undefined;
      this.#subscribers.announceSoon();
    });
  }

  /** Closures, so that they also work behind a Proxy such as Vue's. */
  readonly api: Sync = {
    snapshot: () => this.#snapshot(),
    subscribe: (listener) => {
      if (typeof listener !== 'function') throw new TypeError('subscribe: the listener must be a function');
      return this.#subscribers.add(listener);
    },
    whenSynced: (options = {}) => this.#whenSynced(options),
    dismissLoss: async () => {
      this.#host.closed.throwIfAborted();
      await this.#host.dismissLoss();
      this.changed();
    },
    keys: () => (this.#keys ??= new Set([...this.#host.keys.keys()].filter((key) => !key.startsWith(keyRecords)))),
    devices: () => devicesOf(this.#host.view()),
  };

  /** The node has read its own database, and those of closed tabs. */
  checked(): void {
    this.#isChecking = false;
    this.changed();
  }

  /** Links may have changed, or time has passed. */
  changed(): void {
    const { transport, now } = this.#host;
    const signaling = transport.signaling();
    if (signaling !== 'connecting') this.#connectsUntil = 0;
    // With `keep: 'auto'`, the keeper is asked at the first write ([SYNC-8]).
    const isUnasked = transport.keeper?.()?.state === 'offered' && this.#host.keys.size === 0 && !isReplaced(transport);
    if (signaling !== 'open' || isUnasked) this.#keeperDueAt = now() + wait.keeper;
    this.#subscribers.announceSoon();
  }

  async #whenSynced(options: { signal?: AbortSignal | undefined }): Promise<void> {
    checkNames('whenSynced: options', options, ['signal']);
    const { signal } = options;
    if (signal !== undefined && !isSignal(signal)) throw new TypeError('whenSynced: signal must be an AbortSignal');
    const { closed, keys } = this.#host;
    const areImportsAtRest = keys.saving.importsAtRest();
    // A Yjs provider puts the edits of this task in a microtask.
    await Promise.resolve();
    signal?.throwIfAborted();
    closed.throwIfAborted();
    // A component's edit has no key while its collection opens.
    const called = keys.saving.whenEnded();
    if (called) await abortable(called, signal, closed);
    let stop = (): void => undefined;
    const synced = new Promise<void>((resolve) => {
      stop = this.#subscribers.add(({ unsynced }) => {
        if (unsynced === 0 && !this.#isChecking && areImportsAtRest()) resolve();
      });
    });
    await abortable(synced, signal, closed).finally(stop);
    await abortable(this.#host.noted(), signal);
  }

  #snapshot(): SyncState {
    const view = this.#host.view();
    const reach = this.#reach(view);
    const { trouble, movedTo } = this.#host.transport.server?.() ?? {};
    const isDiskSlow = this.#host.isDiskSlow();
    const now = {
      saved: this.#saved(view),
      // A put that has timed out may still wait for the disk.
      saving: this.#host.keys.saving.hasWrites || (isDiskSlow && this.#host.keys.size > 0),
      stopped:
        this.#host.closed.aborted || this.#host.isDiskRefusing() || this.#host.keys.saving.isRefusing || undefined,
      lost: this.#host.hasLostData() || this.#host.hasLostUnsynced() || undefined,
      unsynced: this.#host.keys.size,
      reach,
      server: reach === 'keeper' ? undefined : trouble,
      movedTo,
      keeper: this.#keeper(view, reach),
      refusal: this.#host.keeperTrouble()?.refusal,
      waiting: view.isWaiting,
      replaced: isReplaced(this.#host.transport),
      revoking: this.#host.transport.revocation?.()?.isConfirmed === false || undefined,
      setAside: this.#host.setAside()?.count || undefined,
      branched: this.#host.setAside()?.hasBranch || undefined,
      blocked: this.#host.isBlocked() || undefined,
      slowDisk: isDiskSlow || undefined,
      freshness: this.#host.closed.aborted ? 'stale' : view.freshness,
    } as const;
    const last = this.#state;
    const isSame = last && Object.entries(now).every(([name, value]) => Reflect.get(last, name) === value);
    if (isSame && isNear(view.syncedAt, last.syncedAt) && isNear(view.heardAt, last.heardAt)) return last;
    this.#state = Object.freeze({ ...now, syncedAt: rounded(view.syncedAt), heardAt: rounded(view.heardAt) });
    return this.#state;
  }

  #saved({ by, syncedAt }: SyncView): SyncState['saved'] {
    if (this.#host.keys.size > 0 || this.#host.isBlocked() || this.#host.hasLostUnsynced()) return 'device';
    if (this.#isChecking) return 'checking';
    if (this.#host.keys.saving.hasWrites || syncedAt === undefined || by === 'keeper') return 'device';
    return by === 'devices' ? 'devices' : 'server';
  }

  #reach({ others }: SyncView): SyncState['reach'] {
    const { transport, closed, now } = this.#host;
    if (closed.aborted) return 'offline';
    const reached = others.filter(({ isReached }) => isReached);
    if (reached.length > 0) return reached.some(({ zone }) => zone === keeperZone) ? 'keeper' : 'devices';
    const signaling = transport.signaling();
    return signaling === 'closed' || (signaling === 'connecting' && now() >= this.#connectsUntil)
      ? 'offline'
      : 'nobody';
  }

  #keeper({ by }: SyncView, reach: SyncState['reach']): SyncState['keeper'] {
    const { transport, keeperTrouble, now } = this.#host;
    if (by === 'devices') return 'none';
    const trouble = keeperTrouble();
    if (trouble !== undefined) return trouble.kind;
    if (reach === 'keeper') return 'connected';
    const mayHaveOne = (transport.keeper?.()?.state ?? 'none') !== 'none';
    const isOnline = transport.signaling() === 'open' || now() < this.#connectsUntil;
    return mayHaveOne && isOnline && now() < this.#keeperDueAt ? 'connecting' : 'absent';
  }
}

const isNear = (time = 0, other = 0): boolean => Math.abs(time - other) < wait.times;
const rounded = (time: number | undefined): number | undefined => (time === undefined ? undefined : Math.round(time));

function devicesOf({ others }: SyncView): SyncDevice[] {
  const ids = new Set(others.map(({ id, zone = id }) => zone));
  return [...ids].map((id) => {
    const nodes = others.filter((node) => (node.zone ?? node.id) === id);
    const unseenMs = Math.min(...nodes.map((node) => node.unseenMs));
    return {
      id,
      nodes: nodes.map((node) => node.id),
      isKeeper: id === keeperZone,
      isReached: nodes.some((node) => node.isReached),
      seenAt: Number.isFinite(unseenMs) ? Date.now() - Math.round(Math.max(0, unseenMs)) : undefined,
    };
  });
}
