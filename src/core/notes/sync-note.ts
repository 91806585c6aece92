/**
 * The format in which a node's disk records which keys are *unsynced*: written on this device, and not known to be on another one. Without it,
 * a reload would forget which writes exist only here ([SYNC-2]).
 *
 * An entry gets a serial number when a write of this device changes it. The node's *note*, its one record of metadata, says which serials are
 * synced. So one small record confirms any number of entries, and none of them is written again.
 */

import { placeIn } from '../basics/sorted.ts';
import type { NodeId } from '../ids.ts';

/** The node whose commit makes a write synced: any other device, a keeper that this node has yet to meet, or the keeper with this id. */
export type SyncedBy = 'devices' | 'keeper' | NodeId;

/** The most runs that a keeper names, and that a device relies on. A run lasts from an opening of the keeper's database to its closing. */
export const RUNS_MAX = 128;

export interface SyncNote {
  readonly by: SyncedBy;
  /** The keeper's runs that have confirmed the synced keys ([SYNC-12]). A stored note may lack it. */
  readonly runs?: readonly string[];
  /** The serials up to this one are synced, apart from those in `except`. An entry without a serial has 0. */
  readonly upTo: number;
  /** The first and the last serial of each span, ascending. */
  readonly except: readonly number[];
  /** Wall time in ms at which the node last was in step with another device; left out if it never was. */
  readonly at?: number;
}

/** The nodes and runs whose confirmations made a node's keys synced. */
export type SyncGrounds = Pick<SyncNote, 'by' | 'runs'>;

/** Without a note, any entry may have a write that no other device has. */
export function isUnsynced({ serial = 0 }: { readonly serial?: number }, note: SyncNote | undefined): boolean {
  if (note === undefined || serial > note.upTo) return true;
  const place = placeIn(note.except, (end) => end < serial);
  return place % 2 === 1 || note.except[place] === serial;
}

/**
 * Whether the entry may have a write of this device that the room lacks, after a revocation that may have excluded the devices that confirmed
 * it ([SEC-22]).
 */
export const mayLackOwnWrite = (entry: { readonly serial?: number }, note: SyncNote | undefined): boolean =>
  isUnsynced(entry, note) || (note?.by === 'devices' && entry.serial !== undefined);

const SPANS_MAX = 1000;

/**
 * The serials as spans, for `except`. Above `SPANS_MAX`, the last span also covers gaps. After a restart, the node then asks once more whether
 * the keys in those gaps are synced.
 */
export function spansOver(serials: Iterable<number>): number[] {
  const spans: number[] = [];
  for (const serial of Float64Array.from(serials).sort()) {
    const last = spans.at(-1);
    if (last === undefined || (serial > last + 1 && spans.length < 2 * SPANS_MAX)) spans.push(serial, serial);
    else spans[spans.length - 1] = serial;
  }
  return spans;
}
