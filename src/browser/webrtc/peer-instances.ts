/**
 * The page loads of one peer, each with its instance ([SIG-4]). The invariant: at most one
 * speaks for the peer, and a replaced one is not heard again, unless the introducer presents it.
 */
const replacedMax = 16;

export class PageLoads {
  #present = '';
  #replaced: readonly string[] = [];
  /** Whether the present page load has said anything. */
  isHeard = false;

  /** Empty while no page load is known. */
  get present(): string {
    return this.#present;
  }

  maySpeak(instance: string): boolean {
    return instance !== '' && !this.#replaced.includes(instance);
  }

  /** The introducer presents this page load. */
  presented(instance: string): void {
    this.#replaced = this.#replaced.filter((other) => other !== instance);
  }

  /** Returns whether this page load has replaced another one. */
  succeed(instance: string): boolean {
    const old = this.#present;
    this.#present = instance;
    if (old === '') return false;
    this.#replaced = [...this.#replaced, old].slice(-replacedMax);
    this.isHeard = false;
    return true;
  }
}
