/**
 * One tab of a latency figure: the store's own core, with the duties of its driver (src/core/ready.ts), and with times
 * below a millisecond. It never fails. Now and then it pauses, as programs with garbage collection do, and its inputs
 * wait. Invariant: the core takes its inputs in the order in which they came.
 */

import type { ClientReply } from '../../../src/core/client-requests.ts';
import type { NodeOptions } from '../../../src/core/config.ts';
import type { MembershipHistory } from '../../../src/core/dynamo/ring/history.ts';
import type { NodeId } from '../../../src/core/ids.ts';
import type { Message } from '../../../src/core/message.ts';
import { RingNode } from '../../../src/core/node.ts';
import type { Input, Ready, Send } from '../../../src/core/ready.ts';
import { WaitingSends } from '../../../src/core/step/waiting-sends.ts';
import type { Opened } from '../../../src/core/storage.ts';
import { type DiskTimes, TimedDisk } from './timed-disk.ts';

export interface MachineEvents {
  now(): number;
  at(time: number, run: () => void): void;
  send(from: NodeId, to: NodeId, message: Message): void;
  replied(id: number, reply: ClientReply): void;
}

export class Machine {
  readonly id: NodeId;
  readonly core: RingNode;
  readonly #disk: TimedDisk;
  readonly #events: MachineEvents;
  readonly #waitingSends = new WaitingSends();
  #wakeAt = Number.POSITIVE_INFINITY;
  #pausedUntil = 0;

  constructor(options: NodeOptions, times: DiskTimes, events: MachineEvents) {
    this.id = options.self;
    this.core = new RingNode(options);
    this.#events = events;
    this.#disk = new TimedDisk(times, (delay, run) => events.at(events.now() + delay, run));
  }

  open(history: MembershipHistory): void {
    const opened: Opened = { storeId: this.id, epoch: 1, history, entries: [] };
    this.feed({ type: 'opened', opened });
  }

  pause(until: number): void {
    this.#pausedUntil = Math.max(this.#pausedUntil, until);
  }

  feed(input: Input): void {
    this.#whenAwake(() => this.#step(input));
  }

  #whenAwake(run: () => void): void {
    if (this.#events.now() >= this.#pausedUntil) run();
    else this.#events.at(this.#pausedUntil, () => this.#whenAwake(run));
  }

  #step(input: Input): void {
    const ready = this.core.step(this.#events.now(), input);
    this.#perform(ready);
    this.#scheduleWake(ready.wakeAt);
  }

  #perform(ready: Ready): void {
    const { writes, reads, replies } = ready;
    const leaving = this.#waitingSends.take(ready);
    if (writes !== undefined) {
      this.#disk.write(writes, () => this.#whenAwake(() => this.#written(writes.id)));
    }
    for (const read of reads) this.#disk.read(read, (found) => this.feed({ type: 'read', id: read.id, found }));
    for (const send of leaving) this.#send(send);
    for (const { id, reply } of replies) this.#events.replied(id, reply);
  }

  /** The core hears first that a write has ended. Then the messages that waited for it leave. */
  #written(id: number): void {
    this.#step({ type: 'written', id });
    for (const send of this.#waitingSends.release(id, true)) this.#send(send);
  }

  #send({ to, message }: Send): void {
    if (to === this.id) this.#step({ type: 'message', from: this.id, message });
    else this.#events.send(this.id, to, message);
  }

  #scheduleWake(wakeAt: number): void {
    if (wakeAt === this.#wakeAt || wakeAt === Number.POSITIVE_INFINITY) return;
    this.#wakeAt = wakeAt;
    this.#events.at(wakeAt, () => {
      if (this.#wakeAt !== wakeAt) return;
      this.#wakeAt = Number.POSITIVE_INFINITY;
      this.feed({ type: 'wake' });
    });
  }
}
