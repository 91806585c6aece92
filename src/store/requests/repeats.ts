/**
 * Lets tabs that each write a merge back come to rest ([REPEAT-1]). Their merges are concurrent, so they are equal siblings, which each tab
 * merges again. That second write changes nothing: it is a *repeat*. Readers get equal repeats as one value, and so see no conflict.
 *
 *   [tea] [milk] ─merge─► [both] [both] ─merge─► repeat, repeat ─read─► [both]
 *
 * Other equal siblings stay apart, since they may be two increments. The invariant: replicas store and merge a repeat like any other
 * write, under a dot of its own. If they dropped one for its equal, a delete that has seen only that equal would lose both.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { KeyContext, Version } from '../../core/dynamo/version/state.ts';
import { type Dot, dotName } from '../../core/ids.ts';
import type { Cipher } from '../../room/sealed/sealing.ts';

/** The `time` of a repeat, which has no news to date. */
export const repeatTime = 1;

/** A write that replaces a forgotten version is no repeat, which costs one more round of merges. */
const versionsMax = 10_000;

const isRepeat = ({ time }: Version): boolean => time === repeatTime;
const nameOf = (key: string, dot: Dot): string => `${dotName(dot)} ${key}`;
const digestOf = (value: Uint8Array): string => bytesToHex(sha256(value));

export class Repeats {
  readonly #cipher: Cipher;
  /** The digests of the values that a write may repeat, by version, oldest first. */
  readonly #digests = new Map<string, string>();

  constructor(cipher: Cipher) {
    this.#cipher = cipher;
  }

  /** The versions that a reader gets. Its context still covers all. */
  shown(key: string, versions: readonly Version[]): readonly Version[] {
    const [first, second] = versions;
    const mayBeEqual = second !== undefined && versions.every(({ size }) => size === first?.size);
    if (!mayBeEqual && !versions.some(isRepeat)) return versions;
    const repeated = new Set<string>();
    return versions.filter((version) => {
      const digest = this.#note(key, version);
      if (digest === undefined || !isRepeat(version)) return true;
      return !repeated.has(digest) && repeated.add(digest);
    });
  }

  /** Whether this value equals each version that it replaces. Only versions that were read as siblings, or are repeats, count. */
  isRepeat(key: string, value: Uint8Array, { live }: KeyContext): boolean {
    if (this.#digests.size === 0) return false;
    const [digest, ...others] = new Set(live.map(({ dot }) => this.#digests.get(nameOf(key, dot))));
    return digest !== undefined && others.length === 0 && digest === digestOf(value);
  }

  /** Returns the digest of the value. Undefined if the version is damaged, which its decoding reports. */
  #note(key: string, { dot, value }: Version): string | undefined {
    // Many go at once: an iterator has to pass all deleted entries before it finds the oldest one.
    if (this.#digests.size >= versionsMax)
      for (const oldest of [...this.#digests.keys()].slice(0, versionsMax / 2)) this.#digests.delete(oldest);
    try {
      const name = nameOf(key, dot);
      const digest = this.#digests.get(name) ?? digestOf(this.#cipher.open(key, value));
      this.#digests.set(name, digest);
      return digest;
    } catch {
      return undefined;
    }
  }
}
