/**
 * A living ring for a visitor who is alone: four helper tabs, and a twin of this tab's node, in a ring of their own in memory. The page
 * shows that ring in place of the room's.
 *
 * Invariants: the helpers never join the room, so it has no dead members however the page ends. A write has its receipt only when the
 * room's store has it as well, so nothing has to be handed over when the helpers leave. The items that helpers put into a cart never
 * reach the room, or a file.
 */

import { commandKeys } from '../../src/api/command-keys.ts';
import type { NodeId, NodeView, Receipt, Store } from '../../src/index.ts';
import { MemoryHub } from '../../src/testing/index.ts';
import { isAlone } from '../state/reachability.ts';
import type { Helpers } from '../state/room-controller.ts';
import { diskOf, openInMemory, runHelper } from './helper.ts';
import { bytesWithoutHelpers, withoutHelpers } from './without-helpers.ts';

type Writer = Pick<Store<unknown>, 'put' | 'putCopy' | 'update' | 'delete'>;

/** With these names, the helpers sit on the ring in the order of their numbers. */
const disks = ['n', 'x', 'v', 'z'].map((letter) => `helper${letter.repeat(6)}`);

/** A split of the helpers must not reach the tabs that come later. */
const isData = (key: string): boolean => !key.startsWith(commandKeys);

async function copy(key: string, from: Pick<Store<unknown>, 'getCopy'>, to: Store<unknown>): Promise<void> {
  if (isData(key)) await to.putCopy(key, await from.getCopy(key));
}

export async function openHelpers(real: Store<unknown>): Promise<Helpers> {
  const hub = new MemoryHub();
  const leaving = new AbortController();
  const closing = new AbortController();
  const { id, zone } = real.view().self;
  const place = { hub, zone, signal: closing.signal };
  const twin = await openInMemory(diskOf(id), place);
  const stores = new Map<NodeId, Store<unknown>>();
  const nodes: NodeId[] = [];
  /** The key of each write that is under way. */
  const writes = new Map<Promise<Receipt>, string>();

  const leave = (): void => {
    leaving.abort();
    void Promise.allSettled(writes.keys()).then(() => closing.abort());
  };

  const getCopy: Store<unknown>['getCopy'] = async (key, options) => {
    const versions = await twin.getCopy(key, options);
    return { ...versions, values: versions.values.map((bytes) => bytesWithoutHelpers(bytes, nodes)) };
  };

  /** The cart may still have edits to save when the helpers have left. */
  const afterwards: Writer = {
    put: (key, value, options) => real.put(key, withoutHelpers(value, nodes), options),
    putCopy: (...all) => real.putCopy(...all),
    update: (key, change, options) => real.update(key, (siblings) => withoutHelpers(change(siblings), nodes), options),
    delete: (...all) => real.delete(...all),
  };

  const write = (key: string, to: (store: Writer) => Promise<Receipt>): Promise<Receipt> => {
    if (leaving.signal.aborted) return to(afterwards);
    const written = to(twin)
      .then((receipt) => copy(key, { getCopy }, real).then(() => receipt))
      .finally(() => writes.delete(written));
    writes.set(written, key);
    return written;
  };

  const own: Partial<Store<unknown>> = {
    put: (key, ...rest) => write(key, (store) => store.put(key, ...rest)),
    putCopy: (key, ...rest) => write(key, (store) => store.putCopy(key, ...rest)),
    update: (key, ...rest) => write(key, (store) => store.update(key, ...rest)),
    delete: (key, ...rest) => write(key, (store) => store.delete(key, ...rest)),
    getCopy,
    view: () => viewOf(twin.view(), real.view()),
    persist: real.persist,
    rotate: real.rotate,
    close: real.close,
    leave: real.leave,
  };

  const { signal } = leaving;
  real.closed.addEventListener('abort', leave, { signal });
  real.addEventListener('membership', () => isAlone(real.view()) || leave(), { signal });
  try {
    const { n, r, w } = real.view().ring;
    if (twin.view().ring.n !== n || twin.view().ring.r !== r || twin.view().ring.w !== w)
      await twin.configure({ n, r, w });
    for (const disk of disks) await runHelper(disk, place, (store) => stores.set(store.view().self.id, store));
    nodes.push(...stores.keys());
    // Writes that bypass the twin, as from the browser's console. If a copy fails, the room still has the write.
    const follow = ({ detail: { key } }: CustomEvent<{ key: string }>): void => {
      if (![...writes.values()].includes(key)) copy(key, real, twin).catch(() => undefined);
    };
    real.addEventListener('change', follow, { signal });
    for await (const key of real.keys()) await copy(key, real, twin);
  } catch (error) {
    // If a real tab has come meanwhile, nothing is wrong.
    if (!signal.aborted) {
      leave();
      throw error;
    }
  }
  if (!isAlone(real.view())) leave();
  const store = new Proxy(twin, { get: (_, name) => Reflect.get(name in own ? own : twin, name) });
  return { store, nodes, storeOf: (node) => stores.get(node), left: signal, leave };
}

/** The disk and the server are the real tab's, and so are their problems. */
const viewOf = (twin: NodeView, { storage, signaling, alarms }: NodeView): NodeView => ({
  ...twin,
  storage,
  signaling,
  alarms: [...alarms, ...twin.alarms],
});
