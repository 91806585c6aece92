/**
 * Turns this tab's edits of one item into the values of puts. The invariant: each value with a given editor's name has all earlier
 * writes of that editor, or has replaced them. `seen` relies on that.
 */

import { ValueTooLargeError } from '../../api/errors.ts';
import { hasRemoval, horizonOf } from '../item/forgotten-editors.ts';
import {
  emptyItem,
  fieldsOf,
  forgetOldEditors,
  hasSeen,
  type Item,
  noteSeen,
  seenStampsOf,
  timeAfter,
} from '../item/item.ts';
import { readItem, textOf } from '../item/item-format.ts';
import { tombstone } from '../item/markers.ts';
import { deviceOf, isAutomatic, plainEditorOf, type Stamp, seededStamp } from '../item/stamp.ts';
import type { Fields } from '../json.ts';
import { collectionLimits } from '../limits.ts';
import { boundedTextOf } from './bounded-text.ts';
import { applyEdit, type Edit, writeSeed } from './edit.ts';
import { joinSets } from './field-writes.ts';
import { growingEditsOf } from './item-limits.ts';

export interface Written {
  /** Undefined if the item is deleted after the edits, and needs no tombstone. */
  readonly text: string | undefined;
  /** The error of each edit that could not be applied, by its index. */
  readonly errors: ReadonlyMap<number, unknown>;
}

/** A put of nothing but seeds replaces no version. */
export const areSeeds = (edits: readonly Edit[]): boolean => edits.every(({ kind }) => kind === 'seed');

const noWrites: ReadonlyMap<string, string> = new Map();

export class ItemWriter {
  readonly #id: string;
  readonly #editor: string;
  #renamings = 0;
  #last: Stamp | undefined;
  /** The metadata of the item that this tab has deleted. With it, a new item also replaces the old fields in a concurrent edit. */
  #deleted: string | undefined;
  #deletedWrites = noWrites;

  constructor(id: string, editor: string) {
    this.#id = id;
    this.#editor = editor;
  }

  /** The metadata that a new item would begin with, as a list of siblings. */
  get remains(): string[] {
    return this.#deleted === undefined ? [] : [this.#deleted];
  }

