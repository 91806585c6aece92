/**
 * Members that lie ([VER-8]), and what they have claimed about keys. From these claims, the checkers know which writes
 * a liar has overwritten. No store can prevent a member from doing so. Invariant: everything that a liar forges has a
 * mark that no honest write has.
 */

import type { Seen } from '../../src/core/dynamo/version/seen.ts';
import type { VersionMetadata } from '../../src/core/dynamo/version/state.ts';
import type { Dot, NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import { covers } from './oracle.ts';

/** Stands between the core of a liar and the other nodes. */
export interface Liar {
  /** The messages that the liar sends in place of this one. */
  says(message: Message): readonly Message[];
  /** Whether the liar's own core gets this message. */
  hears(from: NodeId, message: Message): boolean;
}

/** The time of a forged version. No clock shows fractions of a millisecond. */
export const forgedTime = (count: number): number => count + 0.5;

export const isForged = ({ time }: Pick<VersionMetadata, 'time'>): boolean => !Number.isInteger(time);

export class Lies {
  readonly #liars = new Map<NodeId, Liar>();
  readonly #seen = new Map<string, Seen[]>();

  /** The node lies from now on. */
  begin(node: NodeId, liar: Liar): void {
    this.#liars.set(node, liar);
  }

  /** Whether the node has ever lied. */
  has(node: NodeId): boolean {
    return this.#liars.has(node);
  }

  liar(node: NodeId): Liar | undefined {
    return this.#liars.get(node);
  }

  /** Records that a liar has claimed to have seen all of this. */
  claim(key: string, seen: Seen): void {
    this.#seen.set(key, [...(this.#seen.get(key) ?? []), seen]);
  }

  /** Whether a liar has claimed anything of the key. */
  hasClaimed(key: string): boolean {
    return this.#seen.has(key);
  }

  /**
   * Whether a liar has claimed to have seen the write, and so to know that it was replaced, or has forged a version
   * with its name. The lie may be older than the write: see checkers/lies.ts.
   */
  hasTouched({ key, dot }: { readonly key: string; readonly dot: Dot | undefined }): boolean {
    return dot !== undefined && (this.#seen.get(key) ?? []).some((seen) => covers(seen, dot));
  }
}
