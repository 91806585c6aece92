/**
 * The options with which a component has opened its store. React sets no property of a custom element while it hydrates, so the elements
 * never get `options` that stay the same object. The elements have their own copy of this module.
 */
import type { Store, StoreOptions } from '../api/api.ts';

/** A property of the signal `closed`, which all components that share a store have in common. */
const key = Symbol.for('tabring.opened-with');

export const noteOptions = ({ closed }: Store<unknown>, options: StoreOptions<unknown>): void =>
  void Reflect.defineProperty(closed, key, { value: options });
export const optionsOf = ({ closed }: Store<unknown>): StoreOptions<unknown> | undefined => Reflect.get(closed, key);
