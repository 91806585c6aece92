// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { render, using } from '../bindings/react.fixture.ts';
import { ClosedError, type Store } from '../index.ts';
import { ring, within } from '../store/store.fixture.ts';
import { useDocument } from './react.ts';

type Props = { store?: Store<unknown>; name: string };

test('a component has the document of its name, and its last edits outlast it', async () => {
  const { a: store } = await ring(1);
  const { component, now, returned } = using((props: Props) => ({
    ...useDocument(props.store, props.name),
    name: props.name,
  }));
  const loaded = async () => {
    await act(() => vi.advanceTimersByTimeAsync(3000));
    expect(now()).toMatchObject({ synced: true, error: undefined });
    return now().provider?.doc.getText();
  };
  const { show, unmount } = await render<Props>(component, { name: 'one' });
  expect(now()).toMatchObject({ provider: undefined, status: 'connecting' });
  await show({ store, name: 'one' });
  (await loaded())?.insert(0, 'tea');
  await show({ store, name: 'two' });
  expect(`${await loaded()}`).toBe('');
  await unmount();
  for (const { provider, name } of returned)
    if (provider) expect([provider.prefix, provider.status]).toEqual([`yjs/${name}/`, 'disconnected']);

  const again = await render(component, { store, name: 'one' });
  expect(`${await loaded()}`).toBe('tea');
  await act(() => within(store.close()));
  await again.show({ store, name: 'two' });
  expect(now().error).toBeInstanceOf(ClosedError);
});

test('[YJS-15] a component of an earlier version becomes outdated, and inline options keep its provider', async () => {
  const { a: store } = await ring(1);
  const opening = { store, retry: () => undefined };
  const older = using(() => useDocument(opening, 'notes', { version: 1 }));
  const newer = using(() => useDocument(opening, 'notes', { version: 2, minVersion: 2, seed: () => undefined }));
  const shown = [await render(older.component, {}), await render(newer.component, {})];
  await act(() => vi.advanceTimersByTimeAsync(3000));
  const providers = [older.now().provider, newer.now().provider];
  expect(older.now()).toMatchObject({ synced: true, outdated: false, conflicts: [] });
  newer.now().provider?.doc.getText().insert(0, 'tea');
  await act(() => vi.advanceTimersByTimeAsync(3000));
  expect([older.now().outdated, newer.now().outdated]).toEqual([true, false]);
  for (const { show } of shown) await show({});
  expect([older, newer].map(({ now }, at) => now().provider === providers[at])).toEqual([true, true]);
});
