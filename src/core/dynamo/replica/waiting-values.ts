/**
 * The values of a long state come in parts, and wait here until all are there ([VER-4]). A clock does not say which sibling has replaced
 * which version. So a replica that merged a part could drop a version whose replacement never comes, and even leave its key empty.
 *
 * The invariant: nothing here is stored or acknowledged. So any value may be forgotten, and is then asked for again.
 */

import { dotName } from '../../ids.ts';
import type { Limits } from '../../limits.ts';
import type { Told } from '../../message.ts';
import { dotsInBoth, type Version } from '../version/state.ts';
import { pagedBytes } from './message-bytes.ts';

/** In ms. Values outlast a broken link, so that their transfer goes on where it has stopped. */
const PATIENCE_MS = 600_000;

interface Env {
  readonly now: number;
  readonly limits: Pick<Limits, 'waitingBytes'>;
}

interface Waiting {
  /** By dot. */
  readonly versions: Map<string, Version>;
  readonly bytes: number;
  readonly at: number;
}

export class WaitingValues {
  readonly #env: Env;
  /** By key. The one that has waited longest for a part comes first. */
  readonly #keys = new Map<string, Waiting>();
  #bytes = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  /** The version with its value, if it has one or that value waits here. */
  withValue(key: string, version: Told): Version | undefined {
    if (version.value) return { ...version, value: version.value };
    const waiting = this.#keys.get(key)?.versions.get(dotName(version.dot));
    return waiting && dotsInBoth([version], [waiting]).length > 0 ? waiting : undefined;
  }

  /** Other keys make room for these values. Returns false, and forgets all values of the key, if those alone exceed the limit. */
  add(key: string, more: readonly Version[]): boolean {
    if (more.length === 0) return true;
    const { now, limits } = this.#env;
    const versions = this.#keys.get(key)?.versions ?? new Map<string, Version>();
    for (const version of more) versions.set(dotName(version.dot), version);
    const bytes = pagedBytes(key, { seen: [], live: [...versions.values()] });
    this.forget(key);
    if (bytes > limits.waitingBytes) return false;
    for (const other of this.#keys.keys()) {
      if (this.#bytes + bytes <= limits.waitingBytes) break;
      this.forget(other);
    }
    this.#bytes += bytes;
    this.#keys.set(key, { versions, bytes, at: now });
    return true;
  }

  forget(key: string): void {
    this.#bytes -= this.#keys.get(key)?.bytes ?? 0;
    this.#keys.delete(key);
  }

  tick(): void {
    for (const [key, { at }] of this.#keys) if (this.#env.now > at + PATIENCE_MS) this.forget(key);
  }
}
