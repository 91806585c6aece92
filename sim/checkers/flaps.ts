/**
 * [L6] A link that works in one direction only, for good, causes no flapping. After all other faults have ended, no
 * node changes its verdict about another again and again.
 */
import type { NodeId } from '../../src/core/ids.ts';
import { shortName } from '../world/names.ts';
import type { World } from '../world/world.ts';

/** One verdict may change this often before it counts as flapping. */
const allowed = 2;

export class FlapsChecker {
  readonly #world: World;
  readonly #last = new Map<string, string>();
  readonly #changes = new Map<string, number>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Compares what the live hosts say about each other with what they said last time. */
  look(): void {
    for (const host of this.#world.live()) {
      for (const { id, status } of host.core?.view().members ?? []) this.see(host.id, id, status);
    }
  }

  see(node: NodeId, about: NodeId, status: string): void {
    const name = `${shortName(node)} of ${shortName(about)}`;
    const last = this.#last.get(name);
    this.#last.set(name, status);
    if (last !== undefined && last !== status) this.#changes.set(name, (this.#changes.get(name) ?? 0) + 1);
  }

  judge(): void {
    for (const [name, count] of this.#changes) {
      if (count > allowed) this.#world.report('L6', `the verdict of ${name} changed ${count} times`);
    }
  }
}
