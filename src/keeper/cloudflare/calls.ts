/**
 * The calls between the keeper's Durable Objects. During a deployment, two builds call each other, so fields may only be added.
 * The invariant: each call, or each transfer from its first page, can be repeated, since either end may be evicted in its middle ([EDGE-8]).
 */

import type { Account } from '../../server/admit.ts';
import type { KeepRequest } from '../../wire/signaling/client-messages.ts';
import type { KeepAnswer, PeerName } from '../../wire/signaling/protocol.ts';
import type { OperatorCalls, RoomOperatorCalls, StagedBackup } from '../operator-calls.ts';
import type { RoomRecord } from '../record.ts';

/** A room's record, as its label's object has decided it. Each decision has a higher version. */
export interface Listing {
  readonly id: string;
  readonly record: RoomRecord;
  readonly version: number;
}

/** Leads a link to the object of its room. */
export interface Ticket extends Pick<Listing, 'id' | 'version'> {
  /** The room's name at the server. */
  readonly name: string;
}

export interface Report extends Listing {
  /** The id of the room's node; undefined if that has not opened. */
  readonly node: string | undefined;
  readonly offersDays: boolean;
  readonly answer: KeepAnswer;
}

export interface LabelCalls {
  /** Undefined if no kept room has this invitation id. `node`: the node that the tab asks for. */
  locate(asked: { invitationId: string; node: string | undefined }): Promise<Ticket | undefined>;
  /** The room's object may have news. */
  refresh(id: string): Promise<void>;
  /** The room has got a secret with this label. */
  take(listing: Listing): Promise<void>;
  /** Joins the backup's record with the room's, and has the room's object merge the data. */
  restore(backup: StagedBackup): Promise<void>;
  forget(id: string): Promise<void>;
  disconnect(owner: string): Promise<void>;
}

export interface RoomCalls extends RoomOperatorCalls {
  /** Takes the listing if it is newer, and opens the node. `peers`: the tabs in the room. */
  open(asked: { listing: Listing; peers: readonly PeerName[] }): Promise<Report>;
  /** Merges the keys and snapshots of the room with this id into its own. */
  absorb(twin: string): Promise<void>;
  /** Precedes the reads of `absorb`. From then on, the room takes no link. Resolves with false if there is no room. */
  retire(): Promise<boolean>;
  restore(backup: StagedBackup): Promise<void>;
  /** Whether the room has values that `absorb` leaves behind. */
  hasPast(): Promise<boolean>;
  erase(): Promise<void>;
  disconnect(owner: string): Promise<void>;
}

export interface NewRoom {
  readonly request: Omit<KeepRequest, 'secret'>;
  /** The same for all requests with one secret. */
  readonly fingerprint: string;
  readonly tombstone: string;
  readonly label: string;
  readonly address: string;
  readonly account: Account | undefined;
}

export const fingerprintOf = (name: string, secret: string | undefined): string =>
  `${secret === undefined ? 'open' : 'secret'} ${name}`;

export interface LedgerRow
  extends Pick<RoomRecord, 'app' | 'room' | 'owner' | 'token'>,
    Pick<NewRoom, 'fingerprint' | 'label'> {
  readonly id: string;
}

export interface LedgerCalls extends Pick<OperatorCalls, 'list' | 'tombstones' | 'addTombstones'> {
  /** Adds a restored room regardless of all limits, unless it has the id. Resolves with the label whose object finds the room. */
  enter(room: LedgerRow): Promise<string>;
  removeTombstones(tombstones: readonly string[]): Promise<void>;
  admit(room: NewRoom): Promise<{ id: string } | { refusal: string }>;
  /** Resolves with whether the room belongs to the account now. */
  adopt(asked: { id: string; account: Account }): Promise<boolean>;
  /** Resolves with false if there is no such room. */
  forget(id: string): Promise<boolean>;
  /** No request for a new room gets this id again. */
  retire(id: string): Promise<void>;
  remove(id: string): Promise<void>;
}

/** An object that has sockets. */
export type Place = readonly [role: 'label' | 'room', name: string];

export interface AccountCalls {
  /** Notes a new socket. Resolves with false if the account was disconnected after the wall time at which the hook was asked. */
  connected(socket: { place: Place; askedAt: number }): Promise<boolean>;
  /** Closes the sockets in some places. Resolves with `after` for the next ones; with undefined after the last. */
  disconnect(asked: { owner: string; after: number }): Promise<number | undefined>;
}

export interface Roles {
  label: LabelCalls;
  room: RoomCalls;
  ledger: LedgerCalls;
  account: AccountCalls;
  /** Rejects unless an object can store a row. */
  health: { write(): Promise<void> };
}
