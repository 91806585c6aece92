/**
 * Members that lie ([VER-8]). Their cores are sound, but some of their messages are changed on the way out. Invariant:
 * every message passes the schemas of peers. Peers refuse all others, which fuzzing tests.
 */
import { ringTimesOf } from '../../src/core/config.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import type { Host } from '../world/host.ts';
import type { Liar } from '../world/lies.ts';
import type { LieKind, Plan } from '../world/plan.ts';
import type { World } from '../world/world.ts';
import { Forger, isPrefixPage, type Lie } from './forger.ts';
import { up } from './kind.ts';
import { liesOfKeys } from './lies-of-keys.ts';
import { liesOfMembers } from './lies-of-members.ts';

const lies: Readonly<Record<LieKind, Lie>> = { ...liesOfKeys, ...liesOfMembers };

class LyingMember implements Liar {
  readonly #world: World;
  readonly #id: NodeId;
  readonly #forger: Forger;
  readonly #plan: NonNullable<Plan['liars']>;

  constructor(world: World, host: Host, plan: NonNullable<Plan['liars']>) {
    this.#world = world;
    this.#id = host.id;
    this.#forger = new Forger(world, host);
    this.#plan = plan;
  }

  hears(from: NodeId, message: Message): boolean {
    const { random } = this.#forger;
    const { kinds } = this.#plan;
    this.#forger.learn(message);
    if (message.type === 'load') return !kinds.includes('endless');
    if (message.type !== 'store' || !kinds.includes('acks') || random.chance(0.5)) return true;
    // The liar acknowledges a write, and throws it away.
    this.#world.lie(this.#id, from, { type: 'stored', id: message.id, strict: message.strict });
    this.#world.mark('lie acks');
    return false;
  }

  says(message: Message): readonly Message[] {
    const { random } = this.#forger;
    this.#forger.learn(message);
    const kind = random.chance(this.#plan.often) ? random.pick(this.#plan.kinds) : undefined;
    // Versions do not refer to each other, so there is no circle to tell.
    if (kind === undefined || kind === 'circles') return [message];
    const said = lies[kind](this.#forger, message);
    if (said.length === 1 && said[0] === message) return said;
    this.#world.mark(`lie ${kind}`);
    for (const each of said) if (each !== message) this.#claim(each, message);
    return said;
  }

  /** Tells the checkers what the liar has claimed. */
  #claim(message: Message, truth: Message): void {
    if (isPrefixPage(message)) {
      const trueStates = new Set(isPrefixPage(truth) ? truth.states : []);
      for (const state of message.states) if (!trueStates.has(state)) this.#world.lies.claim(state.key, state.seen);
      return this.#world.mark('lie to a watcher');
    }
    const key = this.#forger.keyOf(message);
    if (key === undefined) return;
    if ('seen' in message) this.#world.lies.claim(key, message.seen);
  }
}

/** Makes some members lie from now on. */
export function beginLies(world: World, plan: NonNullable<Plan['liars']>): void {
  for (const host of world.random.shuffle(up(world)).slice(0, plan.count)) {
    world.note(`${host.id} lies: ${plan.kinds}`);
    world.lies.begin(host.id, new LyingMember(world, host, plan));
  }
}

/**
 * Does what users would do: the liars are gone for good, a member removes them, and their changes of the ring are
 * undone.
 */
export function endLies(world: World): void {
  for (const host of world.hosts) {
    if (!world.lies.has(host.id)) continue;
    world.destroy(host, 'removed');
    world.remove(host);
  }
  cure(world, true);
}

/** Repeats itself, since the member that it asks may be away, or may not have heard of the change yet. */
function cure(world: World, isFirst = false): void {
  const by = world.random.pick(up(world));
  const view = by?.core?.view();
  const { n, r, w } = world.plan.node.replication;
  if (by && view) {
    const isSet = view.ring.n === n && view.ring.r === r && view.ring.w === w;
    const times = ringTimesOf(world.plan.node.times);
    if (isFirst || !isSet) world.ask(by, { kind: 'configure', config: { n, r, w, times } }, () => undefined);
    const ghosts = view.members.filter(({ id, status }) => status !== 'left' && world.host(id) === undefined);
    for (const { id } of ghosts.slice(0, 10)) world.ask(by, { kind: 'remove', node: id }, () => undefined);
  }
  world.after(2000, () => cure(world, by === undefined));
}
