/**
 * Turns this tab's edits of one item into the values of puts. The invariant: each value with a given editor's name has all earlier
 * entries of that editor, or has dropped them. `seen` relies on that.
 */
import { type Entry, emptyItem, type Item, isChange, isUsers } from '../item/item.ts';
import { readItem, textOf } from '../item/item-format.ts';
import { tombstone } from '../item/markers.ts';
import { forgetOldEditors, hasSeen, horizonOf, noteSeen, seenStampsOf, timeAfter } from '../item/seen.ts';
import { automaticName, deviceOf, isAutomatic, openingOf, type Stamp } from '../item/stamp.ts';
import type { Migrate } from '../item/upgrade.ts';
import { differingFields, type Fields } from '../json.ts';
import { collectionLimits } from '../limits.ts';
import { applyEdit, type Draft, startItem } from './apply-edit.ts';
import { applyRemovals, boundedTextOf } from './bounded-text.ts';
import type { Edit } from './edit.ts';
import type { Author } from './field-writes.ts';
import { upgradedFieldsOf } from './upgrade-writes.ts';

export interface Written {
  /** Undefined if the item is deleted after the edits, and needs no tombstone. */
  readonly text: string | undefined;
  /** The error of each edit that could not be applied, by its index. */
  readonly errors: ReadonlyMap<number, unknown>;
}

/** A put of nothing but seeds replaces no version. */
export const areSeeds = (edits: readonly Edit[]): boolean => edits.every(({ kind }) => kind === 'seed');

/** Whether the edit was made on these siblings. */
export const isCurrent = ({ saw }: Edit, siblings: readonly string[]): boolean =>
  saw === undefined || (saw.length === siblings.length && saw.every((text, at) => text === siblings[at]));

const noEntries: ReadonlyMap<string, string> = new Map();

export class ItemWriter {
  /** Whether this opening has seeded the id ([COLL-14]). */
  isSeeded = false;
  readonly #id: string;
  readonly #editor: string;
  readonly #migrate: Migrate | undefined;
  #renamings = 0;
  #last: Stamp | undefined;
  /** The metadata of the item that this tab has deleted. With it, a new item also replaces the old fields in a concurrent edit. */
  #deleted: string | undefined;
  #deletedEntries = noEntries;

  constructor(id: string, editor: string, migrate?: Migrate) {
    this.#id = id;
    this.#editor = editor;
    this.#migrate = migrate;
  }

  /** The metadata that a new item would begin with, as a list of siblings. */
  get remains(): string[] {
    return this.#deleted === undefined ? [] : [this.#deleted];
  }

