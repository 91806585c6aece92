/**
 * The environment of a Dynamo node (dynamo/environment.ts), with the further capabilities that the extensions share (capabilities/needs.ts).
 */

import type { NodeClocks, SharedParts } from '../capabilities/needs.ts';
import { Storing, type StoringSources } from '../capabilities/storing.ts';
import type { NodeOptions } from '../config.ts';
import { DynamoEnvironment, type DynamoSources } from '../dynamo/environment.ts';
import { keeperZone } from '../dynamo/ring/kept.ts';

export type Sources = DynamoSources & SharedParts & StoringSources & { readonly clocks: NodeClocks };

export class Environment extends DynamoEnvironment<Sources> implements SharedParts {
  readonly storing: Storing;

  constructor(options: NodeOptions, sources: Sources) {
    const { limits, zone } = options;
    const cacheBytes = Math.min(limits.cacheBytes, limits.keeperCacheBytes);
    super(options, sources, zone === keeperZone ? { ...limits, cacheBytes } : limits);
    this.storing = new Storing(this, this.placement, sources);
  }

  get crowd(): SharedParts['crowd'] {
    return this.sources.crowd;
  }

  get group(): SharedParts['group'] {
    return this.sources.group;
  }

  get rest(): SharedParts['rest'] {
    return this.sources.rest;
  }

  get holds(): SharedParts['holds'] {
    return this.sources.holds;
  }

  get unsynced(): SharedParts['unsynced'] {
    return this.sources.unsynced;
  }
}
