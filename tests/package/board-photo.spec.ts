/** The photo of a card in examples/board, with the packed command as its keeper. */
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { createSealedSecret } from '../../src/index.ts';
import { type RingTab, test } from '../../src/testing/playwright.ts';
import { add, cardsOf, packedCommand } from './board.ts';
import { buildBoard } from './builds.ts';
import { project } from './pack.ts';
import { badgeOf, press } from './phone.ts';
import { attachPhoto, expectPhoto, noise } from './photo.ts';

const slow = { timeout: 60_000 };

const chunksIn = ({ store }: RingTab): Promise<number> =>
  store.evaluate(async (store) => {
    let count = 0;
    for await (const _ of store.keys({ prefix: 'tabring.files/chunk/' })) count += 1;
    return count;
  });

test('a photo on a card reaches another device in a sealed room, and survives export and import', async ({ ring }) => {
  test.setTimeout(300_000);
  const folder = await mkdtemp(join(project(), 'photo-'));
  const command = packedCommand();
  await using served = await command.serve(['--static', await buildBoard(), '--keep', join(folder, 'rooms')]);
  const newRoom = (): string => `${served.url}/#/r/~board?s=${createSealedSecret()}`;
  const visit = async (url: string) => ring.openIn(await ring.newContext(), { url });
  const photo = noise();

  const kitchen = newRoom();
  const uploader = await visit(kitchen);
  await add(uploader, 'tea');
  await attachPhoto(uploader, photo);
  await expect(cardsOf(uploader.page)).toHaveAttribute('aria-busy', 'false', slow);
  await uploader.store.evaluate((store) => store.keep());
  await ring.closeTab(uploader);

  const reader = await visit(kitchen);
  await expectPhoto(reader, photo);

  const file = join(folder, 'room.jsonl');
  // The export warns of the closed uploader, which may have further data.
  const exported = await command.run('export', kitchen, file);
  await ring.closeTab(reader);
  const garden = newRoom();
  const heir = await visit(garden);
  await heir.store.evaluate((store) => store.keep());
  expect(await command.run('import', garden, file), exported).toMatch(/exit 0$/);
  await expectPhoto(heir, photo);

  expect(await chunksIn(heir)).toBe(6);
  await heir.page.getByRole('button', { name: 'Remove photo' }).click();
  await expect(heir.page.getByLabel('Attach photo')).toBeAttached();
  await press(heir.page, 'Undo');
  await expectPhoto(heir, photo);
  for (const name of ['Delete', 'Undo']) await press(heir.page, name);
  await expectPhoto(heir, photo);
  await expect(badgeOf(heir.page).getByRole('alert')).toBeEmpty();
});
