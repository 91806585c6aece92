/**
 * The names under which the core knows an application's keys ([SEAL-6]). Each segment between slashes is encrypted deterministically, so nodes
 * can still list and watch a prefix that ends with a slash. docs/design/sealing.md has the cryptography.
 *
 *   todo/milk           ~SEGMENT/SEGMENT
 *   yjs/notes/1         yjs/SEGMENT/SEGMENT     the keeper tells documents from items
 *   tabring.files/…     unchanged               these names have only random ids and numbers
 *
 * The invariant: a key has one stored name, and no other text is taken for it.
 */
import { chacha20 } from '@noble/ciphers/chacha.js';
import { equalBytes } from '@noble/ciphers/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { keyRecords } from '../../api/room-keys.ts';
import { borrowedUtf8Of } from '../../core/basics/utf8.ts';
import { allFiles } from '../../core/file-keys.ts';
import { limits } from '../../core/limits.ts';
import { fromExactBase64Url, toBase64Url } from '../../wire/base64-url.ts';

export interface Names {
  stored(key: string): string;
  /** Undefined if no key of the application has this name. */
  plain(stored: string): string | undefined;
  /** A prefix of the stored names of all keys with this prefix. It may also cover other keys. */
  storedPrefix(prefix: string): string;
  /** Whether a key with this prefix may have another stored name than its own. */
  hides(prefix: string): boolean;
}

export const plainNames: Names = {
  stored: (key) => key,
  plain: (stored) => stored,
  storedPrefix: (prefix) => prefix,
  hides: () => false,
};

/** Those of a sealed room whose secret does not hide them. */
export const visibleNames: Names = {
  ...plainNames,
  plain: (stored) => (stored.startsWith(keyRecords) ? undefined : stored),
};

const documents = 'yjs/';
/** Begins all other names, so that a prefix without a slash need not cover files and documents. */
const others = '~';

const ivBytes = 12;
/** Further slashes are part of the last segment. So a key of `keyBytes` has a name of at most `storedKeyBytes`. */
const slashesMax = 15;

const decoder = new TextDecoder('utf-8', { ignoreBOM: true, fatal: true });

export class HiddenNames implements Names {
  readonly #cipherKey: Uint8Array;
  /** Each segment takes a copy of the first in the second. A new HMAC would take three times as long. */
  readonly #keyedMac: ReturnType<typeof hmac.create>;
  readonly #mac: ReturnType<typeof hmac.create>;
  readonly #digest = new Uint8Array(sha256.outputLen);
  /** A name passes the store's edge several times for each change. */
  readonly #stored = new Map<string, string>();
  readonly #plain = new Map<string, string>();

  /** `key`: 32 bytes for the MAC, then 32 for the cipher. */
  constructor(key: Uint8Array) {
    this.#keyedMac = hmac.create(sha256, key.subarray(0, 32));
    this.#mac = this.#keyedMac.clone();
    this.#cipherKey = key.slice(32);
  }

  stored(key: string): string {
    if (key.startsWith(allFiles)) return key;
    let stored = this.#stored.get(key);
    if (stored === undefined) {
      const folder = folderOf(key);
      stored = this.#storedFolder(folder) + this.#encrypt(key, key.slice(folder.length));
      remember(this.#stored, key, stored);
      remember(this.#plain, stored, key);
    }
    return stored;
  }

  plain(stored: string): string | undefined {
    if (stored.startsWith(allFiles)) return stored;
    return this.#open(stored) || undefined;
  }

  storedPrefix(prefix: string): string {
    if (prefix.startsWith(allFiles)) return prefix;
    const mayCoverFixed = prefix !== documents && (documents.startsWith(prefix) || allFiles.startsWith(prefix));
    return mayCoverFixed ? '' : this.#storedFolder(folderOf(prefix));
  }

  hides(prefix: string): boolean {
    return !prefix.startsWith(allFiles);
  }

  #storedFolder(folder: string): string {
    if (folder === '') return others;
    return folder === documents ? folder : `${this.stored(folder.slice(0, -1))}/`;
  }

  #open(stored: string): string | undefined {
    const known = this.#plain.get(stored);
    if (known !== undefined) return known;
    const storedFolder = stored.slice(0, stored.lastIndexOf('/') + 1 || others.length);
    const folder = this.#openFolder(storedFolder);
    const key = folder === undefined ? undefined : this.#decrypt(folder, stored.slice(storedFolder.length));
    // A keeper could put the segments of true names together in another way.
    if (key === undefined || folderOf(key) !== folder || key.startsWith(allFiles)) return undefined;
    remember(this.#plain, stored, key);
    return key;
  }

  #openFolder(stored: string): string | undefined {
    if (stored === others) return '';
    if (stored === documents) return stored;
    const parent = stored.endsWith('/') ? this.#open(stored.slice(0, -1)) : undefined;
    return parent === undefined || `${parent}/` === documents ? undefined : `${parent}/`;
  }

  /** SIV: the MAC of the whole path is the nonce of its last segment. An empty segment stays empty. */
  #encrypt(path: string, segment: string): string {
    if (segment === '') return '';
    const iv = this.#ivOf(path);
    const bytes = borrowedUtf8Of(segment);
    const sealed = new Uint8Array(ivBytes + bytes.length);
    sealed.set(iv);
    chacha20(this.#cipherKey, iv, bytes, sealed.subarray(ivBytes));
    return toBase64Url(sealed);
  }

  /** Returns the whole path. */
  #decrypt(folder: string, segment: string): string | undefined {
    if (segment === '') return folder;
    try {
      const sealed = fromExactBase64Url(segment);
      const iv = sealed.subarray(0, ivBytes);
      const bytes = sealed.subarray(ivBytes);
      const path = folder + decoder.decode(chacha20(this.#cipherKey, iv, bytes, bytes));
      return equalBytes(iv, this.#ivOf(path)) ? path : undefined;
    } catch {
      return undefined;
    }
  }

  /** The bytes are valid until the next call. */
  #ivOf(path: string): Uint8Array {
    this.#keyedMac._cloneInto(this.#mac).update(borrowedUtf8Of(path)).digestInto(this.#digest);
    return this.#digest.subarray(0, ivBytes);
  }
}

/** All but the last segment. */
function folderOf(key: string): string {
  let end = 0;
  for (let slashes = 0; slashes < slashesMax && key.includes('/', end); slashes++) end = key.indexOf('/', end) + 1;
  return key.slice(0, end);
}

function remember(names: Map<string, string>, name: string, other: string): void {
  if (names.size >= limits.prefixKeys) names.clear();
  names.set(name, other);
}
