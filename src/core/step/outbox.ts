/**
 * The core does no I/O itself, so its parts put their effects here: disk writes and reads, messages, and replies to clients. At the end of a
 * step, `take` returns them as the Ready for the driver. All writes of a step form one batch. Its id is known in advance, so that a message,
 * such as an ack, can be marked to wait for it.
 */

import type { ClientReply } from '../client-requests.ts';
import type { NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Notice, Ready, Send } from '../ready.ts';
import type { Read, ReapedShard, Write } from '../storage.ts';

const noEffects = () => ({
  writes: [] as Write[],
  reaped: [] as readonly ReapedShard[],
  strict: false,
  reads: [] as Read[],
  sends: [] as Send[],
  replies: [] as { id: number; reply: ClientReply }[],
  notices: [] as Notice[],
  dial: undefined as readonly NodeId[] | undefined,
  links: undefined as Ready['links'],
});

type Replied = (id: number, reply: ClientReply) => void;

export class Outbox {
  readonly #self: NodeId;
  readonly #replied: Replied | undefined;
  #effects = noEffects();
  /** The node takes its messages to itself within the same step. */
  readonly #toSelf: Message[] = [];
  #writeId = 1;

  constructor(self: NodeId, replied?: Replied) {
    this.#self = self;
    this.#replied = replied;
  }

  /** Adds to this step's batch and returns the batch's id. */
  write(write: Write, strict: boolean): number {
    this.#effects.writes.push(write);
    this.#effects.strict ||= strict;
    return this.#writeId;
  }

  /** Sets the shards of the reaped set in this step's batch, and returns the batch's id. */
  writeReaped(shards: readonly ReapedShard[], strict: boolean): number {
    this.#effects.reaped = shards;
    this.#effects.strict ||= strict;
    return this.#writeId;
  }

  read(read: Read): void {
    this.#effects.reads.push(read);
  }

  send(to: NodeId, message: Message, after?: number): void {
    if (after !== undefined) this.#effects.sends.push({ to, message, after });
    else if (to === this.#self) this.#toSelf.push(message);
    else this.#effects.sends.push({ to, message });
  }

  /** The message must not overtake any earlier one to this peer. */
  sendBehind(to: NodeId, message: Message, after?: number): void {
    this.#effects.sends.push({ to, message, isBulk: true, ...(after !== undefined && { after }) });
  }

  reply(id: number, reply: ClientReply): void {
    this.#effects.replies.push({ id, reply });
    this.#replied?.(id, reply);
  }

  /** Ends a request that has waited for the disk. */
  replyStored(id: number, isStored: boolean): void {
    this.reply(id, isStored ? { kind: 'done' } : { kind: 'failed', error: 'storage' });
  }

  notice(notice: Notice): void {
    this.#effects.notices.push(notice);
  }

  /** Records an event for traces, and for the simulator's check that each rare case happens in some run ("sometimes" coverage). */
  mark(name: string): void {
    this.notice({ kind: 'mark', name });
  }

  dial(peers: readonly NodeId[], links?: Ready['links']): void {
    this.#effects.dial = peers;
    this.#effects.links = links;
  }

  get hasMessageToSelf(): boolean {
    return this.#toSelf.length > 0;
  }

  next(): Message | undefined {
    return this.#toSelf.shift();
  }

  take(wakeAt: number): Ready {
    const { writes: all, reaped, strict, reads, sends, replies, notices, dial, links } = this.#effects;
    this.#effects = noEffects();
    const shards = reaped.length > 0 ? { reaped } : undefined;
    const writes = all.length > 0 || shards ? { id: this.#writeId++, writes: all, strict, ...shards } : undefined;
    return { writes, reads, sends, replies, notices, dial, links, wakeAt };
  }
}
