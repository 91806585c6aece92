import { expect, test, vi } from 'vitest';
import type { RingNode } from '../../core/node.ts';
import { Deadlines } from '../../runtime/deadlines.ts';
import type { Driver } from '../../runtime/driver.ts';
import type { Orphans } from '../../runtime/host.ts';
import { OtherTabs } from './other-tabs.ts';

test.each([
  { when: 'it answers on its link', link: 'up', silentMs: 9000, stepMs: 500, copies: 0 },
  { when: 'it is a suspect, and answers late', link: 'suspect', silentMs: 1000, stepMs: 500, copies: 0 },
  { when: 'it is a silent suspect', link: 'suspect', silentMs: 9000, stepMs: 500, copies: 1 },
  { when: 'it has no link', link: 'none', silentMs: 1000, stepMs: 500, copies: 1 },
  { when: 'this tab has just woken', link: 'up', silentMs: 1000, stepMs: 10_000, copies: 1 },
])('[ID-11] a slow tab is copied $copies times if $when', async ({ link, silentMs, stepMs, copies }) => {
  let now = 0;
  const deadlines = new Deadlines({ now: () => now, wakeAt: vi.fn(), stop: vi.fn() });
  const orphans: Partial<Orphans> = {
    all: async () => ['self', 'other'],
    free: async () => [],
    unsynced: async () => [],
    isRunning: async (_, answerMs) => answerMs > silentMs,
    peek: vi.fn(),
  };
  const reach = { isUsable: () => link === 'up', linked: () => (link === 'none' ? [] : ['other']) };
  const node = { env: { self: 'self', reach } } as unknown as RingNode;
  const tabs = new OtherTabs({ deadlines } as Driver, orphans as Orphans, node);
  while (deadlines.now() < 10_000) now += stepMs;
  await tabs.look();
  expect(orphans.peek).toHaveBeenCalledTimes(copies);
});

test.each([
  { link: 'direct', reads: 0 },
  { link: 'relayed', reads: 1 },
  { link: 'missing', reads: 1 },
])('[SYNC-5] a new tab reads the unsynced keys of a tab $reads times if its link is $link', async ({ link, reads }) => {
  const deadlines = new Deadlines({ now: () => 0, wakeAt: vi.fn(), stop: vi.fn() });
  const states = [{ key: 'photo', seen: [] }];
  const orphans: Partial<Orphans> = {
    all: async () => ['self', 'other'],
    free: async () => [],
    unsynced: async () => states,
    isRunning: async () => true,
  };
  const reach = { isUsable: () => link !== 'missing', isUsableDirectly: () => link === 'direct', linked: () => [] };
  const node = { env: { self: 'self', reach } } as unknown as RingNode;
  const request = vi.fn();
  await new OtherTabs({ deadlines, request, until: vi.fn() } as unknown as Driver, orphans as Orphans, node).check();
  expect(request.mock.calls).toEqual(Array(reads).fill([{ kind: 'unsynced', states }]));
});

test.each([
  { key: 'held', copies: 1 },
  { key: 'plain', copies: 0 },
])('[ID-11] a linked, silent tab with an unsynced $key key is copied $copies times', async ({ key, copies }) => {
  const deadlines = new Deadlines({ now: () => 0, wakeAt: vi.fn(), stop: vi.fn() });
  const orphans: Partial<Orphans> = {
    all: async () => ['self', 'other'],
    free: async () => [],
    unsynced: async () => [{ key, seen: [] }],
    isRunning: async () => false,
    peek: vi.fn().mockResolvedValue(undefined),
  };
  const reach = { isUsable: () => true, linked: () => ['other'] };
  const holds = { covers: (each: string) => each === 'held' };
  const node = { env: { self: 'self', reach, holds } } as unknown as RingNode;
  const tabs = new OtherTabs({ deadlines, request: vi.fn() } as unknown as Driver, orphans as Orphans, node);
  await tabs.look();
  await tabs.look();
  expect(orphans.peek).toHaveBeenCalledTimes(copies);
});

test('[ID-11] a tab that was copied while it was open is copied once more when it has closed', async () => {
  const deadlines = new Deadlines({ now: () => 0, wakeAt: vi.fn(), stop: vi.fn() });
  const free = vi.fn();
  const peek = vi.fn();
  const orphans: Partial<Orphans> = {
    all: async () => ['self', 'other'],
    free,
    unsynced: async () => [],
    isRunning: async () => false,
    peek,
  };
  const reach = { isUsable: () => false, linked: () => [] };
  const node = { env: { self: 'self', reach, times: { heirAfter: 30_000 } } } as unknown as RingNode;
  const tabs = new OtherTabs({ deadlines } as Driver, orphans as Orphans, node);
  const copies = [];
  for (const closed of [[], [], ['other'], ['other']]) {
    free.mockResolvedValue(closed);
    await tabs.look();
    copies.push(peek.mock.calls.length);
  }
  expect(copies).toEqual([1, 1, 2, 2]);
});

test.each([
  { device: 'has no network', mayLink: false, reads: [1, 1, 2, 2, 3, 3] },
  { device: 'seems to have one', mayLink: true, reads: [0, 1, 2, 2, 3, 3] },
])('[ID-11] an unlinked tab is read once for each change if the device $device', async ({ mayLink, reads }) => {
  const deadlines = new Deadlines({ now: () => 0, wakeAt: vi.fn(), stop: vi.fn() });
  const revisionOf = vi.fn();
  const peek = vi.fn().mockResolvedValue(undefined);
  const orphans: Partial<Orphans> = {
    all: async () => ['self', 'other'],
    free: async () => [],
    unsynced: async () => [{ key: 'held', seen: [] }],
    isRunning: async () => mayLink && (await revisionOf()) !== undefined,
    revisionOf,
    peek,
  };
  const reach = { isUsable: () => false, linked: () => [] };
  const env = { self: 'self', reach, crowd: { isOn: false }, holds: { covers: () => true } };
  const driver = { deadlines, request: vi.fn() } as unknown as Driver;
  const tabs = new OtherTabs(driver, orphans as Orphans, { env } as unknown as RingNode);
  const counted = [];
  for (const revision of ['1', '1', '2', '2', undefined, undefined]) {
    revisionOf.mockResolvedValue(revision);
    await tabs.look();
    counted.push(peek.mock.calls.length);
  }
  expect(counted).toEqual(reads);
});
