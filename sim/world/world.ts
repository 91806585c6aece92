/**
 * A simulated room: hosts, the network between them, one clock, and the requests of clients. Invariant: everything
 * happens in an event of the heap or in a call from one, and all chance is from `random`.
 */

import type { ClientReply, ClientRequest } from '../../src/core/client-requests.ts';
import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import type { Dot, NodeId } from '../../src/core/ids.ts';
import type { Message } from '../../src/core/message.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Opened } from '../../src/core/storage.ts';
import { Discovery } from './discovery.ts';
import type { Backup } from './disk.ts';
import { EventHeap } from './events.ts';
import { type CreateCore, Host } from './host.ts';
import { Lies } from './lies.ts';
import { Mesh } from './mesh.ts';
import { nodeName, shortName } from './names.ts';
import { Network } from './network.ts';
import type { Loss, Observer } from './observer.ts';
import { OperationLog } from './operation-log.ts';
import type { Plan } from './plan.ts';
import { SeededRandom } from './random.ts';
import { SignalingServer } from './signaling-server.ts';
import { describeInput, describeReady, TraceHash } from './trace.ts';
import { Wire } from './wire.ts';

export interface Violation {
  readonly checker: string;
  /** Simulated ms. */
  readonly at: number;
  readonly text: string;
}

/** Violations that are kept: more of them say nothing new. */
const violationsKept = 20;

/** If there are more steps in one ms, the cores spin. */
const stepsPerMs = 20_000;

export class World {
  readonly plan: Plan;
  readonly network: Network;
  readonly mesh: Mesh;
  readonly log: OperationLog;
  readonly hosts: Host[] = [];
  readonly violations: Violation[] = [];
  /** How often the run reached each mark. */
  readonly marks = new Map<string, number>();
  readonly hash = new TraceHash();
  /** Steps of cores so far. */
  steps = 0;
  /** Whether the run is over, because a core has thrown or enough was found. */
  broken = false;
  /** The only host whose disk may lose what it had promised to keep. */
  frail: Host | undefined;
  /** A link that carries nothing from the first node to the second, for good. */
  oneWay: readonly [NodeId, NodeId] | undefined;
  readonly signalingServer = new SignalingServer(this);
  readonly discovery = new Discovery(this);
  readonly lies = new Lies();
  readonly #heap = new EventHeap();
  readonly #byId = new Map<NodeId, Host>();
  readonly #observers: Observer[] = [];
  readonly #create: CreateCore;
  readonly #wire: Wire;
  #random: SeededRandom;
  readonly #asked = new Map<number, (reply: ClientReply) => void>();
  #lastId = 0;
  #lastStep = { at: 0, count: 0 };

  constructor(plan: Plan, create: CreateCore) {
    this.plan = plan;
    this.#random = new SeededRandom(plan.seed ^ 0x5bd1e995);
    this.#create = create;
    this.mesh = new Mesh(plan);
    this.#wire = new Wire((text) => this.report('codec', text));
    this.log = new OperationLog((checker, text) => this.report(checker, text));
    this.network = new Network(this.random, {
      now: () => this.now,
      at: (time, run) => this.at(time, run),
      lives: (node) => this.host(node)?.lives ?? false,
      awake: (node) => this.host(node)?.state === 'up',
      wanted: (a, b) => this.#wanted(a, b),
      introduced: (a, b) => this.mesh.allows(a, b) && this.signalingServer.introduces(a, b),
      up: (node, peer) => this.#up(node, peer),
      down: (node, peer, saidGoodbye) => this.host(node)?.feed({ type: 'peer-down', peer, saidGoodbye }),
      deliver: (to, from, message) => {
        if (this.lies.liar(to)?.hears(from, message) ?? true) this.host(to)?.feed({ type: 'message', from, message });
      },
      overflowed: (from, to) => {
        this.note(`overflow ${shortName(from)} to ${shortName(to)}`);
        this.mark('link overflowed');
      },
    });
    this.network.delay = plan.delay;
    this.network.goodbye = plan.goodbye;
  }

  get now(): number {
    return this.#heap.now;
  }

  get random(): SeededRandom {
    return this.#random;
  }

