/** The space of a room at its keeper. */

import type { Store } from '../../api/api.ts';
import { checkNames } from '../../api/options.ts';
import type { RequestOptions } from '../../api/request-options.ts';
import { abortable } from '../../async/abortable.ts';
import { attachmentsOf } from '../internals.ts';
import { checkSignal } from '../validation.ts';

/** The result of `roomSpace`. */
export interface RoomSpace {
  readonly usedBytes: number;
  /** Files may fill nine tenths of it. */
  readonly limitBytes: number;
}

/**
 * Asks the keeper how much of its limit the room takes. Resolves with undefined if the room is not kept, or if the server is out of reach.
 * Rejects with a ClosedError or the signal's reason.
 */
export async function roomSpace(
  store: Pick<Store<unknown>, 'closed'>,
  options: RequestOptions = {},
): Promise<RoomSpace | undefined> {
  checkNames('roomSpace: options', options, ['signal']);
  const { signal } = options;
  checkSignal(signal);
  const attachments = attachmentsOf(store, 'roomSpace');
  store.closed.throwIfAborted();
  const keeper = attachments.files().keeper();
  // In any other state, the question would make the server keep the room.
  if (keeper?.state !== 'kept') return undefined;
  return (await abortable(keeper.ask(undefined), signal, store.closed))?.space;
}
