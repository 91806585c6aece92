/**
 * The keeper of `attachKeeper`, which waits while another process has its folder, as during a deploy.
 * The invariant: no tab is admitted while it waits. The tab would conclude that the server has no keeper.
 */

import { messageOf, printable } from '../../node/commands/output.ts';
import { Service, type ServiceOptions } from '../../server/service.ts';
import type { Keeper } from './keeper.ts';

const retryMs = 250;
/** A deploy may stop the old process only once the new one is healthy, so a shorter wait is not reported as a problem. */
const overlapMs = 60_000;

const taken = 'another process has the folder of the rooms';

export class Standby {
  /** Undefined until this process has the folder. */
  keeper: Keeper | undefined;
  service: Service;
  readonly #options: ServiceOptions;
  readonly #open: () => Keeper | undefined;
  readonly #since = performance.now();
  readonly #timer: NodeJS.Timeout | undefined;
  #failure: string | undefined;

  /** `open` returns undefined while the folder is locked. Throws for a wrong option, or if the first call of `open` throws. */
  constructor(options: ServiceOptions, open: () => Keeper | undefined) {
    this.#options = options;
    this.#open = open;
    this.service = new Service(options);
    this.service.signaling.close();
    if (this.#takeOver()) return;
    log(`${taken}: this one refuses tabs until that one stops, and then takes over`);
    this.#timer = setInterval(() => this.#retry(), retryMs).unref();
  }

  #takeOver(): boolean {
    this.keeper = this.#open();
    if (this.keeper !== undefined) this.service = new Service({ ...this.#options, keeper: this.keeper });
    return this.keeper !== undefined;
  }

  #retry(): void {
    try {
      if (!this.#takeOver()) return;
      clearInterval(this.#timer);
      log('this process has taken over the rooms');
    } catch (error) {
      if (messageOf(error) !== this.#failure) log(messageOf(error));
      this.#failure = messageOf(error);
    }
  }

  problems(): string[] {
    if (this.keeper !== undefined) return this.service.problems();
    if (this.#failure !== undefined) return ["keeper: the folder of the rooms cannot be opened: see the server's log"];
    const isOverdue = performance.now() - this.#since >= overlapMs;
    return isOverdue ? [`keeper: ${taken}: stop it, or give this one another folder`] : [];
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.service.signaling.close();
    await this.keeper?.close();
  }
}

const log = (line: string): void => console.log(printable(`${new Date().toISOString()} tabring: ${line}`));
