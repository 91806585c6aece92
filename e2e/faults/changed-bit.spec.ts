/** A bit changes in the file of a browser that keeps IndexedDB in SQLite, which has no checksums. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { test } from '../support/faults/fixtures.ts';
import { inSqlite } from '../support/launch.ts';

/** Changes the text wherever a file of IndexedDB has it. Returns the first bytes of those files. */
async function replaceIn(profile: string, text: string, by: string): Promise<string[]> {
  const kinds: string[] = [];
  for (const file of await readdir(join(profile, 'Default/IndexedDB'), { recursive: true, withFileTypes: true })) {
    const path = join(file.parentPath, file.name);
    const content = file.isFile() ? await readFile(path, 'latin1') : '';
    if (!content.includes(text)) continue;
    await writeFile(path, content.replaceAll(text, by), 'latin1');
    kinds.push(content.slice(0, 6));
  }
  return kinds;
}

test('[STO-43] a value that the disk has changed is an alarm, and comes back as it was', async ({
  cluster,
  startDevice,
}) => {
  const [other] = await cluster.open(1);
  const device = await startDevice(undefined, { args: [inSqlite] });
  const before = await cluster.openIn(device.context);
  await cluster.agreed();
  await before.put('rent', 'EUR 1742');
  await cluster.expectHeld(['rent']);
  await cluster.closeTab(before);
  await device.context.close();
  expect(await replaceIn(device.profile, 'EUR 1742', 'EUR 9742')).toEqual(['SQLite']);

  const again = await cluster.openIn((await startDevice(device.profile, { args: [inSqlite] })).context);
  expect((await again.view()).alarms).toMatchObject([{ code: 'records-lost' }]);
  await cluster.agreed();
  await cluster.expectHeld(['rent']);
  for (const tab of [again, other]) expect((await tab.get('rent')).values).toEqual(['EUR 1742']);
});
