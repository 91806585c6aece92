/**
 * An inspector for the store of any page: its data and where that is, devices, writes, links and alarms. Importing this module defines
 * the element `<tabring-inspector>`. On a server it does nothing.
 *
 * @module
 */
import { checkNames } from '../../src/api/options.ts';
import type { Store } from '../../src/index.ts';
import { internalsOf } from '../../src/store/internals.ts';
import type { InspectorElement, InspectorOptions } from './api.ts';
import { defineInspector } from './element.ts';
import { addFloatingPanel } from './floating-panel.ts';

export type { InspectorElement, InspectorOptions };

// The demo has the frame too, but not the view of an application's data.
defineInspector(() => Promise.all([import('./frame.ts'), import('./data/data-view.ts')]));

/**
 * Adds a button to a corner of the page, which opens the inspector in a panel. Returns a function that removes both. Without
 * a store, as while `useStore` opens one, it adds nothing.
 *
 * Throws a TypeError if `store` is something else, such as the promise of a store.
 */
export function mountInspector(store: Store<unknown> | null | undefined, options: InspectorOptions = {}): () => void {
  if (store === undefined || store === null || typeof document === 'undefined') return () => undefined;
  internalsOf(store, 'mountInspector');
  checkNames('mountInspector: options', options, ['open', 'dock', 'roomFaults']);
  return addFloatingPanel(store, options);
}

/** Derived from the props of a `div`, so that these types also compile without those of React. */
type ReactProps<Elements> = (Elements extends { div: infer Div } ? Omit<Div, 'ref'> : unknown) & {
  ref?: { current: InspectorElement | null } | ((element: InspectorElement | null) => void) | null | undefined;
  store?: Store<unknown> | null | undefined;
  'room-faults'?: boolean | undefined;
};

declare global {
  interface HTMLElementTagNameMap {
    'tabring-inspector': InspectorElement;
  }
}

declare module 'react' {
  // biome-ignore lint/style/noNamespace: React declares its elements in this namespace.
  namespace JSX {
    interface IntrinsicElements {
      'tabring-inspector': ReactProps<this>;
    }
  }
}
