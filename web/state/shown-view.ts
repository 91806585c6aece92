/** The view of a store, as the pages show it. */

import { isCommandKey } from '../../src/api/command-keys.ts';
import type { NodeView, Store } from '../../src/index.ts';
import { faultPortOf } from '../../src/store/internals.ts';

/** Commands are no data of the room, so they do not count among the held hints. */
export function shownView(store: Store<unknown>): NodeView {
  const view = store.view();
  const commands = faultPortOf(store).hintedKeys().filter(isCommandKey).length;
  return { ...view, hints: { ...view.hints, held: Math.max(0, view.hints.held - commands) } };
}
