/**
 * Replaces the room's secret without telling it to any peer ([SEC-21]), and repeats the lineage to a keeper that lacks it ([SEC-25]).
 *
 *   the keeper proves itself ─► the device stores the new secret ─► the keeper takes it ─► peers hear that the old one is over ─► the tab moves
 *
 * The invariant: once the new secret has left this device, the device asks again until the keeper has answered, also in later visits.
 * secret-state.ts has the states.
 */
import { ClosedError, KeepError } from '../../api/errors.ts';
import { isReplaced, linkReplaced } from '../../api/link-replaced.ts';
import { type KeeperLink, type Revocation, reachesRoom, type TransportHandlers } from '../../api/ports.ts';
import { sleep } from '../../async/sleep.ts';
import type { NodeId } from '../../core/ids.ts';
import { retryDelay } from '../../core/retry-policy.ts';
import { lineageMax } from '../../wire/signaling/protocol.ts';
import { admissionOf } from '../secret/sealed-secret.ts';
import type { KeeperRequests } from './keeper-requests.ts';
import { keysIn, type Lineage, lacksOf, toTold, voucherOf, withReplaced } from './lineage.ts';
import type { ContactNotes, RoomSecrets } from './room-secrets.ts';
import { type MakeSecretTransport, RotatingTransport, type SecretTransport } from './rotating-transport.ts';
import { type SecretEvent, type SecretState, stateOf } from './secret-state.ts';
import { serverClock } from './server-clock.ts';
import type { Outcome } from './succession.ts';
import { successorOf } from './successor.ts';

/** In ms. */
const wait = { server: 10_000, again: 100, look: 1000, links: 2000 };

/** 'outdated': the server cannot revoke. 'guest': this account may not. Undefined: it has not answered. */
type Result = Outcome | 'outdated' | 'guest' | undefined;

/** The transport of one secret, as a revocation needs it. `LinkTransport` (src/network/transport.ts) implements it. */
export interface RevocableTransport extends SecretTransport {
  readonly keeperRequests: KeeperRequests | undefined;
  readonly contactNotes: ContactNotes | undefined;
  readonly hasKeeperLink: boolean;
  /** Makes the links that a group does without. Returns whether all are open. */
  linkGroup(): boolean;
  tellLineage(): void;
  /** Tells each linked peer that the secret is over, and gives it a voucher. */
  announceRevocation(voucherFor: (peer: NodeId) => string): void;
  /** Whether this device knows that the secret is replaced. */
  checkRetired(): boolean;
}

export class RevokingTransport extends RotatingTransport<RevocableTransport> {
  readonly #secrets: RoomSecrets;
  readonly #wantsKeeper: boolean;
  #timer: ReturnType<typeof setInterval> | undefined;
  /** The keeper has one session for each socket, so requests run one after the other. */
  #lastRequest: Promise<unknown> = Promise.resolve();
  #isLooking = false;
  /** The keeper's lineage and this device's at the last repetition that the keeper has answered. */
  #repeated: { readonly to: Lineage; readonly own: Lineage } | undefined;
  /** How often in a row the keeper has failed to store a secret, and when it may be asked again, by `performance.now()`. */
  #refused = { times: 0, until: 0 };
  #changed = (): void => undefined;

  constructor(secrets: RoomSecrets, make: MakeSecretTransport<RevocableTransport>, wantsKeeper: boolean) {
    super(secrets.named.secret, make, {
      announce: async (secret) => {
        if (this.#pending !== undefined) throw new KeepError('unreachable', whileRevoking);
        await secrets.disk.announce?.(secret);
        if (this.current.checkRetired()) throw errorOf('replaced', false);
      },
      // The lost device could lead this one away from its revocation.
      mayMove: () => this.#pending === undefined && !this.#isAnyTabRevoking,
      moved: (secret) => secrets.move(secret),
    });
    this.#secrets = secrets;
    this.#wantsKeeper = wantsKeeper;
    secrets.onGrown = () => this.current.tellLineage();
  }

  override start(self: NodeId, handlers: TransportHandlers): void {
    this.#changed = () => {
      if (!this.isStopped) handlers.changed();
    };
    const changed = (): void => {
      handlers.changed();
      this.#look();
    };
    super.start(self, { ...handlers, changed });
    if (!this.isStopped) this.#timer = setInterval(() => this.#look(), wait.look);
  }

