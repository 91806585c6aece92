/**
 * The links of a tab that can revoke the room's invitation: it replaces the secret, and tells the new one only to the keeper ([SEC-21]).
 * secret-life.ts has the states. This file reports their events, and does their work.
 *
 *   the keeper proves itself ─► the device stores the new secret ─► the keeper takes it ─► members hear that the old one is over ─► the tab moves
 */
import { ClosedError, KeepError } from '../../api/errors.ts';
import { isReplaced, linkReplaced } from '../../api/link-replaced.ts';
import { type KeeperLink, type Revocation, reachesRoom, type TransportHandlers } from '../../api/ports.ts';
import { sleep } from '../../async/sleep.ts';
import type { NodeId } from '../../core/ids.ts';
import type { KeeperRequests } from './keeper-requests.ts';
import { voucherOf } from './lineage.ts';
import type { ContactNotes, RoomSecrets } from './room-secrets.ts';
import { type MakeSecretTransport, RotatingTransport, type SecretTransport } from './rotating-transport.ts';
import { type Result, SecretAtKeeper } from './secret-at-keeper.ts';
import { type Due, SecretLife } from './secret-life.ts';
import { serverClock } from './server-clock.ts';
import { successorOf } from './successor.ts';

/** In ms. A user's call waits so long for the `server` and for `links`. It tries `again` after no answer, or after the answer `unkept`. */
const wait = { server: 10_000, links: 2000, again: 100, unkept: 1000 };

/** The transport of one secret, as a revocation needs it. `LinkTransport` (src/network/transport.ts) implements it. */
export interface RevocableTransport extends SecretTransport {
  readonly keeperRequests: KeeperRequests | undefined;
  readonly contactNotes: ContactNotes | undefined;
  readonly hasKeeperLink: boolean;
  /** Links directly with the members that the tab reaches only through others. Returns whether all are open. */
  linkGroup(): boolean;
  tellLineage(): void;
  /** Tells each linked peer that the secret is over, and gives it a voucher: the proof that it was told in time ([SEC-22]). */
  announceRevocation(voucherFor: (peer: NodeId) => string): void;
  /** Whether this device knows that the secret is replaced. */
  checkRetired(): boolean;
}

