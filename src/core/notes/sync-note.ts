/**
 * What a disk says about unsynced writes ([SYNC-2]). An entry gets a serial when a write of this device changes it, and the node's note
 * says which serials are synced. So one small record confirms any number of entries, and none of them is written again.
 */

import { placeIn } from '../basics/sorted.ts';
import type { NodeId } from '../ids.ts';

/** What makes a write synced: any other device, a keeper that the node has yet to meet, or the keeper with this id. */
export type SyncedBy = 'devices' | 'keeper' | NodeId;

/** The most runs that a keeper names, and that a device relies on. */
export const RUNS_MAX = 128;

export interface SyncNote {
  readonly by: SyncedBy;
  /** The keeper's runs that have confirmed the synced keys ([SYNC-12]). Earlier builds leave it out. */
  readonly runs?: readonly string[];
  /** The serials up to this one are synced, apart from those in `except`. An entry without a serial has 0. */
  readonly upTo: number;
  /** The first and the last serial of each span, ascending. */
  readonly except: readonly number[];
  /** Wall time in ms at which the node last was in step with another device; left out if it never was. */
  readonly at?: number;
}

/** The grounds on which a node calls its keys synced. */
export type SyncGrounds = Pick<SyncNote, 'by' | 'runs'>;

/** Without a note, as in a database of an earlier build, any entry may have a write that no other device has. */
export function isUnsynced({ serial = 0 }: { readonly serial?: number }, note: SyncNote | undefined): boolean {
  if (note === undefined || serial > note.upTo) return true;
  const place = placeIn(note.except, (end) => end < serial);
  return place % 2 === 1 || note.except[place] === serial;
}

/** Whether the room may lack a write of this device in the entry, if any device that has confirmed it may be shut out ([SEC-22]). */
export const mayLackOwnWrite = (entry: { readonly serial?: number }, note: SyncNote | undefined): boolean =>
  isUnsynced(entry, note) || (note?.by === 'devices' && entry.serial !== undefined);

const SPANS_MAX = 1000;

/** If there are too many spans, the last one also covers the gaps. A node that opens then asks for these keys once more. */
export function spansOver(serials: Iterable<number>): number[] {
  const spans: number[] = [];
  for (const serial of Float64Array.from(serials).sort()) {
    const last = spans.at(-1);
    if (last === undefined || (serial > last + 1 && spans.length < 2 * SPANS_MAX)) spans.push(serial, serial);
    else spans[spans.length - 1] = serial;
  }
  return spans;
}