  override stop(isDeath?: boolean): void {
    clearInterval(this.#timer);
    super.stop(isDeath);
  }

  successor(): Promise<string> {
    return successorOf(this.#secrets.named);
  }

  /** While the keeper may have the room under an earlier secret, a request to keep it would make a second room. */
  override keeper(): KeeperLink | undefined {
    const keeper = super.keeper();
    if (keeper?.state === 'offered' && this.#isKeeperBehind) return { state: 'unknown', ask: async () => undefined };
    return keeper && { ...keeper, ask: (token) => keeper.ask(token).finally(() => this.#look()) };
  }

  revocation(): Revocation | undefined {
    if (this.#pending !== undefined) return { secret: this.#pending, isConfirmed: false };
    return this.#secrets.record.isOwn ? { secret: this.secret(), isConfirmed: true } : undefined;
  }

  /**
   * The keeper follows a rotation even if its disk refuses, and a restart would undo that. So its disk is tried first ([KEEP-9]). A
   * rejection afterwards would keep the new secret from the caller.
   */
  override async rotate(secret: string): Promise<void> {
    if (this.#mayBeKept && this.#pending === undefined) {
      const result = await this.#confirmSecret();
      if (result !== 'taken') throw errorOf(result, false);
    }
    if (this.current.keeperRequests?.isGuest) throw errorOf('guest', false);
    await super.rotate(secret);
  }

  get #mayBeKept(): boolean {
    const { hasKeeperLink, keeperRequests: keeper } = this.current;
    // The keeper's link may open before the server's welcome. Just after a rotation, both may be missing.
    if (hasKeeperLink || keeper?.hasRoom) return true;
    return keeper?.state === 'unknown' && this.#secrets.record.wasKept === true;
  }

  /** Has the keeper write the present secret to its disk. It may hear of that secret only meanwhile. */
  async #confirmSecret(): Promise<Result> {
    for (const until = performance.now() + wait.server; performance.now() < until; ) {
      if (this.isStopped) throw new ClosedError('the store was closed before the keeper confirmed a new secret');
      const outcome = await this.#inTurn(async () => {
        const keeper = this.current.keeperRequests;
        // A server of 1.2.0 or earlier cannot be asked.
        if (keeper?.hasRoom === undefined && (keeper?.state === 'kept' || keeper?.state === 'offered')) return 'taken';
        const { named } = this.#secrets;
        const told = { ...named, secret: admissionOf(named.secret), isRepeated: false };
        return keeper?.tell([this.#secrets.keyOf()], async () => told);
      });
      if (outcome !== undefined && outcome !== 'unkept') return outcome;
      if (!this.#mayBeKept) return 'taken';
      await sleep(outcome === undefined ? wait.again : wait.look);
    }
    return undefined;
  }

  async revoke(proposed: string, hasKeeper = false): Promise<string> {
    const of = this.secret();
    if (hasKeeper) this.#secrets.noteKept();
    // A device gets its voucher only by a direct link: the lost one must not carry it ([SEC-22]).
    for (const until = performance.now() + wait.links; !this.current.linkGroup() && performance.now() < until; )
      await sleep(wait.again);
    let result: Result;
    for (const until = performance.now() + wait.server; result === undefined && performance.now() < until; ) {
      if (this.isStopped) throw new ClosedError('the store was closed before the invitation was revoked');
      if (hasKeeper && this.keeper()?.state === 'none') throw new KeepError('no-keeper', withoutKeeper);
      result = await this.#inTurn(() => this.#complete(of, proposed));
      if (result === undefined) await sleep(wait.again);
    }
    if (result !== 'taken') throw errorOf(result, this.#pending !== undefined);
    return this.secret();
  }

  /** The secret of a revocation whose outcome is unknown. 1.2.0 has reported its own as failed, unless the keeper has taken it. */
  get #pending(): string | undefined {
    const { intended, record } = this.#secrets;
    return intended !== undefined && (record.intendedAt !== undefined || isReplaced(this)) ? intended : undefined;
  }

  get #isAnyTabRevoking(): boolean {
    return this.current.contactNotes?.isRevoking?.() ?? false;
  }

  #inTurn<T>(request: () => Promise<T>): Promise<T> {
    const result = this.#lastRequest.then(request);
    this.#lastRequest = result.catch(() => undefined);
    return result;
  }

  #look(): void {
    if (this.isStopped || this.#isLooking) return;
    this.#isLooking = true;
    // If the disk does not answer, the next look asks again.
    void this.#inTurn(() => this.#catchUp())
      .catch(() => undefined)
      .finally(() => {
        this.#isLooking = false;
      });
  }

  /** Finds the state and advances it. Another tab may have begun a revocation, or one was cut short. */
  async #catchUp(): Promise<void> {
    if (this.isStopped) return;
    const { current } = this;
    // Any server can say that it has the room, but only a keeper can link.
    if (current.hasKeeperLink) this.#secrets.noteKept();
    const isRetired = current.checkRetired();
    if (isRetired || this.#isAnyTabRevoking) await this.#secrets.readIntent();
    if (!isRetired && current.keeperRequests?.state === 'none' && this.#secrets.record.wasKept) return;
    if (!isRetired && current.keeperRequests?.hasRoom && this.#secrets.announced)
      await this.#transition({ kind: 'rotation-refused' });
    if (!isRetired && performance.now() < this.#refused.until) return;
    const state = stateOf({
      pending: this.#pending,
      announced: this.#secrets.announced,
      isRetired,
      isRotating: this.isRotating,
      isKeeperBehind: this.#isKeeperBehind,
    });
    await this.#advance(state);
  }

  /** Does the work that a state waits for. */
  #advance(state: SecretState): Promise<unknown> | undefined {
    switch (state.kind) {
      case 'revoking':
        return this.#complete(this.secret(), state.secret);
      case 'rotation-interrupted':
        return this.#completeRotation(state.secret);
      case 'keeper-behind':
        return this.#repeat();
      case 'replaced':
        return this.#secrets.disk.stranded?.();
      case 'rotating':
      case 'valid':
        return undefined;
    }
  }

  /** Resolves when the disk has the change. Each event but `intended` takes effect at once. */
  #transition(event: SecretEvent): Promise<unknown> {
    const secrets = this.#secrets;
    switch (event.kind) {
      case 'intended':
        return secrets.intend(event.proposed);
      case 'revoked': {
        const key = secrets.keyOf(event.secret);
        if (!event.wasRetired) this.current.announceRevocation((peer) => voucherOf(key, peer));
        return this.#move(event.secret, event.wasRetired ? (secrets.record.intendedAt ?? 0) : serverClock.now());
      }
      case 'refused':
        return secrets.dropIntent();
      case 'rotated':
        return this.#move(event.secret);
      case 'rotation-refused':
        return secrets.dropAnnounced();
      case 'repeated':
        this.#repeated = event;
        return Promise.resolve();
    }
  }

  #move(secret: string, revokedAt?: number): Promise<void> {
    const stored = this.#secrets.move(secret, revokedAt);
    this.moveAlone(secret);
    return stored;
  }

  /** Resolves with the secret that a tab of this device has proposed first. */
  async #intend(proposed: string): Promise<string> {
    await this.#transition({ kind: 'intended', proposed });
    return this.#secrets.intended ?? proposed;
  }

  async #completeRotation(secret: string): Promise<void> {
    const secrets = this.#secrets;
    const keeper = this.current.keeperRequests;
    if (!keeper?.isReplaced || keeper.hasRoom === undefined) return secrets.disk.stranded?.();
    const told = { ...secrets.named, secret: admissionOf(secret), isRepeated: true };
    const outcome = await keeper.tell([secrets.keyOf()], async () => told);
    if (outcome === 'replaced') await this.#transition({ kind: 'rotation-refused' });
    if (outcome === 'taken') void this.#transition({ kind: 'rotated', secret });
  }

  get #isKeeperBehind(): boolean {
    const keeper = this.current.keeperRequests;
    const { record } = this.#secrets;
    if (keeper?.hasRoom === undefined || !lacksOf(keeper.lineage, record) || isReplaced(this)) return false;
    const isAnswered = this.#repeated?.to === keeper.lineage && !lacksOf(this.#repeated.own, record);
    const hasSpace = keysIn(keeper.lineage).length < lineageMax;
    return !isAnswered && hasSpace && (keeper.hasRoom || record.wasKept || this.#wantsKeeper);
  }

  async #repeat(): Promise<void> {
    const keeper = this.current.keeperRequests;
    if (keeper === undefined || !this.#isKeeperBehind) return;
    const { record, named } = this.#secrets;
    const repeated = { to: keeper.lineage, own: record };
    const outcome = await keeper.tell([this.#secrets.keyOf(), ...(keeper.hasRoom ? [] : keysIn(record))], async () => ({
      ...named,
      secret: admissionOf(named.secret),
      ...toTold(record),
      isRepeated: true,
    }));
    this.#noteOutcome(outcome);
    if (outcome === undefined || outcome === 'failed') return;
    void this.#transition({ kind: 'repeated', ...repeated });
    if (outcome === 'taken') keeper.kept();
    this.#changed();
  }

