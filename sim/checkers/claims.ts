/**
 * The claims of answers.
 * - [KEY-6] A list that is called complete has each key that a member had on its disk all the while.
 * - [GET-13], [WATCH-5], [KEY-7] Once all owners have had a key, no get or watch says `never` with `met`, and no list that covers
 *   the whole ring lacks it. For this the checker writes a few keys at the start, which no client changes: the *anchors*.
 *
 * The ring waits for no node that has left or was removed, knows nothing of a ring that was founded apart, and cannot miss what a
 * disk has lost unnoticed (docs/SPEC.md, "Exceptions"). After these, an anchor is no longer judged.
 */
import type { ClientReply, GetOutcome, KeysOutcome } from '../../src/core/client-requests.ts';
import type { Ring } from '../../src/core/dynamo/ring/fold.ts';
import type { Clients } from '../load/clients.ts';
import type { Host } from '../world/host.ts';
import { shortName } from '../world/names.ts';
import type { Loss, Observer } from '../world/observer.ts';
import type { World } from '../world/world.ts';
import { primariesOf } from './settled.ts';

type ClientSession = ReturnType<Clients['ready']>[number];

interface Anchor {
  readonly key: string;
  /** `spreading`: not all owners have had it yet. `excused`: it may rightly be missed. */
  state: 'spreading' | 'held' | 'excused';
  /** All hosts whose disk has ever had it. */
  readonly holders: Set<Host>;
  /** How many rings had been founded when all owners had it. */
  foundings: number;
}

/** Mean ms between two requests of the checker's clients. */
const everyMs = 400;

export class ClaimsChecker implements Observer {
  readonly #world: World;
  readonly #clients: Clients;
  readonly #keys: readonly string[];
  readonly #anchors: readonly Anchor[];
  readonly #rings = new Map<Host, Ring>();
  readonly #watching = new WeakSet<ClientSession>();
  #stop = (): void => undefined;

  /** `keys`: those of the workloads. */
  constructor(world: World, clients: Clients, keys: readonly string[]) {
    this.#world = world;
    this.#clients = clients;
    this.#keys = keys;
    this.#anchors = ['anchor0', 'anchor1', 'anchor2'].map((key) => ({
      key,
      state: 'spreading',
      holders: new Set(),
      foundings: 0,
    }));
  }

  start(): void {
    for (const { key } of this.#anchors) this.#clients.any()?.put(key, (index) => `${key}=${index}`, {});
    this.#stop = this.#clients.every('claims', everyMs, (session) => this.#ask(session));
  }

  stop(): void {
    this.#stop();
  }

  committed(host: Host): void {
    for (const anchor of this.#anchors) {
      if (!isOnDisk(host, anchor.key)) continue;
      anchor.holders.add(host);
      if (anchor.state !== 'spreading' || !this.#isWithAllOwners(anchor.key)) continue;
      anchor.state = 'held';
      anchor.foundings = this.#foundings;
    }
  }

  #isWithAllOwners(key: string): boolean {
    const rings = new Set(this.#world.hosts.map(({ core }) => core?.env.ring.hash));
    if (rings.size > 1 || rings.has(undefined)) return false;
    return primariesOf(this.#world, key).every((owner) => isOnDisk(owner, key));
  }

  get #foundings(): number {
    return this.#world.marks.get('found') ?? 0;
  }

  stepped(host: Host): void {
    const ring = host.core?.env.ring;
    if (ring === undefined || ring === this.#rings.get(host)) return;
    this.#rings.set(host, ring);
    for (const anchor of this.#anchors)
      if ([...anchor.holders].some(({ id }) => ring.left.has(id))) anchor.state = 'excused';
  }

  losing(host: Host, before: boolean, loss: Loss): void {
    if (before) return;
    for (const anchor of this.#anchors) {
      const isLost = anchor.holders.has(host) && !isOnDisk(host, anchor.key);
      if (isLost || loss === 'restored') anchor.state = 'excused';
    }
  }

  #ask(session: ClientSession): void {
    const { random } = this.#world;
    const { host } = session;
    const anchor = random.pick(this.#anchors);
    if (anchor === undefined) return;
    if (random.chance(0.4)) return this.#list(host, random.pick([anchor.key, random.pick(this.#keys)]) ?? anchor.key);
    if (anchor.state !== 'held') return;
    const judge = (outcome: GetOutcome): void => {
      const saysNever = outcome.quorum === 'met' && outcome.context.seen.length === 0;
      if (saysNever && this.#mustBeFound(anchor))
        this.#world.report('never', `${shortName(host.id)} is told with a quorum that ${anchor.key} was never written`);
      if (outcome.siblings.length === 0) this.#world.mark('anchor out of reach');
    };
    if (this.#watching.has(session) || random.chance(0.6)) return session.get(anchor.key, 0, judge);
    this.#watching.add(session);
    this.#world.ask(host, { kind: 'watch', key: anchor.key }, (reply) => {
      if (reply.kind === 'watch') judge(reply.outcome);
    });
  }

  #mustBeFound({ state, foundings }: Anchor): boolean {
    return state === 'held' && foundings === this.#foundings;
  }

  /** Lists the keys that begin with this key. It is the first of them, so the first page has it. */
  #list(host: Host, key: string): void {
    const anchor = this.#anchors.find((each) => each.key === key && each.state === 'held');
    const before = this.#holdersKnownTo(host, key);
    this.#world.ask(host, { kind: 'keys', prefix: key, after: '' }, (reply: ClientReply) => {
      if (reply.kind !== 'keys') return;
      this.#world.mark(reply.unreached.length === 0 ? 'list complete' : 'list incomplete');
      if (isListed(reply, key)) return;
      const where = `a list on ${shortName(host.id)} lacks ${key}`;
      const holder = this.#holdersKnownTo(host, key).find((each) => before.includes(each));
      if (reply.unreached.length === 0 && holder)
        this.#world.report('KEY-6', `${where}, which ${shortName(holder.id)} has, and is called complete`);
      if (reply.unreached.length > 0 && reply.coverage === 1 && anchor && this.#mustBeFound(anchor))
        this.#world.report('KEY-7', `${where}, and is said to cover the whole ring`);
    });
  }

  /** The members of this host's ring, also those that are out, that have the key. A running one may have dropped it before its disk. */
  #holdersKnownTo({ core }: Host, key: string): Host[] {
    const { members, out } = core?.env.ring ?? {};
    const known = this.#world.hosts.filter(({ id }) => members?.has(id) || out?.has(id));
    return known.filter((host) => isOnDisk(host, key) && host.core?.state(key).live.length !== 0);
  }
}

/** Whether the host's disk has a version of the key, with its value. */
const isOnDisk = ({ disk }: Host, key: string): boolean =>
  disk.entry(key)?.live.some(({ dot }) => disk.value(key, dot) !== undefined) ?? false;

const isListed = ({ listed }: KeysOutcome, key: string): boolean =>
  [...listed.values()].some(({ entries }) => entries.some((entry) => entry.key === key));
