import { expect, test } from 'vitest';
import { applyUpdate, encodeStateAsUpdate, Text } from 'yjs';
import { ring, until, within } from '../store/store.fixture.ts';
import { plainTextOf } from './plain-text.ts';
import { editorOf } from './provider.fixture.ts';
import { Device } from './restore.fixture.ts';

test('[BACK-11] an edited block comes back if another provider has loaded the restore first', async () => {
  const room = new Device().edit((doc) => doc.getArray().push([new Text('Tea')]));
  const backup = room.backup();
  const phone = room.edit((doc) => doc.getArray().push([new Text('Rum')])).reopened();
  phone.edit((doc) => doc.getArray<Text>().get(1).insert(3, ' and gin'));
  await room.restore(backup);

  const { a } = await ring(2);
  const { doc, provider } = await editorOf(a);
  provider.disconnect();
  for (const [key, update] of room.updates()) await within(a.bytes.put(provider.prefix + key, update));
  applyUpdate(doc, encodeStateAsUpdate(room.doc), 'another provider');
  provider.connect();
  await within(provider.flush());
  for (const [key, update] of phone.updates()) await within(a.bytes.put(provider.prefix + key, update));
  await until(() => doc.store.clients.has(phone.doc.clientID));
  expect(plainTextOf(doc)).toBe('Tea\nRum and gin');
});
