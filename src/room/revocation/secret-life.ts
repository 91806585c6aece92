/**
 * The states of the room's secret in one tab, and all transitions between them ([SEC-21]). The secret is the part of an invitation that
 * lets a device in, so a revocation replaces it. RevokingTransport reports the events, and does the work of each state.
 *
 *   ┌──────────┐ ── began ──► ┌───────────┐
 *   │  valid   │ ◄─ refused ─ │ revoking  │ ─ accepted ─► valid, with the new secret
 *   └────┬─────┘              └─────┬─────┘
 *     retired                    retired
 *   ┌────▼─────┐ ── began ──► ┌─────▼─────┐
 *   │ replaced │ ◄─ refused ─ │ verifying │ ─ accepted ─► valid, with the new secret
 *   └────┬─────┘              └───────────┘
 *        └─ accepted, after an interrupted `rotate()` ──► valid, with the new secret
 *
 *   any state ─rotated─► rotating ─relinked─► valid        In `rotating`, `began` and `retired` act as in `valid`.
 *
 * The invariant: once a new secret has left this device, the device asks again until the keeper has answered, also in later visits.
 */
import { retryDelay } from '../../core/basics/retry-policy.ts';

export type SecretState =
  /** The invitation works, as far as this tab knows. */
  | { readonly kind: 'valid' }
  /** A member has called `rotate()`, which tells all connected devices the new secret. Some links still use the old one. */
  | { readonly kind: 'rotating' }
  /** This device has stored the new `secret`, and the keeper has not confirmed it. The lost device may still have access. */
  | { readonly kind: 'revoking'; readonly secret: string }
  /** The old invitation no longer works. The keeper has yet to say whether this device's `secret` has replaced it, or another member's. */
  | { readonly kind: 'verifying'; readonly secret: string }
  /** The invitation no longer works, and this tab needs the new one. */
  | { readonly kind: 'replaced' };

export type SecretEvent =
  /** `revokeInvitation` has stored this new secret: in this tab, in another tab of the device, or in an earlier visit. */
  | { readonly kind: 'began'; readonly secret: string }
  /** The keeper has stored this device's new secret, or the room has no keeper. In `replaced`, it is that of an interrupted `rotate()`. */
  | { readonly kind: 'accepted' }
  /** The keeper will never take that secret: another member was first, or the server is too old. A full disk is no refusal. */
  | { readonly kind: 'refused' }
  /** The keeper, a member or another tab says that the invitation no longer works. */
  | { readonly kind: 'retired' }
  /** This tab has taken the new secret of a `rotate()`. */
  | { readonly kind: 'rotated' }
  /** After a `rotate()`, the last link with an earlier secret has ended. */
  | { readonly kind: 'relinked' };

function transition(state: SecretState, event: SecretEvent): SecretState {
  if (event.kind === 'accepted') return { kind: 'valid' };
  if (event.kind === 'rotated') return { kind: 'rotating' };
  switch (state.kind) {
    case 'valid':
    case 'rotating':
      if (event.kind === 'began') return { kind: 'revoking', secret: event.secret };
      if (event.kind === 'retired') return { kind: 'replaced' };
      return event.kind === 'relinked' ? { kind: 'valid' } : state;
    case 'revoking':
      if (event.kind === 'began') return { kind: 'revoking', secret: event.secret };
      if (event.kind === 'retired') return { kind: 'verifying', secret: state.secret };
      return event.kind === 'refused' ? { kind: 'valid' } : state;
    case 'verifying':
    case 'replaced':
      if (event.kind === 'began') return { kind: 'verifying', secret: event.secret };
      return event.kind === 'refused' ? { kind: 'replaced' } : state;
  }
}

/** When the work of a state is next due: only after a `wake`, after a growing delay, or after so many ms. */
export type Due = 'on-wake' | 'retry' | number;

/** The work of each state. If a method rejects, that counts as 'retry'. */
export interface SecretWork {
  /** Runs first in every state, and reports what the keeper and the other tabs have said as events. */
  readNews(): Promise<void>;
  /** In `valid`. A keeper that was rolled back or wiped accepts old invitations until a device corrects it. */
  correctKeeper(): Promise<Due>;
  /** In `revoking`. Asks the keeper to take the secret. */
  revoke(secret: string): Promise<Due>;
  /** In `verifying`. Asks the keeper whether it has taken the secret. */
  verify(secret: string): Promise<Due>;
  /** In `replaced`. Another tab may have stored the new secret, or the keeper may have followed a `rotate()` whose tab died. */
  findNewSecret(): Promise<Due>;
}

export class SecretLife {
  readonly #work: SecretWork;
  #state: SecretState = { kind: 'valid' };
  #lastTurn: Promise<unknown> = Promise.resolve();
  /** 'woken': the work is running, and may have missed the cause of a `wake`. */
  #worker: 'idle' | 'queued' | 'running' | 'woken' | 'stopped' = 'idle';
  /** Since the last `wake`. */
  #retries = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(work: SecretWork) {
    this.#work = work;
  }

  get state(): SecretState['kind'] {
    return this.#state.kind;
  }

  /** The new secret of a revocation whose outcome is unknown. */
  get pending(): string | undefined {
    return 'secret' in this.#state ? this.#state.secret : undefined;
  }

  /** Only changes the state. Its work starts at the next `wake` or retry. */
  on(event: SecretEvent): void {
    this.#state = transition(this.#state, event);
  }

  /** The server, a link or the device's storage has changed. The work of the state starts after the caller has returned. */
  wake(): void {
    this.#retries = 0;
    if (this.#worker === 'running') this.#worker = 'woken';
    else if (this.#worker === 'idle') this.#queue();
  }

  /** The keeper serves one request of a tab at a time, so the user's calls take turns with the work of the states. */
  inTurn<T>(request: () => Promise<T>): Promise<T> {
    const result = this.#lastTurn.then(request);
    this.#lastTurn = result.catch(() => undefined);
    return result;
  }

  stop(): void {
    this.#worker = 'stopped';
    clearTimeout(this.#timer);
  }

  #queue(): void {
    clearTimeout(this.#timer);
    this.#worker = 'queued';
    void this.inTurn(async () => this.#ended(await this.#run().catch((): Due => 'retry')));
  }

  async #run(): Promise<Due> {
    if (this.#worker === 'stopped') return 'on-wake';
    this.#worker = 'running';
    await this.#work.readNews();
    const state = this.#state;
    switch (state.kind) {
      case 'valid':
        return this.#work.correctKeeper();
      case 'rotating':
        return 'on-wake';
      case 'revoking':
        return this.#work.revoke(state.secret);
      case 'verifying':
        return this.#work.verify(state.secret);
      case 'replaced':
        return this.#work.findNewSecret();
    }
  }

  #ended(due: Due): void {
    if (this.#worker === 'stopped') return;
    // The keeper's answers cause wakes too, so running again at once could ask it without a pause.
    const next = this.#worker === 'woken' ? 'retry' : due;
    this.#worker = 'idle';
    if (next === 'on-wake') return;
    this.#timer = setTimeout(() => this.#queue(), next === 'retry' ? retryDelay(this.#retries++) : next);
  }
}
