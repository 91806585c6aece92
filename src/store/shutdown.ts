/**
 * The end of a store. The invariant: a store ends once, by whatever means, and nothing is pending
 * after it. If its node has left the ring, or never had data that could be missed, no database is left.
 */
import { ClosedError, StorageError } from '../api/errors.ts';
import { StorageFailure } from '../api/ports.ts';
import type { RingNode } from '../core/node.ts';
import type { Driver } from '../runtime/driver.ts';
import type { StoreHost } from '../runtime/host.ts';
import { lastCopyError, mayFindHeir } from './last-copy.ts';
import { expectReply } from './requests/answers.ts';

type ShutdownHost = Pick<StoreHost, 'fresh' | 'release' | 'copies'>;

export class Shutdown {
  readonly #driver: Driver;
  readonly #host: ShutdownHost;
  /** Whether the database, if there is one, holds nothing that could be missed. */
  leavesNothing: boolean;
  /** The error that kept the database from being deleted. */
  #deletionError: unknown;
  #closing: Promise<void> | undefined;
  #leaving: Promise<void> | undefined;
  /** Whether a call that waits for the leave accepts the loss of the last copy. */
  #isForced = false;

  /** The host is released when nothing is left to do. */
  constructor(driver: Driver, host: ShutdownHost) {
    this.#driver = driver;
    this.leavesNothing = host.fresh ?? false;
    this.#host = host;
  }

  close(reason = new ClosedError('the store was closed')): Promise<void> {
    this.#closing ??= this.#close(reason);
    return this.#closing;
  }

  leave(node: RingNode, force: boolean): Promise<void> {
    this.#isForced ||= force;
    this.#leaving ??= this.#leave(node).catch((error: unknown) => {
      this.#leaving = undefined;
      this.#isForced = false;
      throw error;
    });
    return this.#leaving;
  }

  /** Takes back a leave, also one that is under way. */
  async stay(): Promise<void> {
    expectReply(await this.#driver.request({ kind: 'join', time: Date.now() }), 'done');
  }

  async #leave(node: RingNode): Promise<void> {
    this.#driver.closed.throwIfAborted();
    const refusal = () => (this.#isForced ? undefined : lastCopyError(node));
    const early = mayFindHeir(node) ? undefined : refusal();
    if (early) throw early;
    expectReply(await this.#driver.request({ kind: 'leave' }), 'done');
    // The other nodes may have left too, or have been removed meanwhile.
    const late = refusal();
    if (late) {
      await this.stay();
      throw late;
    }
    this.leavesNothing = true;
    await this.close(new ClosedError('this node has left the ring'));
    await this.#host.copies?.remove();
    if (this.#deletionError !== undefined) throw storageErrorOf(StorageFailure.of(this.#deletionError));
  }

  async #close(reason: ClosedError): Promise<void> {
    try {
      await this.#driver.close(reason);
      // If the database cannot be deleted now, another tab may find and delete it later.
      if (this.leavesNothing) this.#deletionError = await this.#driver.destroy().catch((error: unknown) => error);
    } finally {
      this.#host.release?.();
    }
  }
}

/** A failure of a storage, as the error of the public API. */
export function storageErrorOf(error: unknown): unknown {
  if (!(error instanceof StorageFailure)) return error;
  const known = error.cause instanceof StorageError ? error.cause.reason : undefined;
  return new StorageError(error.message, { cause: error, reason: error.kind === 'full' ? 'full' : known });
}
