/**
 * Reads MessagePack bytes from any source as plain data.
 *
 * This is not a library's decoder, because the bytes come from peers. `@msgpack/msgpack` allocates an array of the length
 * that a header claims, so a few bytes of nested headers cost a tab much memory. This decoder checks each length before it
 * allocates, and makes room for an item only when it has read the one before. Tests compare both directions with that library.
 *
 * The invariants: `unpack` never throws. Its result is one value of maps, arrays, texts, bytes, numbers and booleans,
 * within the bounds below.
 */
import { limits } from '../core/limits.ts';
import { listMax } from './schema-parts.ts';
import { nameOf } from './short-field-names.ts';

/** The deepest message is a list of keys: message, list, state, `seen`, one writer, spans. */
const maxDepth = 10;

/** The messages of nodes take more than four bytes for each item. */
const maxItems = limits.messageBytes / 4;

/** Messages have far fewer. */
const maxFields = 64;

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** In place of bytes that are no text. No schema takes it, but a history loses only the one event, not all. */
const noText = '\ud800';

let bytes: Uint8Array = new Uint8Array();
let view: DataView = new DataView(bytes.buffer);
let at = 0;
let items = 0;

/** Undefined for anything that is not one well-formed value within the bounds. */
export function unpack(from: Uint8Array): unknown {
  bytes = from;
  view = new DataView(from.buffer, from.byteOffset, from.length);
  at = 0;
  items = 0;
  try {
    const value = read(0);
    return at === from.length ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Skips this many bytes. Returns where they begin. */
function take(length: number, most = length): number {
  const from = at;
  at += length;
  if (length > most || at > bytes.length) throw new RangeError('more than is there, or may be');
  return from;
}

const readUint = (width: number): number =>
  width === 1 ? view.getUint8(take(1)) : width === 2 ? view.getUint16(take(2)) : view.getUint32(take(4));

function read(depth: number): unknown {
  items += 1;
  if (items > maxItems || depth > maxDepth) throw new RangeError('too many, or too deep');
  const head = readUint(1);
  if (head < 0x80) return head;
  if (head < 0x90) return readMap(head & 0x0f, depth);
  if (head < 0xa0) return readArray(head & 0x0f, depth);
  if (head < 0xc0) return readText(head & 0x1f);
  if (head >= 0xe0) return head - 0x100;
  if (head >= 0xde) return readMap(readUint(2 << (head - 0xde)), depth);
  if (head >= 0xdc) return readArray(readUint(2 << (head - 0xdc)), depth);
  if (head >= 0xd9) return readText(readUint(1 << (head - 0xd9)));
  if (head >= 0xca && head <= 0xd3) return readNumber(head);
  if (head >= 0xc4 && head <= 0xc6) {
    const from = take(readUint(1 << (head - 0xc4)), limits.valueBytes + limits.sealBytes);
    return bytes.subarray(from, at);
  }
  if (head === 0xc2 || head === 0xc3) return head === 0xc3;
  throw new TypeError('nil, or an extension');
}

function readNumber(head: number): number {
  if (head === 0xca) return view.getFloat32(take(4));
  if (head === 0xcb) return view.getFloat64(take(8));
  if (head === 0xcf) return Number(view.getBigUint64(take(8)));
  if (head < 0xcf) return readUint(1 << (head - 0xcc));
  if (head === 0xd0) return view.getInt8(take(1));
  if (head === 0xd1) return view.getInt16(take(2));
  return head === 0xd2 ? view.getInt32(take(4)) : Number(view.getBigInt64(take(8)));
}

/** Most texts are names and ids, for which a decoder would take longer. */
function readText(length: number): string {
  const from = take(length, limits.storedKeyBytes);
  let text = '';
  for (let i = from; i < at; i++) {
    const code = bytes[i] ?? 0;
    if (code > 0x7f) return decoded(bytes.subarray(from, at));
    text += String.fromCharCode(code);
  }
  return text;
}

function decoded(text: Uint8Array): string {
  try {
    return decoder.decode(text);
  } catch {
    return noText;
  }
}

function readArray(length: number, depth: number): unknown[] {
  if (length > listMax) throw new RangeError('too long');
  const list: unknown[] = [];
  while (list.length < length) list.push(read(depth + 1));
  return list;
}

function readMap(length: number, depth: number): unknown {
  if (length > maxFields) throw new RangeError('too long');
  const fields: Record<string, unknown> = {};
  for (let i = 0; i < length; i++) {
    const name = nameOf(read(depth + 1));
    fields[name] = read(depth + 1);
  }
  return fields;
}
