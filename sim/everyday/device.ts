/**
 * A browser profile or the keeper's folder: the nodes that it stores. A tab takes a free node or makes one ([ID-1]), and an open
 * tab hands off the nodes of closed ones ([ID-2]).
 */
import { isKeptZone } from '../../src/core/ring/kept.ts';
import type { AccessLine } from '../world/access-line.ts';
import type { Backup } from '../world/disk.ts';
import type { Host } from '../world/host.ts';
import type { World } from '../world/world.ts';

export class Device {
  /** For reports, such as `device 2`. */
  readonly name: string;
  line: AccessLine | undefined;
  readonly #world: World;
  #zone: string;
  #nodes: Host[] = [];
  #backups = new Map<Host, Backup>();

  constructor(world: World, name: string, zone = world.random.name()) {
    this.#world = world;
    this.name = name;
    this.#zone = zone;
  }

  get nodes(): readonly Host[] {
    return this.#nodes.filter(({ state }) => state !== 'gone');
  }

  /** The nodes that no tab runs. */
  get free(): readonly Host[] {
    return this.#nodes.filter(({ state }) => state === 'down');
  }

  /** Starts a node for a new tab. */
  open(): Host {
    const { free } = this;
    const host = this.#world.random.pick(free.filter(({ disk }) => disk.history.length > 0)) ?? free[0] ?? this.#add();
    this.#world.start(host);
    return host;
  }

  /** Deletes the storage. The room is not told. */
  lose(): void {
    for (const host of this.nodes) this.#world.destroy(host, 'removed');
    this.#nodes = [];
    this.#backups.clear();
    if (!isKeptZone(this.#zone)) this.#zone = this.#world.random.name();
  }

  backUp(): void {
    this.#backups = new Map(this.nodes.map((host) => [host, host.disk.backup()]));
  }

  /** Puts each node that is in the last backup back to its state in there. Returns whether there was such a node. */
  restore(): boolean {
    const backups = [...this.#backups].filter(([host]) => host.state === 'down');
    for (const [host, backup] of backups) this.#world.restore(host, backup);
    return backups.length > 0;
  }

  #add(): Host {
    const zone = this.#zone;
    const host = isKeptZone(zone) ? this.#world.addKeptNode(zone) : this.#world.addHost({ zone });
    this.#nodes.push(host);
    if (this.line) this.#world.network.lines.set(host.id, this.line);
    return host;
  }
}
