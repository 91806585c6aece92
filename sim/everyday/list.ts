/**
 * The list of an everyday room, as its checkers see it. It has *notes*, of which each edit replaces the title by a unique one, and
 * one counter. So the titles that a tab shows tell which edits have reached it.
 */

export const counterId = 'counter';

/** One edit, with the checkers' own record of what its tab showed. */
export interface ListEdit {
  readonly id: string;
  readonly kind: 'write' | 'increment' | 'delete';
  /** For reports, such as `the title t7 (device 2, day 31)`. */
  readonly name: string;
  /** The edits of the item that this one replaces or builds on, directly or through others. */
  readonly past: ReadonlySet<ListEdit>;
  /** Whether a delete had seen this edit. */
  isDeleted: boolean;
}

export interface ShownItem {
  /** The title with its conflicts, or the count. */
  readonly value: string | number;
  /** The latest edits. There are several if they are concurrent. */
  readonly edits: readonly ListEdit[];
}

/** What one tab shows at one moment. */
export interface ShownList {
  /** For reports, such as `device 2 (node c)`. */
  readonly by: string;
  /** Without the items in `editing`. */
  readonly items: ReadonlyMap<string, ShownItem>;
  /** The items with an edit that has no receipt yet. */
  readonly editing: ReadonlySet<string>;
}

export type Report = (checker: string, text: string) => void;

export const withPasts = (edits: readonly ListEdit[]): Set<ListEdit> =>
  new Set(edits.flatMap((edit) => [edit, ...edit.past]));

/** Records an edit by a tab that shows these edits of the item. */
export function listEdit(about: Pick<ListEdit, 'id' | 'kind' | 'name'>, shown: readonly ListEdit[]): ListEdit {
  const past = withPasts(shown);
  if (about.kind === 'delete') for (const edit of past) edit.isDeleted = true;
  return { ...about, past, isDeleted: false };
}
