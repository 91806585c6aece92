/**
 * Lets anti-entropy converge with peers that run an older version of Tabring. Those remember more writers for each key, or have
 * the chunks of files in their Merkle trees. Without this file, they would find a difference and send the same keys in each round.
 * The invariant: only wiring/compose.ts imports this file, so each section can go when `oldest` in src/wire/version.ts passes
 * its protocol. messages/protocol.ts says which messages a peer knows.
 */
import type { Needs } from '../capabilities/needs.ts';
import type { NodeId, Partition } from '../ids.ts';
import type { Listed } from '../message.ts';
import { hasFeature } from '../messages/protocol.ts';
import type { Replica } from '../replica/replica.ts';
import { lacks } from '../version/state.ts';
import type { ChunksInTrees } from './comparison.ts';
import type { Forgetting } from './forgetting.ts';

/** Nodes before protocol 8 keep this many writers of a key, and expect them of their peers. */
const EARLIER_WRITERS_MAX = 500;

interface Parts {
  readonly env: Needs<'placement' | 'reach'>;
  readonly replica: Pick<Replica, 'index' | 'retention' | 'state'>;
  readonly forgetting: Pick<Forgetting, 'writerLimitFell'>;
}

export class OlderBuilds implements ChunksInTrees {
  readonly #parts: Parts;
  readonly #withManyWriters = new Set<NodeId>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** `protocol`: the peer's, if it is older than this node's. */
  peerUp(peer: NodeId, protocol: number | undefined): void {
    if (!hasFeature(protocol, 'fewWriters')) this.#keepManyWriters(peer);
  }

  /** The peer may come back with another build. */
  peerDown(peer: NodeId): void {
    if (this.#withManyWriters.delete(peer) && this.#withManyWriters.size === 0) this.#keepFewWriters();
  }

  // Before protocol 8, entries have more writers. This node keeps as many, or the two would never be equal ([VER-27]).

  #keepManyWriters(peer: NodeId): void {
    this.#withManyWriters.add(peer);
    this.#parts.replica.retention.writersMax = EARLIER_WRITERS_MAX;
  }

  #keepFewWriters(): void {
    const { env, replica, forgetting } = this.#parts;
    replica.retention.writersMax = env.limits.writersMax;
    forgetting.writerLimitFell();
  }

  // Before protocol 10, the chunks of files are in the Merkle trees ([BLOB-10]).

  /** Unless this node lists its chunks, such a peer sends them in each round. */
  chunksToList(peer: NodeId, partition: Partition, leaves: readonly number[]): string[] {
    const { env, replica } = this.#parts;
    if (env.reach.knowsDirectly(peer, 'wholeFiles')) return [];
    return [...replica.index.chunks].filter((key) => {
      const place = replica.index.place(key);
      return place.partition === partition && leaves.includes(place.leaf);
    });
  }

  /** Only a kept node collects the chunks that such a peer lists. */
  wantsChunk(listed: Listed): boolean {
    const { env, replica } = this.#parts;
    return env.placement.isKept(env.self) && lacks(replica.state(listed.key), listed);
  }
}
