/** The public types of `tabring/elements`. */
import type { Store, StoreOptions } from '../../src/index.ts';
import type { TextName } from './english.ts';

/** Your own texts, by name. The others are English, or German within `lang="de"`. Later versions may add names. */
export type ElementTexts = { readonly [Name in TextName]?: string };

/** The properties of both elements. Each property may be set late, and replaced. */
export interface RoomProperties {
  /** The element closes the store only before it reloads the page, or removes the room. */
  store: Store<unknown> | null | undefined;
  /** The options with which the page opens the store. */
  options: StoreOptions<unknown> | undefined;
  texts: ElementTexts | undefined;
}

/** The fields that the badge reads of a file's transfer. */
export interface ShownTransfer {
  readonly file: { readonly name: string };
  readonly direction: 'up' | 'down';
  readonly loaded: number;
  readonly total: number;
}

/** `<tabring-badge>`: where the changes are saved, whether the device is up to date, transfers, problems, and a new version of the page. */
export interface BadgeElement extends HTMLElement, RoomProperties {
  /** The result of `openTransfers` of `tabring/files`. */
  transfers: { subscribe(listener: (transfers: readonly ShownTransfer[]) => void): () => void } | undefined;
  /** The attribute `page-errors`: the badge also shows errors that no code of the page catches, such as a store that cannot open. */
  pageErrors: boolean;
  /**
   * Names a field in the notice of an edit that has lost. `key`: the item's prefix and id. With undefined, the field has its own name.
   * With false, the badge does not report it, as suits a timestamp, or a conflict that your page shows.
   */
  labelField?: ((field: string, key: string) => string | false | undefined) | undefined;
}

/**
 * `<tabring-room-menu>`: a button that opens the menu of a room from `pageInvitation`. When any tab of the browser removes the room, the
 * menu dispatches the event `room-removed`. Unless a listener cancels that, the menu replaces the page's body by a note.
 */
export interface RoomMenuElement extends HTMLElement, RoomProperties {
  /** The attribute `name`: the first argument of `pageInvitation`. */
  name: string;
  /** The attribute `ask-name`: the menu has the entry "Your name", which sets the name of `openUserName`. */
  askName?: boolean;
}
