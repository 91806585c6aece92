import { expect, test } from 'vitest';
import { keeperZone } from '../../dynamo/ring/kept.ts';
import type { KeeperNote } from '../../notes/keeper-note.ts';
import { Random } from '../../step/random.ts';
import { OwnRuns, TrustedRuns } from './keeper-runs.ts';

function newRoom() {
  const env = { zone: keeperZone, options: { syncedBy: 'devices' }, random: new Random(1) };
  const devices = new Map<string, TrustedRuns>();
  const disk: { note: KeeperNote } = { note: { uptime: 0, at: 0 } };
  /** One run with one device. Returns whether that device still counts its keys as synced. */
  const visit = (name: string): boolean => {
    const [keeper, device] = [new OwnRuns(Object(env)), devices.get(name) ?? new TrustedRuns()];
    devices.set(name, device);
    keeper.opened(disk.note);
    device.said('keeper', keeper.saysTo(name).runs);
    keeper.end();
    disk.note = { ...disk.note, ...keeper.toStore() };
    return device.follow('keeper');
  };
  return { disk, visit };
}

test.each([1, 200])('[SYNC-12] a device trusts the keeper after 300 wakes by %i other devices', (others) => {
  const { visit } = newRoom();
  visit('ben');
  for (let wake = 0; wake < 300; wake++) expect(visit(`ada ${wake % others}`)).toBe(true);
  expect(visit('ben')).toBe(true);
});

test('[SYNC-12] a copy of an earlier sleep is doubted by the devices that have been there since', () => {
  const { disk, visit } = newRoom();
  for (const name of ['ada', 'ben']) visit(name);
  const copy = disk.note;
  visit('ada');
  disk.note = copy;
  expect([visit('ben'), visit('ada')]).toEqual([true, false]);
});

test('[SYNC-12] a merge that removes the runs also ends those of each peer', () => {
  const { disk, visit } = newRoom();
  visit('ada');
  const { runs: _, ...merged } = disk.note;
  disk.note = merged;
  expect(visit('ada')).toBe(false);
});
