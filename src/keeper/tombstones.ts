/**
 * A keeper remembers an account's deleted room, so that no device brings it back and fills the quota again.
 * The invariant: a tombstone is a hash that admits nobody, and it stops only a request for a new room. A restore removes it.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { utf8Of } from '../core/basics/utf8.ts';
import type { RoomRecord } from './record.ts';
import { namesOf } from './same-room.ts';

const hashOf = (name: string): string => bytesToHex(sha256(utf8Of(`deleted room ${name}`))).slice(0, 32);

export const isTombstone = (text: string): boolean => /^[\da-f]{32}$/.test(text);

/** One for each invitation that the room has had. */
export const possibleTombstonesOf = (record: RoomRecord): string[] => namesOf(record).map(hashOf);

/** Those that a deletion leaves. A room without an owner leaves none. */
export const tombstonesOf = (record: RoomRecord | undefined): string[] =>
  record?.owner === undefined ? [] : possibleTombstonesOf(record);

/** The tombstone that would stop this new room. */
export const tombstoneFor = ({ app, room, secret }: Pick<RoomRecord, 'app' | 'room' | 'secret'>): string =>
  hashOf(namesOf({ app, room, secret, usedAt: 0, keys: 0 })[0]);
