import type { NodeId } from '../core/ids.ts';

/** The versions of a key that one node holds, as `store.inspect` returns it. */
export interface ReplicaState<T = unknown> {
  node: NodeId;
  /** 'primary': an owner of the key. 'fallback': a node that stands in for an absent owner. */
  role: 'primary' | 'fallback';
  /** The absent owners for which the node keeps the key until they are back ([HINT-1]). */
  hintFor: NodeId[];
  /** Whether the node has answered. */
  reachable: boolean;
  versions: {
    /**
     * The version's name, `actor:number`: its writer, and the count of this writer's writes of the key ([VER-1]). A node takes a new writer
     * name at each opening. For a deletion, the last write that is known.
     */
    dot: string;
    /** `seen` and `apart` as one text. */
    context: string;
    /**
     * The writes of the key that the node has seen: for each writer, all up to this number. Writes that the node has seen and does not
     * hold were replaced or deleted ([VER-2]). All versions of a key have the same `seen`.
     */
    seen: Record<string, number>;
    /** Further dots that the node has seen without the ones before them, at most 1,000. Usually none. */
    apart: string[];
    /** Whether the key is deleted. This is then the only version. */
    deleted: boolean;
    /** The size of the encoded value. */
    bytes: number;
    /** Only with the option `values`. Missing for a deletion, if the codec cannot decode it, and if it did not arrive in time. */
    value?: T;
  }[];
}
