/** Ada writes, Ben reads, and Ada never returns. The keeper must get all from Ben, though he opens nothing at his next visit. */
import { expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import {
  chunksOn,
  close,
  type Device,
  device,
  digestAt,
  digestOf,
  keeperOn,
  pass,
  photo,
} from '../../../src/files/files.fixture.ts';
import { openCollection, openSync } from '../../../src/index.ts';
import { newDisk, open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryDisk, MemoryHub } from '../../../src/testing/index.ts';
import { TabringProvider } from '../../../src/yjs/index.ts';

const asBen = { keep: true, zone: 'ben' } as const;

async function noteOf({ store }: Device) {
  const doc = new Doc();
  await within(new TabringProvider(store, 'note', doc).whenSynced);
  return doc.getText();
}

/** `fate`: why the keeper lacks Ada's writes. Afterwards, only the keeper is open. */
async function afterAda(fate: 'away' | 'late' | 'restored' | 'emptied', bensDisk = newDisk()) {
  const hub = new MemoryHub();
  const first = newDisk();
  const applied = vi.spyOn(first, 'apply');
  const keeper = fate === 'late' ? undefined : await keeperOn(hub, first);
  const ada = await device(hub, undefined, { keep: true, zone: 'ada', join: 'now' });
  const ben = await device(hub, bensDisk, asBen);
  await pass(3000);
  const backedUp = [...applied.mock.calls];
  if (keeper && fate === 'away') await within(keeper.close());

  const file = await within(ada.files.put(photo(1.1)));
  await within((await within(openCollection(ada.store, 'list/'))).set('tea', { cups: 2 }));
  (await noteOf(ada)).insert(0, 'biscuits');
  await within(openCollection(ben.store, 'list/'));
  await noteOf(ben);
  await pass(1000);
  await digestAt(ben, file);
  await pass(100);
  const bensUnsynced = openSync(ben.store).snapshot().unsynced;
  await close(ada, ben, ...(keeper ? [{ store: keeper }] : []));

  const { storeId } = first.attach(() => undefined);
  const disk = fate === 'restored' ? new MemoryDisk(() => storeId) : fate === 'emptied' ? newDisk() : first;
  if (fate === 'restored') for (const [write] of backedUp) disk.apply(write);
  await keeperOn(hub, disk);
  expect(chunksOn(disk)).toEqual([]);

  /** Returns the keys that his messages have named. */
  const bensVisit = async (): Promise<string[]> => {
    const store = await open(hub, bensDisk, asBen);
    const keys: string[] = [];
    const follow = async (): Promise<void> => {
      for await (const { kind, key } of store.trace()) if (kind === 'sent' && key) keys.push(key);
    };
    follow().catch(() => undefined);
    await pass(5000);
    await close({ store });
    return keys;
  };
  return { hub, disk, file, bensVisit, bensUnsynced };
}

test.each(['away', 'late', 'restored', 'emptied'] as const)(
  '[SYNC-17] a keeper that was %s gets items, text and a photo from a reader, in one visit',
  async (fate) => {
    const { hub, file, bensVisit, bensUnsynced } = await afterAda(fate);
    expect(bensUnsynced).toBe(0);
    expect(await bensVisit()).not.toEqual([]);
    expect(await bensVisit()).toEqual([]);
    const cleo = await device(hub, undefined, { keep: true });
    expect(await digestAt(cleo, file)).toBe(await digestOf(photo(1.1)));
    const [list, note] = [await within(openCollection(cleo.store, 'list/')), await noteOf(cleo)];
    await until(() => list.get('tea')?.cups === 2 && note.toString() === 'biscuits');
  },
);

test('[SYNC-17] a keeper that was full gets the photo at a later visit', async () => {
  const { disk, bensVisit } = await afterAda('away');
  disk.fill();
  await bensVisit();
  disk.free();
  await bensVisit();
  expect(chunksOn(disk)).toHaveLength(2);
});

test('[SYNC-17] [STO-4] if an earlier build has written the note, the keeper is asked about all chunks', async () => {
  const bensDisk = newDisk();
  const { disk, bensVisit } = await afterAda('away', bensDisk);
  const { secondHand, ...alive } = bensDisk.attach(() => undefined).alive ?? expect.unreachable();
  expect(secondHand).not.toEqual([]);
  bensDisk.apply({ kind: 'alive', alive });
  await bensVisit();
  expect(chunksOn(disk)).toHaveLength(2);
  expect(await bensVisit()).toEqual([]);
});
