/**
 * Frames by which a sender learns how far its peer has read ([NET-15]), like the pings of HTTP/2. The peer answers each *mark* with an
 * *echo* of its number. Neither waits in a lane. Their first byte is no valid one of frames.ts.
 *
 *   frame = type:u8  number:f64
 */

const types = ['mark', 'echo'] as const;
const firstType = 16;
const frameBytes = 9;

export interface Mark {
  readonly type: (typeof types)[number];
  readonly number: number;
}

export function encodeMark({ type, number }: Mark): Uint8Array {
  const view = new DataView(new ArrayBuffer(frameBytes));
  view.setUint8(0, firstType + types.indexOf(type));
  view.setFloat64(1, number);
  return new Uint8Array(view.buffer);
}

/** Undefined for any other frame. */
export function decodeMark(frame: Uint8Array): Mark | undefined {
  if (frame.length !== frameBytes) return undefined;
  const view = new DataView(frame.buffer, frame.byteOffset, frameBytes);
  const type = types[view.getUint8(0) - firstType];
  return type && { type, number: view.getFloat64(1) };
}
