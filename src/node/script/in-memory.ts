/**
 * A script's node in memory ([HOST-32]). It is a visitor, and mostly holds no data. But it keeps the writes that no other node could
 * take, and it is a member if the room had none. It never comes back, so `close` hands that data over, and takes the node out of the ring.
 *
 * The invariant: data that may be on no other node never ends with the store, or with the process, without a warning or an error.
 */

import type { NodeView, Store, StoreOptions } from '../../api/api.ts';
import { KeepError, UnreachableError } from '../../api/errors.ts';
import type { KeeperAnswer } from '../../api/ports.ts';
import { onAbort } from '../../async/on-abort.ts';
import { withTimeout } from '../../async/timeout.ts';
import { isChunk } from '../../core/ring/file-keys.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { keepersIn } from '../../store/keeper/keep.ts';
import { refusalError } from '../../store/keeper/keeper-errors.ts';
import { messageOf } from '../commands/output.ts';
import { isUp } from '../is-up.ts';
import { openNode } from '../open-node.ts';
import { waitForPrefixes } from './loaded-prefixes.ts';
import type { Opening } from './read-arguments.ts';
import { alarmText, isAlone, isRevoked, refusalIn } from './refusal.ts';

/** In ms. A hand-over is given up when it has not advanced for this long. A request to another node takes less. */
const stalledMs = 5000;

const nobody =
  'nobody is in this room now: open it in a browser tab, and try again. If the server kept it, it may have been deleted';

/** The stores that are open. */
const open = new Set<Store<unknown>>();

export async function openInMemory<T>({ invitation, whenAlone, options }: Opening<T>): Promise<Store<T>> {
  const { signal, ...rest } = options;
  // The signal ends the opening. Later it closes the store, as `close` does.
  const opening = new AbortController();
  const stopAborting = onAbort([signal], (reason) => opening.abort(reason));
  const store = await openNode(invitation, { join: 'visit', ...rest, signal: opening.signal }).finally(stopAborting);

  waitForPrefixes(store, options.signalingTimeoutMs ?? Number.POSITIVE_INFINITY);

  const wish = options.readOnly ? false : options.keep;
  const closeAtOnce = store.close;
  let closing: Promise<void> | undefined;
  store.close = () => {
    // Collections first send the edits that wait.
    const end = () => handOverAndClose(store, closeAtOnce, whenAlone, wish);
    closing ??= attachmentsOf(store).flushThen(end);
    return closing;
  };
  const answer = await askKeeper(store, wish);
  if (answer?.refusal === 'deleted') {
    await store.close();
    throw new KeepError('failed', 'this room was deleted on the server: use the invitation of another room');
  }
  const view = store.view();
  // A keeper that has accepted the room is about to join it.
  const isAccepted = answer !== undefined && answer.refusal === undefined;
  if (whenAlone === 'reject' && isAlone(view) && !isAccepted) {
    await store.close();
    throw new UnreachableError(refusalIn(view) ?? (answer?.refusal ? refusalError(answer.refusal).message : nobody));
  }
  if (isRevoked(view)) warn(`this store cannot read or change the room, since ${refusalIn(view)}`);

  if (open.size === 0) process.on('exit', warnOfOpenStores);
  open.add(store);
  const stopClosing = onAbort([signal], () => void store.close().catch((error: Error) => warn(error.message)));
  onAbort([store.closed], () => {
    stopClosing();
    open.delete(store);
    if (open.size === 0) process.off('exit', warnOfOpenStores);
  });
  return store;
}

type KeepWish = StoreOptions<unknown>['keep'];

async function tokenOf(wish: KeepWish): Promise<string | undefined> {
  if (typeof wish === 'function') return withTimeout(stalledMs, Promise.resolve(wish()), () => undefined);
  return typeof wish === 'string' && wish !== 'auto' ? wish : undefined;
}

