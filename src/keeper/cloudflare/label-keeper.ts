/**
 * The keeper's part in the object of a label: it answers tabs over signaling, and tells the Worker where links go ([EDGE-6]).
 * The invariant: a tab hears that a secret is revoked only after the room's object has closed the links of that secret.
 */

import { labelOf } from '../../room/revocation/successor.ts';
import { createKeyPair } from '../../room/secret/key-pair.ts';
import type { Account } from '../../server/admit.ts';
import type { Connection } from '../../server/cloudflare/connection.ts';
import type { LabelKeeperPort, LabelSignaling } from '../../server/cloudflare/keeper-port.ts';
import type { KeeperMessage } from '../../server/dispatcher.ts';
import type { KeepRequest } from '../../wire/signaling/client-messages.ts';
import { joinAgain, type KeepAnswer, type KeeperWelcome } from '../../wire/signaling/protocol.ts';
import { Directory } from '../directory.ts';
import type { StagedBackup } from '../operator-calls.ts';
import { afterVisit, ownedBy } from '../ownership.ts';
import { nameAtServer } from '../same-room.ts';
import { tombstoneFor } from '../tombstones.ts';
import { fingerprintOf, type LabelCalls, type Listing, type Ticket } from './calls.ts';
import { type LabelRoom, LabelRooms } from './label-rooms.ts';
import { ObjectSqlite } from './object-sqlite.ts';
import { logFailure, type Objects } from './objects.ts';
import type { KeeperState } from './platform.ts';
import { Seats } from './seats.ts';

export class LabelKeeper implements LabelKeeperPort, LabelCalls {
  readonly #objects: Objects;
  readonly #signaling: LabelSignaling;
  readonly #isOwn: (name: string) => boolean;
  readonly #rooms: LabelRooms;
  readonly #directory: Directory<LabelRoom>;
  /** The names whose clients are to join again after the present request. */
  readonly #outdated: string[] = [];

