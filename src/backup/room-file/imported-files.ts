/** Finds the files of `tabring/files` that an import leaves unreadable. It keeps only the hashes of their chunks. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { allRecords, chunkKey, fileOf, isChunk } from '../../core/file-keys.ts';
import { recordIn } from '../../store/extensions/file-record.ts';
import type { KeyLine } from './record.ts';

type Values = readonly Uint8Array[];

/** As much of a file's record as says whether the file opens. */
export interface FileRecord {
  readonly state?: unknown;
  readonly name?: unknown;
  readonly chunks?: unknown;
  readonly restoredBy?: unknown;
  readonly restoredAs?: unknown;
}

export const hashOf = (bytes: Uint8Array): string => bytesToHex(sha256(bytes));

/** A record that `tabring/files` cannot read has at most a name. */
function recordOf(bytes: Uint8Array): FileRecord {
  try {
    const record = Object(JSON.parse(new TextDecoder().decode(bytes)));
    return recordIn([bytes]) ? record : { name: record.name };
  } catch {
    return {};
  }
}

/** The sibling that holds, by the rule of src/store/extensions/file-record.ts. */
export function standingRecord(values: Values): FileRecord {
  const records = values.map(recordOf);
  const inState = (wanted: string) => records.find(({ state }) => state === wanted);
  return records.find(({ restoredBy }) => restoredBy) ?? inState('deleted') ?? inState('whole') ?? records[0] ?? {};
}

/** Throws a TypeError if the line has the record of a file, and `tabring/files` could not read it. */
export function checkFileRecord({ key, values }: KeyLine): void {
  const id = fileOf(key);
  if (id === undefined || id.includes('/') || isChunk(key)) return;
  const damaged = values.map(recordOf).find(({ state }) => state === undefined);
  if (damaged === undefined) return;
  throw new TypeError(
    `the record of the file ${JSON.stringify(damaged.name || id)} is damaged: use the original line, in which "size" and "time" are numbers without quotes`,
  );
}

export class ImportedFiles {
  readonly #read: (key: string) => Promise<Values>;
  /** By id, the first line of each file. */
  readonly #lines = new Map<string, number>();
  readonly #records = new Map<string, Values>();
  readonly #hashes = new Map<string, readonly string[]>();

  /** `read`: the values of a key in the room. */
  constructor(read: (key: string) => Promise<Values>) {
    this.#read = read;
  }

  /** After this line, the key has these values. */
  took(line: number, key: string, values: Values): void {
    const id = fileOf(key);
    if (id === undefined || id.includes('/')) return;
    if (values.length > 0) this.#lines.set(id, Math.min(line, this.#lines.get(id) ?? line));
    if (isChunk(key)) this.#hashes.set(key, values.map(hashOf));
    else this.#records.set(id, values);
  }

  async *unreadable(): AsyncGenerator<{ line: number; key: string; reason: TypeError }> {
    for (const [id, line] of this.#lines) {
      const key = allRecords + id;
      const record = standingRecord(this.#records.get(id) ?? (await this.#read(key)));
      if (record.state === 'deleted') continue;
      const flaw = await this.#flawOf(id, record);
      if (flaw === undefined) continue;
      const name = JSON.stringify(record.name || id);
      yield {
        line,
        key,
        reason: new TypeError(
          `the file ${name} cannot be opened, since ${flaw}: restore a complete export, or add the file again`,
        ),
      };
    }
  }

  async #flawOf(id: string, { state, chunks }: FileRecord): Promise<string | undefined> {
    // An unfinished upload was no file in the exported room either.
    if (state === 'uploading') return undefined;
    if (state !== 'whole' || !Array.isArray(chunks)) return 'its record is missing or damaged';
    for (const [index, chunk] of chunks.entries()) {
      const key = chunkKey(id, index);
      const hashes = this.#hashes.get(key) ?? (await this.#read(key)).map(hashOf);
      if (!hashes.includes(chunk?.sha256))
        return `part ${index + 1} of ${chunks.length} ${hashes.length > 0 ? 'was changed' : 'is missing'}`;
    }
    return undefined;
  }
}
