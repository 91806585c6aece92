/**
 * Replaces the room's secret without telling it to any peer ([SEC-21]).
 *
 *   the device stores the new secret ─► the keeper takes it, by signaling ─► linked peers hear that the old one is over ─► the tab moves
 *
 * The invariant: once the keeper has the new secret, this device finds it again, also if the answer is lost or the tab is killed.
 */
import { ClosedError, KeepError } from '../../api/errors.ts';
import { isReplaced, linkReplaced } from '../../api/link-replaced.ts';
import { reachesRoom, type TransportHandlers } from '../../api/ports.ts';
import { sleep } from '../../async/sleep.ts';
import type { NodeId } from '../../core/ids.ts';
import { voucherOf } from '../../secret/revocation.ts';
import { admissionOf } from '../../secret/sealed-secret.ts';
import type { KeepAnswer } from '../../signaling/protocol.ts';
import { type MakeSecretTransport, RotatingTransport, type RotationHooks } from './rotating-transport.ts';
import type { WebRtcTransport } from './transport.ts';

export interface RevocationHooks extends RotationHooks {
  lineageOf(secret: string): string;
  /** Stores the secret that is to replace the present one. If this device has stored one before, resolves with that. */
  intend?(secret: string): Promise<string>;
  /** The secret that a tab of this device has stored in that way. */
  intended?(): Promise<string | undefined>;
  /** The present secret is replaced, and not by this device. Called again and again. */
  stranded?(): Promise<void>;
}

/** In ms. */
const wait = { server: 10_000, again: 100, look: 1000 };

export class RevokingTransport extends RotatingTransport<WebRtcTransport> {
  readonly #hooks: RevocationHooks;
  #timer: ReturnType<typeof setInterval> | undefined;
  /** The revocation that this tab has begun, for a host without `intend`. */
  #begun: { readonly of: string; readonly secret: string } | undefined;
  /** The secret that the keeper has refused, since another device was quicker. */
  #refused: string | undefined;
  /** Resolves when this device has stored the last new secret, and the application has it. */
  #moved = Promise.resolve();

  constructor(secret: string, make: MakeSecretTransport<WebRtcTransport>, hooks: RevocationHooks) {
    super(secret, make, hooks);
    this.#hooks = hooks;
  }

  override start(self: NodeId, handlers: TransportHandlers): void {
    super.start(self, handlers);
    // If the disk does not answer, the next look asks again.
    if (!this.isStopped) this.#timer = setInterval(() => this.#look().catch(() => undefined), wait.look);
  }

  override stop(isDeath?: boolean): void {
    clearInterval(this.#timer);
    super.stop(isDeath);
  }

  async revoke(proposed: string): Promise<string> {
    const of = this.secret();
    // Only the server can say whether the room has a keeper.
    await this.#whenAnswered(async () => reachesRoom(this) || undefined);
    if (isReplaced(this) || this.secret() !== of) throw refusalOf({ refusal: 'replaced' });
    const secret = (await this.#hooks.intend?.(proposed)) ?? this.#ownIntent ?? proposed;
    this.#begun = { of, secret };
    const answer = await this.#whenAnswered(() => this.#complete(of, secret));
    if (!answer.isRevoked) throw refusalOf(answer);
    await this.#moved;
    return secret;
  }

  get #ownIntent(): string | undefined {
    return this.#begun?.of === this.secret() ? this.#begun.secret : undefined;
  }

  /** Follows a revocation of this device that another tab has made, or that was cut short. */
  async #look(): Promise<void> {
    if (!this.current.checkRetired()) return;
    const of = this.secret();
    const secret = this.#ownIntent ?? (await this.#hooks.intended?.());
    if (secret === undefined || secret === this.#refused) await this.#hooks.stranded?.();
    else if ((await this.#complete(of, secret))?.refusal === 'replaced') this.#refused = secret;
  }

  /** It can be repeated. Resolves with undefined if the server has not answered. */
  async #complete(of: string, secret: string): Promise<KeepAnswer | undefined> {
    const { current } = this;
    const answer = this.secret() === of ? await current.revokeAtKeeper(admissionOf(secret)) : undefined;
    if (this.secret() !== of) return this.secret() === secret ? { isRevoked: true } : { refusal: 'replaced' };
    if (!answer?.isRevoked) return answer;
    // A keeper has all that the peers have from each other, so they need not bring that along.
    const isKept = current.keeper()?.state === 'kept';
    current.announceRevocation((peer) => (isKept ? undefined : voucherOf(this.#hooks.lineageOf(secret), peer)));
    this.#moved = this.moveAlone(secret);
    return answer;
  }

  async #whenAnswered<T>(ask: () => Promise<T | undefined>): Promise<T> {
    for (const until = performance.now() + wait.server; performance.now() < until; await sleep(wait.again)) {
      if (this.isStopped) throw new ClosedError('the store was closed before the invitation was revoked');
      const answer = await ask();
      if (answer !== undefined) return answer;
    }
    throw new KeepError(
      'unreachable',
      `${notRevoked} the server does not answer: try again when this device is online`,
    );
  }
}

const notRevoked = 'the old invitation may still be valid, since';

function refusalOf({ refusal }: KeepAnswer): KeepError {
  if (refusal === 'replaced') return new KeepError('failed', linkReplaced);
  const why =
    refusal === undefined
      ? "the room's server is of an earlier version: ask its operator to update it"
      : 'the keeper could not store the new one: its operator finds the cause in its log';
  return new KeepError('failed', `${notRevoked} ${why}`);
}