  constructor(state: KeeperState, objects: Objects, signaling: LabelSignaling) {
    const seats = new Seats(signaling);
    this.#objects = objects;
    this.#signaling = signaling;
    this.#isOwn = (name) => objects.hasLabel(state, labelOf(name));
    this.#rooms = new LabelRooms(new ObjectSqlite(state.storage), objects, {
      isOwn: this.#isOwn,
      peersIn: (name) => signaling.clientsIn(name).flatMap(({ attachment }) => attachment.client?.peer ?? []),
      changed: (id, room) => seats.set(id, room),
    });
    this.#directory = new Directory(this.#rooms.index, {
      createKeyPair,
      isServed: ({ node }) => node !== undefined,
      keepsSnapshots: () => Boolean(objects.settings.days),
      // The room's object closes its links when it gets the record.
      close: () => undefined,
      rejoin: (name) => this.#outdated.push(name),
    });
    for (const room of this.#rooms.all) {
      seats.set(room.id, room);
      if (!room.isSent) this.refresh(room.id).catch(logFailure);
    }
  }

  // For signaling

  async prepare({ attachment: { account } }: Connection, name: string): Promise<boolean> {
    try {
      for (const room of this.#rooms.index.named(name)) if (account) await this.#visit(room, account);
      await this.#readyRooms(name);
    } catch (error) {
      // Tabs meet without their keeper.
      logFailure(error);
    }
    return true;
  }

  welcome(name: string, handle: string | undefined, account?: Account): KeeperWelcome {
    return this.#directory.welcome(name, handle, account);
  }

  isReplaced(name: string): boolean {
    return this.#rooms.index.isReplaced(name);
  }

  async answer(from: Connection, name: string, message: KeeperMessage): Promise<KeepAnswer> {
    if (!this.#isOwn(name)) return { refusal: 'other-room' };
    const { account } = from.attachment;
    const open = ({ id }: LabelRoom) => this.#rooms.open(id);
    const answer =
      message.type === 'keep'
        ? this.#directory.keep(name, message, (known) => (known ? open(known) : this.#keepNew(from, name, message)))
        : this.#directory.ask(name, message, from, open, account);
    const outdated = this.#outdated.splice(0);
    const isSuccession = message.type === 'ask-keeper' && message.sealed !== undefined;
    try {
      if (isSuccession) await this.#sendRecords([name, ...outdated]);
      return await answer;
    } catch (error) {
      logFailure(error);
      return { refusal: 'failed' };
    } finally {
      // The answer leaves first.
      for (const each of outdated) setTimeout(() => this.#rejoin(each));
    }
  }

  /** An earlier request may have changed the record, and its answer was lost. */
  async #sendRecords(names: readonly string[]): Promise<void> {
    const hasName = (room: LabelRoom): boolean =>
      [room, ...(room.record.former ?? [])].some(({ name }) => names.includes(name));
    for (const room of this.#rooms.all) if (!room.isSent && hasName(room)) await this.#rooms.open(room.id);
  }

  async #keepNew(from: Connection, name: string, request: KeepRequest): Promise<KeepAnswer> {
    const { app, room, secret, token } = request;
    const { address, account } = from.attachment;
    const [fingerprint, tombstone] = [fingerprintOf(name, secret), tombstoneFor(request)];
    const asked = { request: { app, room, token }, fingerprint, tombstone, label: labelOf(name), address, account };
    const admitted = await this.#objects.of('ledger').admit(asked);
    if ('refusal' in admitted) {
      console.log(`the keeper has refused a room (${admitted.refusal})`);
      return admitted;
    }
    const { id } = admitted;
    if (this.isReplaced(name) || (this.#rooms.get(id)?.name ?? name) !== name) return { refusal: 'replaced' };
    this.#rooms.add({ id, version: 1, record: ownedBy({ app, room, secret, usedAt: Date.now(), keys: 0 }, account) });
    return this.#rooms.open(id);
  }

  async #visit({ id, record: { owner } }: LabelRoom, account: Account): Promise<void> {
    const mayGetOwner = owner === undefined || owner !== (account.roomOwner ?? owner);
    if (mayGetOwner && !(await this.#objects.of('ledger').adopt({ id, account }))) return;
    const room = this.#rooms.get(id);
    // The ledger has counted the account's rooms.
    const record = room && afterVisit(room.record, account, { roomsOf: () => 0 });
    if (record) room.succeed(record);
  }

  async #readyRooms(name: string): Promise<LabelRoom[]> {
    const rooms = this.#rooms;
    for (const room of rooms.index.named(name)) if (!rooms.isReady(room)) await rooms.open(room.id);
    return rooms.index.named(name).filter((room) => rooms.isReady(room));
  }

  #rejoin(name: string): void {
    for (const client of this.#signaling.clientsIn(name)) client.close(1001, joinAgain);
  }

  // For other objects, and the Worker

  async locate({ invitationId, node }: Parameters<LabelCalls['locate']>[0]): Promise<Ticket | undefined> {
    const name = this.#rooms.index.nameWith(invitationId);
    if (name === undefined) return undefined;
    const room = (await this.#readyRooms(name)).find((each) => node === undefined || each.node === node);
    return room && { id: room.id, version: room.version, name };
  }

  async refresh(id: string): Promise<void> {
    await this.#rooms.open(id);
  }

  async take(listing: Listing): Promise<void> {
    if (
      this.#rooms.get(listing.id)?.record.secret !== listing.record.secret &&
      this.#rooms.index.intrudes(listing.record)
    )
      throw new Error(`room ${listing.id} received the secret of another account's room, and stays closed`);
    this.#rooms.add(listing);
    await this.#rooms.open(listing.id);
  }

  async restore(backup: StagedBackup): Promise<void> {
    const before = this.#rooms.get(backup.id)?.name;
    try {
      await this.#rooms.restore(backup);
    } finally {
      for (const name of [before, nameAtServer(backup.record)]) if (name !== undefined) this.#rejoin(name);
    }
  }

  async forget(id: string): Promise<void> {
    const name = this.#rooms.get(id)?.name;
    await this.#rooms.forget(id);
    if (name !== undefined) this.#rejoin(name);
  }

  async disconnect(owner: string): Promise<void> {
    for (const client of this.#signaling.clients())
      if (client.attachment.account?.owner === owner) client.close(1001, joinAgain);
  }
}
