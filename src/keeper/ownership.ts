/** Decides which account a room belongs to. The invariant: a room has its owner's limit, and only the hook's `roomOwner` replaces an owner. */
import type { Account } from '../server/admit.ts';
import type { ListedRoom, RoomRecord } from './record.ts';

export interface OwnedRooms {
  roomsOf(owner: string): number;
}

/** The account that `quota` is about, and that gets a new room. */
export const roomOwnerOf = ({ owner, roomOwner = owner }: Account): string => roomOwner;

export const hasPlace = (account: Account, kept: OwnedRooms): boolean =>
  account.quota?.rooms === undefined || kept.roomsOf(roomOwnerOf(account)) < account.quota.rooms;

export const ownedBy = (record: RoomRecord, account: Account | undefined): RoomRecord =>
  account
    ? {
        ...record,
        owner: roomOwnerOf(account),
        roomBytes: account.quota?.roomBytes,
        ...(account.roomOwner !== undefined && { isOwnerNamed: true }),
      }
    : record;

/** The record after a tab of this account has joined the room; undefined if it stays as it is. */
export function afterVisit(record: RoomRecord, account: Account, kept: OwnedRooms): RoomRecord | undefined {
  const changes =
    record.owner === roomOwnerOf(account)
      ? record.roomBytes !== account.quota?.roomBytes || (account.roomOwner !== undefined && !record.isOwnerNamed)
      : account.roomOwner !== undefined || (record.owner === undefined && hasPlace(account, kept));
  return changes ? ownedBy(record, account) : undefined;
}

/** Whether the hook has named another account as the owner of this client's room. */
export const isGuest = (account: Account | undefined): boolean =>
  account !== undefined && roomOwnerOf(account) !== account.owner;

/**
 * Whether a client in the room `name` may give `room` this secret and a lineage. If the hook decides for each room, it has allowed only that
 * one, and a guest only adds to its lineage. An owner also reaches its other rooms: after a restore, the keeper may have the room
 * under an earlier secret.
 */
export function mayChangeSecrets(
  account: Account | undefined,
  name: string,
  room: ListedRoom,
  secret: string,
): boolean {
  if (account?.roomOwner === undefined) return true;
  if (room.name === name) return !isGuest(account) || secret === room.record.secret;
  return (room.record.owner ?? account.owner) === account.owner;
}
