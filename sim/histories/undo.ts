/** `undo`: a snapshot brings back the state just before a wipe or a mistaken restore. It uses data of its own, which the ledger does not follow. */
import { Doc } from 'yjs';
import { type FileReference, openFiles } from '../../src/files/index.ts';
import { exportRoom, fetchDay, listDays, openCollection, openSync, restoreRoom } from '../../src/index.ts';
import { TabringProvider } from '../../src/yjs/index.ts';
import { oneOf, type Scene } from './events.ts';
import type { Page } from './page.ts';
import { sleep } from './platform/clock.ts';
import { anyDevice, caughtUp } from './rescue-steps.ts';

const minuteMs = 60_000;

/** With `restoreAfterMs`, the mishap is a restore that long after the last edit. Otherwise it is drawn. */
export async function undoMishap(scene: Scene, restoreAfterMs?: number): Promise<void> {
  await scene.world.visit(anyDevice(scene), async (page) => {
    await caughtUp(page);
    await page.tab.do(() => workAndUndo(scene, page, restoreAfterMs));
  });
  await scene.world.pass(1);
}

async function workAndUndo({ world, random }: Scene, { store, tab }: Page, restoreAfterMs?: number): Promise<void> {
  const files = openFiles(store);
  const list = await openCollection<{ title: string; photo?: FileReference }>(store, 'undo/');
  const provider = new TabringProvider(store, 'undo', new Doc());
  await provider.whenSynced;
  const text = provider.doc.getText();
  const settle = async (ms: number): Promise<void> => {
    await provider.flush();
    await openSync(store).whenSynced();
    await sleep(ms);
  };
  const work = async (dose: number): Promise<void> => {
    await list.set('dose', { title: `${dose} mg` });
    await list.set(`box ${dose}`, { title: 'box', photo: await files.put(new File([`pixels ${dose}`], 'box')) });
    text.delete(0, 1);
    text.insert(0, `${dose}`);
  };
  const shown = async (): Promise<string> => {
    const parts = [text.toString()];
    for (const [id, { title, photo }] of list.snapshot().items)
      parts.push(`${id}: ${title} ${photo ? await files.get(photo).then((file) => file.text(), String) : ''}`);
    return parts.sort().join(', ');
  };
  const goBack = async (backup: Parameters<typeof restoreRoom>[1]): Promise<void> => {
    const { entries } = await restoreRoom(store, backup, { dryRun: true });
    await restoreRoom(store, backup, { only: entries.filter(({ key }) => key.includes('undo')) });
  };
  const wipe = async (): Promise<void> => {
    text.delete(0, text.length);
    for (const [id, { photo }] of [...list.snapshot().items])
      await Promise.all([list.delete(id), photo && files.delete(photo)]);
  };

  text.insert(0, '0 mg');
  await work(5);
  await settle(oneOf(random, 0, 20_000));
  const lines: string[] = [];
  for await (const line of exportRoom(store)) lines.push(line);
  await work(2);
  const isWipe = restoreAfterMs === undefined && random.chance(0.5);
  const pauseMs = isWipe ? minuteMs : (restoreAfterMs ?? oneOf(random, 1000, 15_000, minuteMs));
  await settle(0);
  // The keeper's next snapshot must have this state. A document's own late write can cause that one before the mishap does.
  const at = world.server.program?.call(Date.now) ?? 0;
  await sleep(pauseMs);
  const before = await shown();
  world.log.note(`-- a member ${isWipe ? 'wipes' : 'restores by mistake'} after ${pauseMs} ms`);
  // A restore that is made offline cannot be announced, and gets the snapshot of an ordinary change.
  if (!isWipe && pauseMs === minuteMs) tab.device.connection.state = 'offline';
  await (isWipe ? wipe() : goBack(lines));
  tab.device.connection.state = 'up';
  await settle(1000);
  if ((await shown()) === before) throw new Error('the mishap has changed nothing');

  const snapshots = await listDays(store);
  const snapshot = snapshots.findLast((each) => each.at >= at) ?? snapshots[0];
  if (snapshot) await goBack(await fetchDay(store, snapshot));
  await settle(1000);
  const after = await shown();
  if (after !== before) world.log.report('undo', `the room had "${before}", and comes back as "${after}"`);
}
