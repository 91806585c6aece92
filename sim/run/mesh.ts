/** The last part of a run with a partial mesh: the room has to work as a fully linked one ([RELAY-2]). */
import { meshFaults } from '../checkers/mesh.ts';
import { ClientSession } from '../load/session.ts';
import { shortName } from '../world/names.ts';
import type { World } from '../world/world.ts';

/** In simulated ms. */
const watched = {
  for: 5000,
  every: 250,
};

/** If the kept node has left or was destroyed, its operator starts another one. */
export function replaceKeptNode(world: World): void {
  const stays = world.live().some(({ id, leaving }) => world.mesh.kept.has(id) && !leaving);
  if (!stays) world.start(world.addKeptNode());
}

/** At rest: each node puts a key with W = N, which must be met. Meanwhile no node may call a member down, or itself isolated. */
export function judgeMesh(world: World): void {
  const waiting = new Set(world.live());
  for (const host of world.live()) {
    const { n = 0 } = host.core?.view().ring ?? {};
    const session = new ClientSession(world, host);
    const key = `mesh ${host.id}`;
    session.get(key, n, (_, token) => {
      session.put(
        key,
        () => 'relayed',
        { token, w: n },
        () => {
          const { receipt } = world.log.writesOf(key).at(-1) ?? {};
          if (receipt?.quorum === 'met') waiting.delete(host);
        },
      );
    });
  }
  for (let ms = 0; ms < watched.for && !world.broken; ms += watched.every) {
    world.pass(watched.every);
    for (const { checker, text } of meshFaults(world)) world.report(checker, text);
  }
  for (const { id } of waiting) world.report('RELAY-2', `a put of ${shortName(id)} has not met its quorum`);
  for (const { id, core } of world.live()) {
    if (core?.view().alarms.some(({ code }) => code === 'isolated'))
      world.report('RELAY-2', `${shortName(id)} feels alone`);
  }
}
