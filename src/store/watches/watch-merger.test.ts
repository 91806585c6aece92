import { expect, test, vi } from 'vitest';
import type { GetOutcome } from '../../core/client-requests.ts';
import { seenOf } from '../../core/dynamo/version/seen.ts';
import type { Dot } from '../../core/ids.ts';
import { WatchMerger } from './watch-merger.ts';

/** `replaced`: dots that were seen, and are not live. */
const outcome = (dots: readonly Dot[], replaced: readonly Dot[] = []): GetOutcome => ({
  siblings: dots.map((dot) => ({ dot, size: 0, time: 0, value: new Uint8Array() })),
  context: { seen: seenOf([...dots, ...replaced], 0), live: dots.map((dot) => ({ dot })) },
  replicas: [],
  quorum: 'met',
});
const one: Dot = ['a', 1];
const two: Dot = ['a', 2];
const other: Dot = ['b', 1];

function watching() {
  const told: string[] = [];
  const emit = vi.fn(({ siblings }: GetOutcome) => told.push(siblings.map(({ dot }) => dot.join('')).join(' ')));
  return { told, emit, merger: new WatchMerger(emit) };
}

test('[GET-4] a known state is not told again, nor is an older one', () => {
  const { told, merger } = watching();
  const [first, second] = [outcome([one]), outcome([two], [one])];
  merger.read(outcome([]));
  for (const next of [outcome([]), first, first, second, first, outcome([]), second]) merger.heard(next, false);
  expect(told).toEqual(['', 'a1', 'a2']);
});

test('[WATCH-1] the states of both sources are merged, with one context', () => {
  const { told, emit, merger } = watching();
  merger.heard(outcome([other]), false);
  merger.read(outcome([one]));
  merger.heard(outcome([], [one]), false);
  expect(told).toEqual(['b1', 'a1 b1', 'b1']);
  expect(emit).toHaveBeenLastCalledWith(outcome([other], [one]));
});

test('[WATCH-1] only the first read, or all holders together, can say that there is nothing', () => {
  const { told, merger } = watching();
  merger.heard(outcome([]), false);
  expect(told).toEqual([]);
  merger.heard(outcome([]), true);
  merger.read(outcome([]));
  expect(told).toEqual(['']);
});

test('[WATCH-1] a state on which all holders of the key agree replaces what was seen', () => {
  const { told, merger } = watching();
  merger.read(outcome([two], [one]));
  merger.heard(outcome([one]), false);
  expect(told).toEqual(['a2']);
  merger.heard(outcome([one]), true);
  expect(told).toEqual(['a2', 'a1']);
});

test('[WATCH-5] a state that lacks what the session has seen is under', () => {
  const emit = vi.fn();
  const merger = new WatchMerger(emit, () => outcome([one]).context);
  merger.heard(outcome([]), true);
  expect(emit).toHaveBeenLastCalledWith({ ...outcome([]), quorum: 'under' });
});

test('[WATCH-7] a first read that lacks values does not end the watch', () => {
  const { told, merger } = watching();
  merger.read({ ...outcome([one, other]), siblings: outcome([one]).siblings, quorum: 'under', lacksSiblings: true });
  merger.heard(outcome([one, other]), false);
  expect(told).toEqual(['a1 b1']);
});

test('[VER-6] a partial answer is handed on as it is, with the context of all', () => {
  const { emit, merger } = watching();
  const part = { ...outcome([one, other]), lacksSiblings: true } as const;
  const cut = { ...part, siblings: part.siblings.slice(1) };
  merger.heard(cut, false);
  expect(emit).toHaveBeenLastCalledWith(cut);
});
