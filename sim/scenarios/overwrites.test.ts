/** Only a delete removes a key's last value ([REAP-9]). In these rooms, the newer version is on a phone that may never return. */
import { describe, expect, test } from 'vitest';
import type { Host } from '../world/host.ts';
import { Cluster, type Setup } from './cluster.ts';
import { addRecords, day, forgetOverwrites, recordsOn, remembers, short } from './forgetting.fixture.ts';

/** Longer than a deleted key is remembered, even if its page loads have moved its dates ahead. */
const long = 30 * day;

function room({ limits, times }: Setup = {}) {
  const cluster = new Cluster(2, short({ limits: { writersMax: 12, ...limits }, ...(times && { times }) }));
  const [phone, tablet] = [cluster.host(0), cluster.host(1)];
  const write = (value?: string) => cluster.put(phone, 'cart', value, cluster.get(phone, 'cart'));
  const overwrite = (loads: number): void => {
    for (let load = 0; load < loads; load++) {
      cluster.world.stop(phone, 'close');
      cluster.restart(phone);
      write('new');
    }
  };
  const leaveOnTablet = (): void => {
    write('old');
    cluster.settle();
    cluster.crash(tablet);
  };
  /** The tablet gets only the phone's reaped set, as from a device that stores other keys. */
  const returnWithoutPhone = (): void => {
    cluster.crash(phone);
    cluster.restart(tablet);
    for (const { records } of phone.disk.backup().reaped ?? [])
      cluster.answer(tablet, { kind: 'inherit', states: [], reaped: records });
    cluster.wait(1000);
  };
  return { cluster, phone, tablet, write, overwrite, leaveOnTablet, returnWithoutPhone };
}

/** Each page load writes the key once, without waiting for the other nodes. */
function writeOffline(cluster: Cluster, host: Host, loads: number): void {
  for (let load = 0; load < loads; load++) {
    cluster.world.stop(host, 'close');
    cluster.world.start(host);
    cluster.until(() => host.joined, 'the page to open');
    cluster.put(host, 'cart', 'new', cluster.get(host, 'cart'));
  }
}

describe.each([1, 60])('a value that %i page loads have overwritten', (loads) => {
  test('[REAP-9] stays until the newer one arrives, even beside a concurrent write', () => {
    const { cluster, phone, tablet, overwrite, leaveOnTablet, returnWithoutPhone } = room();
    leaveOnTablet();
    overwrite(loads);
    cluster.wait(long);
    returnWithoutPhone();
    expect(cluster.read(tablet, 'cart')).toEqual(['old']);
    cluster.put(tablet, 'cart', 'beside');
    expect(cluster.read(tablet, 'cart').sort()).toEqual(['beside', 'old']);
    cluster.restart(phone);
    cluster.settle();
    cluster.crash(phone);
    expect(cluster.read(tablet, 'cart').sort()).toEqual(['beside', 'new']);
  });

  test('[REAP-10] goes if the key was deleted afterwards', () => {
    const { cluster, phone, tablet, write, overwrite, leaveOnTablet, returnWithoutPhone } = room();
    leaveOnTablet();
    overwrite(loads);
    cluster.wait(long);
    write(undefined);
    cluster.wait(long);
    expect(remembers(phone)).toBe(false);
    returnWithoutPhone();
    expect(cluster.onDisk(tablet, 'cart')).toEqual([]);
  });

  test('[REAP-10] stays if the key was deleted only before', () => {
    const { cluster, tablet, write, overwrite, leaveOnTablet, returnWithoutPhone } = room();
    overwrite(loads);
    write(undefined);
    cluster.wait(day);
    leaveOnTablet();
    overwrite(loads);
    cluster.wait(long);
    returnWithoutPhone();
    expect(cluster.read(tablet, 'cart')).toEqual(['old']);
  });

  test('[REAP-2] is in no get of the node with the newer one', () => {
    const { cluster, phone, tablet, overwrite, leaveOnTablet } = room();
    leaveOnTablet();
    overwrite(loads);
    cluster.wait(long);
    const [old = ''] = cluster.onDisk(tablet, 'cart');
    cluster.world.start(tablet);
    for (let gets = 0; gets < 5000 && cluster.onDisk(tablet, 'cart').includes(old); gets++) {
      expect(cluster.read(phone, 'cart')).toEqual(['new']);
      cluster.wait(1);
    }
    expect(cluster.onDisk(tablet, 'cart')).toEqual(cluster.onDisk(phone, 'cart'));
  });
});