  /** The old secret works until the keeper has the new one, so these retries never wait for minutes. */
  #noteOutcome(outcome: Outcome | 'unkept' | undefined): void {
    const { times } = this.#refused;
    this.#refused =
      outcome === 'failed'
        ? { times: times + 1, until: performance.now() + retryDelay(times) }
        : { times: 0, until: 0 };
  }

  /** It can be repeated. */
  async #complete(of: string, proposed: string): Promise<Result> {
    const secrets = this.#secrets;
    const hasMoved = (): boolean => this.secret() !== of;
    if (hasMoved()) return secrets.record.isOwn ? 'taken' : 'replaced';
    const wasRetired = this.current.checkRetired();
    if (wasRetired && this.#pending === undefined) return 'replaced';
    // Only the server can say whether the room has a keeper, perhaps under an earlier secret.
    await this.#repeat();
    if (!reachesRoom(this) || this.#isKeeperBehind) return undefined;
    const result = await this.#askKeeper(proposed);
    if (result === 'replaced' || result === 'outdated') await this.#transition({ kind: 'refused' });
    this.#changed();
    if (result !== 'taken') return result;
    const secret = secrets.intended ?? (await this.#intend(proposed));
    if (hasMoved()) return 'replaced';
    await this.#transition({ kind: 'revoked', secret, wasRetired });
    return 'taken';
  }

  /** 'taken' also if no keeper has the room. */
  async #askKeeper(proposed: string): Promise<Result> {
    const secrets = this.#secrets;
    const keeper = this.current.keeperRequests;
    if (keeper === undefined || keeper.state === 'none') return 'taken';
    // The keeper may have taken a pending secret while this account was the owner.
    if (keeper.isGuest && this.#pending === undefined) return 'guest';
    const intend = async (): Promise<string> => admissionOf(await this.#intend(proposed));
    if (keeper.hasRoom === undefined) return this.#askEarlierKeeper(intend);
    const outcome = await keeper.tell([secrets.keyOf()], async () => ({
      ...secrets.named,
      secret: await intend(),
      ...toTold(withReplaced(secrets.record, secrets.keyOf(), serverClock.now())),
      isRepeated: false,
    }));
    this.#noteOutcome(outcome);
    if (outcome === 'taken') secrets.noteKept();
    return outcome === 'unkept' ? 'taken' : outcome;
  }

  /** A server of 1.2.0 takes the secret only as plain text, and one before that not at all. */
  async #askEarlierKeeper(intend: () => Promise<string>): Promise<Result> {
    const keeper = this.current.keeperRequests;
    if (keeper?.state === 'unknown') return undefined;
    if (!keeper || !(keeper.state === 'kept' || keeper.isReplaced || this.#secrets.record.wasKept)) return 'taken';
    const { app, room, secret } = this.#secrets.named;
    const answer = await keeper.ask({ app, room, secret: admissionOf(secret), successor: await intend() });
    if (answer === undefined) return undefined;
    if (answer.refusal === undefined) return answer.isRevoked ? 'taken' : 'outdated';
    return answer.refusal === 'replaced' ? 'replaced' : 'failed';
  }
}

const withoutKeeper =
  "the old invitation is still valid, since the server runs without this room's keeper: ask its operator to start it. If the keeper is gone for good, remove its node from the ring";

const whileRevoking =
  'the invitation cannot be replaced until the keeper confirms the pending revocation. This device keeps retrying, so do not erase the room here';

const causes = {
  outdated: "the room's server is of an earlier version: ask its operator to update it",
  failed: 'the keeper could not store the new one: its operator finds the cause in its log',
  guest: "only the room's owner may replace it: ask the owner",
  silent: 'the server does not answer: try again when this device is online',
};

function errorOf(result: Exclude<Result, 'taken'>, isPending: boolean): KeepError {
  if (result === 'replaced') return new KeepError('failed', linkReplaced);
  const cause = causes[result ?? 'silent'];
  const message = isPending
    ? `it is unknown whether the old invitation is revoked, since ${cause}. This device goes on asking, so do not erase the room here`
    : `the old invitation is still valid, since ${cause}`;
  return new KeepError(result === undefined ? 'unreachable' : 'failed', message);
}
