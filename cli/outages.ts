/**
 * `tabring export` and `import` wait while no device of the room answers, as when its tabs show a dialog or lose their connection.
 * The invariant: only requests that change nothing by a repetition are repeated.
 */
import { sleep } from '../src/async/sleep.ts';
import { type KeyListing, type KeysOptions, type Store, UnreachableError } from '../src/index.ts';

const outageMs = 30_000;
/** A request that took this long has waited for devices that stall, although they are not suspected yet. */
const stalledMs = 1000;
const pollMs = 250;
/** After the first device is back, the others get this long to follow. */
const settleMs = 1000;

/** The store, with `getCopy`, `putCopy` and `keys` that wait out an outage. If it lasts too long, `getCopy` rejects with an UnreachableError. */
export function outlastingOutages<T>(store: Store<T>): Store<T> {
  const outage = new Outage(store);
  const self = store.view().self.id;
  const isOther = (node: string): boolean => node !== self;
  const patient: Pick<Store<T>, 'getCopy' | 'putCopy' | 'keys'> = {
    async getCopy(key, options) {
      const read = () => store.getCopy(key, options);
      const copy = await outage.repeat(read, ({ replicas }) => replicas.some(isOther));
      // This answer would make the key seem absent.
      if (outage.hasLastedTooLong && !copy.replicas.some(isOther))
        throw new UnreachableError(`no device has answered for ${outageMs / 1000} s: open the app, and try again`);
      return copy;
    },
    putCopy(key, copy, options) {
      const write = () => store.putCopy(key, copy, options);
      return outage.repeat(write, ({ acks }) => acks.some(isOther));
    },
    keys: (options) => resumedListing(store, options, outage),
  };
  return new Proxy(store, { get: (_, name) => Reflect.get(Object.hasOwn(patient, name) ? patient : store, name) });
}

/** If an outage interrupts the listing, it begins again, and skips the keys that it has yielded. */
function resumedListing<T>(store: Store<T>, options: KeysOptions | undefined, outage: Outage<T>): KeyListing {
  const listing = store.keys(options);
  async function* keys(): AsyncGenerator<string, undefined> {
    let iterator = listing[Symbol.asyncIterator]();
    let last = '';
    let isWhole = true;
    for (;;) {
      const begunAt = performance.now();
      const next = await iterator.next();
      if (isWhole && listing.coverage < 1) {
        isWhole = await outage.waitOut(begunAt);
        if (isWhole) {
          iterator = listing[Symbol.asyncIterator]();
          continue;
        }
      }
      if (next.done) return;
      if (next.value <= last) continue;
      last = next.value;
      yield last;
    }
  }
  return new Proxy(listing, { get: (_, name) => (name === Symbol.asyncIterator ? keys : Reflect.get(listing, name)) });
}

/** All requests of a command share one wait. After a wait in vain, none waits again. */
class Outage<T> {
  hasLastedTooLong = false;
  readonly #store: Store<T>;
  /** Undefined while devices answer. */
  #endsAt: number | undefined;
  #waiting: Promise<void> | undefined;

  constructor(store: Store<T>) {
    this.#store = store;
  }

  async repeat<R>(request: () => Promise<R>, isAnswered: (result: R) => boolean): Promise<R> {
    for (;;) {
      const begunAt = performance.now();
      const result = await request();
      if (isAnswered(result)) this.#endsAt = undefined;
      else if (await this.waitOut(begunAt)) continue;
      return result;
    }
  }

  /** A request lacks answers. Returns whether to repeat it. A device that refuses it at once would do so again. */
  async waitOut(begunAt: number): Promise<boolean> {
    const hasStalled = performance.now() - begunAt >= stalledMs;
    if (this.hasLastedTooLong || !(this.#waiting || hasStalled || this.#isAlone)) return false;
    this.#waiting ??= this.#waitForDevice().finally(() => {
      this.#waiting = undefined;
    });
    await this.#waiting;
    return !this.hasLastedTooLong;
  }

  async #waitForDevice(): Promise<void> {
    const endsAt = this.#endsAt ?? performance.now() + outageMs;
    this.#endsAt = endsAt;
    while (this.#isAlone && performance.now() < endsAt) await sleep(pollMs);
    if (performance.now() >= endsAt) this.hasLastedTooLong = true;
    else await sleep(settleMs);
  }

  get #isAlone(): boolean {
    this.#store.closed.throwIfAborted();
    return !this.#store.view().members.some(({ status }) => status === 'up' || status === 'hidden');
  }
}
