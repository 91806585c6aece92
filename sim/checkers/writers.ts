/**
 * [VER-5] Finds the writes that a key may forget early: those that `writersMax` writers have followed, more than a minute later.
 * Only the reaped set need know these writes.
 */

import type { Seen } from '../../src/core/dynamo/version/seen.ts';
import type { Actor } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import { forgottenBefore } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

export class WritersChecker implements Observer {
  readonly #world: World;
  /** By key, the latest date that any node has had for each writer. */
  readonly #dates = new Map<string, Map<Actor, number>>();
  /** By the index of a write, the date that its coordinator gave it, in seconds of the room. */
  readonly #madeAt = new Map<number, number>();
  /** The same for the earliest write that has replaced it. A delete is gone when it is made. */
  readonly #goneAt = new Map<number, number>();

  constructor(world: World) {
    this.#world = world;
  }

  stepped(_host: Host, _input: Input, { notices, writes }: Ready): void {
    for (const notice of notices) {
      if (notice.kind !== 'named') continue;
      const write = this.#world.log.writesOf(notice.key).findLast(({ time }) => time === notice.time);
      if (write) this.#made(write, notice.date);
      this.#judge(notice.key);
    }
    for (const write of writes?.writes ?? [])
      if (write.kind === 'key' && write.entry) this.#stored(write.key, write.entry.seen);
  }

  #made({ index, kind, token }: WriteOperation, date: number): void {
    this.#madeAt.set(index, date);
    if (kind === 'delete') this.#goneAt.set(index, date);
    for (const gone of token.past) this.#goneAt.set(gone, Math.min(date, this.#goneAt.get(gone) ?? date));
  }

  #stored(key: string, seen: Seen): void {
    const dates = this.#dates.get(key) ?? new Map<Actor, number>();
    this.#dates.set(key, dates);
    const later = seen.filter(([writer, at]) => at > (dates.get(writer) ?? Number.NEGATIVE_INFINITY));
    for (const [writer, at] of later) dates.set(writer, at);
    if (later.length > 0) this.#judge(key);
  }

  #judge(key: string): void {
    const { log, plan } = this.#world;
    const before = forgottenBefore([...(this.#dates.get(key)?.values() ?? [])], plan.node.limits.writersMax);
    if (before === undefined) return;
    for (const write of log.writesOf(key)) {
      if ((this.#goneAt.get(write.index) ?? before) < before) {
        write.outnumbered = 'replacement';
        this.#world.mark('outnumbered');
      } else if ((this.#madeAt.get(write.index) ?? before) < before) write.outnumbered ??= 'write';
    }
  }
}
