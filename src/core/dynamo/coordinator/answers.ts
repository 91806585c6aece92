/**
 * Reconciles the replicas' answers to one get into the versions that the client may see (P§4.5), and tells which values are
 * still missing ([GET-1]). It sends no message: get.ts does.
 * A client must not read anything older than it has read or written before. So its *session*, the record of those writes,
 * counts as one more replica, without values ([GET-4]). No version is shown that the session has seen replaced, and the answers
 * suffice only if they have each version of the session, or its replacement.
 */

import { dotName, type NodeId } from '../../ids.ts';
import type { MessageOf, Told } from '../../message.ts';
import type { Target } from '../ring/preference.ts';
import { covers } from '../version/seen.ts';
import {
  type Dotted,
  type KeyContext,
  type KeyState,
  merge,
  nothing,
  partOf,
  type StatePart,
  type Version,
  versionAt,
} from '../version/state.ts';

/** The answer of one node to a get. `settled`: the node has all data of the key's partition. */
export type Finding = Pick<MessageOf<'fetched'>, 'seen' | 'live' | 'settled' | 'lost'>;

/** Whether a node's answer counts towards R. Even if it does not, its versions are merged into the result. */
export function countsTowardsR({ primary, isFormer }: Target, { seen, settled, lost }: Finding): boolean {
  // An old owner is asked in addition to the N nodes, and is not one of them.
  if (isFormer) return false;
  // The node may lack a version that other nodes have ([GET-6]). Or it has the key only as a local copy, not as a replica ([HOLD-4]).
  if (lost) return false;
  if (seen.length > 0) return true;
  // The node knows nothing of the key. That is evidence only if it is an owner with all data of the partition ([GET-6]).
  return primary && settled;
}

export class Answers {
  readonly found = new Map<NodeId, Finding>();
  /** For each value that the answers name without its bytes: the nodes that were asked for it, by the name of its dot. */
  readonly tried = new Map<string, NodeId[]>();
  readonly #session: KeyContext;
  readonly #values: Map<string, Uint8Array>;
  /** The merged answers. A `Told` is a version as a message has it: with its value, or only with its dot and size. */
  state: KeyState<Told> = nothing;

  /** `values`: the values that the caller already has, by the names of their dots. */
  constructor(session: KeyContext, values = new Map<string, Uint8Array>()) {
    this.#session = session;
    this.#values = values;
  }

  /** `sift`: removes the versions that were deleted or replaced long ago. A peer that was away for weeks may still have them ([REAP-2]). */
  add(node: NodeId, finding: Finding, sift = (state: KeyState<Told>) => state): void {
    this.found.set(node, finding);
    this.state = sift(merge(this.state, finding));
    // Some answers have the values, others only name them.
    for (const { dot, value } of finding.live) if (value) this.#values.set(dotName(dot), value);
  }

  /** Adds the result of a load (loads.ts): the values that the node's answer had left out, or the versions that have replaced them since. */
  came(node: NodeId, part: StatePart): void {
    const before = this.found.get(node);
    if (before) {
      const after = merge<Told>(before, merge<Told>(part, part.others ?? nothing));
      // The node's new state counts whole or not at all ([VER-26]). If it only names further versions, it is ignored, or a busy key would never be complete.
      const isReplaced = before.live.some(({ dot }) => !versionAt(after.live, dot));
      if (isReplaced || part.others === undefined) this.add(node, { ...before, ...after });
    }
    for (const { dot, value } of part.live) this.#values.set(dotName(dot), value);
  }

  /** Whether no answer knows anything of the key. */
  get isMiss(): boolean {
    return this.state.seen.length === 0;
  }

  /** Whether the answers have each version that the session has seen, or its replacement ([GET-4]). */
  get coversSession(): boolean {
    return this.#session.live.every(({ dot }) => covers(this.state.seen, dot));
  }

  /**
   * The state to show to the client: the merged answers, without the versions that the session has seen replaced.
   *
   * If the answers lack a version of the session, they are shown as they are, with the versions that it has replaced. The
   * session may have read that version from memory before a disk refused it, and then the older versions are all that is left.
   */
  get shown(): KeyState<Told> {
    const all = this.coversSession ? merge<Dotted>(this.state, this.#session) : this.state;
    if (all === this.state) return this.state;
    return partOf(
      all,
      all.live.flatMap(({ dot }) => versionAt(this.state.live, dot) ?? []),
    );
  }

  valueOf({ dot, size }: Told): Uint8Array | undefined {
    if (size === 0) return new Uint8Array(0);
    const value = this.#values.get(dotName(dot));
    // A value of another length belongs to another write, to which a faulty member gave the same name ([VER-8]).
    return value?.length === size ? value : undefined;
  }

  /** The versions to show whose values are not at hand. */
  get missing(): readonly Told[] {
    return this.shown.live.filter((version) => this.valueOf(version) === undefined);
  }

  /** Returns those of `versions` whose values are here, with the values. */
  withValues(versions: readonly Told[]): readonly Version[] {
    return versions.flatMap((version) => {
      const value = this.valueOf(version);
      return value ? [{ ...version, value }] : [];
    });
  }

  /** The nodes whose answers list the version, with or without its value. */
  nodesWith({ dot }: Told): NodeId[] {
    return [...this.found].flatMap(([node, { live }]) => (versionAt(live, dot) ? [node] : []));
  }
}
