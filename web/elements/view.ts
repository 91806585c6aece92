/** A view of the room's menu. */
import type { Store } from '../../src/index.ts';
import type { RoomProperties } from './api.ts';
import type { TextName } from './english.ts';
import type { Words } from './words.ts';

/** The entries below "Invite". Groups and entries have the names of their texts. */
export const entryGroups = {
  groupOpen: ['newInvitation', 'setAside', 'compareTexts'],
  groupRooms: ['rename', 'paste', 'rooms', 'branches'],
  groupData: ['backup', 'openBackup', 'earlierDays', 'space'],
  groupDevices: ['userName', 'install', 'persist', 'shutOut', 'remove'],
} as const;

export type EntryName = 'invite' | (typeof entryGroups)[keyof typeof entryGroups][number];

/** The menu shows its failure, and takes no other press meanwhile. The signal aborts when the menu closes. */
export type Press = (signal: AbortSignal) => unknown;

export interface View {
  readonly title: TextName;
  subtitle?(menu: Menu): string | undefined;
  content(menu: Menu): unknown;
}

/** The members that a view needs of the element. */
export interface Menu {
  readonly name: string;
  readonly asksName: boolean;
  /** Undefined unless it is open. */
  readonly store: Store<unknown> | undefined;
  readonly options: RoomProperties['options'];
  /** The room's invitation; undefined if the address names no room. */
  readonly link: string | undefined;
  readonly words: Words;
  /** Without `press`, the button is disabled. */
  button(label: unknown, press: Press | undefined, kind?: 'primary' | 'danger'): unknown;
  field(): HTMLTextAreaElement | HTMLInputElement | null;
  show(view: View): void;
  showFirst(): void;
  refresh(): void;
  tell(...texts: TextName[]): void;
  /** From 0 to 1; undefined if that is not known. */
  progress(done: number | undefined): void;
  reload(prepare: () => void): Promise<void>;
  erase(force: boolean): Promise<void>;
}
