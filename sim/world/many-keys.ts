/**
 * One node that stores the same entry under many keys. It takes steps when its timers fire, and its disk completes at
 * once. It shows what a single step costs. Invariant: the result depends only on the arguments.
 */

import { defaultOptions, defaultTimes, type Times } from '../../src/core/config.ts';
import type { RingEvent } from '../../src/core/dynamo/ring/history.ts';
import type { NodeId } from '../../src/core/ids.ts';
import type { Limits } from '../../src/core/limits.ts';
import { RingNode } from '../../src/core/node.ts';
import type { Input, Ready } from '../../src/core/ready.ts';
import type { Entry, Opened } from '../../src/core/storage.ts';
import { compose } from '../../src/core/wiring/compose.ts';

export const self = 'aaaaaaaaaaaa';
export const peer = 'bbbbbbbbbbbb';
export const gone = 'cccccccccccc';

const seen = [['xxxxxxxxxx', 0, [1, 1]]] as const;
const live = [{ dot: ['xxxxxxxxxx', 1], size: 0, time: 0 }] as const;

/** Entries that a node may hold of a key. */
export const kinds = {
  live: { seen, live, hintFor: [] },
  deleted: { seen, live: [], hintFor: [] },
  hint: { seen, live, hintFor: [gone] },
} as const satisfies Record<string, Entry>;

export interface ManyKeys {
  readonly entry: Entry;
  readonly keys: number;
  /** In the order in which they joined. */
  readonly members: readonly NodeId[];
  readonly n?: number;
  readonly times?: Partial<Times>;
  readonly limits?: Partial<Limits>;
}

export const joining = (node: NodeId, at: number): RingEvent => {
  return {
    stamp: [at, node],
    kind: 'join',
    node,
    weight: 1,
    zone: node,
  };
};

/** The last entries made. New ones would cause a garbage collection within a measured step. */
let made: { readonly entry: Entry; readonly entries: Opened['entries'] } | undefined;

function entriesOf(entry: Entry, keys: number): Opened['entries'] {
  if (made?.entry !== entry || made.entries.length !== keys) {
    made = { entry, entries: Array.from({ length: keys }, (_, i) => [`key${i}`, entry] as const) };
  }
  return made.entries;
}

/** `around` runs each step, and may measure it. */
export function manyKeys(many: ManyKeys, around: (step: () => Ready, parts: ReturnType<typeof compose>) => Ready) {
  const { entry, keys, members, n = 1, times = {}, limits = {} } = many;
  const options = {
    ...defaultOptions,
    self,
    seed: 1,
    limits: { ...defaultOptions.limits, ...limits },
    times: { ...defaultTimes, ...times },
  };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  const replies: Ready['replies'][number][] = [];
  let now = 0;
  let ready: Ready | undefined;
  const take = (input: Input): Ready => {
    const taken = around(() => node.step(now, input), parts);
    replies.push(...taken.replies);
    return taken;
  };
  const step = (input: Input): Ready => {
    ready = take(input);
    if (ready.writes) take({ type: 'written', id: ready.writes.id });
    return ready;
  };
  /** Lets time pass until the condition holds. */
  const until = (isSo: () => boolean): void => {
    for (const end = now + 3_600_000; !isSo();) {
      if (now > end) throw new Error('it does not come to an end');
      now = Math.max(now, ready?.wakeAt ?? 0);
      step({ type: 'wake' });
    }
  };
  const found: RingEvent = {
    stamp: [1, self],
    kind: 'found',
    partitions: 256,
    n,
    r: 1,
    w: 1,
  };
  const history = [found, ...members.map((member, i) => joining(member, i + 2))];
  const entries = entriesOf(entry, keys);
  step({
    type: 'opened',
    opened: {
      storeId: self,
      epoch: 1,
      history,
      entries,
      alive: { uptime: 1, at: 0 },
    },
  });
  return { parts, step, until, replies };
}
