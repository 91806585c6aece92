import { afterEach, expect, test, vi } from 'vitest';
import { type Doc, Text, UndoManager } from 'yjs';
import { documentTools } from '../../store/extensions/document-tools.ts';
import { limits } from '../limits.ts';
import '../provide-tools.ts';
import { closeDevices, Device, settled } from '../restore.fixture.ts';

afterEach(async () => {
  await closeDevices();
  vi.useRealTimers();
});

const correct = (old: string, by: string) => (doc: Doc) => {
  const at = `${doc.getText()}`.indexOf(old);
  doc.getText().delete(at, old.length);
  doc.getText().insert(at, by);
};

/** Ada has restored "15" over the mistake, and Ben does not know that yet. */
async function restoredApart(mistake: (doc: Doc) => unknown = correct('5', '3')) {
  const ada = await new Device().edit(correct('', 'Give 15 mg'));
  const backup = ada.backup();
  const ben = await (await ada.edit(mistake)).reopened();
  await ada.restore(backup);
  return { ada, ben, backup };
}

test.each([
  ['a correction', correct('1', '2'), 'Give 23 mg'],
  ['a deletion', correct('1', ''), 'Give 3 mg'],
  ['a deletion that the restore makes too', correct('3', ''), 'Give 1 mg'],
])('[BACK-10] %s beside a restore is a conflict', async (_, edit, version) => {
  const { ada, ben } = await restoredApart();
  const heard = vi.fn();
  ada.provider.on('conflicts', heard);
  await ada.meet(await ben.edit(edit));
  expect([ada.conflicts(), ben.conflicts()]).toEqual([[version], [version]]);
  expect(heard).toHaveBeenLastCalledWith(ada.provider.conflicts);
});

test('[BACK-10] an edit that has the same result as the restore is no conflict', async () => {
  const { ada, ben } = await restoredApart(correct('', 'asdf'));
  await ada.meet(await ben.edit(correct('asdf', '')));
  expect([ada.text(), ...ada.conflicts()]).toEqual(['Give 15 mg']);
});

test('[BACK-10] the restores in the backup of another room are no conflict', async () => {
  const { ada } = await restoredApart();
  const other = await new Device().edit(correct('', 'Tea'));
  await other.restore(ada.backup());
  expect([other.text(), ...other.conflicts()]).toEqual(['Give 15 mg']);
});

test('[BACK-10] a conflict stays if a device gets its restore from a backup first', async () => {
  const { ada, ben } = await restoredApart((doc) => doc.getMap('cards').set('tea', new Text()));
  const cleo = await ben.reopened();
  await ada.meet(await ben.edit((doc) => doc.getMap<Text>('cards').get('tea')?.insert(0, 'green')));
  await cleo.restore(ada.backup());
  await ada.meet(cleo);
  for (const device of [ada, cleo, await ada.reopened()])
    expect(device.conflicts()).toEqual([expect.stringContaining('green')]);
});

test('[BACK-10] a sweep frees later content, and leaves the version without the restore whole', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const [removed, later] = ['rum '.repeat(500), 'gin '.repeat(500)];
  const { ada, ben } = await restoredApart(correct('', removed));
  for (const edit of [correct('', later), correct(later, '')]) await ada.edit(edit);
  await vi.advanceTimersByTimeAsync(limits.sweepMs);
  await ada.meet(await ben.edit(correct('15', '16')));
  expect(ada.conflicts()).toEqual([`${removed}Give 16 mg`]);
  expect(Buffer.concat([...ada.backup().values()].flat()).includes('gin gin')).toBe(false);
});

test('[BACK-10] a file that only a hidden edit names counts as used', async () => {
  const { ada, ben } = await restoredApart((doc) => doc.getMap('cards').set('tea', new Text()));
  await ada.meet(await ben.edit((doc) => doc.getMap<Text>('cards').get('tea')?.insert(0, 'photo')));
  expect(ada.text()).toBe('Give 15 mg');
  expect(documentTools()?.contentOf(ada.provider.prefix, ada.backup())).toContain('photo');
});