  /** A writer in the same state. */
  copy(): ItemWriter {
    const copy = new ItemWriter(this.#id, this.#editor);
    [copy.#renamings, copy.#last, copy.#deleted] = [this.#renamings, this.#last, this.#deleted];
    copy.#deletedWrites = this.#deletedWrites;
    return copy;
  }

  /** Says of a write whether an edit could see it, if the tab had these siblings then. No write of its own or of no user is news. */
  sightOf(siblings: readonly string[]): (stamp: Stamp) => boolean {
    let item: Item | undefined;
    return (stamp) => {
      if (isAutomatic(stamp) || this.#isOwn(stamp)) return true;
      item ??= readItem(siblings) ?? emptyItem();
      return hasSeen(item, stamp);
    };
  }

  /** Says of a version whether it builds on a put that this writer makes from now on. */
  fromNowOn(): (text: string) => boolean {
    const time = this.#last?.time ?? 0;
    return (text) =>
      seenStampsOf(readItem([text]) ?? emptyItem()).some((stamp) => this.#isOwn(stamp) && stamp.time > time);
  }

  #isOwn(stamp: Stamp): boolean {
    return `${plainEditorOf(stamp)}-`.startsWith(`${this.#editor}-`);
  }

  /** `siblings`: the values that the put replaces. `now`: wall time in ms. */
  write(siblings: readonly string[], edits: readonly Edit[], now: number): Written {
    if (edits.length === 1) return this.#write(siblings, edits, now);
    // The item that an edit creates after a delete shares nothing with the deleted one, as on a device that never had that ([COLL-40]).
    const starts = [...edits.keys()].filter(
      (at) => at === 0 || (edits[at]?.initial && edits[at - 1]?.kind === 'delete'),
    );
    const errors = new Map<number, unknown>();
    let [text, texts]: [string | undefined, readonly string[]] = [undefined, siblings];
    for (const [index, start] of starts.entries()) {
      const part = edits.slice(start, starts[index + 1]);
      const written = this.#write(texts, part, now);
      for (const [at, error] of written.errors) errors.set(start + at, error);
      if (written.errors.size === part.length) continue;
      text = written.text;
      texts = text === undefined ? [] : [text];
    }
    return { text, errors };
  }

  /** `tooLarge`: the indexes of the edits for which the item has no room. */
  #write(siblings: readonly string[], edits: readonly Edit[], now: number, tooLarge?: ReadonlySet<number>): Written {
    const [first] = edits;
    if (first?.kind === 'seed' && areSeeds(edits)) return { text: seedTextOf(first.fields, now), errors: new Map() };
    const found = readItem(siblings);
    const item = found ?? readItem(first?.initial ? [] : this.remains) ?? emptyItem();
    const isCurrent = ({ saw = siblings }: Edit): boolean =>
      saw.length === siblings.length && saw.every((text, at) => text === siblings[at]);
    // A write that stands beside an unseen one must be the later, because the tab shows it already.
    const mayStandBeside = edits.some((edit) => !isCurrent(edit) || edit.isBlind);
    const stamp = this.#nextStamp(item, now, mayStandBeside);
    const lastStamp = { ...stamp, time: Math.max(stamp.time, timeAfter(item)) };
    if (siblings.includes(tombstone)) noteSeen(item, seededStamp);
    if (!item.seen.has(stamp.editor)) forgetOldEditors(item);
    noteSeen(item, stamp);

    const before = item.fields.size > 0 ? fieldsOf(item) : undefined;
    const draft = { item, lastStamp, exists: found !== undefined, deletedWrites: this.#deletedWrites };
    const errors = new Map<number, unknown>();
    for (const [at, edit] of edits.entries()) {
      try {
        if (tooLarge?.has(at)) throw setIsFull(this.#id);
        applyEdit(this.#id, draft, edit, { stamp, saw: isCurrent(edit) ? () => true : this.sightOf(edit.saw ?? []) });
      } catch (error) {
        errors.set(at, error);
      }
    }
    if (errors.size === edits.length) return { text: undefined, errors };

    joinSets(item, stamp);
    // The writes of an undo, and those beside a wrong clock, are earlier than the ones that they replace.
    const mayBeEarlier = edits.some(({ isUndo }) => isUndo) || stamp.time < lastStamp.time;
    if (mayBeEarlier || (before && hasRemoval(before, fieldsOf(item))))
      item.removedAt = Math.max(item.removedAt, lastStamp.time);
    const checked = draft.exists
      ? edits.findLast((edit, at) => edit.checked && !tooLarge?.has(at))?.checked
      : undefined;
    const { text, isFull } = boundedTextOf(item, checked);
    if (isFull && !tooLarge)
      return this.#write(siblings, edits, now, growingEditsOf(this.#id, found && (before ?? {}), edits));
    this.#last = stamp;
    this.#deleted = draft.exists ? undefined : text;
    this.#deletedWrites = draft.deletedWrites;
    if (draft.exists) return { text, errors };
    return { text: hasSeen(item, seededStamp) ? tombstone : undefined, errors };
  }

  /** If the item lacks this writer's last put, which has failed or was deleted, that put may still arrive. So the writer takes a new name. */
  #nextStamp(item: Item, now: number, mustBeLatest: boolean): Stamp {
    const last = this.#last;
    if (last !== undefined && item.seen.get(last.editor) !== last.time) this.#renamings += 1;
    return {
      editor: this.#renamings === 0 ? this.#editor : `${this.#editor}-${this.#renamings}`,
      time: Math.max(
        Math.floor(now),
        mustBeLatest ? timeAfter(item) : this.#timeAfterCredible(item, now),
        (last?.time ?? 0) + 1,
      ),
    };
  }

  /** Ignores the writes of other devices that lie in the future. Else all later writes would have their time, and no order ([COLL-22]). */
  #timeAfterCredible(item: Item, now: number): number {
    const isCredible = ({ editor, time }: Stamp): boolean =>
      time <= now + collectionLimits.clockSkewMs || deviceOf(editor) === deviceOf(this.#editor);
    return (
      seenStampsOf(item)
        .filter(isCredible)
        .reduce((latest, { time }) => Math.max(latest, time), horizonOf(item.horizons, this.#editor)) + 1
    );
  }
}

function seedTextOf(fields: Fields, now: number): string {
  const item = emptyItem();
  writeSeed(item, fields, Math.floor(now));
  return textOf(item);
}

const setIsFull = (id: string): ValueTooLargeError =>
  new ValueTooLargeError(
    `the item ${JSON.stringify(id)} is full: with the metadata that its sets need to merge, it has at most 1 MiB; remove elements, or make items of them`,
  );
