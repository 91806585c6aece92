/**
 * Measures how long after a departure all keys of the member have N live copies again. Invariant: the measurement
 * changes nothing, and has its own random numbers.
 */
import type { SeededRandom } from '../../world/random.ts';
import { clock } from '../platform/clock.ts';
import { type Copies, isThin, type Write } from './copies.ts';
import { keys as allKeys } from './customers.ts';
import type { CornerShop, ShopTab } from './shop.ts';
import { hour, second } from './visits.ts';

/** How many keys of a departed member are followed, how often they are looked at, and for how long. */
const followed = 10;
const lookEvery = 5 * second;
const patience = hour;

export interface Healing {
  /** Simulated ms from the departure; undefined: not within an hour. */
  readonly ms: number | undefined;
  /** Whether another tab of its profile was open. */
  readonly hadHeir: boolean;
}

export class Departures {
  readonly #copies: Copies;
  readonly #shop: CornerShop;
  readonly #random: SeededRandom;
  #healings: Healing[] = [];

  constructor(shop: CornerShop, copies: Copies, random: SeededRandom) {
    this.#copies = copies;
    this.#shop = shop;
    this.#random = random;
  }

  take(): readonly Healing[] {
    const healings = this.#healings;
    this.#healings = [];
    return healings;
  }

  /** A tab was closed or has crashed. If its node was a member, some of its keys are followed. */
  ended({ node }: ShopTab, hadHeir: boolean): void {
    const owners = this.#shop.awake()[0]?.node.core.view().ring.owners ?? [];
    if (!owners.includes(node.id)) return;
    const held = allKeys.filter((key) => node.entry(key)?.hintFor.length === 0);
    const keys = this.#random.shuffle(held).slice(0, followed);
    this.#follow(
      hadHeir,
      keys.map((key) => this.#copies.due(key)),
      clock.now,
    );
  }

  #follow(hadHeir: boolean, keys: readonly (readonly Write[])[], since: number): void {
    const { now } = clock;
    const awake = this.#shop.awake();
    const thin = keys.filter((writes) => isThin(awake, writes));
    const ms = now - since;
    if (thin.length > 0 && ms < patience) {
      clock.after(lookEvery, () => this.#follow(hadHeir, thin, since));
      return;
    }
    this.#healings.push({ ms: thin.length > 0 ? undefined : ms, hadHeir });
  }
}
