/**
 * [VER-20] Liars cannot take the dots of other nodes: a node never gives a write a dot that it has heard of. So the
 * writes that it acknowledges from then on stand.
 */
import { dotName } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { covers } from '../world/oracle.ts';
import type { World } from '../world/world.ts';

export class LiesChecker implements Observer {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  stepped(host: Host, _input: Input, ready: Ready): void {
    if (this.#world.lies.has(host.id)) return;
    for (const notice of ready.notices) {
      if (notice.kind !== 'named' || !covers(host.disk.entry(notice.key)?.seen ?? [], notice.dot)) continue;
      this.#world.report(
        'VER-20',
        `${shortName(host.id)} names ${dotName(notice.dot)} of ${notice.key}, of which it had heard`,
      );
    }
  }
}
