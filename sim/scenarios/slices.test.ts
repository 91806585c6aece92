import { describe, expect, test, vi } from 'vitest';
import type { Entry } from '../../src/core/storage.ts';
import { gone, kinds, type ManyKeys, manyKeys, peer, self } from '../world/many-keys.ts';

const { live, deleted, hint } = kinds;
const keys = 2000;
const sliceKeys = 20;
/** A step may look at the keys of one slice, each several times. */
const looksMax = 10 * sliceKeys;

/** The most that one step has done. */
interface Most {
  looks: number;
  writes: number;
  loaded: number;
}

/** A node that opens a storage with this entry under many keys. */
function opened(entry: Entry, members: readonly string[], times: ManyKeys['times'] = {}, n = 1) {
  const most: Most = { looks: 0, writes: 0, loaded: 0 };
  const run = manyKeys({ entry, keys, members, n, times, limits: { sliceKeys } }, (step, { replica }) => {
    const before = replica.size;
    const looks = vi.isMockFunction(replica.indexed) ? vi.mocked(replica.indexed) : vi.spyOn(replica, 'indexed');
    looks.mockClear();
    const ready = step();
    most.looks = Math.max(most.looks, looks.mock.calls.length);
    most.writes = Math.max(most.writes, ready.writes?.writes.length ?? 0);
    most.loaded = Math.max(most.loaded, replica.size - before);
    return ready;
  });
  return { ...run, most };
}

describe('work over many keys', () => {
  test('[OVR-1] opens storage a few keys at a time, and joins then', () => {
    const { parts, step, until, most, replies } = opened(live, [self]);
    expect(most.loaded).toBe(sliceKeys);
    step({ type: 'peer-up', peer });
    step({ type: 'request', id: 7, request: { kind: 'join', time: 0 } });
    const message = { type: 'fetch', id: 1, key: 'key1999' } as const;
    const { sends, reads } = step({ type: 'message', from: peer, message });
    expect([sends, reads.map(({ key }) => key), replies]).toEqual([[], ['key1999'], []]);
    const before = parts.replica.size;
    expect(before).toBeLessThan(keys);
    until(() => parts.replica.isOpen);
    expect([most.loaded, parts.replica.size]).toEqual([sliceKeys, keys]);
    expect(replies).toEqual([{ id: 7, reply: { kind: 'done' } }]);
    expect(most.looks).toBeLessThan(looksMax);
  });

  test('[OVR-1] [AE-1] is not needed for a first comparison', () => {
    const { parts, step, until, most } = opened(live, [self, peer], {}, 2);
    until(() => parts.replica.isOpen);
    step({ type: 'peer-up', peer });
    most.looks = 0;
    const roots = Array.from({ length: 256 }, (_, partition) => [partition, ''] as const);
    const { sends } = step({
      type: 'message',
      from: peer,
      message: { type: 'compare', id: 1, uptime: parts.env.clocks.uptime, roots, strict: false },
    });
    expect(sends.find(({ message }) => message.type === 'compared')).toBeDefined();
    expect(most.looks).toBe(0);
  });

  test('[OVR-1] [DEL-2] forgets a few deletions at a time', () => {
    const { parts, until, most } = opened(deleted, [self], { day: 10_000, reapMemory: 10_000 });
    until(() => parts.replica.isOpen);
    expect(parts.replica.isEmpty).toBe(false);
    most.writes = 0;
    until(() => parts.replica.isEmpty);
    expect(most.writes).toBeLessThanOrEqual(sliceKeys + 1);
    expect(most.looks).toBeLessThan(looksMax);
  });

  test('[OVR-5] [HINT-1] looks at a few hints at a time', () => {
    const { parts, until, step, most } = opened(hint, [peer, gone, self], { hintAge: 1000, hintScan: 100 });
    until(() => parts.hints.stranded.count > 0);
    expect(most.looks).toBeLessThan(looksMax);
    step({ type: 'peer-up', peer: gone });
    until(() => parts.env.now > 5000);
    expect(most.looks).toBeLessThan(looksMax);
  });

  test('[OVR-1] [HINT-1] turns a few hints at a time into plain copies when the ring has changed', () => {
    const { parts, until, step, most } = opened(hint, [peer, gone, self], { hintScan: 100 });
    until(() => parts.replica.isOpen);
    until(() => !parts.env.slices.isUnderWay('hints'));
    const { sends } = step({ type: 'peer-up', peer: gone });
    const sent = sends.flatMap(({ message }) => (message.type === 'store' ? [message.id] : []));
    expect(sent.length).toBeGreaterThan(0);
    most.writes = 0;
    // From now on, all members own everything.
    const config = { kind: 'config', n: 3, r: 1, w: 1, times: parts.env.times, stamp: [9, self] } as const;
    step({ type: 'message', from: gone, message: { type: 'history', events: [config] } });
    for (const id of sent) step({ type: 'message', from: gone, message: { type: 'stored', id, strict: true } });
    until(() => parts.replica.hints.size === 0);
    expect(parts.replica.size).toBe(keys);
    expect(most.writes).toBeLessThanOrEqual(2 * sliceKeys + 10);
    expect(most.looks).toBeLessThan(looksMax);
  });

  test('[OVR-1] [XFER-1] drops a few handed-over keys at a time, and stops when the new owner is gone', () => {
    const { parts, until, step, most } = opened(live, [peer, self], {}, 1);
    until(() => parts.replica.isOpen);
    step({ type: 'peer-up', peer });
    const { forest } = parts.replica;
    const extras = parts.env.inventory.extras();
    const kept = keys - extras.reduce((sum, partition) => sum + forest.allKeys(partition).length, 0);
    for (const partition of extras) parts.handOff.cover(peer, partition, parts.replica.revision(partition));
    most.writes = 0;
    until(() => parts.replica.size < (keys + kept) / 2);
    step({ type: 'peer-down', peer });
    const left = parts.replica.size;
    until(() => parts.env.now > 5000);
    expect(parts.replica.size).toBe(left);
    expect(most.writes).toBeLessThanOrEqual(sliceKeys);
    expect(most.looks).toBeLessThan(looksMax);
  });
});