test('a dismissal holds on all devices, until a further concurrent edit arrives', async () => {
  const { ada, ben } = await restoredApart();
  const cleo = await ben.reopened();
  const history = new UndoManager(ada.doc.getText());
  const merged = (await ada.meet(await ben.edit(correct('1', '2')))).text();
  await ada.edit(correct('mg', 'ml'));
  await ada.provider.conflicts[0]?.dismiss();
  history.undo();
  await settled();
  for (const device of [await ada.meet(ben), ben, await ben.reopened()])
    expect([device.text(), ...device.conflicts()]).toEqual([merged]);
  await ada.meet(await cleo.edit(correct('Give', 'Take')));
  expect(ada.conflicts()).toEqual(['Take 23 mg']);
});

test('two members who go back at once get that version once', async () => {
  const { ada, ben } = await restoredApart();
  await ada.meet(await ben.edit(correct('1', '2')));
  for (const { provider } of [ada, ben]) await provider.conflicts[0]?.restore();
  await ada.meet(ben);
  expect([ada.text(), ...ada.conflicts()]).toEqual(['Give 23 mg']);
});

test('a disconnected provider ends no conflict', async () => {
  const { ada, ben } = await restoredApart();
  await ada.meet(await ben.edit(correct('1', '2')));
  ada.provider.disconnect();
  await expect(ada.provider.conflicts[0]?.restore()).rejects.toThrow('call `connect()`');
});

test('[BACK-14] an edit that has missed a deletion and its restore removes no restored text', async () => {
  const ada = await new Device().edit(correct('', 'Give 15 mg'));
  const [backup, ben] = [ada.backup(), await ada.reopened()];
  await ada.delete();
  await ada.restore(backup);
  await ada.meet(await ben.edit(correct('15', '2')));
  for (const device of [ada, ben])
    expect([device.text(), ...device.conflicts()]).toEqual([expect.stringContaining('Give 15 mg'), 'Give 2 mg']);
});

test.each([
  ['an insertion', correct('mg', 'mg daily'), 'Give 15 mg daily'],
  ['a replacement', correct('15', '2'), 'Give 2 mg'],
  ['a deletion', correct('5', ''), 'Give 1 mg'],
])('[BACK-14] %s that has missed a deletion, and arrives before its restore, is a conflict', async (_, edit, text) => {
  const ada = await new Device().edit(correct('', 'Give 15 mg'));
  const [backup, ben] = [ada.backup(), await ada.reopened()];
  await ada.delete();
  await (await ben.edit(edit)).provider.destroy();
  // This device opens the deleted document, as a user does who looks for the text.
  const cleo = await (await ada.take(ben.versions())).reopened();
  await cleo.restore(backup);
  for (const device of [cleo, await cleo.reopened()])
    expect([device.text(), ...device.conflicts()]).toEqual(['Give 15 mg', text]);
  await cleo.provider.conflicts[0]?.restore();
  for (const device of [await ada.meet(cleo), await cleo.reopened()])
    expect([device.text(), ...device.conflicts()]).toEqual([text]);
});

test('[BACK-14] a document comes back after each of several deletions, beside an open editor', async () => {
  const { ada, ben, backup } = await restoredApart();
  for (const _ of [1, 2, 3]) {
    await (await ada.meet(ben)).delete();
    await ada.restore(backup);
    await ada.meet(await (await ben.meet(ada)).edit(correct('15', '2')));
    for (const device of [ada, await ada.reopened()])
      expect([device.text(), ...device.conflicts()]).toEqual(['Give 2 mg']);
  }
});

test('[BACK-14] an offline edit of deleted text that the backup lacks is a conflict', async () => {
  const ada = await new Device().edit(correct('', 'Give 15 mg'));
  const backup = ada.backup();
  const ben = await (await ada.edit(correct('mg', 'ml daily'))).reopened();
  await ada.delete();
  await ada.restore(backup);
  await ada.meet(await ben.edit(correct('daily', 'weekly')));
  expect(ben.text().replace('weekly', '')).toBe('Give 15 mg');
  for (const device of [ada, ben, await ben.reopened()])
    expect([device.text(), ...device.conflicts()]).toEqual([ben.text(), 'Give 15 ml weekly']);
});

test('[BACK-14] a restore that arrives before the deletion leaves no conflict', async () => {
  const ada = await new Device().edit(correct('', 'Give 15 mg'));
  const backup = ada.backup();
  const ben = await (await ada.edit(correct('mg', 'ml'))).reopened();
  await ada.delete();
  await ada.restore(backup);
  await ben.take(ada.versions().filter(({ value }) => value));
  await ben.meet(ada);
  expect([ben.text(), ...ben.conflicts()]).toEqual(['Give 15 mg']);
});
