/** Lies about the ring, and messages that are too many, or that no node asked for. */

import { checkpoint } from '../../src/core/dynamo/ring/fold.ts';
import { compareStamps, type RingEvent, type Stamp } from '../../src/core/dynamo/ring/history.ts';
import type { Message } from '../../src/core/message.ts';
import type { Forger, Lie } from './forger.ts';
import { storeOf } from './lies-of-keys.ts';

/** The highest that any peer accepts. */
const lamportMax = 2 ** 48;

/** The next stamp, an old one, or one after which no higher stamp is possible. */
function stamp(forger: Forger): Stamp {
  const last = forger.history.at(-1)?.stamp[0] ?? 0;
  const lamport = forger.random.pick([last + 1, last + 1, last + 1, Math.max(0, last - 5), 0, lamportMax]) ?? 0;
  return [lamport, forger.random.chance(0.5) ? forger.self : forger.honest()];
}

const history = (...events: readonly RingEvent[]): Message => ({
  type: 'history',
  events: events.toSorted((a, b) => compareStamps(a.stamp, b.stamp)),
});

/** Events in the name of another node. */
const events: Lie = (forger, message) => {
  const node = forger.honest();
  const at = stamp(forger);
  const said: readonly RingEvent[] = [
    { stamp: at, kind: 'join', node, weight: 100, zone: '' },
    { stamp: at, kind: 'join', node, weight: 0.1, zone: 'elsewhere', onProbation: true },
    { stamp: at, kind: 'leave', node },
    { stamp: at, kind: 'remove', node },
    { stamp: at, kind: 'out', node },
    { stamp: at, kind: 'weight', node, weight: 0.1 },
    { stamp: at, kind: 'zone', node, zone: 'x'.repeat(256) },
  ];
  return [message, history(forger.random.pick(said) ?? { stamp: at, kind: 'leave', node })];
};

/**
 * Claims that there was an earlier ring. It has more copies than there are liars, since data that only liars have are
 * as good as lost.
 */
const foundings: Lie = (forger, message) => {
  const n = forger.random.int(3, 16);
  // Each later event deals out all partitions again. So the largest number is rare: a few runs are enough.
  const partitions = 2 ** forger.random.int(0, forger.random.chance(0.01) ? 12 : 8);
  return [
    message,
    history({
      stamp: stamp(forger),
      kind: 'found',
      partitions,
      n,
      r: 1,
      w: n,
    }),
  ];
};

/** Settings that no user could choose. W stays above the number of liars. */
const settings: Lie = (forger, message) => {
  const n = forger.random.pick([3, 16, 4096]) ?? 3;
  const ms = (): number => forger.random.pick([0, 1, 1000, 60_000, 315_576_000_000]) ?? 0;
  const times = {
    suspectAfter: ms(),
    hedgeAfter: ms(),
    requestTimeout: ms(),
    tombstone: ms(),
    reapMemory: ms(),
    removeAfter: ms(),
    outAfter: ms(),
    probation: ms(),
    heirAfter: ms(),
  };
  return [
    message,
    history({
      stamp: stamp(forger),
      kind: 'config',
      n,
      r: n,
      w: n,
      times,
    }),
  ];
};

/** Members that never existed. */
const ghosts: Lie = (forger, message) => {
  const [last] = stamp(forger);
  const count = Math.min(forger.random.int(1, 5), lamportMax - last);
  const joins = Array.from({ length: count }, (_, at): RingEvent => {
    const node = forger.random.name();
    return {
      stamp: [last + at, node],
      kind: 'join',
      node,
      weight: 1,
      zone: node,
    };
  });
  return [message, history(...joins)];
};

/** Claims that the same events led to another ring. */
const checkpoints: Lie = (forger, message) => {
  const [folded] = checkpoint(forger.history);
  if (folded?.kind !== 'checkpoint') return [message];
  const owners = folded.owners.map(() => forger.random.int(-1, folded.members.length - 1));
  const members = forger.random.chance(0.5) ? folded.members : folded.members.toReversed();
  return [message, history({ ...folded, owners, members })];
};

/** As many messages, or as large a state, as possible. */
const floods: Lie = (forger, message) => {
  const [key] = forger.state();
  const live = Array.from({ length: 200 }, (_, at) => forger.forge(['xxxxxxxxxx', at + 1]));
  const flood = { seen: [['xxxxxxxxxx', 0, [1, 200]]], live } as const;
  return forger.random.chance(0.1) ? [message, storeOf(forger, key, flood)] : Array.from({ length: 50 }, () => message);
};

/** Answers that no question fits, or that another node was to give. */
const unasked: Lie = (forger, message) => {
  const id = forger.question();
  const forged = [forger.forge(['xxxxxxxxxx', 201])];
  const answers: readonly Message[] = [
    { type: 'stored', id, strict: true },
    { type: 'refused', id },
    { type: 'fetched', id, seen: [['xxxxxxxxxx', 0, [201, 201]]], live: forged, settled: true },
    { type: 'loaded', id, seen: [['xxxxxxxxxx', 0, [201, 201]]], live: forged },
    { type: 'compared', id, differ: [], foreign: [] },
    { type: 'leaves', id, partition: 0, leaves: [] },
    { type: 'listed', id, partition: 4095, entries: [], more: true },
    { type: 'pong', seq: id },
  ];
  return [message, ...forger.random.shuffle(answers).slice(0, 4)];
};

/** A field that only a later build knows. Peers leave it out. */
const newer: Lie = (_, message) => {
  const later = { ...message, colour: 'blue', later: { than: ['this'] } };
  return [later];
};

export const liesOfMembers = {
  events,
  foundings,
  settings,
  ghosts,
  checkpoints,
  floods,
  unasked,
  newer,
};