  /** A writer in the same state. */
  copy(): ItemWriter {
    const copy = new ItemWriter(this.#id, this.#editor, this.#migrate);
    [copy.#renamings, copy.#last, copy.#deleted] = [this.#renamings, this.#last, this.#deleted];
    [copy.#deletedEntries, copy.isSeeded] = [this.#deletedEntries, this.isSeeded];
    return copy;
  }

  /** Says of a put whether an edit could see it, if the tab had these siblings then. No put of its own or of no user is news. */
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

  #isOwn({ editor }: Stamp): boolean {
    return `${editor}-`.startsWith(`${this.#editor}-`);
  }

  /** The value of a seed ([COLL-14]). `now`: wall time in ms. */
  seedText(fields: Fields, now: number): string {
    const item = { ...emptyItem(), isSeeded: true };
    const time = Math.max(1, Math.floor(now));
    // A seed lacks the entries of this opening's earlier seed, so each has its own editor.
    const editor = automaticName(`${openingOf(this.#editor)}-${time.toString(36)}`);
    startItem(item, { kind: 'default', stamp: { time, editor } }, fields);
    return textOf(item);
  }

  /** `siblings`: the values that the put replaces. `now`: wall time in ms. */
  write(siblings: readonly string[], edits: readonly Edit[], now: number): Written {
    if (edits.length === 1) return this.#write(siblings, edits, now);
    // The item that an edit creates after a delete shares nothing with the deleted one, as on a device that never had that ([COLL-40]).
    const starts = [...edits.keys()].filter(
      (at) =>
        at === 0 ||
        (edits[at]?.initial && edits[at - 1]?.kind === 'delete') ||
        edits[at]?.kind === 'seed' ||
        edits[at - 1]?.kind === 'seed',
    );
    const errors = new Map<number, unknown>();
    let [text, texts]: [string | undefined, readonly string[]] = [undefined, siblings];
    for (const [index, start] of starts.entries()) {
      const part = edits.slice(start, starts[index + 1]);
      if (areSeeds(part) && texts.length > 0 && !areSeeds(edits)) continue;
      const written = this.#write(texts, part, now);
      for (const [at, error] of written.errors) errors.set(start + at, error);
      if (written.errors.size === part.length) continue;
      text = written.text;
      texts = text === undefined ? [] : [text];
    }
    return { text, errors };
  }

  #write(siblings: readonly string[], edits: readonly Edit[], now: number): Written {
    const [first] = edits;
    if (first?.kind === 'seed') return { text: this.seedText(first.fields, first.time ?? now), errors: new Map() };
    const found = readItem(siblings);
    const item = found ?? readItem(first?.initial ? [] : this.remains) ?? emptyItem();
    // A write that stands beside an unseen one must be the later, because the tab shows it so already.
    const mayStandBeside = edits.some((edit) => !isCurrent(edit, siblings) || edit.creates);
    const stamp = this.#nextStamp(item, now, mayStandBeside);
    const lastStamp = { ...stamp, time: Math.max(stamp.time, timeAfter(item)) };
    const made = (entry: Entry): boolean => this.#isOwn(entry.stamp);
    const author: Author = { stamp, lastStamp, made, saw: () => true };
    item.isSeeded ||= siblings.includes(tombstone) || (this.isSeeded && found !== undefined);
    if (!item.seen.has(stamp.editor))
      forgetOldEditors(item, () => [...item.fields.values()].flat().map((entry) => entry.stamp));
    noteSeen(item, stamp);
    applyRemovals(item);

    const draft: Draft = {
      item,
      migrate: this.#migrate,
      exists: found !== undefined,
      deletedEntries: this.#deletedEntries,
    };
    const errors = new Map<number, unknown>();
    for (const [at, edit] of edits.entries()) {
      // An edit that has come meanwhile keeps the item ([COLL-8]). A tab that had no item deletes whatever there is ([DEL-4]).
      if (edit.kind === 'seed' || (edit.kind === 'delete' && this.#hasNews(item, edit, siblings))) continue;
      try {
        const isPlain = isCurrent(edit, siblings) && !edit.undoes;
        applyEdit(this.#id, draft, edit, isPlain ? author : { ...author, saw: this.#sightOfEntries(edit, siblings) });
      } catch (error) {
        errors.set(at, error);
      }
    }
    if (errors.size === edits.length) return { text: undefined, errors };

    const checked = draft.exists ? edits.findLast((edit) => edit.checked)?.checked : undefined;
    const isOwnVersion =
      checked && this.#migrate && differingFields(checked, upgradedFieldsOf(item, this.#migrate)).length === 0;
    const text = boundedTextOf(item, isOwnVersion ? undefined : checked, author);
    this.#last = stamp;
    this.#deleted = draft.exists || item.start === undefined ? undefined : text;
    this.#deletedEntries = draft.deletedEntries;
    if (draft.exists) return { text, errors };
    return { text: item.isSeeded ? tombstone : undefined, errors };
  }

  #hasNews(item: Item, { saw = [], undoes = saw }: Edit, siblings: readonly string[]): boolean {
    return (
      undoes.length > 0 &&
      !isCurrent({ kind: 'delete', saw: undoes }, siblings) &&
      !seenStampsOf(item).every(this.sightOf(undoes))
    );
  }

  /** An undo sees no write that has come since the edit that it takes back. */
  #sightOfEntries(edit: Edit, siblings: readonly string[]): Author['saw'] {
    const saw = isCurrent(edit, siblings) ? () => true : this.sightOf(edit.saw ?? []);
    const sawBefore = edit.undoes ? this.sightOf(edit.undoes) : saw;
    return (entry) => !isUsers(entry) || (saw(entry.stamp) && (isChange(entry) || sawBefore(entry.stamp)));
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
        .reduce((latest, { time }) => Math.max(latest, time), horizonOf(item, this.#editor)) + 1
    );
  }
}
