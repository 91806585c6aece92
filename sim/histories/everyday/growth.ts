/**
 * The sizes that must not grow with the age of a room that has only a list.
 * - `members`: a ring keeps only a few one-timers. A *one-timer* is a node that was opened once, and whose device is gone.
 * - `metadata`: an item and the writers of its key grow only with the nodes that have edited it.
 * - `traffic`: the bytes of a meeting depend on its nodes, its length, and the keys that differed.
 */
import { defaultOptions } from '../../../src/core/config.ts';
import type { NodeId } from '../../../src/core/ids.ts';
import type { Ready } from '../../../src/core/ready.ts';
import type { Entry } from '../../../src/core/storage.ts';
import { lengthOnWire } from '../../world/wire.ts';
import { clock } from '../platform/clock.ts';
import type { StepListener, TappedNode } from '../wiretap.ts';
import type { World } from '../world.ts';

const bounds = {
  oneTimers: 12,
  /** Rings that were founded apart each bring their one-timers, and a node removes none before its third roll call ([MEM-34]). */
  rollCalls: 3,
  /** Above `writersMax`: each node that edits apart from the others can have so many writers within the grace ([VER-5]). */
  writersPerEditor: 32,
  itemBytes: { fixed: 3000, perEditor: 600 },
  /** The traffic that one node may send to one other node. `copies`: how often it may send a key that has changed. */
  linkBytes: { fixed: 10_000, perPartition: 100, perSecond: 500, copies: 6 },
};

export function checkGrowth(world: World): void {
  world.wiretap.listeners.push(membersChecker(world), metadataChecker(world), trafficChecker(world));
}

const entriesOf = ({ writes }: Ready): (readonly [string, Entry])[] =>
  writes?.writes.flatMap((write) => (write.kind === 'key' && write.entry ? [[write.key, write.entry] as const] : [])) ??
  [];

function membersChecker(world: World): StepListener {
  const openings = new Map<NodeId, number>();
  const isOneTimer = (id: NodeId): boolean => {
    const machine = world.wiretap.nodes.get(id)?.program.machine;
    return openings.get(id) === 1 && ![world.server, ...world.devices].some((each) => each === machine);
  };
  /** By node and one-timer, the visits in which the node has met a peer and kept the one-timer. */
  const missed = new Map<string, number>();
  const hasMet = new WeakSet<TappedNode>();
  const judge = ({ id: self, name, core }: TappedNode): void => {
    const pairs = core
      .view()
      .members.filter(({ id, status }) => status !== 'left' && isOneTimer(id))
      .map(({ id }) => `${self} ${id}`);
    for (const pair of pairs) missed.set(pair, (missed.get(pair) ?? 0) + 1);
    const { length } = pairs.filter((pair) => (missed.get(pair) ?? 0) >= bounds.rollCalls);
    if (length > bounds.oneTimers)
      world.log.report('members', `the ring of ${name} still has ${length} one-timers (at most ${bounds.oneTimers})`);
  };
  return (node, input) => {
    if (input.type === 'opened') openings.set(node.id, (openings.get(node.id) ?? 0) + 1);
    if (input.type !== 'peer-up' || hasMet.has(node)) return;
    hasMet.add(node);
    node.program.atEnd(() => judge(node));
  };
}

function metadataChecker({ log }: World): StepListener {
  const editorsOf = new Map<string, Set<NodeId>>();
  return (node, _input, ready) => {
    for (const notice of ready.notices)
      if (notice.kind === 'named') editorsOf.set(notice.key, new Set(editorsOf.get(notice.key)).add(node.id));
    for (const [key, { seen, live }] of entriesOf(ready)) {
      const editors = editorsOf.get(key)?.size ?? 0;
      const check = (count: number, what: string, most: number): void => {
        if (count > most)
          log.report('metadata', `${key} on ${node.name} has ${count} ${what} from ${editors} nodes (at most ${most})`);
      };
      check(seen.length, 'writers', defaultOptions.limits.writersMax + editors * bounds.writersPerEditor);
      for (const { size } of live) check(size, 'bytes', bounds.itemBytes.fixed + editors * bounds.itemBytes.perEditor);
    }
  };
}

/** The traffic from the opening of a tab in an empty room until the room is empty again. */
class Meeting {
  readonly #since = clock.now;
  readonly #nodes = new Set<NodeId>();
  /** The bytes of each type of message. */
  readonly #sent = new Map<string, number>();
  /** The bytes of each state that a node has stored, by its key and versions. */
  readonly #changed = new Map<string, number>();

  stepped(node: TappedNode, ready: Ready): void {
    this.#nodes.add(node.id);
    for (const { to, message } of ready.sends) {
      if (!node.isLinkedTo(to)) continue;
      this.#nodes.add(to);
      this.#sent.set(message.type, (this.#sent.get(message.type) ?? 0) + lengthOnWire(message));
    }
    for (const [key, entry] of entriesOf(ready))
      this.#changed.set(`${key} ${entry.live.map(({ dot }) => dot)}`, bytesOf(entry));
  }

  judge({ log }: World): void {
    const { fixed, perPartition, perSecond, copies } = bounds.linkBytes;
    const nodes = this.#nodes.size;
    const seconds = Math.ceil((clock.now - this.#since) / 1000);
    const [sent, changed] = [sumOf(this.#sent), sumOf(this.#changed)];
    const ofLink = fixed + perPartition * defaultOptions.partitions + perSecond * seconds + copies * changed;
    const most = nodes * (nodes - 1) * ofLink;
    if (sent <= most) return;
    const [type, bytes] = [...this.#sent].sort(([, a], [, b]) => b - a)[0] ?? [];
    const cost = `${nodes} nodes sent ${sent} bytes in ${seconds} s for ${changed} bytes of changes (at most ${most})`;
    log.report('traffic', `${cost}; ${bytes} bytes were '${type}' messages`);
  }
}

function trafficChecker(world: World): StepListener {
  let meeting: Meeting | undefined;
  let tabs = 0;
  const closed = (): void => {
    if (--tabs > 0) return;
    meeting?.judge(world);
    meeting = undefined;
  };
  return (node, input, ready) => {
    if (input.type === 'opened' && node.program.machine !== world.server) {
      tabs += 1;
      meeting ??= new Meeting();
      node.program.atEnd(closed);
    }
    meeting?.stepped(node, ready);
  };
}

/** About the bytes of a key in a message. */
const bytesOf = ({ seen, live }: Entry): number => live.reduce((sum, { size }) => sum + size, 100 + 25 * seen.length);

const sumOf = (bytes: ReadonlyMap<string, number>): number => [...bytes.values()].reduce((sum, each) => sum + each, 0);
