/**
 * What must not grow with the age of a room.
 * - `members`: a ring keeps only a few one-timers. A *one-timer* is a node that was opened once, and whose storage is gone.
 * - `metadata`: an item and the writers of its key grow only with the nodes that have edited it.
 * - `traffic`: the bytes of an occasion depend on its nodes, its length, and the keys that differed.
 */
import type { NodeId } from '../../src/core/ids.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Entry, WriteBatch } from '../../src/core/storage.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { lengthOnWire } from '../world/wire.ts';
import type { World } from '../world/world.ts';
import { dayOf } from './editors.ts';

export const bounds = {
  oneTimers: 12,
  /** Above `writersMax`: each node that edits apart from the others can have so many writers within the grace ([VER-26]). */
  writersPerEditor: 32,
  itemBytes: { fixed: 3000, perEditor: 600 },
  /** What one node may send to one other node. `copies`: how often it may send a key that has changed. */
  linkBytes: { fixed: 10_000, perPartition: 100, perSecond: 500, copies: 6 },
};

export class MembersChecker implements Observer {
  readonly #world: World;
  readonly #openings = new Map<NodeId, number>();

  constructor(world: World) {
    this.#world = world;
  }

  started({ id }: Host): void {
    this.#openings.set(id, (this.#openings.get(id) ?? 0) + 1);
  }

  stepped(host: Host, input: Input): void {
    const isClosing = input.type === 'hidden' && input.hidden;
    if (isClosing) this.judge(host, host.core?.view().members ?? []);
  }

  judge(host: Host, members: readonly { readonly id: NodeId; readonly status: string }[]): void {
    const world = this.#world;
    const isOneTimer = (id: NodeId): boolean => this.#openings.get(id) === 1 && world.host(id)?.state === 'gone';
    const oneTimers = members
      .filter(({ id, status }) => status !== 'left' && isOneTimer(id))
      .map(({ id }) => shortName(id));
    if (oneTimers.length <= bounds.oneTimers) return;
    const ring = `the ring of node ${shortName(host.id)} still has ${oneTimers.length} one-timers that are gone`;
    world.report('members', `${dayOf(world)}: ${ring} (at most ${bounds.oneTimers}): ${oneTimers.join(' ')}`);
  }
}

export class MetadataChecker implements Observer {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  committed(host: Host, { writes }: WriteBatch): void {
    for (const write of writes) if (write.kind === 'key' && write.entry) this.#judge(host, write.key, write.entry);
  }

  #judge(host: Host, key: string, { seen, live }: Entry): void {
    const world = this.#world;
    const editors = new Set(world.log.writesOf(key).map(({ node }) => node)).size;
    const check = (count: number, what: string, most: number): void => {
      if (count <= most) return;
      const has = `${key} on node ${shortName(host.id)} has ${count} ${what}`;
      world.report('metadata', `${dayOf(world)}: ${has} after edits by ${editors} nodes (at most ${most})`);
    };
    check(seen.length, 'writers', world.plan.node.limits.writersMax + editors * bounds.writersPerEditor);
    for (const { size } of live) check(size, 'bytes', bounds.itemBytes.fixed + editors * bounds.itemBytes.perEditor);
  }
}

/** About the bytes of a key in a message. */
const bytesOf = ({ seen, live }: Entry): number => live.reduce((sum, { size }) => sum + size, 100 + 25 * seen.length);

export class TrafficChecker implements Observer {
  readonly #world: World;
  #since = 0;
  /** The nodes that have run since the room was last empty. */
  readonly #nodes = new Set<Host>();
  /** The bytes of each type of message. */
  readonly #sent = new Map<string, number>();
  /** The bytes of each state that a disk has committed, by its key and versions. */
  readonly #changed = new Map<string, number>();

  constructor(world: World) {
    this.#world = world;
  }

  started(host: Host): void {
    if (this.#nodes.size === 0) this.#since = this.#world.now;
    this.#nodes.add(host);
  }

  stepped(host: Host, _input: Input, { sends }: Ready): void {
    for (const { to, message } of sends) {
      if (!this.#world.network.met(host.id, to)) continue;
      this.#sent.set(message.type, (this.#sent.get(message.type) ?? 0) + lengthOnWire(message));
    }
  }

  committed(_host: Host, { writes }: WriteBatch): void {
    for (const write of writes)
      if (write.kind === 'key' && write.entry)
        this.#changed.set(`${write.key} ${write.entry.live.map(({ dot }) => dot)}`, bytesOf(write.entry));
  }

  stopped(): void {
    if ([...this.#nodes].some(({ lives }) => lives)) return;
    this.#judge();
    for (const counted of [this.#nodes, this.#sent, this.#changed]) counted.clear();
  }

  #judge(): void {
    const world = this.#world;
    const { fixed, perPartition, perSecond, copies } = bounds.linkBytes;
    const nodes = this.#nodes.size;
    const seconds = Math.ceil((world.now - this.#since) / 1000);
    const [sent, changed] = [sumOf(this.#sent), sumOf(this.#changed)];
    const ofLink = fixed + perPartition * world.plan.node.partitions + perSecond * seconds + copies * changed;
    const most = nodes * (nodes - 1) * ofLink;
    if (sent <= most) return;
    const [type, bytes] = [...this.#sent].sort(([, a], [, b]) => b - a)[0] ?? [];
    const cost = `${nodes} nodes sent ${sent} bytes in ${seconds} s for ${changed} bytes of changes (at most ${most})`;
    world.report('traffic', `${dayOf(world)}: ${cost}; ${bytes} bytes were '${type}' messages`);
  }
}

const sumOf = (bytes: ReadonlyMap<string, number>): number => [...bytes.values()].reduce((sum, each) => sum + each, 0);
