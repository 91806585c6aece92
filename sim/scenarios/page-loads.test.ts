/** A key that a device writes at each page load: its entry stays small, and the reaped set has the earlier writers ([VER-5]). */
import { expect, test } from 'vitest';
import { copiedWrite } from '../../src/core/dynamo/version/copy.ts';
import type { Host } from '../world/host.ts';
import { Cluster } from './cluster.ts';
import { addRecords, recordsOn } from './forgetting.fixture.ts';

const loads = 60;
/** `writersMax` of these rooms, and the writers of the grace. */
const bound = 12 + 28;

function room() {
  const cluster = new Cluster(2, { limits: { writersMax: 12 }, times: { outAfter: 0 } });
  const [phone, tablet] = [cluster.host(0), cluster.host(1)];
  cluster.put(phone, 'cart', 'first');
  cluster.settle();
  return { cluster, phone, tablet };
}

function loadOften(cluster: Cluster, host: Host): void {
  for (let load = 1; load <= loads; load++) {
    cluster.world.stop(host, 'close');
    cluster.restart(host);
    cluster.put(host, 'cart', `load ${load}`, cluster.get(host, 'cart'));
  }
}

const writersOn = ({ disk }: Host): number => disk.entry('cart')?.seen.length ?? 0;

test('[VER-5] [REAP-1] short visits leave a small entry, and a device that has missed them all brings nothing back', () => {
  const { cluster, phone, tablet } = room();
  cluster.crash(tablet);
  loadOften(cluster, phone);
  expect(writersOn(phone)).toBeLessThanOrEqual(bound);
  cluster.put(phone, 'cart', undefined, cluster.get(phone, 'cart'));
  cluster.restart(tablet);
  cluster.wait(2000);
  expect([cluster.onDisk(phone, 'cart'), cluster.onDisk(tablet, 'cart')]).toEqual([[], []]);
});

test('[VER-1] [REAP-2] a restored disk replaces no write that followed its backup, however often it is opened', () => {
  const { cluster, phone, tablet } = room();
  const backup = phone.disk.backup();
  cluster.put(phone, 'cart', 'after the backup', cluster.get(phone, 'cart'));
  for (const host of [phone, tablet]) cluster.crash(host);
  cluster.world.restore(phone, backup);
  cluster.restart(phone);
  loadOften(cluster, phone);
  cluster.restart(tablet);
  cluster.settle();
  expect(cluster.read(tablet, 'cart').sort()).toEqual(['after the backup', `load ${loads}`]);
});

test('[REAP-5] [COPY-1] an export from many page loads ago brings no replaced value back', () => {
  const { cluster, phone } = room();
  const { context, siblings } = cluster.get(phone, 'cart');
  loadOften(cluster, phone);
  cluster.answer(phone, { kind: 'put', key: 'cart', w: 0, ...copiedWrite(context, siblings), isRestore: true });
  expect(cluster.read(phone, 'cart')).toEqual([`load ${loads}`]);
});

test.each([
  { dates: 'among the old ones', count: 10, date: 0, most: 1000 },
  { dates: 'after the old ones', count: 500, date: 1, most: 650 },
])('[REAP-3] $count records with dates $dates cost a small part of the reaped set', ({ count, date, most }) => {
  const { cluster, phone, tablet } = room();
  addRecords(phone, tablet, 'old', 8000);
  cluster.until(() => recordsOn(tablet) === 8000, 'the whole set');
  cluster.crash(tablet);
  addRecords(phone, tablet, 'new', count, date);
  const since = cluster.world.now;
  cluster.restart(tablet);
  cluster.until(() => recordsOn(tablet) === 8000 + count, 'the new records', 2000);
  const sent = cluster
    .sends('reaped', since)
    .flatMap(({ message }) => [...message.records, ...(message.periods ?? [])]);
  expect(sent.length).toBeLessThan(most);
});

test('[REAP-3] a set that keeps changing is offered less and less often', () => {
  const { cluster, phone, tablet } = room();
  for (let change = 0; change < 150; change++) {
    addRecords(phone, tablet, `change ${change}`, 1);
    cluster.wait(200);
  }
  cluster.until(() => recordsOn(tablet) === 150, 'all records');
  expect(cluster.sends('reaped').filter(({ to }) => to === tablet.id).length).toBeLessThan(30);
});
