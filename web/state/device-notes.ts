/** The inspector's notes on a room's devices. They outlast the tab, until the room is erased. */
import { recall } from '../../src/browser/identity/web-storage.ts';
import type { Store } from '../../src/index.ts';
import { forElementsOf, selfOf } from '../../src/store/internals.ts';
import { Remembered } from './remembered.ts';

const local = (): Storage => localStorage;

/** `eraseRoom` removes each entry whose name ends with a prefix of the room. It knows no store with a custom storage, whose notes end with the tab. */
export function deviceNotes(store: Store<unknown>, name: string): Remembered {
  const entries = (forElementsOf(store).prefixes?.() ?? []).map((prefix) => `tabring-inspector/${name}/${prefix}`);
  // The notes may have begun under an earlier secret.
  const entry = entries.findLast((each) => recall(local, each, /./) !== undefined) ?? entries[0];
  if (entry !== undefined) return new Remembered(entry, local);
  return new Remembered(`tabring-inspector/${name}/${selfOf(store)}`, () => sessionStorage);
}
