/**
 * Undo and redo stop at a restore. A restore brings content back as a copy, which an `UndoManager` does not recognize. So an
 * earlier step would insert that content again, or mix an older version into it.
 */
import { type Doc, type Snapshot, snapshot, type Transaction, UndoManager } from 'yjs';
import { restoresName } from './restores/notes.ts';
import { isRestoreId } from './restores/stamps.ts';

type Step = UndoManager['undoStack'][number];

/** An editor joins quick edits into one step, so a step may also end after the snapshot. */
function beginsBefore({ insertions, deletions }: Step, { sv, ds }: Snapshot): boolean {
  const wasDeleted = (client: number, from: number, to: number) =>
    ds.clients.get(client)?.some(({ clock, len }) => clock < to && from < clock + len);
  return (
    [...insertions.clients].some(([client, ranges]) => ranges.some(({ clock }) => clock < (sv.get(client) ?? 0))) ||
    [...deletions.clients].some(([client, ranges]) =>
      ranges.some(({ clock, len }) => wasDeleted(client, clock, clock + len)),
    )
  );
}

/** The barrier lasts as long as the document, since an undo history can outlive a provider. */
const guarded = new WeakSet<Doc>();

export function stopUndoAtRestores(doc: Doc): void {
  if (guarded.has(doc)) return;
  guarded.add(doc);
  const countRestores = (): number =>
    [...(doc.share.get(restoresName)?._map.keys() ?? [])].map(Number).filter(isRestoreId).length;
  let restores = countRestores();
  let barrier: Snapshot | undefined;
  doc.on('beforeTransaction', ({ origin }: Transaction) => {
    if (restores < countRestores()) [restores, barrier] = [countRestores(), snapshot(doc)];
    // A document does not list its undo managers. Each is the origin of its transactions, and takes its step after this event.
    if (!barrier || !(origin instanceof UndoManager)) return;
    for (const steps of [origin.undoStack, origin.redoStack])
      steps.splice(0, steps.findLastIndex((step) => barrier && beginsBefore(step, barrier)) + 1);
  });
}
