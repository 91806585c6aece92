import { expect, test, vi } from 'vitest';
import type { RingNode } from '../core/node.ts';
import type { Driver } from '../runtime/driver.ts';
import type { Orphans } from '../runtime/host.ts';
import { OtherTabs } from './other-tabs.ts';

test.each([
  { when: 'its link works', isLinked: true, lookAt: 2000, copies: 0 },
  { when: 'it has no link', isLinked: false, lookAt: 2000, copies: 1 },
  { when: 'this tab has just woken', isLinked: true, lookAt: 60_000, copies: 1 },
])(
  '[ID-11] a tab that is silent for a second is copied $copies times if $when',
  async ({ isLinked, lookAt, copies }) => {
    const deadlines = { now: vi.fn(() => 0), set: vi.fn(), clear: vi.fn() };
    const orphans: Partial<Orphans> = {
      all: async () => ['self', 'other'],
      free: async () => [],
      unsynced: async () => [],
      isRunning: async (_, answerMs) => answerMs > 1000,
      peek: vi.fn(),
    };
    const node = { env: { self: 'self', reach: { isUsable: () => isLinked } } };
    const tabs = new OtherTabs({ deadlines } as unknown as Driver, orphans as Orphans, node as unknown as RingNode);
    deadlines.now.mockReturnValue(lookAt);
    await tabs.look();
    expect(orphans.peek).toHaveBeenCalledTimes(copies);
  },
);
