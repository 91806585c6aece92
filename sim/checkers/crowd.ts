/**
 * A crowd at rest: each visitor has its gateways and no other link ([CROWD-2]), and reaches all members ([CROWD-3]). Members
 * have about equal shares of the links ([CROWD-5]), and are no more than their bound ([CROWD-6]).
 */
import type { CoreView } from '../../src/core/view.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { World } from '../world/world.ts';

const isInCrowd = (world: World, host: Host): boolean =>
  world.discovery.hasBeenCrowd && host.core?.view().crowd !== undefined;

const membersMaxOf = (world: World, { ring }: CoreView): number =>
  Math.max(world.plan.node.limits.membersMax, ring.n + 2);

const membersOf = ({ members }: CoreView): CoreView['members'] =>
  members.filter(({ status }) => status !== 'left' && status !== 'out');

/** Whether a visitor that has stayed need not join, since its crowd has all its members. */
export function mayVisit(world: World, host: Host): boolean {
  const view = host.core?.view();
  return view !== undefined && isInCrowd(world, host) && membersOf(view).length >= membersMaxOf(world, view);
}

/** Whether two nodes need a link, whichever gateways a visitor chooses. */
export function needLink(world: World, a: Host, b: Host): boolean {
  if (!world.mesh.allows(a.id, b.id)) return false;
  if (!world.discovery.hasBeenCrowd || (a.isMember && b.isMember)) return true;
  return (a.isMember || b.isMember) && !isInCrowd(world, a.isMember ? b : a);
}

export function crowdFaults(world: World): { checker: string; text: string }[] {
  const hosts = world.live().filter((host) => isInCrowd(world, host));
  const members = hosts.filter(({ isMember }) => isMember);
  const visitors = hosts.filter(({ isMember }) => !isMember);
  const found: { checker: string; text: string }[] = [];
  const say = (checker: string, { id }: Host, text: string) =>
    found.push({ checker, text: `${shortName(id)} ${text}` });
  const needed = Math.min(world.plan.node.limits.gateways, members.length);
  for (const host of visitors) {
    const view = host.core?.view();
    const links = world.network.linksOf(host.id);
    const gateways = view?.crowd?.gateways.filter((node) => world.network.whole(host.id, node)) ?? [];
    const linkable = members.filter(({ id }) => world.mesh.allows(host.id, id)).length;
    if (links.length !== Math.min(needed, linkable) || gateways.length !== links.length)
      say('CROWD-2', host, `has the gateways ${gateways.map(shortName)} and links to ${links.map(shortName)}`);
    const missed = view ? membersOf(view).filter(({ status }) => status !== 'up' && status !== 'hidden') : [];
    if (missed.length > 0) say('CROWD-3', host, `does not reach ${missed.map(({ id }) => shortName(id))}`);
  }
  const share = (needed * visitors.length) / members.length;
  for (const host of members) {
    const view = host.core?.view();
    const links = world.network.linksOf(host.id).filter((node) => visitors.some(({ id }) => id === node)).length;
    // In a partial mesh, visitors go where they can link.
    if (!world.mesh.isPartial && links > Math.max(1.1 * share, Math.ceil(share) + 1))
      say('CROWD-5', host, `has ${links} links to visitors, and its share is ${share.toFixed(1)}`);
    // A kept node never steps down ([CROWD-10]).
    const tabs = members.filter(({ id }) => !world.mesh.kept.has(id)).length;
    if (view && world.plan.node.join !== 'now' && tabs > membersMaxOf(world, view))
      say('CROWD-6', host, `is one of ${members.length} members`);
  }
  return found;
}
