/**
 * §4.4: version clocks that keep only their ten newest entries. Several nodes write a key, one after the other, and
 * each has seen all earlier writes. A replica that was away comes back with an old version. If the clock of the newest
 * version no longer names the writer of the old one, the two count as siblings, although one has replaced the other.
 * Tabring remembers 50 writers ([VER-5]).
 *
 *   write ─► write ─► … (so many are missed) ─► merge of the first and the last: one version, or falsely two
 */

import { type KeyState, merge, nothing, writeOf } from '../../../src/core/dynamo/version/state.ts';
import { remembered } from '../../../src/core/dynamo/version/writer-limit.ts';
import { limits } from '../../../src/core/limits.ts';
import { SeededRandom } from '../../world/random.ts';
import { colors, lineChart } from './chart.ts';
import type { Figure } from './figure.ts';
import { markdown, percent } from './table.ts';

export interface TruncationSize {
  /** Nodes that write the key, in random order. */
  readonly coordinators: readonly number[];
  /** Writes that the replica misses. */
  readonly missed: readonly number[];
  readonly returns: number;
}

export const truncationSize: TruncationSize = {
  coordinators: [10, 12, 20, 50],
  missed: [1, 3, 10, 30, 100, 300],
  returns: 1000,
};

/** The paper's threshold. */
const paperEntries = 10;

export interface Returns {
  /** Returns of the replica after which there are false siblings, as a share of all. */
  readonly divergent: number;
  /** The most writers that were remembered at a time. */
  readonly longest: number;
}

/** With the paper's clocks, and with Tabring's. */
export type Compared = readonly [paper: Returns, here: Returns];

export function measureReturns(coordinators: number, missed: number, returns: number): Compared {
  const random = new SeededRandom(1);
  const keys = [new PaperKey(), new Key()] as const;
  const write = (times: number): void => {
    for (let time = 0; time < times; time++) {
      const node = `n${random.int(0, coordinators - 1)}`;
      for (const key of keys) key.write(node);
    }
  };
  write(3 * coordinators);
  const divergent = [0, 0];
  for (let index = 0; index < returns; index++) {
    const standing = keys.map((key) => key.isBesideNewest());
    write(missed);
    standing.forEach((isBeside, at) => {
      if (isBeside()) divergent[at] = (divergent[at] ?? 0) + 1;
    });
  }
  const of = (at: 0 | 1): Returns => ({ divergent: (divergent[at] ?? 0) / returns, longest: keys[at].longest });
  return [of(0), of(1)];
}

/** A version has a clock: for each node the number of its last write that was seen. */
class PaperKey {
  /** In the order of their last writes. */
  #clock = new Map<string, number>();
  readonly #counts = new Map<string, number>();
  #writer = '';
  longest = 0;

  write(node: string): void {
    const count = (this.#counts.get(node) ?? 0) + 1;
    this.#counts.set(node, count);
    this.#clock.delete(node);
    this.#clock = new Map([...this.#clock, [node, count] as const].slice(-paperEntries));
    this.#writer = node;
    this.longest = Math.max(this.longest, this.#clock.size);
  }

  /**
   * Returns a function for later: whether the version that is the newest one now would be a sibling of the newest one
   * then.
   */
  isBesideNewest(): () => boolean {
    const writer = this.#writer;
    const count = this.#clock.get(this.#writer) ?? 0;
    return () => (this.#clock.get(writer) ?? 0) < count;
  }
}

/** The seconds between two writes. Writers of the last minute are never forgotten, so it is longer. */
const pause = 61;

class Key {
  readonly #counts = new Map<string, number>();
  #at = 0;
  #newest: KeyState = nothing;
  longest = 0;

  write(node: string): void {
    const seq = (this.#counts.get(node) ?? 0) + 1;
    this.#counts.set(node, seq);
    this.#at += pause;
    const { seen, live } = writeOf(this.#newest, [node, seq], { dot: [node, seq], size: 0, time: 0 }, this.#at);
    this.#newest = { seen: remembered(seen, live, limits.writersMax), live };
    this.longest = Math.max(this.longest, this.#newest.seen.length);
  }

  isBesideNewest(): () => boolean {
    const stale = this.#newest;
    return () => merge(stale, this.#newest).live.length > 1;
  }
}

export function section44(size: TruncationSize = truncationSize): Figure {
  const lines = [colors.grey, colors.green, colors.blue, colors.red];
  const measured = size.coordinators.map((coordinators, index) => {
    const all = size.missed.map((missed) => measureReturns(coordinators, missed, size.returns));
    const color = lines[index] ?? colors.purple;
    return { coordinators, color, paper: all.map(([paper]) => paper), ours: all.map(([, here]) => here) };
  });
  const cells = (returns: readonly Returns[]): string[] => [
    String(Math.max(...returns.map(({ longest }) => longest))),
    ...returns.map(({ divergent }) => percent(divergent)),
  ];
  const worst = (returns: readonly Returns[]): string =>
    percent(Math.max(...returns.map(({ divergent }) => divergent)), 0);
  const table = markdown(
    ['nodes that write', 'paper, cut at 10', 'here, cut at 50'],
    measured.map(({ coordinators, paper, ours }) => [String(coordinators), worst(paper), worst(ours)]),
  );
  const byMissed = markdown(
    ['clock', 'nodes that write', 'entries', ...size.missed.map((missed) => `${missed} missed`)],
    measured.flatMap(({ coordinators, paper, ours }) => [
      ['paper, cut at 10', String(coordinators), ...cells(paper)],
      ['here, cut at 50', String(coordinators), ...cells(ours)],
    ]),
  );
  const chart = lineChart({
    title: 'Clocks cut at ten: returns with false siblings (paper: §4.4)',
    x: { label: 'writes that the replica missed', kind: 'log', domain: [1, 300], ticks: size.missed },
    y: { label: 'share of returns', kind: 'linear', domain: [0, 1], format: (share) => percent(share, 0) },
    series: [
      ...measured.map(({ coordinators, color, paper }) => ({
        name: `${coordinators} nodes`,
        color,
        points: size.missed.map((missed, index): [number, number] => [missed, paper[index]?.divergent ?? 0]),
      })),
      {
        name: 'cut at 50',
        color: colors.purple,
        dash: true,
        points: size.missed.map((missed, index): [number, number] => [
          missed,
          Math.max(...measured.map(({ ours }) => ours[index]?.divergent ?? 0)),
        ]),
      },
    ],
  });
  return { title: '§4.4: versions that are cut', table, details: [byMissed], chart };
}
