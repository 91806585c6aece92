/** A list in a React component and in a Lit controller. The components read the list and draw nothing. */
import { Window } from 'happy-dom';
import { CollectionController } from '../../src/bindings/lit.ts';
import type { Collection, CollectionSnapshot } from '../../src/index.ts';
import { pause, prefix, sharedList, type Tab, type Task, until, type Workloads } from './workload.ts';

// React's build for development checks and records each render.
process.env.NODE_ENV ??= 'production';
const { createElement } = await import('react');
const { createRoot } = await import('react-dom/client');
const { useCollection } = await import('../../src/bindings/react.ts');

type Shown = Pick<CollectionSnapshot<Task>, 'items' | 'status'> & Pick<Collection<Task>, 'patch'>;

/** Mounts a component until the tab closes, and returns a function that gives what it has last rendered. */
type Mount = (tab: Tab) => () => Shown | undefined;

const inReact: Mount = (tab) => {
  const page = Reflect.get(globalThis, 'window') ?? new Window();
  Object.assign(globalThis, { window: page });
  let shown: Shown | undefined;
  function Count(): number {
    shown = useCollection<Task>(tab, prefix);
    return shown.items.size;
  }
  const root = createRoot(page.document.createElement('main'));
  root.render(createElement(Count));
  tab.closed.addEventListener('abort', () => root.unmount());
  return () => shown;
};

const inLit: Mount = (tab) => {
  const host = {
    count: 0,
    isDue: false,
    updateComplete: Promise.resolve(true),
    addController: (): void => undefined,
    removeController: (): void => undefined,
    requestUpdate(): void {
      if (!host.isDue) queueMicrotask(render);
      host.isDue = true;
    },
  };
  const controller = new CollectionController<Task>(host, () => [tab, prefix]);
  function render(): void {
    host.isDue = false;
    controller.hostUpdate();
    host.count = controller.items.size;
  }
  controller.hostConnected();
  render();
  tab.closed.addEventListener('abort', () => controller.hostDisconnected());
  return () => controller;
};

async function whenLive(mount: Mount, tab: Tab): Promise<() => Shown | undefined> {
  const shown = mount(tab);
  await until(() => shown()?.status === 'live');
  return shown;
}

const workloadsOf = (name: string, mount: Mount): Workloads => ({
  [`${name.toLowerCase()}-edits`]: {
    does: `items in ${name}, and 50 edits`,
    size: 1000,
    async prepare(room, count) {
      const { tab, list, ids } = await sharedList(room, count);
      await list.close();
      const shown = await whenLive(mount, tab);
      return async () => {
        for (const id of ids.slice(0, 50)) await Promise.all([shown()?.patch(id, { done: true }), pause(200)]);
      };
    },
  },
  [`${name.toLowerCase()}-patch-all`]: {
    does: `items in ${name}, each patched`,
    size: 1000,
    async prepare(room, count) {
      const { tab, otherTab, list, mirror, ids, lastId } = await sharedList(room, count);
      await Promise.all([list.close(), mirror.close()]);
      const [here, there] = [await whenLive(mount, tab), await whenLive(mount, otherTab)];
      return async () => {
        await Promise.all(ids.map((id) => here()?.patch(id, { done: true })));
        await until(() => there()?.items.get(lastId)?.done);
      };
    },
  },
});

export const components: Workloads = { ...workloadsOf('React', inReact), ...workloadsOf('Lit', inLit) };
