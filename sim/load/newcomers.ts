/**
 * A key that gets a new writer with each write, as from a page that is loaded again and again ([VER-5]). To save the openings,
 * the client names the writer. The key is brought close to its limit before the faults begin, and passes it during them.
 */
import type { Dot } from '../../src/core/ids.ts';
import { nothingTracked, type TrackedContext } from '../world/operation-log.ts';
import type { World } from '../world/world.ts';
import type { Clients } from './clients.ts';
import type { ClientSession } from './session.ts';
import { paced, type Workload } from './workload.ts';

const key = 'board';
const value = (index: number): string => `${key}=${index}`;

/** In ms: longer than the minute for which writers above the limit stay ([VER-15]). */
const pause = 65_000;

export function newcomers(world: World, clients: Clients, meanMs: number): Workload {
  let writers = 0;

  /** Names have ten letters. */
  function newDot(): Dot {
    const digits = [...String(++writers).padStart(7, '0')];
    return [`new${digits.map((digit) => 'abcdefghij'.charAt(Number(digit))).join('')}`, 1];
  }

  /** Each write replaces the one before it. */
  function writeInTurn(session: ClientSession, count: number): void {
    for (let at = 0; at < count && !world.broken; at++) {
      const token = session.tokens.get(key) ?? nothingTracked;
      const write = session.put(key, value, { token, dot: newDot() });
      world.run(() => write.status !== 'pending', world.now + pause);
    }
  }

  function setup(): void {
    const [writer, ...readers] = clients.ready();
    if (writer === undefined) return;
    writeInTurn(writer, 3);
    // These sessions see a version that the owners will forget ([VER-24]).
    for (const reader of readers) reader.get(key, 0);
    writeInTurn(writer, 5);
    world.pass(pause);
    writeInTurn(writer, world.plan.node.limits.writersMax + world.random.int(-5, 1));
  }

  function write(session: ClientSession, token: TrackedContext): void {
    if (world.random.chance(0.25)) session.delete(key, { token, dot: newDot() });
    else session.put(key, value, { token, dot: newDot() });
  }

  function operate(session: ClientSession): void {
    if (world.random.chance(0.7)) session.get(key, 0, (_, token) => write(session, token));
    else write(session, session.tokens.get(key) ?? nothingTracked);
  }

  return { keys: [key], setup, ...paced(clients, 'newcomers', meanMs, operate) };
}
