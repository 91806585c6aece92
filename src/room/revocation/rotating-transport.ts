/**
 * The links of a tab in a room whose secret may be replaced while it is open ([SEC-3]). Each secret has a transport
 * of its own, as if it were another room. Peers that are linked with the old secret are told the new one, and pass
 * it on. The invariant: to the node, a peer has one link, that of the newest secret with which there ever was one.
 * When a newer one opens, the link goes down and up again, and the older one is not heard after that.
 *
 *   old secret  ═════ links ══════════╗
 *                                     ╠══► node
 *   new secret           ═══ links ═══╝      the old ones end once all of them have a newer one, or after a while
 */
import { ClosedError } from '../../api/errors.ts';
import {
  type KeeperLink,
  type KnownLink,
  type Lane,
  reachesRoom,
  type TransportHandlers,
  type TransportPort,
} from '../../api/ports.ts';
import type { NodeId } from '../../core/ids.ts';
import { withAdmission } from '../secret/later-secret.ts';
import { mayReplace } from './rotation.ts';

type OfAllSecrets = 'rotate' | 'revoke' | 'revocation' | 'successor' | 'secret' | 'dataKeys' | 'noteDataKeys';

/** The transport of one secret. */
export interface SecretTransport
  extends Required<Omit<TransportPort, OfAllSecrets | 'keeper' | 'server'>>,
    Pick<TransportPort, 'keeper' | 'server'> {
  /** Tells all linked peers that this secret replaces the transport's own. */
  announceSecret(secret: string): void;
}

/** `replaced`: a peer says that the secret with this admission replaces the transport's own. */
export type MakeSecretTransport<T> = (secret: string, replaced: (admission: string) => void) => T;

/** Stores a new secret on this device, so that the room's data is found under it. */
interface RotationHooks {
  /** Runs before any other tab is told a secret that this tab has made. If it rejects, the room keeps its secret. */
  announce?(secret: string): Promise<void>;
  /** False while the tab must keep its secret, whatever peers say. */
  mayMove?(): boolean;
  /** This secret has replaced the one before. */
  moved(secret: string): Promise<void>;
  /** After `moved`: the links of all earlier secrets have ended. */
  relinked?(): void;
}

/** The transport of one secret, and the secret that has replaced that one. */
interface Stage<T = SecretTransport> {
  readonly secret: string;
  readonly transport: T;
  successor: string | undefined;
}

/** In ms. A tab that has no link with the new secret after this long, while the signaling server is there, must be invited again. */
const graceMs = 10_000;

/** Transports at a time: a faulty member may make new secrets without end. */
const stagesMax = 4;

export class RotatingTransport<T extends SecretTransport = SecretTransport> implements TransportPort {
  readonly #make: MakeSecretTransport<T>;
  readonly #hooks: RotationHooks;
  /** Resolves when this device has stored the last new secret. */
  #stored: Promise<void> = Promise.resolve();
  /** The newest comes last. */
  #stages: readonly Stage<T>[] = [];
  /** The stage whose link each peer has. */
  readonly #stageOf = new Map<NodeId, Stage<T>>();
  /** The first answer of any of the transports: an older one may be stopped before it has one. */
  readonly #introduced: Promise<readonly NodeId[]>;
  #resolveIntroduced: (introduced: Promise<readonly NodeId[]>) => void = () => undefined;
  protected isStopped = false;
  #started: { readonly self: NodeId; readonly handlers: TransportHandlers } | undefined;
  #dialled: Parameters<TransportPort['dial']> = [[]];
  readonly #rejected = new Map<string, number>();
  #graceTimer: ReturnType<typeof setTimeout> | undefined;
  /** Whether the signaling server was away at the last check: right after its return, tabs have not found each other yet. */
  #isServerAway = false;
  #rotationWaiters: (() => void)[] = [];

