/**
 * The records in which a sealed room stores its earlier data keys, encrypted under a later one ([SEAL-8]). A store whose secret has a data key
 * holds them all, and so reads every value with its invitation alone. A record is a key of the ring, named by the id of its data key.
 *
 * The invariant: no record is written under a recovered data key, since a device that was shut out may know that one.
 */
import type { TransportPort } from '../../api/ports.ts';
import { keyRecords } from '../../api/room-keys.ts';
import { jsonBytes } from '../../core/basics/utf8.ts';
import type { ClientReply } from '../../core/client-requests.ts';
import { type KeyState, nothing, type Version } from '../../core/dynamo/version/state.ts';
import type { DataKey, DataKeys } from '../../room/sealed/data-keys.ts';
import { openWith, sealWith } from '../../room/sealed/sealing.ts';
import type { Driver } from '../../runtime/driver.ts';
import { parseJson } from '../../wire/validation/parse.ts';
import * as v from '../../wire/validation/valibot.ts';

/** In ms. A value waits so long for its data key, unless the records are known to be complete. */
const loadMs = 4000;

/** A revocation writes its record up to `attempts` times, and each time waits `ms` for the keeper to confirm it. */
const handOver = { attempts: 4, ms: 1000 };

const record = v.array(v.pipe(v.string(), v.regex(/^[\w-]{43}$/)));

const nameOf = ({ id = 0 }: DataKey): string => keyRecords + id.toString(16).padStart(8, '0');

export class KeyRecords {
  readonly #driver: Driver;
  readonly #keys: DataKeys;
  readonly #transport: Pick<TransportPort, 'noteDataKeys'>;
  readonly #isReadOnly: boolean;
  readonly #states = new Map<string, KeyState<Version>>();
  readonly #listeners = new Set<() => void>();
  /** Undefined until the watch begins. */
  #status: Extract<ClientReply, { kind: 'prefix' }>['status'] | undefined;
  /** The present key, and the number of known keys, at the last look. */
  #looked = { text: '', count: 0 };

  constructor(driver: Driver, keys: DataKeys, transport: Pick<TransportPort, 'noteDataKeys'>, isReadOnly: boolean) {
    this.#driver = driver;
    this.#keys = keys;
    this.#transport = transport;
    this.#isReadOnly = isReadOnly;
  }

  /** Calls the listener when the store has a further data key, until the returned function is called. */
  onLearned(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Resolves when the records are loaded, `isEnough` holds, or their time is over. Undefined if none can come. Never rejects. */
  loaded(isEnough = () => false): Promise<void> | undefined {
    if (this.#keys.present.key === this.#keys.first || this.#status === 'live') return undefined;
    return this.#driver.until(() => this.#status === 'live' || isEnough(), loadMs).catch(() => undefined);
  }

  /** Runs once the node is in the ring: when links change, and once a second. The secret or the device's keys may have changed. */
  look(): void {
    if (this.#status === undefined && this.#keys.present.key !== this.#keys.first) this.#watch();
    if (this.#keys.present.key.text !== this.#looked.text || this.#keys.later().length > this.#looked.count)
      this.#readAll();
  }

  /** For the values of another database, which must not be ahead of their keys. It does not wait for the room's records. Never rejects. */
  completeNow(): Promise<void> {
    this.look();
    return this.#complete();
  }

  /**
   * Stores all known keys under the one that a revocation is about to bring. Afterwards, this device might close before it has a link again.
   * So it waits while the keeper lacks the record. A full keeper refuses a whole commit, and the record may have shared one with other values.
   * Never rejects: the lost device must be shut out even if the record stays unsynced, and each member that knows the keys stores them later.
   */
  async storeUnder(dataKey: string, keeperLacks: (name: string) => boolean): Promise<void> {
    if (dataKey === '') return;
    const key = this.#keys.of(dataKey);
    const isDone = (): boolean => !keeperLacks(nameOf(key));
    for (let attempt = 0; attempt < handOver.attempts; attempt++) {
      await this.#write(key);
      if (!isDone()) await this.#driver.until(isDone, handOver.ms).catch(() => undefined);
      if (isDone()) return;
    }
  }

  #watch(): void {
    const replied = (reply: ClientReply): void => {
      // The next look tries again.
      if (reply.kind !== 'prefix') {
        this.#status = undefined;
        return unwatch();
      }
      for (const [name, state] of reply.changes) this.#states.set(name, state);
      if (reply.changes.length > 0) this.#readAll();
      this.#status = reply.status;
    };
    const noPreview = { found: () => undefined, complete: () => undefined };
    let unwatch = (): void => undefined;
    try {
      this.#status = 'loading';
      unwatch = this.#driver.watchPrefix({ prefix: keyRecords, known: [], hold: true }, replied, noPreview);
    } catch {
      // The store has too many watchers, or is closed.
      this.#status = undefined;
    }
  }

  #readAll(): void {
    const known = this.#keys.later();
    // The list grows during the loop, so a key leads to the keys of its own record.
    for (const key of known) this.#keys.learn(this.#listedUnder(key));
    const { key } = this.#keys.present;
    const before = this.#looked;
    if (key.text === before.text && known.length === before.count) return;
    this.#looked = { text: key.text, count: known.length };
    this.#transport.noteDataKeys?.(known.map(({ text }) => text));
    if (known.length > before.count) for (const listener of this.#listeners) listener();
    void Promise.resolve(this.loaded()).then(() => this.#complete());
  }

  #listedUnder(key: DataKey): string[] {
    const name = nameOf(key);
    return (this.#states.get(name)?.live ?? []).flatMap(({ value }) => {
      const text = new TextDecoder().decode(openWith(key, 'sealed keys', name, value));
      return parseJson(record, text) ?? [];
    });
  }

  /** Writes the present key's record if that lacks a known key, as after two branches of the room were joined. */
  async #complete(): Promise<void> {
    const { key, isRecovered } = this.#keys.present;
    if (key === this.#keys.first || isRecovered || this.#isReadOnly) return;
    const listed = this.#listedUnder(key);
    if (this.#otherThan(key).some((text) => !listed.includes(text))) await this.#write(key);
  }

  #otherThan(key: DataKey): string[] {
    return this.#keys.later().flatMap(({ text }) => (text === key.text ? [] : text));
  }

  async #write(key: DataKey): Promise<void> {
    const known = this.#otherThan(key);
    if (known.length === 0) return;
    const name = nameOf(key);
    const value = sealWith(key, 'sealed keys', name, jsonBytes(known));
    const { seen, live } = this.#states.get(name) ?? nothing;
    const context = { seen, live: live.map(({ dot }) => ({ dot })) };
    const put = { kind: 'put', key: name, value, deleted: false, context, w: 0, time: Date.now() } as const;
    // If the disk refuses, an alarm says so, and the next visit tries again.
    await this.#driver.request(put).catch(() => undefined);
  }
}
