/**
 * Lets users restore a room without an exported file, from a snapshot that its keeper has taken. `listDays` lists the snapshots.
 * `fetchDay` downloads and decrypts one, and turns it into the lines of a backup for `restoreRoom`. The chunks of files are fetched later, on
 * demand.
 *
 * The invariant: each value that a snapshot has lost becomes a problem in the restore's report.
 */

import { concatBytes } from '@noble/hashes/utils.js';
import type { Store } from '../../api/api.ts';
import { checkNames } from '../../api/options.ts';
import type { RequestOptions } from '../../api/request-options.ts';
import { nothing } from '../../core/dynamo/version/state.ts';
import { isChunk } from '../../core/file-keys.ts';
import type { SnapshotPort } from '../../store/extensions/snapshot-port.ts';
import { SnapshotReader } from '../../store/extensions/snapshot-reader.ts';
import { attachmentsOf } from '../../store/internals.ts';
import { checkSignal } from '../../store/validation.ts';
import { fromBase64Url } from '../../wire/base64-url.ts';
import type { SnapshotPiece } from '../../wire/snapshot-messages.ts';
import type { ParsedLine } from '../room-file/parse.ts';
import type { EarlierDay, FetchDayOptions, FetchedDay } from './api.ts';
import { type SnapshotContent, snapshotContent } from './snapshot-content.ts';

/** The approximate overhead of each value in a transfer. Only the progress estimate uses it. */
const nameBytes = 50;

function partsOf(caller: string, store: Pick<Store<unknown>, 'closed'>) {
  const attachments = attachmentsOf(store, caller);
  store.closed.throwIfAborted();
  return { reader: new SnapshotReader(attachments, store.closed), port: attachments.snapshots() };
}

/**
 * Lists the snapshots that the keeper has of this room, the newest first. Only a server with `--keep-days` records them.
 * Rejects with a KeepError if the keeper does not answer, and with a ClosedError or the signal's reason.
 */
export async function listDays(
  store: Pick<Store<unknown>, 'closed'>,
  options: RequestOptions = {},
): Promise<EarlierDay[]> {
  checkNames('listDays: options', options, ['signal']);
  const { signal } = options;
  checkSignal(signal);
  const { reader } = partsOf('listDays', store);
  if (!(await reader.hasSnapshots(signal))) return [];
  // A new snapshot shifts the pages, so one snapshot may come twice.
  const snapshots = new Map<string, EarlierDay>();
  for await (const page of reader.pages({}, signal))
    for (const snapshot of page.days ?? []) snapshots.set(snapshot.id, snapshot);
  return [...snapshots.values()];
}

/**
 * Fetches the items and documents of a snapshot of `listDays`, as a backup for `restoreRoom`. That function then fetches the files which its room
 * lacks, so this store must stay open. Rejects as `listDays` does, and with a KeepError if the keeper no longer has the snapshot.
 */
export async function fetchDay(
  store: Pick<Store<unknown>, 'closed'>,
  day: EarlierDay,
  options: FetchDayOptions = {},
): Promise<FetchedDay> {
  checkNames('fetchDay: options', options, ['onProgress', 'signal']);
  const { onProgress, signal } = options;
  checkSignal(signal);
  const { reader, port } = partsOf('fetchDay', store);
  const { id } = Object(day);
  if (typeof id !== 'string')
    throw new TypeError('fetchDay: the second argument is not a day: pass an element of `await listDays(store)`');
  const values = new Values(port);
  let total = { values: 0, bytes: 0 };
  for await (const page of reader.pages({ day: id }, signal)) {
    total = page.total ?? total;
    values.take(page.pieces);
    onProgress?.(page.next ? (values.bytes + values.count * nameBytes) / (total.bytes + total.values * nameBytes) : 1);
  }
  await port.keysLoaded();
  const content: SnapshotContent = {
    lines: [...values.lines(total.values)],
    chunks: {
      has: (key) => values.has(key),
      async fetch(key, signal) {
        const chunk = new Values(port);
        for await (const { pieces } of reader.pages({ day: id, key }, signal)) chunk.take(pieces);
        return chunk.opened(key);
      },
    },
  };
  const fetched = { day, [snapshotContent]: () => content };
  return fetched;
}

/** Joins the pieces of values, and decrypts them. */
class Values {
  count = 0;
  bytes = 0;
  readonly #port: SnapshotPort;
  /** The parts of each value, by stored name and dot. The names of chunks are never encrypted. A value that the keeper has lost has no parts. */
  readonly #parts = new Map<string, Map<string, Uint8Array[]>>();

  constructor(port: SnapshotPort) {
    this.#port = port;
  }

  take(pieces: readonly SnapshotPiece[] = []): void {
    for (const { key, dot, data } of pieces) {
      const siblings = this.#parts.get(key) ?? new Map<string, Uint8Array[]>();
      const part = data === undefined ? undefined : fromBase64Url(data);
      if (!siblings.has(dot)) this.count += 1;
      this.bytes += part?.length ?? 0;
      this.#parts.set(key, siblings.set(dot, part ? [...(siblings.get(dot) ?? []), part] : []));
    }
  }

  #found(key: string): Uint8Array[][] {
    return [...(this.#parts.get(key)?.values() ?? [])].filter((parts) => parts.length > 0);
  }

  has(key: string): boolean {
    return this.#found(key).length > 0;
  }

  /** The key's decrypted values. Leaves out those that do not decrypt. */
  opened(key: string, stored = key): Uint8Array[] {
    return this.#found(stored).flatMap((parts) => {
      try {
        return [this.#port.open(key, concatBytes(...parts))];
      } catch {
        return [];
      }
    });
  }

  /** `expected`: the number of values that the snapshot had. */
  *lines(expected: number): Generator<ParsedLine> {
    const damage = (what: string) => new Error(`${what} of this day cannot be read: try another day`);
    let line = 0;
    const keys = [...this.#parts].flatMap(([stored, { size }]) => {
      const key = this.#port.plain(stored);
      return key === undefined || isChunk(key) ? [] : [{ key, stored, size }];
    });
    for (const { key, stored, size } of keys.sort((one, other) => (one.key < other.key ? -1 : 1))) {
      const values = this.opened(key, stored);
      line += 1;
      if (values.length < size) yield { line, key, problem: damage('a value') };
      yield { line, key, content: { key, values, history: nothing, isUntouched: false } };
    }
    if (this.count < expected)
      yield { line: line + 1, key: undefined, problem: damage(`${expected - this.count} of the ${expected} values`) };
  }
}
