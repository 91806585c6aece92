/**
 * [S1] No acknowledged write is lost, and [S4] no replaced or deleted one comes back. At rest, each primary, and each read of N,
 * holds a set S with must ⊆ S ⊆ must ∪ may.
 *
 * A write is replaced if the writer of an acknowledged write had truly seen it. It is perhaps replaced if the writer of a write
 * with an unknown end had.
 *   must = acknowledged, neither replaced nor perhaps replaced, and not excused (see acks.ts)
 *   may  = all others that are neither replaced nor failed
 *
 * A liar may overwrite the writes that it names, and bring them back ([VER-8]): see world/lies.ts.
 */
import type { VersionMetadata } from '../../src/core/dynamo/version/state.ts';
import type { Past } from '../world/causal-past.ts';
import { shortName } from '../world/names.ts';
import type { Observer } from '../world/observer.ts';
import { mayBeGone, type OperationLog, type WriteOperation } from '../world/operation-log.ts';
import type { World } from '../world/world.ts';
import { describeReceipt } from './acks.ts';
import { primariesOf } from './settled.ts';

export interface Expected {
  readonly must: ReadonlySet<WriteOperation>;
  readonly may: ReadonlySet<WriteOperation>;
}

export function expected(log: OperationLog, key: string): Expected {
  const writes = log.writesOf(key);
  const pasts = (some: readonly WriteOperation[]): Past =>
    log.past(
      key,
      some.map(({ token }) => token.past),
    );
  // If a write may be gone, it proves neither that the writes that it replaced are obsolete, nor that they are there.
  const gone = mayBeGone(writes);
  const replaced = pasts(writes.filter(({ status, index }) => status === 'ok' && !gone.has(index)));
  const perhaps = pasts(
    writes.filter(({ status, index }) => gone.has(index) || status === 'unknown' || status === 'pending'),
  );
  const stands = writes.filter((write) => !replaced.has(write.index) && write.status !== 'failed');
  const must = stands.filter((write) => write.status === 'ok' && !write.excused && !perhaps.has(write.index));
  return { must: new Set(must), may: new Set(stands.filter((write) => !must.includes(write))) };
}

export class LostChecker implements Observer {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  atRest(): void {
    for (const key of this.#world.log.keys()) {
      for (const host of primariesOf(this.#world, key)) {
        this.judge(key, host.core?.state(key).live ?? [], shortName(host.id));
      }
    }
  }

  /** Judges the versions that `where` holds of a key at rest. */
  judge(key: string, versions: readonly VersionMetadata[], where: string): void {
    const { must, may } = expected(this.#world.log, key);
    const found = new Set<WriteOperation>();
    for (const clock of versions) {
      const write = this.#world.log.identify(key, clock);
      if (write === undefined) continue;
      found.add(write);
      if (must.has(write) || may.has(write) || write.mayReturn || this.#world.lies.hasTouched(write)) continue;
      this.#world.report('S4', `write ${write.index} of ${key} is back on ${where} (${write.status})`);
    }
    for (const write of must) {
      if (found.has(write) || write.kind === 'delete') continue;
      this.#world.report(
        'S1',
        `write ${write.index} of ${key} is not on ${where} (${describeReceipt(write.receipt)}; dot ${write.dot})`,
      );
    }
  }
}
