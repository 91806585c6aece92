/** A profile of 1.7.0, whose records have no checksums. */
import { expect, type Page } from '@playwright/test';
import { earlierRecordsIn } from '../../tests/releases/databases.ts';
import { restored } from '../../tests/releases/devices.ts';
import { clockAt } from '../../tests/releases/keeper-hosts.ts';
import { itemsIn, itemsOf, openList, setAll, statusIn } from '../../tests/releases/list-page.ts';
import { addressOf } from '../../tests/releases/served.ts';
import { packedList, recordedPackedList } from '../../tests/releases/three-days.ts';
import { test } from '../support/deployed.ts';

/** Adds a sibling to a short and to a long value, and deletes a key or writes it again. So each kind of record is rewritten. */
const rewrite = (page: Page, turn: number) =>
  page.evaluate(async (turn) => {
    const counts = [];
    for (const length of [5, 600]) {
      const { context } = await tabring.get(`of ${length}`);
      if (turn === 0) await tabring.put(`of ${length}`, 'first'.padEnd(length), { context });
      await tabring.put(`of ${length}`, String(turn).padEnd(length));
      counts.push((await tabring.get(`of ${length}`)).values.length);
    }
    await (turn % 3 === 0 ? tabring.put('now and then', turn) : tabring.delete('now and then'));
    return counts;
  }, turn);

test('[STO-43] records without checksums are migrated, and raise no alarm', async ({ ring, deployment }) => {
  await using server = await deployment.serve('this');
  const profile = recordedPackedList('tabring-1.7.0', server.url);
  const page = await restored(ring, server, profile);
  const [, note] = profile.databases.flatMap(({ stores }) => stores.meta ?? []).find(([key]) => key === 'alive') ?? [];
  await page.addInitScript(clockAt(Object(note).at));
  const items = itemsOf(packedList.length);
  for (const turn of [0, 1]) {
    await openList(page, addressOf(server, 'this'), { room: packedList.room });
    await expect.poll(statusIn(page)).toBe('live');
    expect(await itemsIn(page)()).toEqual(items);
    const edited = { 7: { title: `turn ${turn}`, likes: turn } };
    await setAll(page, edited);
    Object.assign(items, edited);
    expect(await rewrite(page, turn)).toEqual([turn + 2, turn + 2]);
    await expect.poll(() => page.evaluate(earlierRecordsIn)).toBe(0);
    expect(await page.evaluate(() => tabring.view().alarms)).toEqual([]);
    await page.evaluate(() => tabring.close());
  }
});
