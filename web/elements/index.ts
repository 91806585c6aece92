/**
 * The controls of a room, for any framework. Importing this module defines the elements `<tabring-badge>` and `<tabring-room-menu>`. On a
 * server it does nothing.
 *
 * @module
 */
import { keepTyping } from '../room-parts/keep-typing.ts';
import type { BadgeElement, ElementTexts, RoomMenuElement, RoomProperties } from './api.ts';
import { Badge } from './badge.ts';
import { RoomMenu } from './room-menu.ts';

export type { BadgeElement, ElementTexts, RoomMenuElement };

customElements.define('tabring-badge', Badge);
customElements.define('tabring-room-menu', RoomMenu);
// This early, it also comes before the page's listeners that capture.
keepTyping(window, 'capture', (field) => Object(field.getRootNode()).host instanceof RoomMenu);

/** Derived from the props of a `div`, so that these types also compile without those of React. */
type ReactProps<Elements, Element> = (Elements extends { div: infer Div } ? Omit<Div, 'ref'> : unknown) &
  Partial<RoomProperties> & {
    ref?: { current: Element | null } | ((element: Element | null) => void) | null | undefined;
  };

declare global {
  interface HTMLElementTagNameMap {
    'tabring-badge': BadgeElement;
    'tabring-room-menu': RoomMenuElement;
  }
}

declare module 'react' {
  // biome-ignore lint/style/noNamespace: React declares its elements in this namespace.
  namespace JSX {
    interface IntrinsicElements {
      'tabring-badge': ReactProps<this, BadgeElement> & {
        transfers?: BadgeElement['transfers'];
        labelField?: BadgeElement['labelField'];
        'page-errors'?: true;
      };
      'tabring-room-menu': ReactProps<this, RoomMenuElement> & { name: string; 'ask-name'?: true };
    }
  }
}
