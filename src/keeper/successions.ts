/**
 * Gives rooms the secrets and lineages that devices tell ([SEC-21], [SEC-25]). src/room/revocation/succession.ts draws the session.
 * The invariant: a room takes a secret only from a client that names the lineage key of its present one.
 */

import {
  fromTold,
  handleOf,
  isRevokedIn,
  joinLineages,
  keysIn,
  lacksOf,
  lineageKeyOf,
  withReplaced,
} from '../room/revocation/lineage.ts';
import { KeepersEnd, type Outcome, type Succession } from '../room/revocation/succession.ts';
import { withAdmission } from '../room/secret/later-secret.ts';
import type { KeyPair } from '../room/secret/noise.ts';
import type { KeepAnswer } from '../wire/signaling/protocol.ts';
import type { ListedRoom, RoomRecord } from './record.ts';
import type { RoomIndex } from './room-index.ts';
import { keyOf, lineageIn, nameAtServer, withSecret } from './same-room.ts';

export interface SuccessionHost<Room> {
  createKeyPair(): KeyPair;
  /** Whether tabs of a room with this name come to another keeper ([KEEP-54]). */
  isElsewhere?(name: string): boolean;
  close(room: Room): void;
  /** The clients under this name join again, and get a new welcome. */
  rejoin(name: string): void;
}

type MayChange<Room> = (room: Room, secret: string) => boolean;

export class Successions<Room extends ListedRoom> {
  readonly #index: RoomIndex<Room>;
  readonly #host: SuccessionHost<Room>;
  readonly #sessions = new WeakMap<object, KeepersEnd>();

  constructor(index: RoomIndex<Room>, host: SuccessionHost<Room>) {
    this.#index = index;
    this.#host = host;
  }

  begin(client: object, handles: readonly string[]): KeepAnswer {
    for (const handle of handles) {
      const key = this.#index.keyWith(handle);
      if (key === undefined) continue;
      const session = new KeepersEnd(key, this.#host.createKeyPair());
      this.#sessions.set(client, session);
      return { handle, sealed: session.hello };
    }
    return {};
  }

  finish(client: object, sealed: string, mayChange: MayChange<Room>): KeepAnswer {
    const session = this.#sessions.get(client);
    this.#sessions.delete(client);
    return { sealed: session?.answer(sealed, (told) => this.#take(told, mayChange)) };
  }

  /** Of two secrets that replace the same one, the first wins. Its client may tell it again. */
  #take(told: Succession, mayChange: MayChange<Room>): Outcome {
    const [key, earlier] = [lineageKeyOf(told), keysIn(fromTold(told))];
    // The room has taken this secret, and a later one since.
    if (this.#index.isReplaced(nameAtServer(told), handleOf(key))) return 'taken';
    const fits = ({ record: { app, room, secret = '' } }: Room): boolean =>
      app === told.app && room === told.room && withAdmission(secret, told.secret) === told.secret;
    // The room with the new secret goes last: once that has the lineage, no device repeats it.
    const rooms = [...earlier, key].flatMap((each) => this.#index.withKey(each)).filter(fits);
    if (rooms.length === 0 || earlier.includes(key)) return 'replaced';
    // A secret that replaces none is a rotating tab's question whether the disk takes the record ([KEEP-9]).
    if (earlier.length === 0 && !told.isRepeated) return rooms.every((room) => room.rewrite()) ? 'taken' : 'failed';
    // A device may repeat a secret that has another label.
    if (this.#host.isElsewhere?.(nameAtServer(told))) return 'failed';
    const outdated = rooms.filter(
      ({ record }) => record.secret !== told.secret || lacksOf(lineageIn(record), fromTold(told)),
    );
    if (!outdated.every((room) => mayChange(room, told.secret))) return 'replaced';
    for (const room of outdated) {
      const { name, record } = room;
      if (!room.succeed(recordAfter(record, told))) return 'failed';
      if (room.name !== name) this.#host.close(room);
      for (const each of new Set([name, room.name])) this.#host.rejoin(each);
    }
    return 'taken';
  }
}

function recordAfter(record: RoomRecord, told: Succession): RoomRecord {
  const [key = '', own, heard] = [keyOf(record), lineageIn(record), fromTold(told)];
  if (record.secret === told.secret) return withSecret(record, told.secret, joinLineages(own, heard));
  if (!told.isRepeated) return withSecret(record, told.secret, joinLineages(withReplaced(own, key, Date.now()), heard));
  if (!isRevokedIn(heard, key)) return withSecret(record, told.secret, joinLineages(own, heard));
  // A revocation that 1.2.0 has stored has no time, and neither have its versions. Only those versions are certainly older.
  const since = Math.max(1, heard.revokedAt?.[key] ?? 1);
  // The lost device may have been here since, and may have added to the lineage too.
  return { ...withSecret(record, told.secret, heard), doubtedSince: Math.min(since, record.doubtedSince ?? since) };
}
