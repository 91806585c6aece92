/**
 * [WATCH-1] [WATCH-2] A watcher hears of the final state of its key in the end, and never of a write that no disk has committed.
 * [WATCH-7] It is never shown a state without all its values, which would end its loop.
 */

import type { Version } from '../../src/core/dynamo/version/state.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { has } from '../world/oracle.ts';
import type { World } from '../world/world.ts';
import { primariesOf } from './settled.ts';

interface Watch {
  readonly key: string;
  last: readonly Version[] | undefined;
}

export class WatchesChecker implements Observer {
  readonly #world: World;
  readonly #keys: readonly string[];
  readonly #watches = new Map<Host, Watch[]>();

  constructor(world: World, keys: readonly string[]) {
    this.#world = world;
    this.#keys = keys;
  }

  started(host: Host): void {
    this.#watches.set(host, []);
    const { incarnation } = host;
    this.#world.after(this.#world.random.around(3000), () => {
      if (host.incarnation === incarnation && host.joined) this.#watch(host);
    });
  }

  stopped(host: Host): void {
    this.#watches.delete(host);
  }

  /** Watches whose last news differ from what the primaries hold; empty if there are none. */
  behind(): string[] {
    return [...this.#watches].flatMap(([host, watches]) =>
      watches.flatMap(({ key, last }) => {
        const final = primariesOf(this.#world, key)[0]?.core?.state(key).live ?? [];
        const told = last ?? [];
        return names(final) === names(told)
          ? []
          : [`${shortName(host.id)} was told ${names(told)} of ${key}, not ${names(final)}`];
      }),
    );
  }

  #watch(host: Host): void {
    const key = this.#world.random.pick(this.#keys);
    if (key === undefined) return;
    const watch: Watch = { key, last: undefined };
    this.#watches.get(host)?.push(watch);
    this.#world.ask(host, { kind: 'watch', key }, (reply) => {
      if (reply.kind !== 'watch') return;
      watch.last = reply.outcome.siblings;
      // Only a liar can name values that are too large to be read together.
      if (reply.outcome.lacksSiblings && !this.#world.plan.liars)
        this.#world.report('WATCH-7', `${shortName(host.id)} is shown only a part of ${key}`);
      for (const write of this.#world.log.writesOf(key)) {
        const isTold = write.dot !== undefined && has(reply.outcome.siblings, write.dot);
        // A liar may have used the dot of this write for another value.
        if (!isTold || write.committedBy.size > 0 || this.#world.lies.hasTouched(write)) continue;
        this.#world.report('WATCH-2', `${shortName(host.id)} is told of write ${write.index}, which is on no disk`);
      }
      this.#world.mark('watcher told');
    });
  }
}

const names = (state: readonly { readonly dot: readonly [string, number] }[]): string =>
  state
    .map(({ dot }) => dot.join(':'))
    .sort()
    .join(' ');
