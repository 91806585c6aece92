/** Lets several waits share one time limit. Waits that overlap use it up only once. */
import type { Driver } from '../../runtime/driver.ts';

export class WaitBudget {
  #spent = 0;
  #waits = 0;
  /** When the present waits began, less the time that earlier ones have spent. */
  #since = 0;

  async until(driver: Pick<Driver, 'until' | 'deadlines'>, isDone: () => boolean, totalMs: number): Promise<void> {
    const now = (): number => driver.deadlines.now();
    if (this.#waits++ === 0) this.#since = now() - this.#spent;
    try {
      await driver.until(isDone, this.#since + totalMs - now());
    } finally {
      if (--this.#waits === 0) this.#spent = now() - this.#since;
    }
  }
}
