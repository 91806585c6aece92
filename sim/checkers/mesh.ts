/** [RELAY-2] Once the faults have ended, no node of a partial mesh calls a running member down or out. */
import { shortName } from '../world/names.ts';
import type { World } from '../world/world.ts';

/** The running members that some node does not call up. */
export function meshFaults(world: World): { checker: string; text: string }[] {
  if (!world.mesh.isPartial) return [];
  return world.live().flatMap((host) => {
    const { members = [] } = host.core?.view() ?? {};
    const running = members.filter(({ id }) => world.host(id)?.lives && world.host(id)?.isMember);
    const down = running.filter(({ status }) => status !== 'up' && status !== 'hidden');
    return down.map(({ id, status }) => ({
      checker: 'RELAY-2',
      text: `${shortName(host.id)} calls ${shortName(id)} ${status}`,
    }));
  });
}
