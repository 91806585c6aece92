/**
 * Looks after the room's keeper while a store is open. With `openStore({ keep })`, it asks the server to keep the room, at each
 * connection and until that succeeds ([SYNC-8]). If unsynced keys do not reach a keeper, it asks why.
 *
 * The invariant: without `keep`, it asks only a keeper that is linked, so it never makes a server keep a room.
 */
import type { StoreOptions } from '../../api/api.ts';
import { KeepError } from '../../api/errors.ts';
import { isReplaced } from '../../api/link-replaced.ts';
import { describeValue } from '../../api/options.ts';
import type { KeeperLink, TransportPort } from '../../api/ports.ts';
import { onUserActivity } from '../../async/user-activity.ts';
import { loginRetryDelay, retryDelay, wakingRetryDelay } from '../../core/basics/retry-policy.ts';
import type { Alarm } from '../../core/monitoring/alarms.ts';
import { isToken } from './keep.ts';
import { keepError, refusalError } from './keeper-errors.ts';

/** In ms. */
const wait = {
  /** A user who acts after so long may be about to log in. */
  idle: 30_000,
  /** For the application's token, and the server's answer. */
  answer: 15_000,
  /** For the link to a keeper that has the room. */
  link: 10_000,
  /** For a linked keeper to confirm any key. */
  progress: 2000,
};

/** The default 'auto' of a sealed room. The application has asked for no keeper, so nothing waits for one until the room has it ([SYNC-3]). */
export const byDefault = Symbol('keep by default');

export type KeepWish = StoreOptions<unknown>['keep'] | typeof byDefault;

interface Host {
  readonly transport: TransportPort;
  now(): number;
  reachesKeeper(): boolean;
  /** Whether only a keeper makes a write synced. */
  needsKeeper(): boolean;
  /** How often in a row the keeper's disk has refused this node's copies. */
  refusedCopies(): number;
  readonly closed: AbortSignal;
  unsynced(): number;
  /** The server's keeper does not have the room. */
  lost(isWanted: boolean): void;
  changed(): void;
}

interface Trouble {
  readonly kind: 'refused' | 'full';
  readonly refusal: 'quota' | 'deleted' | undefined;
  readonly alarm: Alarm;
}

export class KeeperCare {
  readonly #host: Host;
  readonly #wish: KeepWish;
  #askAt = 0;
  #refusals = 0;
  #refusedCopies = 0;
  /** When the user has last acted, or the server had last refused nothing. */
  #activeAt = 0;
  #hasToldLoss = false;
  /** The keeper's count of refused writes: its last one, and that at the last time when it had all keys. */
  readonly #overflows = { last: 0, past: 0 };
  /** Holds until all keys are kept, or the link ends. A further question would wake the room, whose new node has refused nothing yet. */
  #isAtLimit = false;
  /** Since when the keeper has been linked, or not, without a key becoming synced. */
  #standstill = { since: 0, isReached: false, unsynced: 0 };
  /** The secret that the keeper has refused as replaced. */
  #replacedSecret: string | undefined;
  trouble: Trouble | undefined;

