/**
 * [S3] A version is discarded only after it was replaced or deleted, and no write replaces what its writer had not
 * seen. [S5] No version lies beside one that replaced it. [REAP-9] Only a delete removes a key's last value.
 * The checker looks at each new state of a key on each node.
 */

import { type KeyState, nothing, type VersionMetadata } from '../../src/core/dynamo/version/state.ts';
import { dotName } from '../../src/core/ids.ts';
import type { PagedState } from '../../src/core/message.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Loss, Observer } from '../world/observer.ts';
import type { WriteOperation } from '../world/operation-log.ts';
import { covers, has } from '../world/oracle.ts';
import { ownMessages } from '../world/own-messages.ts';
import type { World } from '../world/world.ts';
import { mayBeForgotten } from './forgotten.ts';

export class VersionsChecker implements Observer {
  readonly #world: World;
  readonly #states = new Map<Host, Map<string, KeyState>>();
  /** The keys of each pending write. If the disk refuses a write, the core undoes it. */
  readonly #writes = new Map<Host, Map<number, readonly string[]>>();

  constructor(world: World) {
    this.#world = world;
  }

  /** The core has not heard yet that its disk is gone. */
  losing(host: Host, before: boolean, loss: Loss): void {
    if (!before && loss === 'wiped') this.#states.set(host, new Map());
  }

  stepped(host: Host, input: Input, ready: Ready): void {
    if (input.type === 'opened') {
      this.#states.set(host, new Map(host.disk.entriesAfter('')));
      this.#writes.set(host, new Map());
    }
    const keys = ready.writes?.writes.flatMap((write) => (write.kind === 'key' ? [write.key] : [])) ?? [];
    if (input.type === 'write-failed') {
      // If this step writes the key again, the core's state is the one after that, and not the one that it went back to.
      for (const key of this.#writes.get(host)?.get(input.id) ?? [])
        this.#states.get(host)?.set(key, keys.includes(key) ? nothing : (host.core?.state(key) ?? nothing));
    }
    if (input.type === 'written') this.#writes.get(host)?.delete(input.id);
    if (ready.writes) this.#writes.get(host)?.set(ready.writes.id, keys);
    for (const write of ready.writes?.writes ?? []) {
      if (write.kind !== 'key') continue;
      const held = this.#states.get(host) ?? new Map<string, KeyState>();
      this.#states.set(host, held);
      if (write.entry === undefined) held.delete(write.key);
      else {
        this.#compare(host, write.key, held.get(write.key) ?? nothing, write.entry);
        held.set(write.key, write.entry);
      }
    }
    for (const message of ownMessages(ready)) {
      if (message.type === 'store' && message.reason === 'put') this.#claims(message);
      if (message.type === 'round') for (const state of message.puts?.states ?? []) this.#claims(state);
    }
  }

  #compare(host: Host, key: string, before: KeyState, after: KeyState): void {
    const where = `${key} on ${shortName(host.id)}`;
    for (const version of before.live) {
      // After its disk has lost a version, the node has not seen it any more.
      if (has(after.live, version.dot) || (host.disk.hasLost(key) && !covers(after.seen, version.dot))) continue;
      const write = this.#world.log.identify(key, version);
      // If a node hears of a replacement too late, it forgets it at once ([DEL-2], [VER-5]).
      const isTooLate = write && mayBeForgotten(this.#world, write);
      const isKnown = covers(after.seen, version.dot) || isTooLate;
      if (!isKnown || write?.replacedAt === undefined)
        this.#world.report('S3', `${dotName(version.dot)} of ${where} is discarded, but nothing replaces it`);
    }
    if (after.live.length === 0) this.#emptied(key, where, before);
    const writes = after.live.flatMap((version) => this.#world.log.identify(key, version) ?? []);
    for (const write of writes) {
      const above = writes.find(({ token }) => token.past.has(write.index));
      if (above && !write.mayReturn && !mayBeForgotten(this.#world, write))
        this.#world.report(
          'S5',
          `write ${write.index} of ${where} lies beside write ${above.index}, which replaces it`,
        );
    }
    if (after.live.length > 1) this.#world.mark('siblings');
  }

  #emptied(key: string, where: string, before: KeyState): void {
    const { log } = this.#world;
    const dropped = before.live.flatMap((version) => log.identify(key, version) ?? []);
    const isDeleted = ({ index }: WriteOperation): boolean =>
      log.writesOf(key).some(({ kind, dot, token }) => kind === 'delete' && dot && token.past.has(index));
    if (dropped.length > 0 && !dropped.some(isDeleted))
      this.#world.report('REAP-9', `${where} loses its last value, which no delete has seen`);
  }

  /** A put covers only what its writer has seen, and what others have replaced. */
  #claims({ key, seen, live }: PagedState): void {
    const [own] = live.flatMap((version: VersionMetadata) => this.#world.log.identify(key, version) ?? []);
    if (own === undefined) return;
    for (const write of this.#world.log.seenIn(key, seen)) {
      if (write === own || own.token.past.has(write.index) || write.replacedAt !== undefined || write.kind === 'delete')
        continue;
      this.#world.report(
        'S3',
        `write ${own.index} of ${key} replaces write ${write.index}, which its writer has not seen`,
      );
    }
  }
}
