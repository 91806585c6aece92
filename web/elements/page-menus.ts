/** The menus on this page, through which the buttons of a badge act. */
import type { RoomProperties } from './api.ts';
import type { EntryName } from './view.ts';

export interface PageMenu extends Pick<RoomProperties, 'store'> {
  readonly name: string;
  readonly isOpen: boolean;
  /** The room's invitation; undefined if the address names no room. */
  readonly link: string | undefined;
  offers(entry: EntryName): boolean;
  /** Opens the menu, and presses the entry. */
  choose(entry: EntryName): void;
}

const menus = new Set<PageMenu>();
const changes = new EventTarget();

export const menusChanged = (): void => void changes.dispatchEvent(new Event('change'));

export const followMenus = (listener: () => void, signal: AbortSignal): void =>
  changes.addEventListener('change', listener, { signal });

export function addMenu(menu: PageMenu, signal: AbortSignal): void {
  menus.add(menu);
  menusChanged();
  signal.addEventListener('abort', () => {
    menus.delete(menu);
    menusChanged();
  });
}

/** Components that share a store have different objects with the same signal. */
export const menuOf = (store: RoomProperties['store']): PageMenu | undefined =>
  [...menus].find((menu) => menu.store?.closed === store?.closed);
