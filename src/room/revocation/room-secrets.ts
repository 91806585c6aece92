/** A device's record of a room's secrets, in memory and on the disk of its host. The invariant: `record` is always that of `secret`. */

import { noteOf, withNote } from '../secret/later-secret.ts';
import {
  joinLineages,
  keysIn,
  type Lineage,
  lacksOf,
  lineageKeyOf,
  type Named,
  type Voucher,
  withReplaced,
} from './lineage.ts';
import { serverClock } from './server-clock.ts';

export interface SecretRecord extends Lineage {
  /** Whether a keeper has had the room, under this secret or an earlier one. */
  readonly wasKept?: boolean;
  /** Whether this device has made the secret, by a revocation. */
  readonly isOwn?: boolean;
  /** The note of the secret by which this device has begun to revoke this one ([SEC-21]). */
  readonly intended?: string;
  /** The time of that, in ms of `serverClock`. An intent that 1.2.0 has stored has none. */
  readonly intendedAt?: number;
  /** The note of the secret of the last rotation that this device has begun. Perhaps only the keeper has heard it ([SEC-3]). */
  readonly announced?: string;
  /** The data keys of a sealed room that this device has had ([SEAL-8]). They decrypt nothing without an invitation. */
  readonly dataKeys?: readonly string[];
}

/** The notes about one secret that a transport reads and writes at once. */
export interface ContactNotes {
  /** Whether this device knows the secret to be replaced. */
  isRetired(): boolean;
  retire(voucher?: Voucher): void;
  /** Another device is heard under this secret ([SEC-22]). */
  met(isNewLink: boolean): void;
  /** Whether any tab of this device waits for the outcome of a revocation. */
  isRevoking?(): boolean;
  noteRevoking?(isRevoking: boolean): void;
}

/** It keeps the fields that it does not know. */
export type RecordChange = (record: SecretRecord) => SecretRecord;

/** A host without a disk has only `moved`. */
export interface SecretDisk {
  /** Resolves with the record of the secret when the change is durable. Rejects with a StorageError. */
  change?(secret: string, change: RecordChange): Promise<SecretRecord>;
  /** Only where other tabs change the record too. */
  read?(secret: string): Promise<SecretRecord | undefined>;
  /** Calls the listener when another tab may have begun a revocation or heard of one, until the signal aborts. */
  watch?(listener: () => void, signal: AbortSignal): void;
  /** Runs before any peer is told a secret that this tab has made. If it rejects, the room keeps its secret. */
  announce?(secret: string): Promise<void>;
  /** Stores the new secret, and then tells the application. Never rejects. */
  moved(secret: string, record: SecretRecord): Promise<void>;
  /** A peer or the keeper has told the lineage. */
  heard?(): void;
  /** The present secret is replaced, and not by this device. Called again and again. */
  stranded?(): Promise<void>;
  contactNotes?(secret: string): ContactNotes;
}

export class RoomSecrets {
  readonly disk: SecretDisk;
  #named: Named & { readonly app: string };
  #record: SecretRecord;
  /** Called when the lineage is longer. */
  onGrown = (): void => undefined;
  /** Called when the lineage or `wasKept` has changed. */
  onLearned = (): void => undefined;

  constructor({ app = '', room, secret }: Named, record: SecretRecord, disk: SecretDisk) {
    this.#named = { app, room, secret };
    this.#record = record;
    this.disk = disk;
  }

  /** For a record that comes from the disk after the transport is made, and before it starts. */
  load(record: SecretRecord): void {
    this.#record = record;
  }

  get named(): Named & { readonly app: string } {
    return this.#named;
  }

  get record(): SecretRecord {
    return this.#record;
  }

  /** The whole secret of a revocation that this device has begun. */
  get intended(): string | undefined {
    const { intended } = this.#record;
    return intended && withNote(this.#named.secret, intended);
  }

  get announced(): string | undefined {
    const { announced } = this.#record;
    return announced && withNote(this.#named.secret, announced);
  }

  keyOf(secret = this.#named.secret): string {
    return lineageKeyOf({ ...this.#named, secret });
  }

  hear(lineage: Lineage): void {
    const timesIn = ({ revokedAt = {} }: Lineage): number => Object.keys(revokedAt).length;
    const joined = joinLineages(this.#record, lineage);
    const hasGrown = joined.earlier.length > keysIn(this.#record).length || timesIn(joined) > timesIn(this.#record);
    if (hasGrown || lacksOf(this.#record, lineage))
      this.#learn((record) => ({ ...record, ...joinLineages(record, lineage) }));
    if (hasGrown) this.onGrown();
    this.disk.heard?.();
  }

  noteKept(): void {
    if (!this.#record.wasKept) this.#learn((record) => ({ ...record, wasKept: true }));
  }

  noteDataKeys(keys: readonly string[]): void {
    if (keys.every((key) => this.#record.dataKeys?.includes(key))) return;
    void this.#note((record) => ({ ...record, dataKeys: [...new Set([...(record.dataKeys ?? []), ...keys])] }));
  }

  /** Resolves, once it is durable, with the secret that a tab of this device has proposed first. */
  async intend(proposed: string): Promise<string> {
    const { secret } = this.#named;
    const change: RecordChange = (record) => ({
      intended: noteOf(proposed),
      intendedAt: serverClock.now(),
      ...record,
    });
    this.#takeIntent(secret, (await this.disk.change?.(secret, change)) ?? change(this.#record));
    this.disk.contactNotes?.(secret).noteRevoking?.(true);
    return this.intended ?? proposed;
  }

  /** Another tab may have begun a revocation. */
  async readIntent(): Promise<void> {
    const { secret } = this.#named;
    this.#takeIntent(secret, (await this.disk.read?.(secret)) ?? {});
  }

  /** The keeper has refused the intended secret, so it leads to no room. */
  dropIntent(): Promise<void> {
    this.disk.contactNotes?.(this.#named.secret).noteRevoking?.(false);
    return this.#note(({ intended: _, intendedAt: __, ...rest }) => rest);
  }

  /** The keeper has not taken the announced secret. */
  dropAnnounced(): Promise<void> {
    return this.#note(({ announced: _, ...rest }) => rest);
  }

  /** `revokedAt` is missing for a rotation. Resolves when the disk and the application have the secret. */
  move(secret: string, revokedAt?: number): Promise<void> {
    const { wasKept = false, dataKeys } = this.#record;
    const lineage = withReplaced(this.#record, this.keyOf(), revokedAt);
    this.#record = { ...lineage, wasKept, isOwn: revokedAt !== undefined, ...(dataKeys && { dataKeys }) };
    this.#named = { ...this.#named, secret };
    return this.disk.moved(secret, this.#record);
  }

  #takeIntent(of: string, { intended, intendedAt }: SecretRecord): void {
    if (of !== this.#named.secret || intended === undefined) return;
    this.#record = { ...this.#record, intended, ...(intendedAt !== undefined && { intendedAt }) };
  }

  #learn(change: RecordChange): void {
    void this.#note(change);
    this.onLearned();
  }

  /** If the disk refuses, the next visit learns the same again. */
  async #note(change: RecordChange): Promise<void> {
    this.#record = change(this.#record);
    await this.disk.change?.(this.#named.secret, change).catch(() => undefined);
  }
}