describe('[REAP-13] if earlier deletions have filled the set, a deleted value does not return', () => {
  function fullRoom() {
    const all = room({ limits: { reapedMax: 16 * 40 }, times: { reapMemory: 7 * day } });
    const { cluster, phone, tablet, overwrite, leaveOnTablet } = all;
    const fill = (): void => {
      cluster.wait(40 * day);
      addRecords(phone, tablet, 'other', 2000, 100);
      cluster.wait(1000);
    };
    const overwriteForWeeks = (): void => {
      for (let load = 0; load < 12; load++) {
        overwrite(1);
        cluster.wait(2 * day);
      }
    };
    const readAfterReturn = (): string[][] => {
      cluster.wait(long);
      cluster.restart(tablet);
      cluster.wait(30_000);
      return [phone, tablet].map((host) => cluster.read(host, 'cart'));
    };
    leaveOnTablet();
    return { ...all, fill, overwriteForWeeks, readAfterReturn };
  }

  test('that was overwritten before the delete', () => {
    const { write, overwrite, fill, overwriteForWeeks, readAfterReturn } = fullRoom();
    overwrite(1);
    fill();
    overwriteForWeeks();
    write(undefined);
    expect(readAfterReturn()).toEqual([[], []]);
  });

  test('whose key was written again after the delete', () => {
    const { cluster, phone, write, overwrite, fill, overwriteForWeeks, readAfterReturn } = fullRoom();
    cluster.world.stop(phone, 'close');
    cluster.restart(phone);
    write(undefined);
    overwrite(1);
    fill();
    overwriteForWeeks();
    expect(readAfterReturn()).toEqual([['new'], ['new']]);
  });

  test('whose record a device that was cut off has redated past the deletion', () => {
    const { cluster, phone, tablet, write, overwrite } = fullRoom();
    cluster.restart(tablet);
    const laptop = cluster.join();
    cluster.settle();
    cluster.crash(tablet);
    for (const loads of [1, 10]) {
      overwrite(loads);
      cluster.wait(20 * day);
    }
    addRecords(phone, laptop, 'other', 2000, 100);
    cluster.wait(5000);
    cluster.isolate(laptop);
    writeOffline(cluster, phone, 2);
    write(undefined);
    cluster.wait(long);
    writeOffline(cluster, laptop, 1);
    cluster.heal();
    cluster.wait(15_000);
    cluster.restart(tablet);
    cluster.wait(30_000);
    expect(cluster.hosts.map((host) => cluster.read(host, 'cart'))).toEqual([['new'], ['new'], ['new']]);
  });

  test('that a device has overwritten and deleted offline, with dates from before its long absence', () => {
    const { cluster, phone, tablet, write } = fullRoom();
    cluster.restart(tablet);
    cluster.crash(phone);
    cluster.wait(100 * day);
    addRecords(tablet, phone, 'other', 2000, 900);
    cluster.isolate(phone);
    cluster.world.start(phone);
    writeOffline(cluster, phone, 45);
    write(undefined);
    cluster.heal();
    cluster.wait(long);
    expect([phone, tablet].map((host) => cluster.read(host, 'cart'))).toEqual([[], []]);
  });
});

test('[DEL-2] neither old overwrites nor the delete that follows them add records at once', () => {
  const { cluster, phone, write, overwrite } = room();
  overwrite(5);
  cluster.wait(long);
  write(undefined);
  cluster.wait(day);
  expect(recordsOn(phone)).toBe(0);
});

test('[REAP-11] entries forget an overwrite that a node of an earlier build has forgotten', () => {
  const { cluster, phone, tablet, write, overwrite } = room();
  write('old');
  overwrite(1);
  cluster.wait(long);
  forgetOverwrites(cluster, tablet, 'cart');
  cluster.wait(2000);
  expect([phone, tablet].map(({ disk }) => disk.entry('cart')?.seen.length)).toEqual([1, 1]);
});
