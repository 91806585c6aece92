import { expect, test, vi } from 'vitest';
import { ring, until, within } from '../../../src/store/store.fixture.ts';
import { editorOf, newDoc } from '../../../src/yjs/provider.fixture.ts';
import { TabringProvider } from '../../../src/yjs/provider.ts';

test('a disconnected provider stores its edits, and gets text and cursors when it connects', async () => {
  const { a, b } = await ring(2);
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  const cursors = (): string => [ada, ben].map(({ provider }) => provider.awareness.getStates().size).join();
  for (const { provider } of [ada, ben]) provider.awareness.setLocalStateField('cursor', 0);
  await ben.type('tea');
  await until(() => ada.read() === 'tea' && cursors() === '2,2');
  ada.provider.disconnect();
  expect([ada.provider.status, ada.provider.synced, ada.doc.isSynced]).toEqual(['disconnected', false, false]);
  await ben.type('!');
  await ada.type('a large pot of green ', 0);
  await until(() => ben.read() === 'a large pot of green tea!' && cursors() === '1,1');
  expect(ada.read()).toBe('a large pot of green tea');
  ada.provider.connect();
  await within(ada.doc.whenSynced);
  expect(ada.read()).toBe(ben.read());
  await until(() => cursors() === '2,2', 1000);
  expect(ada.errors).toEqual([]);
});

test('an editor that listens and then connects hears `sync`, whatever came before', async () => {
  const { a } = await ring(1);
  await (await editorOf(a)).type('tea');
  for (const connect of [true, false]) {
    const provider = new TabringProvider(a, 'notes', newDoc(), { connect });
    await vi.advanceTimersByTimeAsync(3000);
    expect([provider.synced, provider.doc.isLoaded]).toEqual([connect, connect]);
    const heard: unknown[] = [];
    provider.on('reload', () => heard.push('reload'));
    provider.on('sync', (synced) => heard.push(synced, provider.doc.getText().toString()));
    provider.connect();
    await vi.advanceTimersByTimeAsync(3000);
    expect(heard).toEqual([true, 'tea']);
  }
});

test('disconnected providers leave their watches to others, and end with their store', async () => {
  const { a } = await ring(1);
  for (let at = 0; at < 70; at++) new TabringProvider(a, 'notes', newDoc()).disconnect();
  const { provider } = await editorOf(a);
  provider.disconnect();
  await within(a.close());
  provider.connect();
  expect(provider.status).toBe('disconnected');
});

test('the cursor of a new provider for the same document replaces that of the last one', async () => {
  const { a, b } = await ring(2);
  const [ada, ben] = [await editorOf(a), await editorOf(b)];
  const seen = (): unknown => ben.provider.awareness.getStates().get(ada.doc.clientID)?.cursor;
  for (let at = 1; at <= 30; at++) ada.provider.awareness.setLocalStateField('cursor', at);
  await until(() => seen() === 30);
  void ada.provider.destroy();
  new TabringProvider(a, 'notes', ada.doc).awareness.setLocalStateField('cursor', 0);
  await until(() => seen() === 0, 1000);
});
