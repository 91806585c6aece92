/**
 * The one object through which the parts of a node reach their shared services (*capabilities*), such as the outbox, the timers and key
 * placement, and shared values such as the ring and the time. Each part gets this same object, under a narrower type that names only the
 * services that it uses (capabilities/needs.ts).
 *
 * The invariant: only the code that wires the node knows the full type, as tests/repository/walls.mjs demands.
 */

import { Clocks } from '../capabilities/clocks.ts';
import type { SharedParts } from '../capabilities/needs.ts';
import { Storing, type StoringSources } from '../capabilities/storing.ts';
import type { NodeOptions, Times } from '../config.ts';
import { Disk } from '../dynamo/capabilities/disk.ts';
import type { Facts } from '../dynamo/capabilities/facts.ts';
import { Inventory, type InventorySources } from '../dynamo/capabilities/inventory.ts';
import { Placement, type PlacementSources } from '../dynamo/capabilities/placement.ts';
import { Reach, type ReachSources } from '../dynamo/capabilities/reach.ts';
import type { Ring } from '../dynamo/ring/fold.ts';
import { keeperZone } from '../dynamo/ring/kept.ts';
import type { Uptime } from '../forgetting/uptime.ts';
import type { NodeId } from '../ids.ts';
import type { Limits } from '../limits.ts';
import { Calls } from '../step/calls.ts';
import { Outbox } from '../step/outbox.ts';
import { Random } from '../step/random.ts';
import { Slices } from '../step/slices.ts';
import { Timers } from '../step/timers.ts';

/** The parts that the capabilities query. They are created after the environment, so no constructor may read them. */
export type Sources = SharedParts &
  PlacementSources &
  StoringSources &
  ReachSources &
  InventorySources & { readonly membership: { readonly ring: Ring } };

export class Environment implements Facts, SharedParts {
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

  readonly clocks: Clocks;
  readonly placement: Placement;
  readonly storing: Storing;
  readonly reach: Reach;
  readonly inventory: Inventory;

  readonly #sources: Sources;
  #times: { readonly of: Ring | undefined; readonly times: Times };

  constructor(options: NodeOptions, uptime: Uptime, sources: Sources) {
    this.options = options;
    const { limits, zone } = options;
    this.limits =
      zone === keeperZone ? { ...limits, cacheBytes: Math.min(limits.cacheBytes, limits.keeperCacheBytes) } : limits;
    this.self = options.self;
    this.zone = options.zone || options.self;
    this.out = new Outbox(options.self);
    this.random = new Random(options.seed);
    this.calls = new Calls(this.random, this.timers);
    this.disk = new Disk(this.out, this.calls);
    this.placement = new Placement(this, sources);
    this.storing = new Storing(this, this.placement, sources);
    this.reach = new Reach(this, sources);
    this.inventory = new Inventory(this, this.placement, this.reach, sources);
    this.clocks = new Clocks(this, this.placement, uptime);
    this.#sources = sources;
    this.#times = { of: undefined, times: options.times };
  }

  get ring(): Ring {
    return this.#sources.membership.ring;
  }

  get times(): Times {
    const { ring } = this;
    if (this.#times.of !== ring) this.#times = { of: ring, times: { ...this.options.times, ...ring.config?.times } };
    return this.#times.times;
  }

  get crowd(): SharedParts['crowd'] {
    return this.#sources.crowd;
  }

  get group(): SharedParts['group'] {
    return this.#sources.group;
  }

  get silence(): SharedParts['silence'] {
    return this.#sources.silence;
  }

  get pacing(): SharedParts['pacing'] {
    return this.#sources.pacing;
  }

  get rest(): SharedParts['rest'] {
    return this.#sources.rest;
  }

  get holds(): SharedParts['holds'] {
    return this.#sources.holds;
  }

  get unsynced(): SharedParts['unsynced'] {
    return this.#sources.unsynced;
  }
}
