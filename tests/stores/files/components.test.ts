// @vitest-environment happy-dom
import { LitElement } from 'lit';
import { act } from 'react';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { StoreController } from '../../../src/bindings/lit.ts';
import { render, using } from '../../../src/bindings/react.fixture.ts';
import { useStore } from '../../../src/bindings/react.ts';
import { type FileReference, openFiles } from '../../../src/files/index.ts';
import { FileUrlController } from '../../../src/files/lit.ts';
import { type FileUrl, useFileUrl } from '../../../src/files/react.ts';
import { openStore, type Store } from '../../../src/index.ts';
import { MemoryHub, MemoryStorage } from '../../../src/testing/index.ts';

/** The URLs that are not released, with their files. */
const urls = new Map<string, Blob>();

beforeEach(() => {
  urls.clear();
  let count = 0;
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => {
    urls.set(`blob:${++count}`, blob as Blob);
    return `blob:${count}`;
  });
  vi.spyOn(URL, 'revokeObjectURL').mockImplementation((url) => void urls.delete(url));
});
afterEach(() => vi.restoreAllMocks());

async function storeOn(hub: MemoryHub): Promise<Store<unknown>> {
  const ports = { transport: hub.transport(), storage: new MemoryStorage() };
  const store = await openStore({ room: 'kitchen', signaling: 'ws://127.0.0.1:7420', ports });
  onTestFinished(() => store.close());
  return store;
}

interface Props {
  store: Store<unknown> | undefined;
  file: FileReference | undefined;
}

class Photo extends LitElement {
  props: Props = { store: undefined, file: undefined };
  readonly shown = new FileUrlController(this, () => [this.props.store, this.props.file]);
}
customElements.define('test-photo', Photo);

type Mount = (props: Props) => Promise<{ now(): FileUrl; show(props: Props): Promise<unknown>; unmount(): unknown }>;

const inReact: Mount = async (props) => {
  const { component, now } = using(({ store, file }: Props) => useFileUrl(store, file));
  return { now, ...(await render(component, props)) };
};

const inLit: Mount = async (props) => {
  const photo = Object.assign(new Photo(), { props });
  document.body.append(photo);
  onTestFinished(() => photo.remove());
  const show = (props: Props) => {
    Object.assign(photo, { props }).requestUpdate();
    return photo.updateComplete;
  };
  return { now: () => photo.shown, show, unmount: () => photo.remove() };
};

const frameworks = [
  ['React', inReact],
  ['Lit', inLit],
] as const;

/** React renders when an `act` ends. */
const until = (check: () => unknown) =>
  vi.waitFor(
    async () => {
      await act(() => new Promise((resolve) => setTimeout(resolve, 50)));
      await check();
    },
    { interval: 1 },
  );

test.each(frameworks)('in %s, a file has one URL while it is shown', async (_, mount) => {
  const store = await storeOn(new MemoryHub());
  const files = openFiles(store);
  const [tea, jam] = [await files.put(new Blob(['tea'])), await files.put(new Blob(['jam']))];
  const { now, show, unmount } = await mount({ store: undefined, file: tea });
  const shownText = () => urls.get(now().url ?? '')?.text();
  await show({ store, file: tea });
  await until(async () => expect(await shownText()).toBe('tea'));
  const { url } = now();
  await show({ store, file: { ...tea } });
  expect([now().url, ...urls.keys()]).toEqual([url, url]);

  await show({ store, file: jam });
  expect(now().url).not.toBe(url);
  await until(async () => expect(await shownText()).toBe('jam'));
  expect(urls.size).toBe(1);
  await show({ store, file: undefined });
  expect([now().url, urls.size]).toEqual([undefined, 0]);

  await files.delete(jam);
  await show({ store, file: jam });
  await until(() => expect(now().error).toMatchObject({ reason: 'deleted' }));
  await show({ store, file: tea });
  await until(async () => expect(await shownText()).toBe('tea'));
  await unmount();
  expect(urls.size).toBe(0);
});

test.each(frameworks)('in %s, a file that is out of reach shows when its device comes', async (_, mount) => {
  const hub = new MemoryHub();
  const [uploader, store] = [await storeOn(hub), await storeOn(hub)];
  uploader.faults.cut([store.view().self.id]);
  const file = await openFiles(uploader).put(new Blob(['<svg/>'], { type: 'image/svg+xml' }));
  const { now } = await mount({ store, file });
  await until(() => expect(now().error).toMatchObject({ reason: 'unreachable' }));
  uploader.faults.heal();
  await until(() => expect(now().url).toBe(`data:image/svg+xml;base64,${btoa('<svg/>')}`));
  expect(now().error).toBeUndefined();
});

test('the hook takes the result of useStore, and the controller a StoreController', async () => {
  const hub = new MemoryHub();
  const file = await openFiles(await storeOn(hub)).put(new Blob(['tea']));
  const ports = { transport: hub.transport(), storage: new MemoryStorage() };
  const options = { room: 'kitchen', signaling: 'ws://127.0.0.1:7420', ports };
  const [parent, child] = [new Photo(), new Photo()];
  const opening = new StoreController(parent, () => options);
  const shown = new FileUrlController(child, () => [opening, file]);
  document.body.append(parent, child);
  onTestFinished(() => document.body.replaceChildren());
  const { component, now } = using(() => useFileUrl(useStore(options), file));
  await render(component, {});
  for (const url of [() => now().url, () => shown.url])
    await until(async () => expect(await urls.get(url() ?? '')?.text()).toBe('tea'));
});
