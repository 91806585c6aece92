/**
 * The one object through which the parts of a node reach their shared services (*capabilities*), such as the outbox, the timers and key
 * placement, and shared values such as the ring and the time. Each part gets this same object, under a narrower type that names only the
 * services that it uses (capabilities/needs.ts).
 *
 * The invariant: only the code that wires the node knows the full type, as tests/repository/walls.mjs demands.
 */

import type { NodeOptions, Times } from '../config.ts';
import type { NodeId } from '../ids.ts';
import type { Limits } from '../limits.ts';
import { Calls } from '../step/calls.ts';
import { Outbox } from '../step/outbox.ts';
import { Random } from '../step/random.ts';
import { Slices } from '../step/slices.ts';
import { Timers } from '../step/timers.ts';
import { Disk } from './capabilities/disk.ts';
import { Events } from './capabilities/events.ts';
import type { Facts } from './capabilities/facts.ts';
import { Inventory, type InventorySources } from './capabilities/inventory.ts';
import type { Capabilities, Extensions, Queries } from './capabilities/needs.ts';
import { Placement, type PlacementSources } from './capabilities/placement.ts';
import { Reach, type ReachSources } from './capabilities/reach.ts';
import type { Ring } from './ring/fold.ts';

/** The parts that the capabilities query. They are created after the environment, so no constructor may read them. */
export type DynamoSources = Extensions &
  PlacementSources &
  ReachSources &
  InventorySources &
  Pick<Queries, 'silence'> & { readonly membership: { readonly ring: Ring } };

export class DynamoEnvironment<Sources extends DynamoSources = DynamoSources> implements Facts, Capabilities {
  readonly options: NodeOptions;
  readonly limits: Limits;
  readonly self: NodeId;
  zone: string;
  now = 0;
  leaves = false;

  readonly out: Outbox;
  readonly calls: Calls;
  readonly timers = new Timers();
  readonly slices = new Slices(this);
  readonly random: Random;
  readonly disk: Disk;
  readonly events = new Events();

  readonly placement: Placement;
  readonly reach: Reach;
  readonly inventory: Inventory;

  protected readonly sources: Sources;
  #times: { readonly of: Ring | undefined; readonly times: Times };

  constructor(options: NodeOptions, sources: Sources, limits = options.limits) {
    this.options = options;
    this.limits = limits;
    this.self = options.self;
    this.zone = options.zone || options.self;
    this.out = new Outbox(options.self, (id, reply) => this.events.emit('replied', id, reply));
    this.random = new Random(options.seed);
    this.calls = new Calls(this.random, this.timers);
    this.disk = new Disk(this.out, this.calls);
    this.placement = new Placement(this, sources);
    this.reach = new Reach(this, sources);
    this.inventory = new Inventory(this, this.placement, this.reach, sources);
    this.sources = sources;
    this.#times = { of: undefined, times: options.times };
  }

  get ring(): Ring {
    return this.sources.membership.ring;
  }

  get times(): Times {
    const { ring } = this;
    if (this.#times.of !== ring) this.#times = { of: ring, times: { ...this.options.times, ...ring.config?.times } };
    return this.#times.times;
  }

  get silence(): Sources['silence'] {
    return this.sources.silence;
  }

  get copies(): Sources['copies'] {
    return this.sources.copies;
  }

  get keptNodes(): Sources['keptNodes'] {
    return this.sources.keptNodes;
  }

  get routes(): Sources['routes'] {
    return this.sources.routes;
  }

  get pacing(): Sources['pacing'] {
    return this.sources.pacing;
  }

  get forgetting(): Sources['forgetting'] {
    return this.sources.forgetting;
  }

  get clocks(): Sources['clocks'] {
    return this.sources.clocks;
  }
}
