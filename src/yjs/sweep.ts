/** Finds the stored updates that still have deleted content, and the writes that remove it ([YJS-5]). compaction.ts decides when. */
import { type Doc, decodeUpdateV2, type GC, Item, snapshot } from 'yjs';
import { blanked } from './blanking.ts';
import { excerptOf, hasContent } from './excerpt.ts';
import { contains, deletionsOf, type Extent, without } from './extent.ts';
import { limits } from './limits.ts';
import { deletionsIn } from './restores/notes.ts';
import { bytesAfter, type Entry, type UpdateLog } from './update-log.ts';

export interface Rewrite {
  readonly entry: Entry;
  /** The bytes that it frees, and those that it puts. */
  readonly freed: number;
  readonly written: number;
  write(): Promise<void>;
}

/** The writes that remove the content which `doc` has deleted from these entries. */
export function rewritesOf(log: UpdateLog, entries: readonly Entry[], doc: Doc): Rewrite[] {
  const deletions = deletionsIn(snapshot(doc).ds);
  return entries.flatMap((entry): Rewrite | [] => {
    const isWasteful = hasDeleted(entry, deletions);
    // Some parts of a long update may have missed an earlier sweep.
    const extent = isWasteful || !entry.isSlot ? entry.extent() : undefined;
    const rest = extent && excerptOf(doc, extent, { freesDeleted: true });
    if (rest === undefined) return [];
    const written = bytesAfter(entry, rest);
    const freed = entry.bytes - written;
    if (freed >= entry.bytes / 3 || (isWasteful && entry.parts === undefined))
      return { entry, freed, written, write: () => log.replace(entry, rest) };
    const parts = isWasteful && entry.parts ? log.changedParts(entry, blanked(entry.parts, deletions)) : [];
    if (parts.length === 0) return [];
    return { entry, freed: 0, written: parts.length * limits.partBytes, write: () => log.replaceParts(parts) };
  });
}

/** The deleted content that the application's `gcFilter` keeps, as for a history. */
export function keptBy(doc: Doc): Extent {
  const isKept = (struct: Item | GC): boolean =>
    struct.deleted && struct instanceof Item && hasContent(struct) && !doc.gcFilter(struct);
  return deletionsOf([...doc.store.clients.values()].flatMap((structs) => structs.filter(isKept)));
}

/** The clocks whose content an entry has, written as deletions. An entry never changes. */
const contents = new WeakMap<Entry, Extent>();

export function hasDeleted(entry: Entry, deletions: Extent): boolean {
  if (entry.extent() === undefined) return false;
  const content =
    contents.get(entry) ??
    deletionsOf(entry.updates.flatMap((update) => decodeUpdateV2(update).structs.filter(hasContent)));
  contents.set(entry, content);
  return !contains(without(content, deletions), content);
}
