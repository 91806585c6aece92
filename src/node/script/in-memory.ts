/**
 * A script's node in memory. It is a visitor, and mostly holds no data. But it keeps the writes that no other node could
 * take, and it is a member if the room had none. So `close` first hands that data over (hand-over.ts).
 *
 * The invariant: data that may be on no other node never ends with the store, or with the process, without a warning or an error,
 * unless `close` is forced.
 */

import type { Store } from '../../api/api.ts';
import { KeepError, UnreachableError, UnsyncedError } from '../../api/errors.ts';
import type { KeeperAnswer } from '../../api/ports.ts';
import { onAbort } from '../../async/on-abort.ts';
import { keepWishOf } from '../../room/sealed/keep-wish.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { refusalError } from '../../store/keeper/keeper-errors.ts';
import { isUp } from '../is-up.ts';
import { openNode } from '../open-node.ts';
import { causeOfLoss, handOver, type KeepWish, type Rest, tokenOf } from './hand-over.ts';
import { waitForPrefixes } from './loaded-prefixes.ts';
import type { ScriptStore } from './options.ts';
import type { Opening } from './read-arguments.ts';
import { isAlone, isRevoked, refusalIn } from './refusal.ts';

const nobody =
  'nobody is in this room now: open it in a browser tab, and try again. If the server kept it, it may have been deleted';

/** The stores that are open. */
const open = new Set<Store<unknown>>();

export async function openInMemory<T>({ invitation, whenAlone, options }: Opening<T>): Promise<ScriptStore<T>> {
  const { signal, ...rest } = options;
  // The signal ends the opening. Later it hands the data over, and closes the store.
  const opening = new AbortController();
  const stopAborting = onAbort([signal], (reason) => opening.abort(reason));
  const node = await openNode(invitation, { join: 'visit', ...rest, signal: opening.signal }).finally(stopAborting);
  const wish = keepWishOf({ ...options, secret: invitation.secret });
  const store = guardClosing(node, wish, whenAlone === 'reject');
  waitForPrefixes(store, options.signalingTimeoutMs ?? Number.POSITIVE_INFINITY);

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
  const stopClosing = onAbort(
    [signal],
    () => void store[Symbol.asyncDispose]().then(undefined, (error: Error) => warn(error.message)),
  );
  onAbort([store.closed], () => {
    stopClosing();
    open.delete(store);
    if (open.size === 0) process.off('exit', warnOfOpenStores);
  });
  return store;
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

/** `close()` refuses to end the only copy. A store that its caller cannot use again ends all the same, with an error. */
function guardClosing<T>(store: Store<T>, wish: KeepWish, isJob: boolean): ScriptStore<T> {
  const closeAtOnce = store.close;
  let handing: Promise<Rest | undefined> | undefined;
  const handOverOnce = async (): Promise<Rest | undefined> => {
    let rest: Rest | undefined;
    // Collections first send the edits that wait.
    await attachmentsOf(store).flushThen(async () => {
      rest = await handOver(store, wish);
    });
    return rest;
  };
  const handOverShared = (): Promise<Rest | undefined> => {
    handing ??= handOverOnce().finally(() => {
      handing = undefined;
    });
    return handing;
  };
  /** A call under way that closes the store in any case. */
  let ending: Promise<void> | undefined;
  const end = (withRest: 'reject' | 'drop'): Promise<void> => {
    const close = async (rest: Rest | undefined): Promise<void> => {
      await closeAtOnce();
      if (rest && withRest === 'reject') throw new UnreachableError(lossOf('this store was closed', rest));
    };
    ending = handOverShared()
      .then(close)
      .finally(() => {
        ending = undefined;
      });
    return ending;
  };
  const endUnlessLastCopy = async (): Promise<void> => {
    const rest = await handOverShared();
    if (ending) return ending;
    if (rest === undefined) return closeAtOnce();
    // The hand-over may still wait for absent members. It would refuse all writes, and close the store at their return.
    await attachmentsOf(store).leaving().stay();
    throw new UnsyncedError(rest.keys, refusalOf(rest));
  };
  return Object.assign(store, {
    close: (options?: { force?: boolean | undefined }) =>
      options?.force === true ? end('drop') : isJob ? end('reject') : endUnlessLastCopy(),
    [Symbol.asyncDispose]: () => end('reject'),
  });
}

function warnOfOpenStores(): void {
  for (const store of open) {
    if (attachmentsOf(store).leaving().isAllKept()) continue;
    const view = store.view();
    const hasCopies = view.members.some((member) => member.id !== view.self.id && isUp(member));
    if (view.hints.held > 0 || (view.keys > 0 && !hasCopies))
      warn(lossOf('the process is exiting with an open store', { keys: view.keys, cause: causeOfLoss(store) }));
  }
}

const untaken = ({ keys }: Rest): string =>
  `it cannot confirm that other nodes have its ${keys === 1 ? 'key' : `${keys} keys`}`;

const adviceFor = ({ cause }: Rest): string =>
  cause ? `Cause: ${cause}` : 'Pass "keep: true" or "folder" to openStore, or keep a tab or a kept node in the room';

const refusalOf = (rest: Rest): string =>
  `this store is still open, since ${untaken(rest)}. ${adviceFor(rest)}. To close it and risk that data, call close({ force: true })`;

const lossOf = (event: string, rest: Rest): string =>
  `${event}, and ${untaken(rest)}: writes that only this node had are lost. ${adviceFor(rest)}`;

const warn = (message: string): void => console.warn(`tabring: ${message}.`);
