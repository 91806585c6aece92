/**
 * Merkle trees for anti-entropy (P§4.7): they let two replicas find the keys that differ without sending all keys ([AE-1]). Each
 * partition has one tree over this node's keys and their versions. Equal contents give equal roots, whatever the order of insertion.
 *
 *   partition ── root ── 16 branches ── 256 leaves (last byte of the key's position) ── keys
 *
 * The hash of a key and its versions is an MD5. The hash of a leaf, a branch or a root is the exclusive or of all hashes below
 * it. So a change of one key costs one MD5. Hashes are 16 hex digits, '' if empty. docs/design/keys.md
 */

import { digest, md5Of } from '../../basics/utf8.ts';
import type { Partition } from '../../ids.ts';

const FAN_OUT = 16;

/** 64 bits, and the number of keys in them. */
interface Hash {
  high: number;
  low: number;
  count: number;
}

interface KeyHash extends Hash {
  readonly leaf: number;
}

/** Most leaves have one key or none, so only the branches list their keys. */
interface Branch extends Hash {
  readonly keys: Map<string, KeyHash>;
}

interface Tree {
  /** A branch is made for its first key. */
  readonly branches: (Branch | undefined)[];
  readonly root: Hash;
}

export class MerkleForest {
  readonly #trees = new Map<Partition, Tree>();

  has(partition: Partition): boolean {
    return this.#trees.has(partition);
  }

  /** `canonical`: the key's versions as text. Undefined removes the key. */
  set(partition: Partition, leaf: number, key: string, canonical: string | undefined): void {
    if (canonical === undefined && !this.#trees.has(partition)) return;
    const tree = this.#trees.get(partition) ?? newTree();
    const branch = tree.branches[leaf >> 4] ?? newBranch();
    tree.branches[leaf >> 4] = branch;
    const before = branch.keys.get(key);
    const after = canonical === undefined ? undefined : hashOf(key, canonical, leaf);
    if (after) branch.keys.set(key, after);
    else branch.keys.delete(key);
    for (const sum of [branch, tree.root]) {
      if (before) change(sum, before, -1);
      if (after) change(sum, after, 1);
    }
    if (tree.root.count > 0) this.#trees.set(partition, tree);
    else this.#trees.delete(partition);
  }

  root(partition: Partition): string {
    return hexOf(this.#trees.get(partition)?.root);
  }

  /** 16 hashes. */
  branches(partition: Partition): readonly string[] {
    const branches = this.#trees.get(partition)?.branches;
    return Array.from({ length: FAN_OUT }, (_, branch) => hexOf(branches?.[branch]));
  }

  /** The leaves under these branches that are not empty. */
  leaves(partition: Partition, branches: readonly number[]): [leaf: number, hash: string][] {
    return branches.flatMap((branch) => {
      const sums = Array.from({ length: FAN_OUT }, noHash);
      for (const [, hash] of this.#keysIn(partition, branch)) change(sums[hash.leaf % FAN_OUT], hash, 1);
      return sums.flatMap((sum, at): [number, string][] =>
        sum.count > 0 ? [[branch * FAN_OUT + at, hexOf(sum)]] : [],
      );
    });
  }

  keys(partition: Partition, leaf: number): string[] {
    const keys: string[] = [];
    for (const [key, hash] of this.#keysIn(partition, leaf >> 4)) if (hash.leaf === leaf) keys.push(key);
    return keys;
  }

  #keysIn(partition: Partition, branch: number): Iterable<readonly [string, KeyHash]> {
    return this.#trees.get(partition)?.branches[branch]?.keys ?? [];
  }

  /** The partitions that are not empty. */
  partitions(): Partition[] {
    return [...this.#trees.keys()].sort((a, b) => a - b);
  }

  allKeys(partition: Partition): string[] {
    return (this.#trees.get(partition)?.branches ?? []).flatMap((branch) => [...(branch?.keys.keys() ?? [])]);
  }

  clear(): void {
    this.#trees.clear();
  }
}

export const digestOfRoots = (roots: readonly (readonly [Partition, string])[]): string => digest(roots.join());

/** The root with this key's hash added, or removed if the root has it. */
export function toggledRoot(root: string, key: string, canonical: string): string {
  const sum = hashOf(key, canonical, 0);
  sum.high ^= Number.parseInt(root.slice(0, 8) || '0', 16);
  sum.low ^= Number.parseInt(root.slice(8) || '0', 16);
  return sum.high === 0 && sum.low === 0 ? '' : hexOf(sum);
}

const noHash = (): Hash => ({ high: 0, low: 0, count: 0 });

const newBranch = (): Branch => ({ high: 0, low: 0, count: 0, keys: new Map() });

const newTree = (): Tree => ({ branches: new Array(FAN_OUT), root: noHash() });

function hashOf(key: string, canonical: string, leaf: number): KeyHash {
  const bytes = md5Of(JSON.stringify([key, canonical]));
  return { high: int32At(bytes, 0), low: int32At(bytes, 4), count: 1, leaf };
}

/** Uses no DataView: to create one, a browser would first copy the small array out of the JavaScript heap. */
function int32At(bytes: Uint8Array, from: number): number {
  let number = 0;
  for (let at = from; at < from + 4; at++) number = (number << 8) | (bytes[at] ?? 0);
  return number;
}

/** Adds a key's hash, or removes it. */
function change(sum: Hash | undefined, { high, low }: Hash, by: 1 | -1): void {
  if (sum === undefined) return;
  sum.high ^= high;
  sum.low ^= low;
  sum.count += by;
}

function hexOf(hash: Hash | undefined): string {
  if (hash === undefined || hash.count === 0) return '';
  return hexOfHalf(hash.high) + hexOfHalf(hash.low);
}

const hexOfHalf = (half: number): string => (half >>> 0).toString(16).padStart(8, '0');
