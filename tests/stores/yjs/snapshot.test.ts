/** Going back to the version of a conflict, with a keeper that answers when the test says so. */
import { expect, test, vi } from 'vitest';
import { jsonBytes } from '../../../src/core/basics/utf8.ts';
import { exportRoom, restoreRoom } from '../../../src/index.ts';
import { attachmentsOf } from '../../../src/store/internals.ts';
import { open, until, within } from '../../../src/store/store.fixture.ts';
import { MemoryHub } from '../../../src/testing/index.ts';
import { editorOf } from '../../../src/yjs/provider.fixture.ts';

/** Resolves when `restore()` has asked the keeper. */
async function goingBack() {
  const store = await open(new MemoryHub());
  const editor = await editorOf(store);
  const { provider, type } = editor;
  const backup: string[] = [];
  const save = async () => {
    for await (const line of exportRoom(store)) backup.push(line);
  };
  await type('tea');
  await within(save());
  await type(' rum');
  provider.disconnect();
  await within(restoreRoom(store, backup));
  await type(' gin');
  provider.connect();
  await until(() => provider.conflicts.length > 0);

  const [attachments, [conflict]] = [attachmentsOf(store), provider.conflicts];
  if (!conflict) throw new Error('the store has no conflict');
  const [files, snapshots, node] = [attachments.files(), attachments.snapshots(), store.view().self.id];
  const keeper = () => ({ state: 'kept', nodeWithDays: () => node }) as never;
  vi.spyOn(attachments, 'files').mockReturnValue({ ...files, keeper });
  const send = vi.spyOn(snapshots, 'send').mockReturnValue();
  const restored = conflict.restore();
  await vi.advanceTimersByTimeAsync(1000);
  expect(send).toHaveBeenCalledWith(node, expect.objectContaining({ id: 1, restores: true }));
  return { ...editor, restored, answer: () => snapshots.hear(node, jsonBytes({ type: 'days', id: 1 })) };
}

test('[DAY-1] going back replaces the text only after the keeper has heard of it', async () => {
  const { read, restored, answer } = await goingBack();
  expect(read()).toBe('tea gin');
  answer();
  await within(restored);
  await until(() => read() === 'tea rum gin');
});

test('a provider that is disconnected while it waits for the keeper does not go back', async () => {
  const { provider, restored, answer } = await goingBack();
  provider.disconnect();
  answer();
  await expect(within(restored)).rejects.toThrow('call `connect()`');
});
