/**
 * A restore leaves alone the items, files and documents that were added since the backup, since they may be another member's new work. This file
 * lists them for the preview (`listAdded`), and removes those that the user picks (`remove`).
 *
 * The invariant: a thing is removed only if it is still as the preview has shown it, which its checksum proves.
 */
import type { ParsedLine } from '../room-file/parse.ts';
import type { AddedEntry } from './api.ts';
import { References } from './references.ts';
import { isGone, type RoomThing, readThing, type Thing, thingAt } from './room-things.ts';
import { editedSincePreview, itemsAtOnce, noteFailure, type Run } from './run.ts';

export class AddedThings {
  readonly #run: Run;
  /** The keys of the backup's things, damaged ones too. */
  readonly #saved = new Set<string>();
  /** The backup covers the keys with this prefix. Undefined if the backup does not say, as when its lines were picked from an export. */
  #prefix: string | undefined;
  #hasLostKeys = false;
  #hasReadAll = true;

  constructor(run: Run, isSnapshot: boolean) {
    this.#run = run;
    if (isSnapshot) this.#prefix = '';
  }

  /** Takes each line of the backup. */
  take(parsed: ParsedLine): void {
    if (parsed.room) this.#prefix = String(parsed.room.prefix ?? '');
    this.#hasLostKeys ||= parsed.key === undefined;
    const thing = parsed.key === undefined ? undefined : thingAt(parsed.key);
    if (thing && ('problem' in parsed || !isGone(thing.kind, parsed.content.values))) this.#saved.add(thing.key);
  }

  get #canTell(): boolean {
    const { isIncomplete, room } = this.#run.report;
    return this.#prefix !== undefined && !this.#hasLostKeys && !isIncomplete && !room.isOther;
  }

  readonly #isAdded = ({ key }: Pick<Thing, 'key'>): boolean =>
    this.#canTell && key.startsWith(this.#prefix ?? '') && !this.#saved.has(key);

  async list(): Promise<void> {
    if (this.#canTell) this.#run.report.added = Array.from((await this.#find()).values(), ({ entry }) => entry);
  }

  async remove(chosen: readonly AddedEntry[]): Promise<void> {
    const removed = new Map<string, AddedEntry>();
    // Files go last, when no item or document uses them any more.
    for (const areFiles of [false, true]) {
      const entries = chosen.filter(({ kind }) => (kind === 'file') === areFiles);
      if (entries.length === 0) continue;
      const things = await this.#find(removed);
      const removeAll = (all: readonly AddedEntry[]) =>
        inBatches(all, async (entry) => {
          if (await this.#removeOne(entry, things.get(entry.key))) removed.set(entry.key, entry);
        });
      await removeAll(entries.filter(({ kind }) => kind !== 'document'));
      await removeAll(documentsToRemove(entries, things, removed));
    }
    this.#run.report.removed = [...removed.values()];
  }

  async #removeOne(seen: AddedEntry, now: RoomThing | undefined): Promise<boolean> {
    try {
      if (!this.#isAdded(seen)) throw new Error('this backup does not show that it was added: open the backup again');
      if (now === undefined) return false;
      if (now.entry.checksum !== seen.checksum) throw editedSincePreview();
      if (now.entry.kind === 'file' && !now.entry.isUnused)
        throw new Error('an item or a text may still use this file: remove that first');
      if (!this.#run.dryRun) await now.remove();
      return true;
    } catch (error) {
      noteFailure(this.#run, seen, error);
      return false;
    }
  }

  /** The added things, by key. Treats the `removed` things as gone, since a dry run leaves them in the room. */
  async #find(removed?: ReadonlyMap<string, unknown>): Promise<Map<string, RoomThing>> {
    const { store, signal } = this.#run;
    const [listing, listed] = [store.keys({ signal }), new Map<string, Thing>()];
    for await (const key of listing) {
      const thing = thingAt(key);
      if (thing && !removed?.has(thing.key)) listed.set(thing.key, thing);
    }
    const all = [...listed.values()];
    const unsaved = await this.#read(all.filter(this.#isAdded));
    const added = unsaved.filter((thing) => !thing.isEmpty?.());
    const entries = added.map(({ entry }) => entry);
    // The things that were not added are read only to learn which files and documents they use.
    const others = entries.every(({ kind }) => kind === 'item') ? [] : all.filter((thing) => !this.#isAdded(thing));
    const things = [...unsaved, ...(await this.#read(others))];

    const references = new References();
    for (const { entry, content = '', fields } of things) references.addContent(entry.key, content, fields);
    for (const key of keysOf(entries, 'file')) references.addFile(key);
    references.link(entries, keysOf(entries, 'document'), (_, items) => items.every((key) => this.#isAdded({ key })));
    this.#hasReadAll &&= listing.coverage === 1 && things.every(({ content }) => content !== undefined);
    if (this.#hasReadAll) references.markUnused(entries);

    const byKey = new Map(added.map((thing) => [thing.entry.key, thing]));
    // An item's checksum includes those of its documents, so an edit of a document also keeps its item from being removed.
    for (const entry of entries)
      for (const key of entry.documents ?? []) entry.checksum += byKey.get(key)?.entry.checksum;
    return byKey;
  }

  async #read(things: readonly Thing[]): Promise<RoomThing[]> {
    const unread = ({ kind, key }: Thing, error: unknown): undefined => {
      noteFailure(this.#run, { kind, name: key }, error);
      this.#hasReadAll = false;
    };
    return (
      await inBatches(things, (thing) => readThing(this.#run, thing).catch((error) => unread(thing, error)))
    ).flatMap((thing) => thing ?? []);
  }
}

const keysOf = (things: readonly Thing[], wanted: Thing['kind']): string[] =>
  things.flatMap(({ kind, key }) => (kind === wanted ? key : []));

/** The chosen documents, except those of a chosen item that could not be removed. */
function documentsToRemove(
  chosen: readonly AddedEntry[],
  things: ReadonlyMap<string, RoomThing>,
  removed: ReadonlyMap<string, unknown>,
): AddedEntry[] {
  const refused = chosen.filter(({ key }) => things.has(key) && !removed.has(key));
  const staying = new Set(refused.flatMap(({ documents = [] }) => documents));
  return chosen.filter(({ kind, key }) => kind === 'document' && !staying.has(key));
}

async function inBatches<T, R>(all: readonly T[], work: (each: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let at = 0; at < all.length; at += itemsAtOnce)
    results.push(...(await Promise.all(all.slice(at, at + itemsAtOnce).map(work))));
  return results;
}
