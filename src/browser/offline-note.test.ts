import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { CutRule } from '../api/fault-port.ts';
import { isNotedOffline, noteOffline, resumeOffline } from './offline-note.ts';

beforeEach(() => {
  const [notes, page] = [new Map<string, string>(), new EventTarget()];
  vi.useFakeTimers();
  vi.stubGlobal('sessionStorage', {
    getItem: (name: string) => notes.get(name) ?? null,
    setItem: notes.set.bind(notes),
  });
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  vi.stubGlobal('dispatchEvent', page.dispatchEvent.bind(page));
  noteOffline('a', true);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function open(node: string): ReadonlySet<CutRule> {
  const rules = new Set<CutRule>();
  resumeOffline(
    node,
    { follow: (rule) => rules.add(rule), unfollow: (rule) => rules.delete(rule) },
    new AbortController().signal,
  );
  return rules;
}

test('only the noted node opens offline, until the inspector takes the cut over', () => {
  const rules = open('a');
  expect([rules.size, open('b').size]).toEqual([1, 0]);
  noteOffline('a', true);
  vi.runAllTimers();
  expect([rules.size, isNotedOffline('a')]).toEqual([0, true]);
});

test('a page without an inspector goes online by itself, and stays so', () => {
  const rules = open('a');
  vi.advanceTimersByTime(30_000);
  expect([rules.size, open('a').size]).toEqual([0, 0]);
});
