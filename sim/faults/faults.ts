/**
 * All kinds of faults, and the class that begins and ends them. Invariant: after `heal`, every host that is not gone
 * runs, and no fault is active except the permanent one.
 */

import type { Host } from '../world/host.ts';
import type { FaultKind } from '../world/plan.ts';
import { SeededRandom } from '../world/random.ts';
import type { World } from '../world/world.ts';
import { clocks } from './clocks.ts';
import { disks } from './disks.ts';
import { introductions } from './introductions.ts';
import type { EndFault, Kind } from './kind.ts';
import { members } from './members.ts';
import { cuts } from './network-partitions.ts';
import { processes } from './processes.ts';
import { traffic } from './traffic.ts';
import { weeks } from './weeks.ts';

export const faults: Readonly<Record<FaultKind, Kind>> = {
  ...cuts,
  ...traffic,
  ...processes,
  ...clocks,
  ...disks,
  ...members,
  ...introductions,
  ...weeks,
};

/** Begins faults of the plan's kinds at random moments, and ends each after its time, or all at once. */
export class Faults {
  /** How many faults of each kind have begun. */
  readonly counts = new Map<FaultKind, number>();
  /** Faults that were due, also if there was nothing to do. */
  scheduled = 0;
  readonly #world: World;
  readonly #active = new Set<EndFault>();
  readonly #gaps: SeededRandom;
  #running = false;

  constructor(world: World) {
    this.#world = world;
    this.#gaps = new SeededRandom(world.plan.seed ^ 0x6a09e667);
  }

  begin(): void {
    this.#running = true;
    this.#next();
  }

  /** Ends all faults: dead hosts start, except `dead`, and all cuts heal, except the permanent one. */
  heal(dead?: Host): void {
    const world = this.#world;
    this.#running = false;
    for (const end of [...this.#active]) end();
    if (dead?.lives) world.stop(dead, 'crash');
    for (const host of world.hosts) if (host.state === 'paused') host.resume();
    for (const host of world.hosts) if (host !== dead && host.state === 'down') world.start(host);
  }

  #next(): void {
    const world = this.#world;
    const { faultEvery, onlyFaults } = world.plan;
    world.after(this.#gaps.around(faultEvery), () => {
      if (!this.#running) return;
      const index = ++this.scheduled;
      if (onlyFaults?.includes(index) ?? true) {
        world.apart(1, index, () => {
          const kind = this.#pick();
          if (kind !== undefined) this.#start(kind, index);
        });
      }
      this.#next();
    });
  }

  #pick(): FaultKind | undefined {
    const kinds = this.#world.plan.faults;
    const weight = (kind: FaultKind): number => faults[kind].weight ?? 1;
    let at = this.#world.random.fraction() * kinds.reduce((sum, kind) => sum + weight(kind), 0);
    return kinds.find((kind) => {
      at -= weight(kind);
      return at < 0;
    });
  }

  #start(kind: FaultKind, index: number): void {
    const world = this.#world;
    world.note(`fault ${index}: ${kind}`);
    const { begin, lasts, exact } = faults[kind];
    const end = begin(world);
    if (end === undefined) return;
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    const once = (): void => {
      if (!this.#active.delete(once)) return;
      world.note(`end of fault ${index}: ${kind}`);
      end();
    };
    this.#active.add(once);
    world.after(exact === true ? lasts : world.random.around(lasts), once);
  }
}