  constructor(secret: string, make: MakeSecretTransport<T>, hooks: RotationHooks) {
    this.#make = make;
    this.#hooks = hooks;
    this.#introduced = new Promise((resolve, reject) => {
      this.#resolveIntroduced = (introduced) => void introduced.then(resolve, reject);
    });
    // A node that was a member before does not wait for this.
    this.#introduced.catch(() => undefined);
    this.#addStage(secret);
  }

  start(self: NodeId, handlers: TransportHandlers): void {
    this.#started = { self, handlers };
    for (const stage of this.#stages) this.#startStage(stage);
  }

  /** Resolves once all linked peers have links with the new secret, or have had time for it. */
  async rotate(secret: string): Promise<void> {
    if (this.#hooks.announce) await this.#hooks.announce(secret);
    // A peer that has no link with the last secret yet would not be told.
    while (this.#isRotating) await this.#rotationDone();
    if (this.isStopped) throw new ClosedError('the store was closed before the secret was replaced');
    this.#replaceSecret(this.#newest, secret);
    if (this.#isRotating) await this.#rotationDone();
    await this.#stored;
  }

  /** Ends all links, and goes on under this secret. */
  protected moveAlone(secret: string): void {
    if (this.isStopped) return;
    const old = this.#stages;
    const links = this.links();
    const next = this.#addStage(secret);
    clearTimeout(this.#graceTimer);
    this.#end(old);
    this.#continueIn(next, links);
    this.#wakeWaiters();
  }

  /** The transport of the newest secret. */
  protected get current(): T {
    return this.#newest.transport;
  }

  secret(): string {
    return this.#newest.secret;
  }

  get #isRotating(): boolean {
    return this.#stages.length > 1 && !this.isStopped;
  }

  #rotationDone(): Promise<void> {
    return new Promise((resolve) => {
      this.#rotationWaiters.push(resolve);
    });
  }

  introduced(): Promise<readonly NodeId[]> {
    return this.#introduced;
  }

  dial(...dialled: Parameters<TransportPort['dial']>): void {
    this.#dialled = dialled;
    for (const { transport } of this.#stages) transport.dial(...dialled);
  }

  send(peer: NodeId, message: Uint8Array, lane: Lane): void {
    this.#stageOf.get(peer)?.transport.send(peer, message, lane);
  }

  sendPayload(peer: NodeId, payload: Uint8Array): void {
    this.#stageOf.get(peer)?.transport.sendPayload(peer, payload);
  }

  links(): readonly KnownLink[] {
    const links = new Map<NodeId, KnownLink>();
    for (const stage of this.#stages) {
      for (const link of stage.transport.links()) {
        if ((this.#stageOf.get(link.peer) ?? stage) === stage) links.set(link.peer, link);
      }
    }
    return [...links.values()];
  }

  signaling(): ReturnType<TransportPort['signaling']> {
    return this.#newest.transport.signaling();
  }

  unlinked(): readonly NodeId[] {
    return this.#newest.transport.unlinked().filter((peer) => !this.#stageOf.has(peer));
  }

  keeper(): KeeperLink | undefined {
    return this.#newest.transport.keeper?.();
  }

  isCrowd(): boolean {
    return this.#newest.transport.isCrowd();
  }

  server(): ReturnType<NonNullable<TransportPort['server']>> {
    return this.#newest.transport.server?.() ?? {};
  }

  troubles(): ReturnType<SecretTransport['troubles']> {
    return this.#newest.transport.troubles();
  }

  cut(...cut: Parameters<TransportPort['cut']>): void {
    for (const { transport } of this.#stages) transport.cut(...cut);
  }

  heal(...healed: Parameters<TransportPort['heal']>): void {
    for (const { transport } of this.#stages) transport.heal(...healed);
  }

  rejected(): Readonly<Record<string, number>> {
    const sum = new Map(this.#rejected);
    for (const { transport } of this.#stages) addTo(sum, transport);
    return Object.fromEntries(sum);
  }

  stop(isDeath?: boolean): void {
    this.isStopped = true;
    clearTimeout(this.#graceTimer);
    for (const { transport } of this.#stages) transport.stop(isDeath);
    this.#wakeWaiters();
  }

  get #newest(): Stage<T> {
    const newest = this.#stages.at(-1);
    if (newest === undefined) throw new Error('there is a transport from the beginning');
    return newest;
  }

  #addStage(secret: string): Stage<T> {
    const transport = this.#make(secret, (admission) => {
      const successor = withAdmission(secret, admission);
      if (successor !== undefined && this.#hooks.mayMove?.() !== false) this.#replaceSecret(stage, successor);
    });
    const stage: Stage<T> = { secret, transport, successor: undefined };
    this.#stages = [...this.#stages, stage];
    this.#resolveIntroduced(transport.introduced());
    return stage;
  }

  /** If several secrets were made at the same moment, all tabs take the greatest. */
  #replaceSecret(stage: Stage<T>, secret: string): void {
    if (this.isStopped || !this.#stages.includes(stage) || (stage.successor ?? '') >= secret) return;
    if (!mayReplace(stage.secret, secret)) return;
    stage.successor = secret;
    stage.transport.announceSecret(secret);
    const later = this.#stages[this.#stages.indexOf(stage) + 1];
    // Some peers may only know the secret that came first: they are told there.
    if (later !== undefined) return this.#replaceSecret(later, secret);
    const links = this.links();
    const next = this.#addStage(secret);
    this.#stored = this.#hooks.moved(secret);
    this.#continueIn(next, links);
    clearTimeout(this.#graceTimer);
    this.#graceTimer = setTimeout(() => this.#graceOver(), graceMs);
    // The first stage has the links, and the last one will have them.
    if (this.#stages.length > stagesMax) this.#end(this.#stages.slice(1, 2));
    this.#endOld();
  }

  /** Injected cuts outlast the secret. */
  #continueIn(next: Stage<T>, links: readonly KnownLink[]): void {
    this.#startStage(next);
    for (const { peer, state, cut = 'both' } of links) if (state === 'cut') next.transport.cut([peer], cut);
    next.transport.dial(...this.#dialled);
  }

  #startStage(stage: Stage<T>): void {
    if (this.#started === undefined) return;
    const { self, handlers } = this.#started;
    const isLink = (peer: NodeId): boolean => this.#stageOf.get(peer) === stage;
    stage.transport.start(self, {
      up: (peer) => this.#up(stage, peer, handlers),
      down: (peer, saidGoodbye) => {
        if (isLink(peer)) {
          this.#stageOf.delete(peer);
          handlers.down(peer, saidGoodbye);
        }
        this.#endOld();
      },
      asleep: (peer, isAsleep) => {
        if (isLink(peer)) handlers.asleep?.(peer, isAsleep);
      },
      // Late messages over an older link are dropped. They are not malformed, which `false` would mean.
      message: (peer, bytes) => (isLink(peer) ? handlers.message(peer, bytes) : true),
      payload: (peer, bytes) => (isLink(peer) ? (handlers.payload?.(peer, bytes) ?? true) : true),
      greeting: () => handlers.greeting?.(),
      changed: () => handlers.changed(),
      ending: () => handlers.ending?.(),
    });
  }

  #up(stage: Stage<T>, peer: NodeId, handlers: TransportHandlers): void {
    const before = this.#stageOf.get(peer);
    if (before !== undefined && this.#stages.indexOf(before) > this.#stages.indexOf(stage)) return;
    this.#stageOf.set(peer, stage);
    if (before !== undefined) handlers.down(peer);
    handlers.up(peer);
    this.#endOld();
  }

  /** Without the signaling server, no tab can have found another one yet: the old links stay, and `rotate` does not wait for them. */
  #graceOver(): void {
    const wasAway = this.#isServerAway;
    this.#isServerAway = !reachesRoom(this);
    if (!this.#isServerAway && !wasAway) {
      this.#endOld(true);
      return;
    }
    this.#wakeWaiters();
    this.#graceTimer = setTimeout(() => this.#graceOver(), graceMs);
  }

  #endOld(isLate = false): void {
    const linked = linkedBy(this.#newest);
    const old = this.#stages.slice(0, -1);
    const isMoved = (stage: Stage<T>): boolean => linkedBy(stage).every((peer) => linked.includes(peer));
    if (old.length === 0 || !(isLate || old.every(isMoved))) return;
    clearTimeout(this.#graceTimer);
    this.#end(old);
    this.#hooks.relinked?.();
    this.#wakeWaiters();
  }

  #end(old: readonly Stage<T>[]): void {
    this.#stages = this.#stages.filter((stage) => !old.includes(stage));
    for (const { transport } of old) {
      addTo(this.#rejected, transport);
      transport.stop();
    }
    for (const [peer, stage] of this.#stageOf) {
      if (!old.includes(stage)) continue;
      this.#stageOf.delete(peer);
      this.#started?.handlers.down(peer);
    }
  }

  #wakeWaiters(): void {
    for (const resolve of this.#rotationWaiters.splice(0)) resolve();
  }
}

/** The peers to which it has a link, even if that is cut. */
const linkedBy = ({ transport }: Stage): NodeId[] =>
  transport.links().flatMap(({ peer, state, cut }) => (state === 'open' || cut !== undefined ? [peer] : []));

function addTo(sum: Map<string, number>, transport: TransportPort): void {
  for (const [reason, count] of Object.entries(transport.rejected())) sum.set(reason, (sum.get(reason) ?? 0) + count);
}
