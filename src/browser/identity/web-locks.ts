/**
 * Web Locks that last as long as their tab ([ID-1], [STO-6]). Browsers take them from a tab that goes on:
 *
 * - WebKit does so when the page enters the back/forward cache. Once the page is back it asks for its lock again, and has lost
 *   it only if another tab holds it.
 * - When the site's data are cleared, the browser forgets which locks open tabs hold. A tab that opens its database again then
 *   takes a stand-in first, as pages without Web Locks do ([ID-1]). If there is a stand-in, no tab gets the lock without it.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { utf8Of } from '../../core/basics/utf8.ts';
import type { DatabaseLocks } from '../indexeddb/locks.ts';

type Granted = (lock: Lock | null) => Promise<void> | undefined;

/** Milliseconds that the closing page gets to let go of a lock. */
const handoverMs = 700;
/** The browser may break off a request this many times in a row. After that, it counts as refused. */
const breaksMax = 3;

/** WebKit takes no lock name of more than 1,024 characters. There, a lock with a longer name has this one. */
export const shortNameOf = (name: string): string => `tabring/${bytesToHex(sha256(utf8Of(name)))}`;

/** The browser's lock has ended, and must be asked for again. */
const again = Symbol('again');

const taken = (): Error => new Error('another tab has this lock');

const isNamed = (error: unknown, name: string): boolean => error instanceof Error && error.name === name;

const ask = (name: string, options: LockOptions, granted: (lock: Lock | null) => Promise<unknown>): Promise<unknown> =>
  navigator.locks.request(name, options, granted).catch((error: unknown) => {
    if (isNamed(error, 'NotSupportedError')) return navigator.locks.request(shortNameOf(name), options, granted);
    throw error;
  });

/** For a lock that this tab has held. A timeout does not prove that another tab has it, so the browser has to say so ([ID-4]). */
function askAgain(name: string, granted: (lock: Lock | null) => Promise<unknown>): Promise<unknown> {
  const signal = AbortSignal.timeout(handoverMs);
  return ask(name, { signal }, granted).catch((error: unknown) => {
    if (error === signal.reason) return ask(name, { ifAvailable: true }, granted);
    throw error;
  });
}

/** A lock that lasts until it is released, or another tab has it, however often the browser takes it meanwhile. */
class Held {
  readonly released: Promise<void>;
  readonly #lost: Promise<never>;
  /** Another tab has it. */
  lose: () => void = () => undefined;
  /** The request for a stand-in, while it is under way. A second one would take the first for another tab. */
  standIn: Promise<void> | undefined;
  #end: () => void = () => undefined;
  #regained: () => void = () => undefined;

  constructor(released: Promise<void>) {
    this.released = released;
    this.#lost = new Promise((_, reject) => {
      this.lose = () => reject(taken());
    });
    this.#lost.catch(() => undefined);
  }

  /** The browser has granted the lock. Settles when the browser may have it back. */
  granted(): Promise<unknown> {
    this.#regained();
    const ended = new Promise((resolve) => {
      this.#end = () => resolve(again);
    });
    return Promise.race([this.released, this.#lost, ended]);
  }

  /** Gives the lock back, and resolves once it is granted again. */
  renew(): Promise<void> {
    const regained = new Promise<void>((resolve) => {
      this.#regained = resolve;
    });
    this.#end();
    return Promise.race([regained, this.#lost]);
  }
}

export class LastingWebLocks {
  readonly #standIn: DatabaseLocks;
  /** The held locks without a stand-in. */
  readonly #held = new Map<string, Held>();

  constructor(standIn: DatabaseLocks) {
    this.#standIn = standIn;
  }

  async request(name: string, options: LockOptions, granted: Granted): Promise<unknown> {
    let held: Held | undefined;
    /** Whether the caller has its answer, and there is nothing to ask for again. */
    let isPassedOn = false;
    let breaks = 0;
    const whileGranted = async (lock: Lock | null): Promise<unknown> => {
      breaks = 0;
      if (held !== undefined) return lock === null ? Promise.reject(taken()) : held.granted();
      const isHeldTwice = lock !== null && (await this.#standIn.isKnown(name));
      isPassedOn = lock === null || isHeldTwice;
      if (isHeldTwice) return this.#standIn.request(name, options, granted);
      const released = Promise.resolve(granted(lock));
      if (lock === null) return released;
      held = new Held(released);
      this.#held.set(name, held);
      return held.granted();
    };
    try {
      for (;;) {
        const asking = held ? askAgain(name, whileGranted) : ask(name, options, whileGranted);
        const end = await asking.catch((error: unknown) => {
          const isGivenUp = held === undefined && options.signal?.aborted;
          const isBrokenOff = isNamed(error, 'AbortError') && !isGivenUp && ++breaks < breaksMax;
          if (isPassedOn || !isBrokenOff) throw error;
          return again;
        });
        if (end !== again) return end;
      }
    } finally {
      held?.lose();
      if (this.#held.get(name) === held) this.#held.delete(name);
    }
  }

  query(): Promise<LockManagerSnapshot> {
    return navigator.locks.query();
  }

  /** The page is back from the back/forward cache: resolves once it has the lock again. Rejects if another tab has it. */
  async renew(name: string): Promise<void> {
    await this.#held.get(name)?.renew();
  }

  /** Resolves once a held lock has a stand-in, or is lost to another tab. Rejects if it can have none now. */
  async hold(name: string): Promise<void> {
    const held = this.#held.get(name);
    if (held === undefined) return;
    held.standIn ??= new Promise<void>((resolve, reject) => {
      const granted = (lock: Lock | null): Promise<void> => {
        if (lock === null) held.lose();
        else this.#held.delete(name);
        resolve();
        return held.released;
      };
      const untilProven = { ifAvailable: true, signal: new AbortController().signal };
      this.#standIn.request(name, untilProven, granted).catch((error: unknown) => {
        held.standIn = undefined;
        reject(error);
        // There was a stand-in: another tab was faster when the browser closed that, too.
        if (this.#held.get(name) !== held) held.lose();
      });
    });
    await held.standIn;
  }
}
