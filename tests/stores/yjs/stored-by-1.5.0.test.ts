import { expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { open, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/memory-transport.ts';
import { editorOf } from '../../../src/yjs/provider.fixture.ts';
import { recordedDisks } from '../../releases/disks.ts';

test('[YJS-1] text that was typed into an update that 1.5.0 has dropped comes back with that update', async () => {
  const { at, disks } = recordedDisks('tabring-1.5.0');
  vi.setSystemTime(at);
  const backend = Object.assign(new Y.Doc(), { clientID: 2 ** 52 + 2 ** 50 });
  backend.getText().insert(0, 'Agenda.');

  const ada = await editorOf(await open(new MemoryHub(), disks.laptop));
  expect(ada.read()).toBe('');
  Y.applyUpdate(ada.doc, Y.encodeStateAsUpdate(backend));
  await within(ada.provider.destroy());
  expect((await editorOf(ada.store)).read()).toBe('Agenda. My minutes.');
});