  /**
   * Runs the function with its own random generator. So its choices stay the same if earlier events are changed or left
   * out.
   */
  apart(stream: number, index: number, run: () => void): void {
    const shared = this.#random;
    this.#random = new SeededRandom(
      this.plan.seed ^ Math.imul(stream + 1, 0x9e3779b1) ^ Math.imul(index + 1, 0x85ebca6b),
    );
    try {
      run();
    } finally {
      this.#random = shared;
    }
  }

  at(time: number, run: () => void): void {
    this.#heap.at(time, run);
  }

  after(delay: number, run: () => void): void {
    this.#heap.after(delay, run);
  }

  observe(...observers: readonly Observer[]): void {
    this.#observers.push(...observers);
  }

  tell(what: (observer: Observer) => void): void {
    for (const observer of this.#observers) what(observer);
  }

  host(node: NodeId): Host | undefined {
    return this.#byId.get(node);
  }

  live(): Host[] {
    return this.hosts.filter((host) => host.lives);
  }

  /** Runs events until the condition holds or time is up. */
  run(done: () => boolean, until: number): void {
    while (!this.broken && !done() && this.#heap.nextTime <= until) this.attempt(() => this.#heap.runNext());
  }

  /** Calls a function in which cores may take steps. If one throws, the run ends. */
  attempt(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.broken = true;
      const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
      this.report('assert', stack.split('\n').slice(0, 6).join(' | '));
    }
  }

  /** Runs all events of the next `ms` milliseconds. */
  pass(ms: number): void {
    const until = this.now + ms;
    this.at(until, () => undefined);
    this.run(() => false, until);
  }

  report(checker: string, text: string): void {
    this.note(`VIOLATION ${checker}: ${text}`);
    if (this.violations.length < violationsKept) this.violations.push({ checker, at: this.now, text });
    if (this.plan.endsAtViolation) this.broken = true;
  }

  mark(name: string): void {
    this.marks.set(name, (this.marks.get(name) ?? 0) + 1);
  }

  note(text: string): void {
    this.hash.add(`${this.now} ${text}`);
    this.tell((observer) => observer.noted?.(text));
  }

  /** A watch gets answers again and again, every other request gets one. */
  ask(host: Host, request: ClientRequest, answered: (reply: ClientReply) => void): number {
    const id = ++this.#lastId;
    this.#asked.set(id, (reply) => {
      if (request.kind !== 'watch' && request.kind !== 'watch-prefix') this.#asked.delete(id);
      answered(reply);
    });
    const { incarnation } = host;
    // The request is an event of its own, since its caller may be in the middle of a host's step.
    this.after(0, () => {
      if (host.incarnation === incarnation) host.request(id, request);
    });
    return id;
  }

  /** Sends a lie, by itself or in place of another message. */
  lie(from: NodeId, to: NodeId, message: Message): void {
    const passed = this.#wire.lie(message);
    if (passed === undefined) this.mark(`refused lie: ${message.type}`);
    else this.network.send(from, to, passed);
  }

  /** Adds a node, not yet started, with which all others can link. It joins at once. With a kept zone, it owns all keys. */
  addKeptNode(zone?: string): Host {
    this.mesh.kept.add(nodeName(this.hosts.length));
    return this.addHost(zone === undefined ? undefined : { zone });
  }

  /** Adds a node, not yet started, in its own zone. With `beside`, it is another tab of that node's profile. */
  addHost(beside?: Pick<Host, 'zone'>, { onlyVisits = false } = {}): Host {
    const index = this.hosts.length;
    const { plan, mesh } = this;
    if (index === 0 && mesh.isPartial) mesh.kept.add(nodeName(index));
    const join = onlyVisits || (plan.someOnlyVisit && index % 5 === 4) ? 'visit' : plan.node.join;
    const options = {
      ...plan.node,
      self: nodeName(index),
      seed: 0,
      durability: plan.mixed && index % 2 === 1 ? 'relaxed' : plan.node.durability,
      join: mesh.kept.has(nodeName(index)) ? 'now' : join,
      weight: plan.weights[index % plan.weights.length] ?? 1,
      zone: beside?.zone ?? `zone${index % plan.zones}`,
    };
    const host = new Host(options, plan, this.#create, this.random, {
      now: () => this.now,
      at: (time, run) => this.at(time, run),
      send: (from, to, message, lane) => {
        const liar = this.lies.liar(from);
        if (liar) {
          for (const said of liar.says(message)) this.lie(from, to, said);
          return;
        }
        const passed = plan.lastsDays ? message : this.#wire.pass(message);
        if (passed !== undefined) this.network.send(from, to, passed, lane);
      },
      dialled: (dialling, hangUp, hasJoined) => {
        for (const peer of dialling.dial) this.network.meet(dialling.id, peer);
        for (const peer of hangUp) {
          this.discovery.hungUp(dialling, peer);
          this.network.hangUp(dialling.id, peer);
        }
        if (hasJoined) this.discovery.turned(dialling);
        this.signalingServer.dialled(dialling);
      },
      replied: (asked, id, reply) => this.#replied(asked, id, reply),
      stepped: (stepped, input, ready) => this.#stepped(stepped, input, ready),
      committed: (owner, batch) => this.tell((observer) => observer.committed?.(owner, batch)),
    });
    this.hosts.push(host);
    this.#byId.set(host.id, host);
    return host;
  }

  /** Opens the tab. A node without a history joins after it has met another node, or knows that it is alone. */
  start(host: Host): void {
    this.note(`start ${shortName(host.id)}`);
    const opened = this.#open(host);
    this.signalingServer.enter(host, opened.history.length > 0);
  }

  /** Another tab of the profile opens the data of a closed one, only to leave the ring with it ([ID-2]). */
  retire(host: Host): void {
    this.note(`retire ${shortName(host.id)}`);
    this.#open(host);
    this.leave(host);
  }

  #open(host: Host): Opened {
    const opened = host.start();
    this.tell((observer) => observer.started?.(host));
    this.discovery.enter(host);
    for (const other of this.live()) if (other.dial.has(host.id)) this.network.meet(host.id, other.id);
    return opened;
  }

  /** Ends the process. A power cut also takes what the disk had not synced. */
  stop(host: Host, how: 'crash' | 'power-cut' | 'close'): void {
    this.note(`${how} ${shortName(host.id)}`);
    const goodbye = how === 'close' || (how === 'crash' && this.random.chance(this.plan.goodbye));
    if (how === 'close') host.flush();
    this.network.stop(host.id, goodbye);
    if (how === 'close') host.feed({ type: 'hidden', hidden: true });
    host.stop('down');
    this.discovery.leave(host);
    this.signalingServer.left(host.id);
    if (how === 'power-cut') {
      this.#losing(host, 'power-cut', () => {
        if (host.disk.powerCut()) this.mark('power cut lost something');
      });
    } else host.disk.crash();
    this.tell((observer) => observer.stopped?.(host));
  }

  /** Closes a node as `store.close()` does, which waits for the writes of the last step. */
  closeStore(host: Host): void {
    host.feed({ type: 'wake', isLast: true });
    host.flush();
    host.disk.drain();
    this.stop(host, 'close');
  }

  /** Deletes all data of the node, which never comes back. */
  destroy(host: Host, loss: 'removed' | 'handed-over'): void {
    this.note(`${loss} ${shortName(host.id)}`);
    this.network.stop(host.id, true);
    host.stop('gone');
    this.discovery.leave(host);
    this.signalingServer.left(host.id);
    this.#losing(host, loss, () => host.disk.wipe());
    this.tell((observer) => observer.stopped?.(host));
  }

  /** Takes data from the disk of a running node: `wiped` all, `vanished` some keys, `rotten` some values, or `only` these. */
  damage(host: Host, loss: 'wiped' | 'vanished' | 'rotten', only?: readonly Dot[]): void {
    this.note(`${loss} ${shortName(host.id)}`);
    this.#losing(host, loss, () => {
      if (loss !== 'rotten') host.loseDisk(loss);
      else if (host.disk.rot(only) > 0) this.mark('values rotted');
    });
  }

  /** Replaces the data of a node that is not running by an older copy. */
  restore(host: Host, copy: Backup): void {
    this.note(`restored ${shortName(host.id)}`);
    const leavers = this.hosts.filter((each) => each.state === 'gone' && this.#isKnownToHaveLeft(each));
    this.#losing(host, 'restored', () => host.disk.restore(copy));
    this.mark('profile restored');
    // Without any record of its leave, a node looks like a lost device. A quiet room waits for it ([MEM-33]) until a user removes it.
    for (const leaver of leavers) if (!this.#isKnownToHaveLeft(leaver)) this.remove(leaver);
  }

  #isKnownToHaveLeft({ id }: Host): boolean {
    return this.hosts.some(({ disk }) => foldHistory(disk.history).left.has(id));
  }

  #losing(host: Host, loss: Loss, lose: () => void): void {
    this.tell((observer) => observer.losing?.(host, true, loss));
    lose();
    this.tell((observer) => observer.losing?.(host, false, loss));
  }

  /** Asks the node to hand over its data, and ends it after that. */
  leave(host: Host): void {
    this.note(`leave ${shortName(host.id)}`);
    host.leaving = true;
    const incarnation = host.incarnation;
    this.ask(host, { kind: 'leave' }, (reply) => {
      if (reply.kind !== 'done') this.report('leave', `${shortName(host.id)} could not leave`);
      // The driver still has to perform effects of the step that answers.
      this.after(0, () => {
        if (host.incarnation === incarnation) this.destroy(host, 'handed-over');
      });
    });
  }

  /** Some member says that this node will not come back. If no other member hears of that, it is said again. */
  remove(gone: Host): void {
    const others = this.hosts.filter((host) => host !== gone && host.state === 'up' && host.joined && !host.leaving);
    const status = (host: Host) => host.core?.view().members.find(({ id }) => id === gone.id)?.status;
    // Picks a member that disagrees, perhaps because the node has joined again after an earlier removal. The members
    // that have heard of the removal may be away, so this repeats as long as the run lasts.
    const by = this.random.pick(others.filter((host) => status(host) !== 'left'));
    if (by !== undefined) this.ask(by, { kind: 'remove', node: gone.id }, () => undefined);
    this.after(3000, () => {
      if (gone.state !== 'up') this.remove(gone);
    });
  }

  #stepped(host: Host, input: Input, ready: Ready): void {
    this.steps += 1;
    this.#lastStep = { at: this.now, count: this.#lastStep.at === this.now ? this.#lastStep.count + 1 : 1 };
    if (this.#lastStep.count > stepsPerMs) {
      this.broken = true;
      this.report('spin', `${shortName(host.id)} steps on and on in one ms: ${describeInput(input)}`);
    }
    if (!this.plan.lastsDays)
      this.hash.add(`${this.now} ${shortName(host.id)} ${describeInput(input)}${describeReady(ready)}`);
    for (const notice of ready.notices) {
      if (notice.kind === 'mark') this.mark(notice.name);
      if (notice.kind === 'named') this.log.named(notice.key, notice.dot, notice.time, this.now);
    }
    // Without a closure, since this runs more often than anything else.
    for (const observer of this.#observers) observer.stepped?.(host, input, ready);
  }

  #replied(host: Host, id: number, reply: ClientReply): void {
    const answered = this.#asked.get(id);
    if (answered === undefined) this.report('answer', `${shortName(host.id)} answers #${id} again: ${reply.kind}`);
    else answered(reply);
  }

  #up(node: NodeId, peer: NodeId): void {
    const host = this.host(node);
    host?.feed({ type: 'peer-up', peer });
    if (host) this.signalingServer.linked(host, peer);
  }

  /** Nodes link if one dials the other, or while the signaling server answers and has them meet. */
  #wanted(a: NodeId, b: NodeId): boolean {
    const left = this.host(a);
    const right = this.host(b);
    if (left === undefined || right === undefined || !left.lives || !right.lives) return false;
    if (left.dial.has(b) || right.dial.has(a)) return true;
    return this.signalingServer.answers && (this.discovery.seeks(left, right) || this.discovery.seeks(right, left));
  }
}
