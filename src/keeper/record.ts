/** The facts that a keeper stores about a room, beside the room's data. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { randomBytes } from '../room/secret/derive.ts';
import { isSecret } from '../room/secret/keys.ts';
import * as v from '../wire/validation/valibot.ts';

export const recordSchema = v.object({
  app: v.string(),
  room: v.string(),
  secret: v.optional(v.custom<string>(isSecret)),
  /** The replaced secrets, oldest first, by two keys that admit nobody. `name` is the handle of a secret that the keeper never had. */
  former: v.optional(v.array(v.object({ name: v.string(), lineage: v.string() }))),
  /** By lineage key, the wall time in ms of the revocation. */
  revokedAt: v.optional(v.record(v.string(), v.number())),
  /** Wall time in ms since which a revoked secret has admitted to the file. It goes when the file is sifted ([SEC-26]). */
  doubtedSince: v.optional(v.number()),
  /** The token by which the room was kept. It keeps no second room. */
  token: v.optional(v.string()),
  /** The account that the room belongs to, and that account's limit for it. */
  owner: v.optional(v.string()),
  roomBytes: v.optional(v.number()),
  /** Set once the hook has named the owner as `roomOwner`, and so decides who enters this room. */
  isOwnerNamed: v.optional(v.boolean()),
  /** Wall time in ms at which a tab was last there, to within an hour. */
  usedAt: v.pipe(v.number(), v.minValue(0), v.maxValue(8.64e15)),
  /** How many keys the node had then. */
  keys: v.number(),
  /** The room's name at the server, and the handle of its secret. They count only while `checksum` fits them and the secret. */
  derived: v.optional(v.object({ name: v.string(), handle: v.string(), checksum: v.number() })),
});

export type RoomRecord = Readonly<v.InferOutput<typeof recordSchema>>;

/** A room keeps its id when its secret is replaced. */
export const newRoomId = (): string => bytesToHex(randomBytes(8));

export const isRoomId = (text: string): boolean => /^[\da-f]{16}$/.test(text);

/** A kept room, as the directory of any host sees it. */
export interface ListedRoom {
  /** Its name at the server. */
  readonly name: string;
  readonly record: RoomRecord;
  /** Whether tabs should ask for snapshots. Durable Objects store and exchange it by this name. */
  readonly offersDays: boolean;
  /** Stores the record, and renews the index. Returns false, with nothing changed, if the disk refuses. */
  succeed(record: RoomRecord): boolean;
  /** Writes the present record again. Returns false if the disk refuses. */
  rewrite(): boolean;
}
