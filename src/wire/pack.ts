/**
 * Plain data to MessagePack bytes: maps, arrays, texts, bytes, numbers and booleans. Anything else
 * becomes nil, which no peer takes. All is written into one buffer, and the result is a copy.
 * unpack.ts says why Tabring has its own MessagePack.
 */
import { utf8Of } from '../core/basics/utf8.ts';
import { shortOf } from './short-field-names.ts';

let buffer = new Uint8Array(4096);
let view = new DataView(buffer.buffer);
let end = 0;

/** Makes room for this many more bytes. Returns where they begin. It may replace `buffer` and `view`. */
function take(bytes: number): number {
  const from = end;
  end += bytes;
  if (end > buffer.length) {
    const before = buffer;
    buffer = new Uint8Array(2 * end);
    buffer.set(before);
    view = new DataView(buffer.buffer);
  }
  return from;
}

function writeByte(byte: number): void {
  const at = take(1);
  buffer[at] = byte;
}

function writeBytes(bytes: Uint8Array): void {
  const at = take(bytes.length);
  buffer.set(bytes, at);
}

/**
 * Writes a length, or a whole number: in the head byte itself below `most`, else
 * after it. `heads`: the head bytes for 1, 2 and 4 bytes; 0 if there is none.
 */
function writeSize(size: number, fixed: number, most: number, heads: readonly [number, number, number]): void {
  const [one, two, four] = heads;
  if (size < most) writeByte(fixed | size);
  else if (size < 2 ** 8 && one > 0) {
    writeByte(one);
    writeByte(size);
  } else if (size < 2 ** 16) {
    writeByte(two);
    const at = take(2);
    view.setUint16(at, size);
  } else {
    writeByte(four);
    const at = take(4);
    view.setUint32(at, size);
  }
}

function writeNumber(value: number): void {
  if (!Number.isSafeInteger(value)) {
    writeByte(0xcb);
    const at = take(8);
    view.setFloat64(at, value);
  } else if (value >= 0 && value < 2 ** 32) writeSize(value, 0, 2 ** 7, [0xcc, 0xcd, 0xce]);
  else if (value >= -32 && value < 0) writeByte(value);
  else {
    writeByte(value < 0 ? 0xd3 : 0xcf);
    const at = take(8);
    view.setBigInt64(at, BigInt(value));
  }
}

const writeTextSize = (size: number): void => writeSize(size, 0xa0, 32, [0xd9, 0xda, 0xdb]);

/** Most texts are names and ids, for which an encoder would take longer. */
function writeText(text: string): void {
  const from = end;
  writeTextSize(text.length);
  const at = take(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) {
      end = from;
      const bytes = utf8Of(text);
      writeTextSize(bytes.length);
      return writeBytes(bytes);
    }
    buffer[at + i] = code;
  }
}

function write(data: unknown): void {
  if (typeof data === 'string') writeText(data);
  else if (typeof data === 'number') writeNumber(data);
  else if (typeof data === 'boolean') writeByte(data ? 0xc3 : 0xc2);
  else if (data instanceof Uint8Array) {
    writeSize(data.length, 0, 0, [0xc4, 0xc5, 0xc6]);
    writeBytes(data);
  } else if (Array.isArray(data)) {
    writeSize(data.length, 0x90, 16, [0, 0xdc, 0xdd]);
    for (const item of data) write(item);
  } else if (typeof data === 'object' && data !== null) {
    const names = Object.keys(data);
    writeSize(names.length, 0x80, 16, [0, 0xde, 0xdf]);
    for (const name of names) {
      writeText(shortOf(name));
      write(Reflect.get(data, name));
    }
  } else writeByte(0xc0);
}

export function pack(data: unknown): Uint8Array {
  end = 0;
  write(data);
  return buffer.slice(0, end);
}