export class RevokingTransport extends RotatingTransport<RevocableTransport> {
  readonly #secrets: RoomSecrets;
  readonly #atKeeper: SecretAtKeeper;
  readonly #life = new SecretLife({
    readNews: () => this.#readNews(),
    correctKeeper: () => this.#whenKeeperIsReady(() => this.#correctKeeper()),
    revoke: (secret) => this.#whenKeeperIsReady(() => this.#resume(secret)),
    verify: (secret) => this.#resume(secret),
    findNewSecret: () => this.#findNewSecret(),
  });
  readonly #stopped = new AbortController();
  #changed = (): void => undefined;

  constructor(secrets: RoomSecrets, make: MakeSecretTransport<RevocableTransport>, wantsKeeper: boolean) {
    super(secrets.named.secret, make, {
      announce: async (secret) => {
        if (this.#life.pending !== undefined) throw new KeepError('unreachable', whileRevoking);
        await secrets.disk.announce?.(secret);
        if (this.current.checkRetired()) throw errorOf('replaced', false);
      },
      // The lost device could lead this one away from its revocation.
      mayMove: () => this.#life.pending === undefined && !this.#isAnyTabRevoking,
      moved: (secret) => {
        this.#life.on({ kind: 'rotated' });
        return secrets.move(secret);
      },
      relinked: () => {
        this.#life.on({ kind: 'relinked' });
        this.#life.wake();
      },
    });
    this.#secrets = secrets;
    this.#atKeeper = new SecretAtKeeper(secrets, () => this.current.keeperRequests, wantsKeeper);
    secrets.onGrown = () => this.current.tellLineage();
  }

  override start(self: NodeId, handlers: TransportHandlers): void {
    const wake = (): void => this.#life.wake();
    this.#changed = () => {
      if (!this.isStopped) handlers.changed();
    };
    const changed = (): void => {
      handlers.changed();
      wake();
    };
    this.#secrets.onLearned = wake;
    this.#secrets.disk.watch?.(wake, this.#stopped.signal);
    this.#reportBegun();
    super.start(self, { ...handlers, changed });
    wake();
  }

  override stop(isDeath?: boolean): void {
    this.#life.stop();
    this.#stopped.abort();
    super.stop(isDeath);
  }

  // The calls of the store.

  successor(): Promise<string> {
    return successorOf(this.#secrets.named);
  }

  dataKeys(): readonly string[] {
    return this.#secrets.record.dataKeys ?? [];
  }

  noteDataKeys(keys: readonly string[]): void {
    if (!this.isStopped) this.#secrets.noteDataKeys(keys);
  }

  /** While the keeper may have the room under an earlier secret, a request to keep it would make a second room. */
  override keeper(): KeeperLink | undefined {
    const keeper = super.keeper();
    if (keeper?.state === 'offered' && this.#isKeeperBehind) return { state: 'unknown', ask: async () => undefined };
    return keeper && { ...keeper, ask: (token) => keeper.ask(token).finally(() => this.#life.wake()) };
  }

  revocation(): Revocation | undefined {
    const { pending } = this.#life;
    if (pending !== undefined) return { secret: pending, isConfirmed: false };
    return this.#secrets.record.isOwn ? { secret: this.secret(), isConfirmed: true } : undefined;
  }

  /**
   * The keeper follows a rotation even if its disk refuses, and a restart would undo that ([KEEP-9]). So it confirms the new secret
   * afterwards. It also confirms the old one first, so that a disk which fails already changes nothing.
   */
  override async rotate(secret: string): Promise<void> {
    if (this.#mayBeKept && this.#life.pending === undefined) {
      const result = await this.#confirmSecret(() => this.#mayBeKept);
      if (result !== 'taken') throw errorOf(result, false);
    }
    if (this.current.keeperRequests?.isGuest) throw errorOf('guest', false);
    // Under the new secret, the server denies having the room until the keeper has followed.
    const isKept = this.#mayBeKept;
    await super.rotate(secret);
    if (!isKept) return;
    const result = await this.#confirmSecret(() => true);
    if (result !== 'taken') throw unconfirmedRotation(result, this.secret());
  }

  get #mayBeKept(): boolean {
    const { hasKeeperLink, keeperRequests: keeper } = this.current;
    // The keeper's link may open before the server has answered. Just after a rotation, both may be missing.
    if (hasKeeperLink || keeper?.hasRoom) return true;
    return keeper?.state === 'unknown' && this.#secrets.record.wasKept === true;
  }

  /** Has the keeper write the present secret to its disk. It may hear of that secret only meanwhile. */
  async #confirmSecret(isKept: () => boolean): Promise<Result> {
    for (const until = performance.now() + wait.server; performance.now() < until;) {
      if (this.isStopped) throw new ClosedError('the store was closed before the keeper confirmed a new secret');
      const outcome = await this.#life.inTurn(() => this.#atKeeper.tryDisk());
      if (outcome !== undefined && outcome !== 'unkept') return outcome;
      if (!isKept()) return 'taken';
      await sleep(outcome === undefined ? wait.again : wait.unkept);
    }
    return undefined;
  }

  async revoke(proposed: string, hasKeeper = false): Promise<string> {
    const of = this.secret();
    if (hasKeeper) this.#secrets.noteKept();
    // A device gets its voucher only by a direct link: the lost one must not carry it ([SEC-22]).
    for (const until = performance.now() + wait.links; !this.current.linkGroup() && performance.now() < until;)
      await sleep(wait.again);
    // If the outcome is still unknown when the call ends, the state's work goes on asking.
    const result = await this.#revokeInTime(of, proposed, hasKeeper).finally(() => this.#life.wake());
    if (result !== 'taken') throw errorOf(result, this.#life.pending !== undefined);
    return this.secret();
  }

  async #revokeInTime(of: string, proposed: string, hasKeeper: boolean): Promise<Result> {
    let result: Result;
    for (const until = performance.now() + wait.server; result === undefined && performance.now() < until;) {
      if (this.isStopped) throw new ClosedError('the store was closed before the invitation was revoked');
      if (hasKeeper && this.keeper()?.state === 'none') throw new KeepError('no-keeper', withoutKeeper);
      result = await this.#life.inTurn(() => this.#tryRevoking(of, proposed));
      if (result === undefined) await sleep(wait.again);
    }
    return result;
  }

  // The events that come from outside this tab.

  async #readNews(): Promise<void> {
    const secrets = this.#secrets;
    // Any server can say that it has the room, but only a keeper can link.
    if (this.current.hasKeeperLink) secrets.noteKept();
    const isRetired = this.#reportRetired();
    if (isRetired || this.#isAnyTabRevoking) {
      await secrets.readIntent();
      this.#reportBegun();
    }
    // The keeper still has the present secret, so an interrupted `rotate()` has not reached it.
    if (!isRetired && this.current.keeperRequests?.hasRoom && secrets.announced) await secrets.dropAnnounced();
  }

  /** Returns whether the invitation no longer works. */
  #reportRetired(): boolean {
    if (!this.current.checkRetired()) return false;
    this.#life.on({ kind: 'retired' });
    this.#reportBegun();
    return true;
  }

  /** Version 1.2.0 stored no time, and told the user that its revocation had failed. That one counts only if the keeper may have taken it. */
  #reportBegun(): void {
    const { intended, record } = this.#secrets;
    if (intended !== undefined && (record.intendedAt !== undefined || isReplaced(this)))
      this.#life.on({ kind: 'began', secret: intended });
  }

  get #isAnyTabRevoking(): boolean {
    return this.current.contactNotes?.isRevoking?.() ?? false;
  }

  // The work of the states.

  /** A server that runs without the room's keeper must not pass for one that confirms a revocation. */
  async #whenKeeperIsReady(ask: () => Promise<Due>): Promise<Due> {
    if (this.current.keeperRequests?.state === 'none' && this.#secrets.record.wasKept) return 'on-wake';
    if (this.#atKeeper.pauseMs > 0) return this.#atKeeper.pauseMs;
    const due = await ask();
    return this.#atKeeper.pauseMs || due;
  }

  get #isKeeperBehind(): boolean {
    return this.#atKeeper.isBehind && !isReplaced(this);
  }

  async #correctKeeper(): Promise<Due> {
    if (!this.#isKeeperBehind) return 'on-wake';
    await this.#atKeeper.correct();
    if (this.#isKeeperBehind) return 'retry';
    this.#changed();
    return 'on-wake';
  }

  async #resume(secret: string): Promise<Due> {
    return (await this.#tryRevoking(this.secret(), secret)) === 'taken' ? 'on-wake' : 'retry';
  }

  /** One attempt to replace the secret `of`. If a tab of this device has proposed a new secret before, that one counts. */
  async #tryRevoking(of: string, proposed: string): Promise<Result> {
    const secrets = this.#secrets;
    const hasMoved = (): boolean => this.secret() !== of;
    if (hasMoved()) return secrets.record.isOwn ? 'taken' : 'replaced';
    const wasRetired = this.#reportRetired();
    if (this.#life.state === 'replaced') return 'replaced';
    // Only the server can say whether the room has a keeper, perhaps under an earlier secret.
    await this.#correctKeeper();
    if (!reachesRoom(this) || this.#isKeeperBehind) return undefined;
    const begin = (): Promise<string> => secrets.intend(proposed).finally(() => this.#reportBegun());
    const result = await this.#atKeeper.revoke(begin, this.#life.pending !== undefined);
    if (result === 'replaced') {
      this.#life.on({ kind: 'refused' });
      await secrets.dropIntent();
    }
    this.#changed();
    if (result !== 'taken') return result;
    const secret = secrets.intended ?? (await begin());
    if (hasMoved()) return 'replaced';
    const key = secrets.keyOf(secret);
    if (!wasRetired) this.current.announceRevocation((peer) => voucherOf(key, peer));
    // If an earlier request has revoked the invitation, the earliest possible time counts.
    await this.#accept(secret, wasRetired ? (secrets.record.intendedAt ?? 0) : serverClock.now());
    return 'taken';
  }

  async #findNewSecret(): Promise<Due> {
    const { announced, disk } = this.#secrets;
    const keeper = this.current.keeperRequests;
    if (announced && keeper?.isReplaced) {
      const outcome = await this.#atKeeper.verifyRotation(announced);
      if (outcome === 'replaced') await this.#secrets.dropAnnounced();
      if (outcome === 'taken') void this.#accept(announced);
      return outcome === 'taken' ? 'on-wake' : 'retry';
    }
    if (disk.stranded === undefined) return 'on-wake';
    await disk.stranded();
    // No event reports that another tab has stored the secret of a `rotate()`.
    return 'retry';
  }

  /** The tab moves to the new secret at once. Resolves when the disk and the application have it. */
  #accept(secret: string, revokedAt?: number): Promise<void> {
    this.#life.on({ kind: 'accepted' });
    const stored = this.#secrets.move(secret, revokedAt);
    this.moveAlone(secret);
    return stored;
  }
}