/** A deleted room looks like a new one. The keeper tells them apart only when it is asked to keep the room. */
async function askKeeper(store: Store<unknown>, wish: KeepWish): Promise<KeeperAnswer | undefined> {
  const keeper = attachmentsOf(store).files().keeper();
  if (!wish || wish === 'auto') return undefined;
  if (keeper?.state !== 'offered') return keeper?.state === 'kept' ? {} : undefined;
  return tokenOf(wish)
    .then((token) => keeper.ask(token?.trim()))
    .catch(() => undefined);
}

/** Resolves with the reason if the keeper has not taken the room. */
const handToKeeper = (store: Store<unknown>, wish: KeepWish): Promise<string | undefined> =>
  tokenOf(wish)
    .then((token) => store.keep(token ? { token } : {}))
    .then(() => undefined, messageOf);

async function handOverAndClose(
  store: Store<unknown>,
  closeAtOnce: () => Promise<void>,
  whenAlone: 'warn' | 'reject',
  wish: KeepWish,
): Promise<void> {
  // After `leave`, or a crash.
  if (store.closed.aborted) return closeAtOnce();
  const before = store.view();
  // The chunks of an upload count as keys only once the node leaves.
  const hasData = before.keys > 0 || [...attachmentsOf(store).unsynced().keys()].some(isChunk);
  const isIdleVisitor = before.self.visits && !hasData;
  // Without data, only nodes within reach need to hear that this member is gone.
  const isUnmissed = !hasData && isAlone(before);
  // The keeper of a new room may not have joined yet.
  const refusal = wish && hasData && !before.self.visits && (await handToKeeper(store, wish));
  // Leaving may close the store, which then knows no cause.
  const earlierCause = refusalIn(store.view()) ?? (refusal || causeOfLoss(store));
  const hasLeft = !isIdleVisitor && !isUnmissed && (await leaveWhileAdvancing(store));
  const cause = earlierCause ?? causeOfLoss(store);
  await closeAtOnce();

  const after = store.view();
  // The last member leaves with its data.
  const isHandedOver = hasLeft && after.members.some(({ id, status }) => id !== after.self.id && status !== 'left');
  if (isHandedOver || after.keys === 0) return;
  const message = lossOf('this store was closed', after, cause);
  if (whenAlone === 'reject') throw new UnreachableError(message);
  warn(message);
}

/** Returns whether the node has left. */
async function leaveWhileAdvancing(store: Store<unknown>): Promise<boolean> {
  const leaving = store.leave().then(
    () => true,
    () => false,
  );
  let before = store.view().keys;
  for (;;) {
    const hasLeft = await withTimeout<boolean | undefined>(stalledMs, leaving, () => undefined);
    if (hasLeft !== undefined) return hasLeft;
    const { keys } = store.view();
    // The number first rises if the node has held keys, which it then hands over too.
    if (keys === before) return false;
    before = keys;
  }
}

function warnOfOpenStores(): void {
  for (const store of open) {
    const view = store.view();
    const hasCopies = view.members.some((member) => member.id !== view.self.id && isUp(member));
    if (view.hints.held > 0 || (view.keys > 0 && !hasCopies))
      warn(lossOf('the process ends with an open store', view, causeOfLoss(store)));
  }
}

function causeOfLoss(store: Store<unknown>): string | undefined {
  const view = store.view();
  const isDropped = keepersIn(view).length > 0 && attachmentsOf(store).files().keeper()?.state === 'offered';
  const dropped = isDropped
    ? 'the server no longer keeps this room: ask its operator whether it was deleted'
    : undefined;
  return refusalIn(view) ?? alarmText(view, 'keeper') ?? dropped;
}

const lossOf = (event: string, { keys }: NodeView, cause: string | undefined): string =>
  `${event}, and no other node has taken over the ${keys === 1 ? 'key' : `${keys} keys`} in its memory: writes that only this ` +
  `node had are lost. ${cause ? `Cause: ${cause}` : 'Pass "folder" to openStore, or keep a tab or a kept node in the room'}`;

const warn = (message: string): void => console.warn(`tabring: ${message}.`);
