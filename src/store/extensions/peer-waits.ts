/** The waits of a store for other nodes. After one has run out, later ones are skipped until the nodes answer. So a silent peer costs one wait. */
import type { Driver } from '../../runtime/driver.ts';

export class PeerWaits {
  /** The condition of the last wait, if that has ended without it. */
  #overdue: (() => boolean) | undefined;

  async until(driver: Pick<Driver, 'until'>, isDone: () => boolean, ms: number): Promise<void> {
    const isSilent = this.#overdue?.() === false;
    await driver.until(isDone, isSilent ? 0 : ms);
    this.#overdue = isDone() ? undefined : isDone;
  }
}
