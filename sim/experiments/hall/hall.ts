/**
 * A lecture hall: hundreds of tabs in one room, which all watch one key, while people come and go and write. The nodes have their
 * standard settings, except that they count as having stayed after a minute.
 */
import { defaultOptions, defaultTimes } from '../../../src/core/config.ts';
import { textOf } from '../../../src/core/dynamo/version/state.ts';
import { RingNode } from '../../../src/core/node.ts';
import { AcksChecker } from '../../checkers/acks.ts';
import { LostChecker } from '../../checkers/lost.ts';
import { primariesOf, unsettled } from '../../checkers/settled.ts';
import { Clients } from '../../load/clients.ts';
import type { Host } from '../../world/host.ts';
import type { Observer } from '../../world/observer.ts';
import { makePlan } from '../../world/plan.ts';
import { World } from '../../world/world.ts';

/** The key that all tabs watch. */
export const poll = 'poll';
/** In simulated ms. */
const times = {
  arrival: 30_000,
  probation: 60_000,
  write: 250,
  turnover: 1000,
  rest: 300_000,
};

export class Hall implements Observer {
  readonly world: World;
  readonly clients: Clients;
  readonly #lost: LostChecker;
  /** The versions of which each tab's watcher was told last. */
  readonly #told = new Map<Host, string>();

  constructor(seed: number) {
    const node = { ...defaultOptions, times: { ...defaultTimes, probation: times.probation } };
    const plain = {
      zones: 10_000,
      weights: [1],
      diskLatency: 5,
      keysAtOnce: 0,
      mixed: false,
      someOnlyVisit: false,
    };
    this.world = new World(
      {
        ...makePlan(seed, 0, 0),
        ...plain,
        node,
        delay: 20,
        goodbye: 0,
        lastsDays: true,
      },
      (of) => new RingNode(of),
    );
    this.clients = new Clients(this.world);
    this.#lost = new LostChecker(this.world);
    this.world.observe(this, this.clients, new AcksChecker(this.world), this.#lost);
  }

  started(host: Host): void {
    this.world.ask(host, { kind: 'watch', key: poll }, (reply) => {
      if (reply.kind === 'watch') this.#told.set(host, namesOf(reply.outcome.siblings));
    });
  }

  stopped(host: Host): void {
    this.#told.delete(host);
  }

  get members(): Host[] {
    return this.world.live().filter(({ isMember }) => isMember);
  }

  get visitors(): Host[] {
    return this.world.live().filter(({ isMember }) => !isMember);
  }

  /** The teacher opens the room, and the others come within half a minute. */
  fill(tabs: number): void {
    const { world } = this;
    world.start(world.addHost());
    for (let tab = 1; tab < tabs; tab++)
      world.after(1000 + world.random.int(0, times.arrival), () => world.start(world.addHost()));
    world.pass(times.arrival + times.probation + 2000);
  }

  /** A tab reads a key and writes it again. */
  update(host: Host, key: string): void {
    const session = this.clients.session(host);
    session?.get(key, 0, (_, token) => session.put(key, (index) => `value ${index}`, { token }));
  }

  /** Tabs write four times a second. Each second a visitor goes and a new tab comes. Returns the end of both. */
  bustle(): () => void {
    const { world, clients } = this;
    const { random } = world;
    const ends = [
      clients.every('writes', times.write, ({ host }) =>
        this.update(host, random.chance(0.3) ? poll : `cart${random.int(0, 30)}`),
      ),
      clients.every('goes', times.turnover, ({ host }) => {
        if (host.isMember) return;
        world.stop(host, random.chance(0.7) ? 'close' : 'crash');
        world.start(world.addHost());
      }),
    ];
    return () => ends.forEach((end) => void end());
  }

  /** Whether all members that run have one ring and reach each other, and the owners of the watched key alone have all of it. */
  get isCalm(): boolean {
    const { world, members } = this;
    const views = members.flatMap(({ core }) => core?.view() ?? []);
    const isThere = (id: string): boolean => world.host(id)?.lives === true;
    const agree = views.every(
      (view) =>
        view.ring.hash === views[0]?.ring.hash &&
        view.members.every(
          ({ id, status }) => status === 'left' || status === 'out' || (status === 'up') === isThere(id),
        ),
    );
    const [state, ...others] = this.#owners.map(({ core }) => core && textOf(core.state(poll)));
    const isPending = world.live().some((host) => this.clients.session(host)?.pending.size);
    return agree && !isPending && others.every((other) => other === state);
  }

  get #owners(): Host[] {
    const walk = this.members[0]?.core?.explain(poll).walk ?? [];
    return this.members.filter(({ id }) => walk.some(({ node, role }) => node === id && role === 'primary'));
  }

  /** The versions that the owners hold of the watched key. */
  get last(): string {
    return namesOf(this.#owners[0]?.core?.state(poll).live ?? []);
  }

  /** The open tabs whose watchers lack the last state. */
  behind(): Host[] {
    const { last } = this;
    return this.world.live().filter((host) => (this.#told.get(host) ?? '') !== last);
  }

  /** Waits until nothing is left to do, and reports what is left at the time limit. */
  rest(): void {
    const { world, clients } = this;
    const until = world.now + times.rest;
    while (!world.broken && world.now < until && unsettled(world, clients).length > 0) world.pass(5000);
    for (const { checker, text } of unsettled(world, clients).slice(0, 5))
      world.report(checker, `not at rest: ${text}`);
  }

  /** Tabs that have closed with data come back. Then each acknowledged write has to be at its owners. Returns their number. */
  judge(): number {
    const { world } = this;
    for (const host of world.hosts) if (host.state === 'down' && [...host.disk.keys()].length > 0) world.start(host);
    world.pass(times.probation);
    this.rest();
    const keys = [...world.log.keys()];
    for (const key of keys) if (primariesOf(world, key).length === 0) world.report('S1', `${key} has no owner`);
    this.#lost.atRest();
    return keys.flatMap((key) => world.log.writesOf(key)).filter(({ status }) => status === 'ok').length;
  }
}

const namesOf = (versions: readonly { readonly dot: readonly [string, number] }[]): string =>
  versions.map(({ dot }) => dot.join(':')).join(' ');
