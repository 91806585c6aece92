/**
 * The data keys of a sealed room that one store knows ([SEAL-8]). The room's first key is the empty text, so every invitation has it.
 * The invariant: the store writes only with the key of its present secret, and forgets none.
 */
import { utf8Of } from '../../core/basics/utf8.ts';
import { deriveKey } from '../secret/derive.ts';
import { partsOf } from '../secret/sealed-secret.ts';

export type KeyUse = 'sealed values' | 'sealed presence' | 'sealed keys';

export interface DataKey {
  /** As in an invitation. */
  readonly text: string;
  /** 32 bits, by which a ciphertext names this key. Undefined for the room's first key. */
  readonly id: number | undefined;
  for(use: KeyUse): Uint8Array;
}

/** The room's secret may be replaced, and the device may find further keys, while a store is open. */
export interface KeySources {
  secret(): string;
  /** The keys in this device's records. */
  noted(): readonly string[];
}

interface Room {
  readonly root: string;
  readonly app: string;
  readonly room: string;
}

/** Far more than a room has revocations. A faulty member may list keys without end. */
const keysMax = 4096;

export class DataKeys {
  readonly first: DataKey;
  readonly #room: Room;
  readonly #sources: KeySources;
  readonly #later: DataKey[] = [];
  readonly #texts = new Set<string>();
  #present: { readonly secret: string; readonly key: DataKey; readonly isRecovered: boolean } | undefined;

  constructor(room: Room, sources: KeySources) {
    this.#room = room;
    this.#sources = sources;
    this.first = dataKeyOf(room, '');
  }

  /** The key of the present secret. */
  get present(): { readonly key: DataKey; readonly isRecovered: boolean } {
    const secret = this.#sources.secret();
    if (this.#present?.secret !== secret) {
      const { dataKey = '', isRecovered = false } = partsOf(secret) ?? {};
      const key = this.of(dataKey);
      this.#present = { secret, key, isRecovered };
      if (dataKey !== '' && !this.#texts.has(dataKey)) this.#add(key);
    }
    return this.#present;
  }

  /** All known keys but the first. */
  later(): readonly DataKey[] {
    this.learn([this.present.key.text, ...this.#sources.noted()]);
    return this.#later;
  }

  /** Two keys may have the same id. */
  withId(id: number): DataKey[] {
    const known = this.#later.filter((key) => key.id === id);
    return known.length > 0 ? known : this.later().filter((key) => key.id === id);
  }

  /** The key with this text. It does not become known by that. */
  of(text: string): DataKey {
    return text === '' ? this.first : (this.#later.find((key) => key.text === text) ?? dataKeyOf(this.#room, text));
  }

  learn(texts: readonly string[]): void {
    for (const text of texts)
      if (text !== '' && !this.#texts.has(text) && this.#texts.size < keysMax) this.#add(this.of(text));
  }

  #add(key: DataKey): void {
    this.#texts.add(key.text);
    this.#later.push(key);
  }
}

function dataKeyOf({ root, app, room }: Room, text: string): DataKey {
  const derive = (length: number, use: string): Uint8Array => deriveKey(utf8Of(root + text), length, use, app, room);
  const derived: Partial<Record<KeyUse, Uint8Array>> = {};
  return {
    text,
    id: text === '' ? undefined : uint32At(derive(4, 'key id'), 0),
    for: (use) => (derived[use] ??= derive(32, use)),
  };
}

/** Big-endian. */
export const uint32At = (bytes: Uint8Array, at: number): number =>
  (((bytes[at] ?? 0) << 24) | ((bytes[at + 1] ?? 0) << 16) | ((bytes[at + 2] ?? 0) << 8) | (bytes[at + 3] ?? 0)) >>> 0;
