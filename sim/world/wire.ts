/**
 * The way of a message between two nodes: as bytes, through the real codec. Invariants: no node can change the data of
 * another, and no node gets a message that it would refuse.
 */
import type { Message } from '../../src/core/message.ts';
import { decode, encode } from '../../src/wire/codec.ts';
import { isDeepEqual } from './deep-equal.ts';

export class Wire {
  readonly #report: (text: string) => void;
  /** A message to several nodes passes the codec once. */
  readonly #passed = new WeakMap<Message, Message>();

  constructor(report: (text: string) => void) {
    this.#report = report;
  }

  /** The message as its receiver sees it; undefined if the codec refused it, which is reported. */
  pass(message: Message): Message | undefined {
    const passed = this.#passed.get(message);
    if (passed !== undefined) return passed;
    const decoded = decode(encode(message));
    if (decoded.type === 'rejected') {
      this.#report(`no peer takes this '${message.type}': ${JSON.stringify(decoded)}`);
      return undefined;
    }
    if (!isDeepEqual(decoded, message)) this.#report(`the codec changes a '${message.type}'`);
    this.#passed.set(message, freeze(decoded));
    return decoded;
  }

  /** A lie as its receiver sees it; undefined if the codec refuses it, as it should. */
  lie(message: Message): Message | undefined {
    const decoded = decode(encode(message));
    return decoded.type === 'rejected' ? undefined : freeze(decoded);
  }
}

function freeze<T>(value: T): T {
  // Bytes cannot be frozen.
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  for (const part of Array.isArray(value) ? value : Object.values(value)) freeze(part);
  return Object.freeze(value);
}

/** In bytes. */
export const lengthOnWire = (message: Message): number => encode(message).length;
