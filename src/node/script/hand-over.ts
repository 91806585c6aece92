/** A script's node in memory never comes back. So before it closes, it hands its data over, and leaves the ring. */
import type { Store, StoreOptions } from '../../api/api.ts';
import { withTimeout } from '../../async/timeout.ts';
import { isChunk } from '../../core/file-keys.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { keepersIn } from '../../store/keeper/keep.ts';
import { messageOf } from '../commands/output.ts';
import { alarmText, isAlone, refusalIn } from './refusal.ts';

/** In ms. A hand-over is given up when it has not advanced for this long. A request to another node takes less. */
const stalledMs = 5000;

/** The data that may be on no other node. */
export interface Rest {
  readonly keys: number;
  readonly cause: string | undefined;
}

export type KeepWish = StoreOptions<unknown>['keep'];

export async function tokenOf(wish: KeepWish): Promise<string | undefined> {
  if (typeof wish === 'function') return withTimeout(stalledMs, Promise.resolve(wish()), () => undefined);
  return typeof wish === 'string' && wish !== 'auto' ? wish : undefined;
}

/** Resolves with the reason if the keeper has not taken the room. */
const handToKeeper = (store: Store<unknown>, wish: KeepWish): Promise<string | undefined> =>
  tokenOf(wish)
    .then((token) => store.keep(token ? { token } : {}))
    .then(() => undefined, messageOf);

/** Resolves with undefined if the store may close. If the node has left the ring, it is closed already. */
export async function handOver(store: Store<unknown>, wish: KeepWish): Promise<Rest | undefined> {
  // After `leave`, or a crash.
  if (store.closed.aborted) return undefined;
  const before = store.view();
  const hasData = keysIn(store) > 0;
  // Without data, only nodes within reach need to hear that a member is gone.
  if (!hasData && (before.self.visits || isAlone(before))) return undefined;
  // The keeper of a new room may not have joined yet.
  const refusal = wish && hasData && !before.self.visits && (await handToKeeper(store, wish));
  const earlierCause = refusalIn(store.view()) ?? (refusal || causeOfLoss(store));
  if (await leaveWhileAdvancing(store)) return undefined;
  // The leave also waits for absent owners, but no data is lost without them.
  const leaving = attachmentsOf(store).leaving();
  if (leaving.isCopiedElsewhere() || leaving.isAllKept()) return undefined;
  const keys = keysIn(store);
  return keys === 0 ? undefined : { keys, cause: earlierCause ?? causeOfLoss(store) };
}

/** The keys of the view lack deletions. The chunks of an upload count among them only once the node leaves. */
function keysIn(store: Store<unknown>): number {
  const { leaving, unsynced } = attachmentsOf(store);
  return store.view().keys || leaving().entries() || [...unsynced().keys()].filter(isChunk).length;
}

/** Returns whether the node has left. */
async function leaveWhileAdvancing(store: Store<unknown>): Promise<boolean> {
  const leaving = store.leave().then(
    () => true,
    () => false,
  );
  let before = keysIn(store);
  for (;;) {
    const hasLeft = await withTimeout<boolean | undefined>(stalledMs, leaving, () => undefined);
    if (hasLeft !== undefined) return hasLeft;
    const keys = keysIn(store);
    // The number first rises if the node has held keys, which it then hands over too.
    if (keys === before) return false;
    before = keys;
  }
}

export function causeOfLoss(store: Store<unknown>): string | undefined {
  const view = store.view();
  const isDropped = keepersIn(view).length > 0 && attachmentsOf(store).files().keeper()?.state === 'offered';
  const dropped = isDropped
    ? 'the server no longer keeps this room: ask its operator whether it was deleted'
    : undefined;
  return refusalIn(view) ?? alarmText(view, 'keeper') ?? dropped;
}