const withoutKeeper =
  "the old invitation is still valid, because the server is running without this room's keeper: ask its operator to start it. If the keeper is gone for good, remove its node from the ring";

const whileRevoking =
  'the invitation cannot be replaced until the keeper confirms the pending revocation. This device keeps retrying, so do not erase the room here';

const causes = {
  failed: 'the keeper could not store the new one: ask its operator to check its log',
  guest: "only the room's owner may replace it: ask the owner",
  silent: 'the server does not answer: try again when this device is online',
};

function errorOf(result: Exclude<Result, 'taken'>, isPending: boolean): KeepError {
  if (result === 'replaced') return new KeepError('failed', linkReplaced);
  const cause = causes[result ?? 'silent'];
  const message = isPending
    ? `it is unknown whether the old invitation is revoked, since ${cause}. This device keeps retrying, so do not erase the room here`
    : `the old invitation is still valid, since ${cause}`;
  return new KeepError(result === undefined ? 'unreachable' : 'failed', message);
}

function unconfirmedRotation(result: Exclude<Result, 'taken'>, secret: string): KeepError {
  if (result === 'replaced') return errorOf(result, false);
  const message = `the room has a new invitation, but the old one may work again if the server restarts, since ${causes[result ?? 'silent']}. Keep the new invitation, and leave the room open until the server works`;
  return new KeepError(result === undefined ? 'unreachable' : 'failed', message, secret);
}
