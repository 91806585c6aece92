/** Takes a hall through its faults, and measures its links, its messages, and how late its watchers are. */
import type { Host } from '../../world/host.ts';
import type { Violation } from '../../world/world.ts';
import { faults } from './faults.ts';
import { Hall, poll } from './hall.ts';

export interface HallFigures {
  readonly tabs: number;
  readonly members: number;
  /** The most links that a visitor has had in the faults, other than one on its way into the ring or out of it. */
  readonly visitorLinks: number;
  /** At rest: the most links of a member, and the links to visitors that each member would have if all had the same. */
  readonly memberLinks: number;
  readonly share: number;
  /** Messages that each sends a second at rest, on average. */
  readonly idle: { readonly member: number; readonly visitor: number };
  /** For one write to the watched key: the most messages that an owner sends for watchers other than its own visitors. */
  readonly ownerMessages: number;
  /** For each fault: the ms from a calm ring until all watchers have its last state. */
  readonly lateMs: Readonly<Record<string, number>>;
  /** Acknowledged writes. */
  readonly writes: number;
  readonly violations: readonly Violation[];
}

/** In simulated ms. */
const times = {
  idle: 120_000,
  fault: [3000, 25_000],
  watched: 30_000,
  look: 50,
  lookAtLinks: 500,
} as const;

export function measure(tabs: number, seed: number, say: (line: string) => void = () => undefined): HallFigures {
  const hall = new Hall(seed);
  hall.fill(tabs);
  hall.rest();
  say(`${tabs} tabs are at rest, ${hall.members.length} of them members`);
  const ownerMessages = messagesOfWrite(hall);
  const idle = messagesAtRest(hall);
  const visitorLinks = watchLinks(hall);
  const lateMs: Record<string, number> = {};
  for (const [name, begin] of Object.entries(faults)) {
    lateMs[name] = lateAfter(hall, () => begin(hall));
    say(`${name}: all watchers have the last state ${lateMs[name]} ms after the ring is calm`);
  }
  const writes = hall.judge();
  const { members, visitors, world } = hall;
  const memberLinks = Math.max(...members.map(({ id }) => world.network.linksOf(id).length));
  const links = {
    visitorLinks: visitorLinks(),
    memberLinks,
    share: (world.plan.node.limits.gateways * visitors.length) / members.length,
  };
  return { tabs, members: members.length, ...links, idle, ownerMessages, lateMs, writes, violations: world.violations };
}

/** Counts what each tab sends in so many ms. */
function sentIn({ world }: Hall, ms: number, counts: (type: string, to: string) => boolean): Map<Host, number> {
  const sent = new Map<Host, number>();
  let isOver = false;
  world.observe({
    stepped: (host, _, { sends }) => {
      if (!isOver)
        sent.set(host, (sent.get(host) ?? 0) + sends.filter(({ message, to }) => counts(message.type, to)).length);
    },
  });
  world.pass(ms);
  isOver = true;
  return sent;
}

function messagesOfWrite(hall: Hall): number {
  const { world, visitors } = hall;
  for (const host of visitors.slice(0, 1)) hall.update(host, poll);
  const sent = sentIn(hall, 1000, (type, to) => type === 'changed' && world.host(to)?.isMember === true);
  if (hall.behind().length > 0) world.report('CROWD-4', `${hall.behind().length} watchers lack a write after 1 s`);
  return Math.max(...sent.values());
}

function messagesAtRest(hall: Hall): HallFigures['idle'] {
  hall.world.pass(times.watched);
  const sent = sentIn(hall, times.idle, () => true);
  const rate = (hosts: readonly Host[]): number =>
    hosts.reduce((sum, host) => sum + (sent.get(host) ?? 0), 0) / hosts.length / (times.idle / 1000);
  return { member: rate(hall.members), visitor: rate(hall.visitors) };
}

/**
 * Looks at the links of all visitors from now on. Returns the most so far of those that were never members, nor called to join. A
 * visitor that is called links to all members first, and may close before it has joined.
 */
function watchLinks(hall: Hall): () => number {
  const { world } = hall;
  const most = new Map<Host, number>();
  const joiners = new Set<Host>();
  world.observe({
    stepped: (host, input) => {
      if (input.type === 'message' && input.message.type === 'status' && input.message.census?.join) joiners.add(host);
    },
  });
  const look = (): void => {
    for (const host of world.live()) {
      if (host.isMember) joiners.add(host);
      most.set(host, Math.max(most.get(host) ?? 0, world.network.linksOf(host.id).length));
    }
    world.after(times.lookAtLinks, look);
  };
  look();
  return () => Math.max(...[...most].flatMap(([host, links]) => (joiners.has(host) ? [] : [links])));
}

/** The last write comes while the fault lasts. The time begins again whenever the ring is not calm, or has another state. */
function lateAfter(hall: Hall, begin: () => () => void): number {
  const { world } = hall;
  const ends = [hall.bustle(), begin()];
  world.pass(world.random.int(...times.fault));
  for (const host of world.random.shuffle(hall.members).slice(0, 1)) hall.update(host, poll);
  world.pass(1000);
  for (const end of ends) end();
  let late = 0;
  let calmAt = world.now;
  let last = hall.last;
  for (const until = world.now + times.watched; world.now < until && !world.broken; world.pass(times.look)) {
    if (hall.behind().length === 0 || hall.last !== last || !hall.isCalm) [calmAt, last] = [world.now, hall.last];
    else late = Math.max(late, world.now + times.look - calmAt);
  }
  if (!hall.isCalm) world.report('L1', `the ring is not calm ${times.watched} ms after its fault`);
  return late;
}
