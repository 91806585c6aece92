/**
 * Turns this tab's edits of one item into the values of puts. The invariant: each value with a given editor's name has all earlier
 * writes of that editor, or has replaced them. `seen` relies on that.
 */

import { limits } from '../core/limits.ts';
import { utf8Of } from '../core/utf8.ts';
import { applyEdit, type Edit } from './edit.ts';
import { emptyItem, forgetOldEditors, type Item, noteSeen, timeAfter, trim } from './item.ts';
import { readItem, textOf } from './item-format.ts';
import { collectionLimits } from './limits.ts';
import type { Stamp } from './stamp.ts';

export interface Written {
  /** Undefined if the item is deleted after the edits. */
  readonly text: string | undefined;
  /** The error of each edit that could not be applied, by its index. */
  readonly errors: ReadonlyMap<number, unknown>;
}

export class ItemWriter {
  readonly #id: string;
  readonly #editor: string;
  #renamings = 0;
  #last: Stamp | undefined;
  /** The metadata of the item that this tab has deleted. With it, a new item also replaces the old fields in a concurrent edit. */
  #deleted: string | undefined;

  constructor(id: string, editor: string) {
    this.#id = id;
    this.#editor = editor;
  }

  /** `siblings`: the values that the put replaces. `now`: wall time in ms. */
  write(siblings: readonly string[], edits: readonly Edit[], now: number): Written {
    const found = readItem(siblings);
    const item = found ?? readItem([this.#deleted ?? '']) ?? emptyItem();
    const stamp = this.#nextStamp(item, now);
    if (!item.seen.has(stamp.editor)) forgetOldEditors(item);
    noteSeen(item, stamp);

    const draft = { item, exists: found !== undefined };
    const errors = new Map<number, unknown>();
    for (const [at, edit] of edits.entries()) {
      try {
        applyEdit(this.#id, draft, edit, stamp);
      } catch (error) {
        errors.set(at, error);
      }
    }
    if (errors.size === edits.length) return { text: undefined, errors };

    this.#last = stamp;
    const text = boundedTextOf(item);
    this.#deleted = draft.exists ? undefined : text;
    return { text: draft.exists ? text : undefined, errors };
  }

  /** If the item lacks this writer's last put, which has failed or was deleted, that put may still arrive. So the writer takes a new name. */
  #nextStamp(item: Item, now: number): Stamp {
    const last = this.#last;
    if (last !== undefined && item.seen.get(last.editor) !== last.time) this.#renamings += 1;
    return {
      editor: this.#renamings === 0 ? this.#editor : `${this.#editor}-${this.#renamings}`,
      time: Math.max(Math.floor(now), timeAfter(item), (last?.time ?? 0) + 1),
    };
  }
}

/** If the item does not fit into a value with its conflicts, it drops them. */
function boundedTextOf(item: Item): string {
  trim(item, collectionLimits.valuesOfField);
  const text = textOf(item);
  if (utf8Of(text).length <= limits.valueBytes) return text;
  trim(item, 1);
  return textOf(item);
}
