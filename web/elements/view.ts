/** A view of the room's menu. */
import type { Store } from '../../src/index.ts';
import type { RoomProperties } from './api.ts';
import type { TextName } from './english.ts';
import type { Words } from './words.ts';

export interface View {
  readonly title: TextName;
  content(menu: Menu): unknown;
}

/** The members that a view needs of the element. */
export interface Menu {
  readonly name: string;
  /** Undefined unless it is open. */
  readonly store: Store<unknown> | undefined;
  readonly options: RoomProperties['options'];
  /** The room's invitation; undefined if the address names no room. */
  readonly link: string | undefined;
  readonly words: Words;
  /** The menu shows the failure of `press`, and takes no other press meanwhile. The signal aborts when the menu closes. */
  button(text: string, press: (signal: AbortSignal) => unknown, kind?: 'primary' | 'danger'): unknown;
  field(): HTMLTextAreaElement | null;
  show(view: View): void;
  tell(...texts: TextName[]): void;
  /** From 0 to 1; undefined if that is not known. */
  progress(done: number | undefined): void;
  reload(prepare: () => void): Promise<void>;
  erase(force: boolean): Promise<void>;
}
