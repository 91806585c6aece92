/**
 * Finds the replaced writes that are older by the time of the room than by the time of the world, so that [DEL-2] lets entries
 * forget them. These are the writes from before weeks passed at once, and the early dates that docs/SPEC.md names.
 */
import { limits } from '../../src/core/limits.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Alive } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import type { World } from '../world/world.ts';

/** Clocks that differ by less confirm each other ([DEL-12]). */
const agreementMs = 600_000;

export class EarlyDates implements Observer {
  readonly #world: World;
  /** How many ms the room has run at least, since its time has leapt. */
  #agedTo = 0;
  /** How far the room's time was ahead of the world's, at most, by the notes of each host. */
  readonly #leads = new Map<Host, number>();

  constructor(world: World) {
    this.#world = world;
  }

  aged(uptime: number): void {
    this.#agedTo = Math.max(this.#agedTo, uptime);
    this.#mark(() => true);
  }

  stepped(host: Host, input: Input, { writes, notices }: Ready): void {
    // A liar moves the time of the room by years. Nodes date their entries again, but not the states that are under way.
    const told = input.type === 'message' && 'uptime' in input.message ? (input.message.uptime ?? 0) : 0;
    if (told >= limits.timeMax && this.#agedTo < limits.timeMax) this.aged(limits.timeMax);
    for (const write of writes?.writes ?? []) if (write.kind === 'alive') this.#noted(host, write.alive);
    if (host.disk.uptime >= this.#agedTo) return;
    for (const notice of notices) if (notice.kind === 'named') this.#namedBehind(notice.key, notice.time);
  }

  /** A coordinator that has not heard of the leap gives its write an early date. */
  #namedBehind(key: string, time: number): void {
    const writes = this.#world.log.writesOf(key);
    const named = writes.find((write) => write.time === time);
    if (named === undefined) return;
    if (named.kind === 'delete') named.isDatedEarly = true;
    for (const write of writes) write.isDatedEarly ||= named.token.past.has(write.index);
  }

  /** A node of a younger ring meets an older one. If its clock was set forward, it takes the difference for its own absence. */
  #noted(host: Host, { uptime, missed = 0 }: Alive): void {
    const { now, plan } = this.#world;
    const lead = uptime - now;
    const gained = lead - (this.#leads.get(host) ?? lead);
    if (gained >= 0) this.#leads.set(host, lead);
    const { alive, day } = plan.node.times;
    if (gained > alive && missed > day) this.#mark(({ committedBy }) => committedBy.has(host.id));
    if (gained > day && uptime > this.#agedTo + day && this.#hasConfirmedLead(host, gained)) this.aged(uptime);
  }

  /** Whether the wall clocks of this host and another are both so far ahead, as after two long sleeps. Then that time counts ([DEL-12]). */
  #hasConfirmedLead(host: Host, ms: number): boolean {
    const isAhead = ({ clock }: Host): boolean => Math.abs(clock.wallOffset - this.#agedTo - ms) < agreementMs;
    return isAhead(host) && this.#world.hosts.some((other) => other !== host && isAhead(other));
  }

  #mark(isMeant: (write: WriteOperation) => boolean): void {
    for (const write of this.#world.log.writes.values()) {
      const isObsolete = write.kind === 'delete' || write.replacedAt !== undefined;
      write.isDatedEarly ||= isObsolete && isMeant(write);
    }
  }
}
