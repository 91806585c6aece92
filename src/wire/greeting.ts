/**
 * The greeting: the first message on each link, in each direction ([NET-5]). The invariant: these bytes mean
 * the same in every build, so that any two can tell whether they understand each other's other messages.
 *
 *   0      c1         begins no MessagePack value, hence no message of the core
 *   1–7    "tabring"  in ASCII
 *   8–9    protocol   the number of the sender's protocol, from 1, big-endian
 *   10–11  oldest     the lowest number that it talks with, which is its own; not looked at
 *   12     flags      bit 0: the sender has had the receiver's greeting; the others are 0, and are not looked at
 *   13–    what later builds add, up to 1024 bytes in all; not looked at
 *
 * It travels as a message of the core does, in the control lane, in frames (frames.ts). So the format of frames is fixed for good, too.
 */

import { utf8Of } from '../core/basics/utf8.ts';

export interface Greeting {
  readonly protocol: number;
  /** Whether the sender has had the receiver's greeting. If not, it must be sent again. */
  readonly heard: boolean;
}

const magic = Uint8Array.of(0xc1, ...utf8Of('tabring'));
const length = 13;
const longest = 1024;
const heardFlag = 1;

export function encodeGreeting({ protocol, heard }: Greeting): Uint8Array {
  const bytes = new Uint8Array(length);
  bytes.set(magic);
  const view = new DataView(bytes.buffer);
  view.setUint16(8, protocol);
  view.setUint16(10, protocol);
  view.setUint8(12, heard ? heardFlag : 0);
  return bytes;
}

/** Undefined for anything but a greeting. */
export function decodeGreeting(bytes: Uint8Array): Greeting | undefined {
  if (bytes[0] !== magic[0] || bytes.length < length || bytes.length > longest) return undefined;
  if (!magic.every((byte, at) => bytes[at] === byte)) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const protocol = view.getUint16(8);
  if (protocol === 0) return undefined;
  return { protocol, heard: (view.getUint8(12) & heardFlag) !== 0 };
}
