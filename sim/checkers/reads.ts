/**
 * The answers to gets.
 * - [S6] The context covers every returned version, siblings are concurrent, and values are those that were written.
 * - Sessions ([GET-4]): if a read met its quorum, it shows all that its session has written (read-your-writes) or read
 *   before (monotonic-reads), or what replaced it. If it shows a write, it shows no less than its writer had seen
 *   (writes-follow-reads).
 */
import type { ClientReply } from '../../src/core/client-requests.ts';
import type { Observer } from '../world/observer.ts';
import { isSeen, type ReadOperation, type WriteOperation } from '../world/operation-log.ts';
import { covers } from '../world/oracle.ts';
import { textOf } from '../world/text.ts';
import type { World } from '../world/world.ts';
import { mayBeForgotten } from './forgotten.ts';

type Outcome = Extract<ClientReply, { kind: 'get' }>['outcome'];

export class ReadsChecker implements Observer {
  readonly #world: World;

  constructor(world: World) {
    this.#world = world;
  }

  answered(read: ReadOperation | WriteOperation, reply: ClientReply): void {
    if (read.kind !== 'get' || reply.kind !== 'get') return;
    const { outcome } = reply;
    const where = `read ${read.index} of ${read.key}`;
    const shown: WriteOperation[] = [];
    for (const version of outcome.siblings) {
      const write = this.#world.log.identify(read.key, version);
      if (!covers(outcome.context.seen, version.dot))
        this.#world.report('S6', `${where}: its context misses ${version.dot}`);
      if (write === undefined) continue;
      shown.push(write);
      if (textOf(version.value) !== write.value)
        this.#world.report('S6', `${where} shows another value than write ${write.index} wrote`);
    }
    for (const { token, mayReturn } of shown) {
      const below = shown.find((write) => token.past.has(write.index) && !write.mayReturn);
      if (below && !mayReturn && !mayBeForgotten(this.#world, below))
        this.#world.report('S5', `${where} shows write ${below.index} beside what replaced it`);
    }
    this.#claims(where, read.key, outcome, shown);
    if (outcome.quorum === 'under') this.#world.mark('read under quorum');
    else this.#sessionHolds(read, where, outcome, shown);
  }

  /** A write that the context covers, and the read does not show, was replaced or deleted. */
  #claims(where: string, key: string, { context }: Outcome, shown: readonly WriteOperation[]): void {
    for (const write of this.#world.log.seenIn(key, context.seen)) {
      if (shown.includes(write) || write.replacedAt !== undefined || write.kind === 'delete') continue;
      // If all disks have lost the write, the claim does no harm.
      if (write.excused && this.#isNowhere(write)) continue;
      this.#world.report('S3', `${where} claims write ${write.index}, which it does not show`);
    }
  }

  #isNowhere({ key, dot }: WriteOperation): boolean {
    return !this.#world.hosts.some(({ disk }) => dot !== undefined && disk.value(key, dot) !== undefined);
  }

  #sessionHolds(read: ReadOperation, where: string, { context }: Outcome, shown: readonly WriteOperation[]): void {
    const { log } = this.#world;
    for (const write of log.writesOf(read.key)) {
      const { index, session, excused, mayReturn } = write;
      if (write.dot === undefined || excused || isSeen(context.seen, write)) continue;
      // All nodes forget writes that were deleted or replaced long ago.
      if (mayBeForgotten(this.#world, write)) continue;
      // A session stops asking for a write that too many writers have followed ([VER-24]).
      if (read.seen.past.has(index) && write.outnumbered === undefined) {
        // Read-your-writes for the session's own writes, monotonic-reads for those that it had read.
        const checker = session === read.session ? 'read-your-writes' : 'monotonic-reads';
        this.#world.report(
          checker,
          `${where} on ${read.node} does not know write ${index}, which its session had seen`,
        );
      }
      const after = shown.find(({ token }) => token.past.has(index));
      if (after && !mayReturn)
        this.#world.report('writes-follow-reads', `${where}: write ${after.index} does not follow write ${index}`);
    }
  }
}
