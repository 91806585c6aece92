/**
 * An item that is restored without its photo or its text would be incomplete. So this file finds the files and documents that belong to each item
 * of a backup or a room, and the files that nothing uses.
 *
 * Applications declare no references, so they are inferred. A file belongs to each item or document whose content has the random end of the
 * file's id. A document belongs to the items whose key matches its name, or else to those that have its name in a field.
 */
import type { Fields } from '../../collection/json.ts';
import { documentNameOf } from '../../store/extensions/document-tools.ts';
import type { RestoreEntry } from './api.ts';
import { titleOf } from './labels.ts';

/** Generated ids have at least 16 characters, so they do not match by chance as "1" or "notes" would. */
const isLongId = (value: unknown): value is string => typeof value === 'string' && /^\S{16,200}$/.test(value);

/** The random end of a file's id. */
const fileEnds = /\.[\da-f]{24}/g;
const endOf = (file: string): string => file.slice(file.lastIndexOf('.'));

interface Item {
  readonly key: string;
  readonly title: string;
  readonly longId: string | undefined;
  readonly idsInFields: readonly string[];
}

type Entry = Omit<RestoreEntry, 'state'>;

export class References {
  readonly #items: Item[] = [];
  /** By the key of an item or a document, the ends of the ids of its files. */
  readonly #ends = new Map<string, string[]>();
  /** The keys of the files, by the ends of their ids. */
  readonly #files = new Map<string, string>();

  addFile(key: string): void {
    this.#files.set(endOf(key), key);
  }

  /** Only an item has `fields`. */
  addContent(key: string, content: string, fields?: Fields): void {
    this.#ends.set(key, content.match(fileEnds) ?? []);
    if (fields === undefined) return;
    const longId = key.split(/[/:]/).slice(-1).find(isLongId);
    this.#items.push({
      key,
      title: titleOf(fields) ?? key,
      longId,
      idsInFields: Object.values(fields).filter(isLongId),
    });
  }

  /**
   * Sets the entries' `documents`, `files` and `title`. `documents`: the keys of the documents to link. `goesAlong` gets the key of a document
   * and the keys of its items, and says whether those items list the document.
   */
  link(
    entries: readonly Entry[],
    documents: Iterable<string>,
    goesAlong: (key: string, items: string[]) => boolean,
  ): void {
    const byKey = new Map(entries.map((entry) => [entry.key, entry]));
    for (const key of documents) {
      const items = this.#itemsOf(documentNameOf(key));
      const [document, title, itemKeys] = [byKey.get(key), items[0]?.title, items.map((item) => item.key)];
      if (document && title) document.title = title;
      if (!goesAlong(key, itemKeys)) continue;
      for (const entry of itemKeys.flatMap((item) => byKey.get(item) ?? []))
        entry.documents = [...(entry.documents ?? []), key];
    }
    for (const entry of entries) {
      const ends = [entry.key, ...(entry.documents ?? [])].flatMap((key) => this.#ends.get(key) ?? []);
      entry.files = [...new Set(ends)].flatMap((end) => this.#files.get(end) ?? []);
    }
  }

  /** Call it only if all items and documents were added. Otherwise a file that is in use could be marked as unused. */
  markUnused(entries: readonly Entry[]): void {
    const used = new Set([...this.#ends.values()].flat());
    for (const entry of entries) if (entry.kind === 'file' && !used.has(endOf(entry.key))) entry.isUnused = true;
  }

  /** The items to which the named document belongs. Fields count only if no key matches, since a field may merely link to another item's document. */
  #itemsOf(name: string): Item[] {
    const keyEnds = isLongId(name) ? [name] : [`/${name}`, `:${name}`];
    const named = this.#items.filter(
      ({ key, longId }) =>
        key === name || keyEnds.some((end) => key.endsWith(end)) || (longId && name.includes(longId)),
    );
    return named.length > 0 ? named : this.#items.filter(({ idsInFields }) => idsInFields.includes(name));
  }
}