  constructor(host: Host, wish: KeepWish) {
    this.#host = host;
    this.#wish = wish;
    onUserActivity(host.closed, () => this.#userActed());
  }

  #userActed(): void {
    const now = this.#host.now();
    if (this.trouble && now - this.#activeAt >= wait.idle) this.#askSoon();
    this.#activeAt = now;
  }

  /** The answer may be another one now, unless the room's secret was replaced. */
  #askSoon(): void {
    if (Number.isFinite(this.#askAt)) this.#askAt = 0;
    this.#refusals = 0;
  }

  /** Runs when links change, when a first key becomes unsynced, and once a second. */
  look(): void {
    const host = this.#host;
    const keeper = host.transport.keeper?.();
    if (keeper === undefined) return;
    const isReached = host.reachesKeeper();
    this.#isAtLimit &&= isReached;
    this.#dropOutdatedRefusal(keeper);
    if (host.transport.signaling() !== 'open' || keeper.state === 'none') return this.#disconnected(keeper);
    const stillMs = this.#stillMs(isReached);
    // After a new secret, the server may say so before the linked keeper has followed.
    const isUnkept = keeper.state === 'offered' && !isReached;
    if (isUnkept && !this.#hasToldLoss && !isReplaced(host.transport))
      host.lost(isWished(this.#wish) && this.#wish !== byDefault);
    this.#hasToldLoss = isUnkept;
    if (isReached && host.unsynced() === 0) return this.#allIsKept();
    const refusedCopies = host.refusedCopies();
    if (refusedCopies > this.#refusedCopies && this.trouble === undefined) this.#askSoon();
    this.#refusedCopies = refusedCopies;
    const isDue = isReached
      ? keeper.state === 'kept' && stillMs >= wait.progress && !this.#isAtLimit
      : isWished(this.#wish) && (isUnkept ? this.#isWorthKeeping : stillMs >= wait.link);
    if (isDue && host.now() >= this.#askAt) void this.#ask(keeper, isReached);
  }

  #dropOutdatedRefusal({ state }: KeeperLink): void {
    const { transport } = this.#host;
    const hasNewSecret = this.#replacedSecret !== undefined && this.#replacedSecret !== transport.secret?.();
    // These refusals are of a room that the keeper lacks. It may have been restored, or kept by another device.
    const isKeptNow = this.trouble?.refusal && state === 'kept' && transport.signaling() === 'open';
    if (!hasNewSecret && !isKeptNow) return;
    this.#replacedSecret = undefined;
    this.#askAt = 0;
    this.#report(undefined);
  }

  /** With 'auto', a visit without a write costs the server nothing. Other programs may wait for the keeper before they write. */
  get #isWorthKeeping(): boolean {
    return !isAuto(this.#wish) || this.#host.unsynced() > 0;
  }

  #allIsKept(): void {
    this.#askAt = 0;
    this.#refusals = 0;
    this.#overflows.past = this.#overflows.last;
    this.#refusedCopies = 0;
    this.#isAtLimit = false;
    this.#report(undefined);
  }

  #disconnected({ state }: KeeperLink): void {
    this.#askAt = 0;
    this.#refusals = 0;
    this.#standstill.since = this.#host.now();
    if (state === 'none') this.#report(undefined);
  }

  #stillMs(isReached: boolean): number {
    const [now, unsynced] = [this.#host.now(), this.#host.unsynced()];
    const before = this.#standstill;
    const hasMoved =
      isReached !== before.isReached || (isReached && (unsynced < before.unsynced || before.unsynced === 0));
    if (isReached !== before.isReached) this.#askSoon();
    this.#standstill = { since: hasMoved ? now : before.since, isReached, unsynced };
    return now - this.#standstill.since;
  }

  async #ask(keeper: KeeperLink, isReached: boolean): Promise<void> {
    const host = this.#host;
    const secret = host.transport.secret?.();
    this.#askAt = host.now() + wait.answer;
    const answer = await (isReached ? keeper.ask(undefined) : this.#token().then((token) => keeper.ask(token))).catch(
      (error: unknown) => ({ refusal: undefined, overflows: 0, error: noToken(error) }),
    );
    if (answer === undefined || secret !== host.transport.secret?.()) {
      this.#askAt = 0;
      return;
    }
    const { refusal, overflows = 0 } = answer;
    // A keeper that has opened the room again counts from 0.
    const hasOverflowed = overflows > 0 && (overflows !== this.#overflows.past || this.#refusedCopies > 0);
    this.#overflows.last = overflows;
    let error = 'error' in answer ? answer.error : undefined;
    if (refusal !== undefined) error = refusalError(refusal);
    else if (isReached && hasOverflowed && host.unsynced() > 0) {
      error = keepError('too-large');
      this.#isAtLimit = true;
    }
    this.#replacedSecret = refusal === 'replaced' ? secret : undefined;
    const isFinal = refusal === 'replaced' || refusal === 'deleted';
    this.#askAt = isFinal ? Number.POSITIVE_INFINITY : host.now() + this.#nextDelay(isReached);
    const isHarmless = this.#wish === byDefault && !host.needsKeeper() && isOfNewRoom(error);
    this.#report(isHarmless ? undefined : error, refusal === 'quota' || refusal === 'deleted' ? refusal : undefined);
  }

  #nextDelay(isReached: boolean): number {
    const [now, retries] = [this.#host.now(), ++this.#refusals];
    if (retries === 1) this.#activeAt = now;
    return isReached ? wakingRetryDelay(retries) : Math.max(retryDelay(retries), loginRetryDelay(now - this.#activeAt));
  }

  async #token(): Promise<string | undefined> {
    const wish = this.#wish;
    const token: unknown = typeof wish === 'function' ? await wish() : wish;
    if (wish === true || isAuto(wish) || token === undefined) return undefined;
    if (!isToken(token)) throw new TypeError(`it returned ${describeValue(token)}`);
    // A token often comes as the body of a response, with a line break.
    return token.trim() || undefined;
  }

  #report(error: KeepError | undefined, refusal?: Trouble['refusal']): void {
    const message = error && `This room is not saved on the server: ${error.message}.`;
    if (message === this.trouble?.alarm.message) return;
    const kind = error?.reason === 'full' || error?.reason === 'too-large' ? 'full' : 'refused';
    const since = this.trouble?.alarm.since ?? this.#host.now();
    this.trouble = message === undefined ? undefined : { kind, refusal, alarm: { code: 'keeper', message, since } };
    this.#host.changed();
  }
}

export const isWished = (wish: KeepWish): boolean => wish !== undefined && wish !== false;

export const isAuto = (wish: KeepWish): boolean => wish === 'auto' || wish === byDefault;

/** The refusals by which a keeper admits no further room. */
const isOfNewRoom = (error: KeepError | undefined): boolean => ['token', 'full', 'rate'].includes(error?.reason ?? '');

const noToken = (error: unknown): KeepError =>
  new KeepError(
    'token',
    `the function in openStore({ keep }) did not return a token (${error instanceof Error ? error.message : String(error)}): check the backend of this application`,
  );
