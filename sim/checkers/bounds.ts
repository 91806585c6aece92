/**
 * [S11] The data of a node are bounded: the writers that it remembers of a key, its history, its hints, the messages of
 * one step, and what waits for a write or in a link. After a network partition, a key may have more siblings than a put may leave,
 * since a merge refuses none. But peers accept each message about them.
 */

import { bytesOf } from '../../src/core/dynamo/replica/message-bytes.ts';
import { type KeyState, nothing } from '../../src/core/dynamo/version/state.ts';
import type { Limits } from '../../src/core/limits.ts';
import type { Message } from '../../src/core/message.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { forgottenBefore } from '../world/oracle.ts';
import { ownMessages } from '../world/own-messages.ts';
import { laneBytesMax } from '../world/pipe.ts';
import type { World } from '../world/world.ts';

/** Bounds where the store sets no limit: far above what a run with some nodes and keys needs. */
const plenty = { sends: 5000, waiting: 20_000 };
/** Steps from one look at views and queues to the next. */
const every = 251;

export class BoundsChecker implements Observer {
  readonly #world: World;
  readonly #limits: Limits;
  #steps = 0;

  constructor(world: World) {
    this.#world = world;
    this.#limits = world.plan.node.limits;
  }

  stepped(host: Host, _input: Input, ready: Ready): void {
    for (const write of ready.writes?.writes ?? []) {
      if (write.kind === 'key') this.#state(host, write.key, write.entry ?? nothing);
    }
    for (const message of ownMessages(ready)) this.#message(host, message);
    this.#most(host, 'messages of one step', ready.sends.length, plenty.sends);
    this.#steps += 1;
    if (this.#steps % every === 0) this.#look(host);
  }

  atRest(): void {
    for (const host of this.#world.live()) {
      this.#look(host);
      // At rest, few inputs and messages are on their way.
      this.#most(host, 'inputs and messages that wait, at rest,', host.waiting, 100);
    }
  }

  #state(host: Host, key: string, { seen, live }: KeyState): void {
    const alive = new Set(live.map(({ dot }) => dot[0]));
    const dates = seen.map(([, at]) => at);
    const before = forgottenBefore(dates, this.#limits.writersMax) ?? Number.NEGATIVE_INFINITY;
    const old = seen.filter(([writer, at]) => at < before && !alive.has(writer));
    this.#most(host, `writers of ${key} that it should have forgotten`, old.length, 0);
  }

  /** A single sibling has its own message, however long it is. */
  #message(host: Host, message: Message): void {
    if (message.type !== 'store' || message.live.length < 2) return;
    this.#most(host, `bytes of siblings in a '${message.type}'`, bytesOf(message.live), this.#limits.partBytes);
  }

  #look(host: Host): void {
    const view = host.core?.view();
    if (view === undefined) return;
    this.#most(host, 'events of the history', host.disk.history.length, this.#limits.historyEvents);
    this.#most(host, 'members', view.members.length, this.#world.hosts.length);
    // A hint is refused after the limit was passed, not if it would pass it.
    this.#most(host, 'bytes of hints', view.hints.bytes, this.#limits.hintBytes + this.#limits.valueBytes);
    this.#most(host, 'alarms', view.alarms.length, 20);
    this.#most(host, 'inputs and messages that wait', host.waiting, plenty.waiting);
    for (const { id } of this.#world.live()) {
      this.#most(host, `bytes queued for ${shortName(id)}`, this.#world.network.queued(host.id, id), 2 * laneBytesMax);
    }
  }

  #most(host: Host, what: string, count: number, bound: number): void {
    if (count > bound) this.#world.report('S11', `${shortName(host.id)} has ${count} ${what} (at most ${bound})`);
  }
}
