/**
 * The calls of the command `tabring` to a Worker. Each is a POST of its argument as JSON to
 * `/tabring-operator/METHOD`, with `?id=` for a room. A page names the format of its rows.
 */
import type { KeptRoom } from '../server/admit.ts';
import type { RoomRecord } from './record.ts';
import type { Page } from './sqlite/pages.ts';

export const operatorPath = '/tabring-operator/';

export interface RoomDescription {
  /** With the present count of keys and time of use. */
  readonly record: RoomRecord;
  readonly bytes: number;
  readonly isOpen: boolean;
  readonly isFull: boolean;
  /** Another room has taken over its keys. */
  readonly isTwin: boolean;
  readonly problem: string | undefined;
}

export interface ReadPage {
  /** The Worker's `fileVersion`. */
  readonly format: number;
  readonly record: RoomRecord;
  /** Only in the first answer: `contentStamp`. */
  readonly stamp?: string;
  /** Missing if the caller has the content with that stamp. */
  readonly page?: Page | undefined;
  /** Asks for the next page. */
  readonly transfer?: string;
}

export interface StagedBackup {
  readonly id: string;
  readonly transfer: string;
  readonly record: RoomRecord;
  /** The wall time in ms at which the backup's node last ran. */
  readonly lastUse: number;
}

export interface RoomOperatorCalls {
  /** Undefined if there is no such room. It wakes no node. */
  describe(): Promise<RoomDescription | undefined>;
  /** Without `transfer`, begins a copy of the room. */
  read(asked: { transfer?: string | undefined; stamp?: string | undefined }): Promise<ReadPage>;
  /** Stores a page of a backup beside the room. Without `transfer`, it is the first. Resolves with the transfer. */
  stage(asked: { transfer: string | undefined; format: number; page: Page }): Promise<string>;
}

export interface OperatorCalls {
  /** The next rooms by id; none after the last. */
  list(asked: { owner?: string | undefined; after: string }): Promise<KeptRoom[]>;
  problems(): Promise<string[]>;
  /** Merges the staged pages with the room, which may be new. */
  restore(backup: StagedBackup): Promise<void>;
  forget(id: string): Promise<boolean>;
  /** The next tombstones; none after the last. */
  tombstones(after: string): Promise<string[]>;
  addTombstones(tombstones: readonly string[]): Promise<void>;
}
