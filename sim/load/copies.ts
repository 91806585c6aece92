/**
 * Tabs export keys, go on writing them, and import the old copies ([COPY-1]). A copy has no write of its own, so the checkers expect
 * the same of these keys as without imports: nothing is lost, and nothing that was replaced comes back. The copies of the last key are
 * restores, so there a write that entries have forgotten becomes a new write ([REAP-5]).
 */
import type { ClientReply, GetOutcome } from '../../src/core/client-requests.ts';
import { bytesOf } from '../../src/core/dynamo/replica/message-bytes.ts';
import { copiedWrite } from '../../src/core/dynamo/version/copy.ts';
import type { World } from '../world/world.ts';
import type { Clients } from './clients.ts';
import type { ClientSession } from './session.ts';
import { keysOf, paced, type Workload } from './workload.ts';

/** The exports of each key that may be imported. */
const copiesMax = 4;

export function copies(world: World, clients: Clients, meanMs: number): Workload {
  const keys = keysOf('copied', 2);
  const exported = new Map<string, GetOutcome[]>();

  function exportKey(session: ClientSession, key: string): void {
    session.get(key, 0, (copy) => exported.set(key, [copy, ...(exported.get(key) ?? [])].slice(0, copiesMax)));
  }

  /** As `putCopy` does it. A copy that exceeds one message is left out, since its puts show old values beside their replacements meanwhile. */
  function importKey({ host }: ClientSession, key: string): void {
    const copy = world.random.pick(exported.get(key) ?? []);
    if (copy === undefined || copy.context.seen.length === 0) return;
    if (copy.siblings.length > 1 && bytesOf(copy.siblings) > world.plan.node.limits.partBytes) return;
    const restoring = key === keys.at(-1) && { isRestore: true as const };
    for (const version of copy.siblings) {
      const write = world.log.identify(key, version);
      if (write === undefined) continue;
      write.isCopied = true;
      if (restoring) write.isRestored = true;
      // If all disks have lost the record that the version was replaced, the version is back.
      const isRemembered = world.hosts.some(({ disk }) => disk.knows(key, version.dot));
      if (write.replacedAt !== undefined && !isRemembered) write.mayReturn = true;
    }
    const write = copiedWrite(copy.context, copy.siblings);
    world.ask(host, { kind: 'put', key, w: 0, ...write, ...restoring }, (reply) => answered(key, reply));
  }

  function answered(key: string, reply: ClientReply): void {
    if (reply.kind !== 'put') return;
    if (reply.outcome.ok) world.mark('copy imported');
    else if (reply.outcome.error === 'siblings') world.report('L2', `a copy of ${key} is refused for its siblings`);
  }

  function operate(session: ClientSession): void {
    const { random } = world;
    const key = random.pick(keys);
    if (key === undefined) return;
    const value = (index: number): string => `${key}=${index}`;
    if (random.chance(0.3)) importKey(session, key);
    else if (random.chance(0.35)) exportKey(session, key);
    else if (random.chance(0.4)) session.put(key, value, {});
    else {
      session.get(key, 0, (_, token) => {
        if (random.chance(0.3)) session.delete(key, { token });
        else session.put(key, value, { token });
      });
    }
  }

  return { keys, ...paced(clients, 'copies', meanMs, operate) };
}
