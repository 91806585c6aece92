/**
 * A tab's requests to the keeper about the room's secret. Each method makes one attempt, and may be repeated.
 * A room's *lineage* lists its earlier secrets, so that the keeper can refuse their invitations.
 */
import { retryDelay } from '../../core/basics/retry-policy.ts';
import { lineageMax } from '../../wire/signaling/protocol.ts';
import { admissionOf } from '../secret/sealed-secret.ts';
import type { KeeperRequests } from './keeper-requests.ts';
import { keysIn, type Lineage, lacksOf, toTold, withReplaced } from './lineage.ts';
import type { RoomSecrets } from './room-secrets.ts';
import { serverClock } from './server-clock.ts';
import type { Outcome } from './succession.ts';

/** 'guest': this account may not revoke. Undefined: the server has not answered. */
export type Result = Outcome | 'guest' | undefined;

/** 'unkept': the keeper does not have the room. */
type Answer = Outcome | 'unkept' | undefined;

export class SecretAtKeeper {
  readonly #secrets: RoomSecrets;
  readonly #requests: () => KeeperRequests | undefined;
  readonly #wantsKeeper: boolean;
  /** The keeper's lineage and this device's at the last correction that the keeper has answered. */
  #corrected: { readonly to: Lineage; readonly own: Lineage } | undefined;
  /** How often in a row the keeper has failed to store a secret, and when it may be asked again, by `performance.now()`. */
  #failed = { times: 0, until: 0 };

  constructor(secrets: RoomSecrets, requests: () => KeeperRequests | undefined, wantsKeeper: boolean) {
    this.#secrets = secrets;
    this.#requests = requests;
    this.#wantsKeeper = wantsKeeper;
  }

  /** The rest of the pause after the keeper's disk has failed, or 0. The lost device has access meanwhile, so it never lasts minutes. */
  get pauseMs(): number {
    return Math.max(0, Math.ceil(this.#failed.until - performance.now()));
  }

  /** Whether the keeper lacks a part of the lineage, and so may accept an old invitation ([SEC-25]). */
  get isBehind(): boolean {
    const keeper = this.#requests();
    const { record } = this.#secrets;
    if (keeper?.hasRoom === undefined || !lacksOf(keeper.lineage, record)) return false;
    const isAnswered = this.#corrected?.to === keeper.lineage && !lacksOf(this.#corrected.own, record);
    const hasSpace = keysIn(keeper.lineage).length < lineageMax;
    return !isAnswered && hasSpace && (keeper.hasRoom || record.wasKept || this.#wantsKeeper);
  }

  /** Tells the keeper the present secret and the lineage. */
  async correct(): Promise<void> {
    const keeper = this.#requests();
    if (keeper === undefined) return;
    const { record, named } = this.#secrets;
    const corrected = { to: keeper.lineage, own: record };
    const outcome = await keeper.tell([this.#secrets.keyOf(), ...(keeper.hasRoom ? [] : keysIn(record))], async () => ({
      ...named,
      secret: admissionOf(named.secret),
      ...toTold(record),
      isRepeated: true,
    }));
    this.#noteOutcome(outcome);
    if (outcome === undefined || outcome === 'failed') return;
    this.#corrected = corrected;
    if (outcome === 'taken') keeper.kept();
  }

  /** Has the keeper write the present secret again, which shows whether its disk works. */
  async tryDisk(): Promise<Answer> {
    const { named } = this.#secrets;
    const told = { ...named, secret: admissionOf(named.secret), isRepeated: false };
    return this.#requests()?.tell([this.#secrets.keyOf()], async () => told);
  }

  /** Asks whether the room has gone on to the secret of a `rotate()` during which a tab has died ([SEC-3]). */
  async verifyRotation(secret: string): Promise<Answer> {
    const told = { ...this.#secrets.named, secret: admissionOf(secret), isRepeated: true };
    return this.#requests()?.tell([this.#secrets.keyOf()], async () => told);
  }

  /**
   * `begin` stores the new secret on this device, and resolves with it. It runs once the keeper has proved that it has the room.
   * The result is 'taken' also if no keeper has the room.
   */
  async revoke(begin: () => Promise<string>, isPending: boolean): Promise<Result> {
    const secrets = this.#secrets;
    const keeper = this.#requests();
    if (keeper === undefined || keeper.state === 'none') return 'taken';
    // The keeper may have taken a pending secret while this account was the owner.
    if (keeper.isGuest && !isPending) return 'guest';
    const outcome = await keeper.tell([secrets.keyOf()], async () => ({
      ...secrets.named,
      secret: admissionOf(await begin()),
      ...toTold(withReplaced(secrets.record, secrets.keyOf(), serverClock.now())),
      isRepeated: false,
    }));
    this.#noteOutcome(outcome);
    if (outcome === 'taken') secrets.noteKept();
    return outcome === 'unkept' ? 'taken' : outcome;
  }

  #noteOutcome(outcome: Answer): void {
    const { times } = this.#failed;
    this.#failed =
      outcome === 'failed'
        ? { times: times + 1, until: performance.now() + retryDelay(times) }
        : { times: 0, until: 0 };
  }
}
