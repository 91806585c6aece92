/**
 * Opens stores, merges versions, and exports rooms.
 *
 * @module
 */
export type {
  AlarmCode,
  ByteStore,
  Codec,
  KeepOptions,
  Latency,
  NodeId,
  NodeView,
  Placement,
  Receipt,
  RingConfig,
  Store,
  StoreEvents,
  StoreOptions,
  Versions,
  WaitsFor,
} from './api/api.ts';
export { json } from './api/codec.ts';
export {
  ClosedError,
  ContextError,
  DecodeError,
  KeepError,
  KeyError,
  MemberError,
  OverloadedError,
  QuorumError,
  SiblingsTooLargeError,
  SignalingError,
  StorageError,
  UnknownOutcomeError,
  UnreachableError,
  UnsupportedError,
  UnsyncedError,
  ValueTooLargeError,
} from './api/errors.ts';
export type { NodeDigest } from './api/node-digest.ts';
export type {
  ClockPort,
  KnownLink,
  Ports,
  Revocation,
  StoragePort,
  TransportHandlers,
  TransportPort,
} from './api/ports.ts';
export { StorageFailure } from './api/ports.ts';
export type { KeyChange, PrefixChanges, WatchPrefixOptions } from './api/prefix-changes.ts';
export type { ReplicaState } from './api/replica-state.ts';
export type {
  Batch,
  Context,
  KeyCopy,
  KeyListing,
  KeyOutcome,
  KeysOptions,
  PutEntry,
  RequestOptions,
} from './api/request-options.ts';
export type { ServerTrouble } from './api/server-trouble.ts';
export type { SignalingFunction } from './api/signaling-function.ts';
export type { StoredRoom } from './api/stored-room.ts';
export type { TraceEvent, TreePart } from './api/trace.ts';
export type {
  AddedEntry,
  EarlierDay,
  FetchDayOptions,
  FetchedDay,
  RestoreCounts,
  RestoreEntry,
  RestoreOptions,
  RestoreProblem,
  RestoreReport,
} from './backup/restore/api.ts';
export { type ImportOptions, importRoom, type LineOutcome } from './backup/restore/import-room.ts';
export { restoreRoom } from './backup/restore/restore-room.ts';
export { fetchDay, listDays } from './backup/restore/snapshots.ts';
export type { LineEffect } from './backup/room-file/changes.ts';
export { exportRoom, type RoomExport } from './backup/room-file/export-room.ts';
export type { FileSource } from './backup/room-file/lines.ts';
export { OtherFileError } from './backup/room-file/other-file.ts';
export type {
  ArrayField,
  Collection,
  CollectionOptions,
  CollectionSnapshot,
  EditOptions,
  ElementOf,
  NumberField,
  SetOptions,
} from './collection/api.ts';
export { InvalidItemError, type ItemIssue, MissingItemError, OutdatedError } from './collection/errors.ts';
export { openCollection } from './collection/open-collection.ts';
export { openPresence, type Presence, type PresenceOptions } from './presence/open-presence.ts';
export type { AddWinsMap } from './reconcile/add-wins-map.ts';
export * as addWinsMap from './reconcile/add-wins-map.ts';
export * as lastWriteWins from './reconcile/last-write-wins.ts';
export * as union from './reconcile/union.ts';
export {
  createInvitation,
  formatInvitation,
  type Invitation,
  InvitationError,
  type InvitationOptions,
} from './room/invitations/invitation.ts';
export { readInvitation } from './room/invitations/loaded-invitation.ts';
export { goToLogin } from './room/invitations/login.ts';
export { type PageInvitationOptions, pageInvitation, pageLink } from './room/invitations/page-invitation.ts';
export type { LiveName } from './room/names/api.ts';
export { openRoomName } from './room/names/room-name.ts';
export { openUserName } from './room/names/user-name.ts';
export { createSecret } from './room/secret/keys.ts';
export { createSealedSecret, keeperSecretOf } from './room/secret/sealed-secret.ts';
export { timerClock } from './runtime/timer-clock.ts';
export { joinBranches, resolveSetAside, revocationOf, revokeInvitation } from './store/device/revoke-invitation.ts';
export { eraseRoom, listRooms, type PageRoom, pageRooms } from './store/device/rooms-on-device.ts';
export { type RoomSpace, roomSpace } from './store/keeper/room-space.ts';
export { openStore } from './store/open-store.ts';
export { createEditor } from './store/requests/editor.ts';
export type { Sync, SyncDevice, SyncState } from './store/sync/api.ts';
export { openSync } from './store/sync/open-sync.ts';
export { holdPrefix, releasePrefix } from './store/watches/hold-prefix.ts';
