/**
 * Converts between bytes and messages ([NET-3]). The invariant: `decode` never throws, and never allocates more
 * than a fixed multiple of what arrived. It returns a Message within all bounds, or the reason of a refusal.
 */

import { limits } from '../core/limits.ts';
import type { Message } from '../core/message.ts';
import { pack } from './pack.ts';
import { type Rejected, rejected } from './rejected.ts';
import { schemaByType, type WireMessage } from './schema.ts';
import { unpack } from './unpack.ts';
import { soundHistory } from './valid-history.ts';
import { parse } from './validation/parse.ts';

/** The schemas accept each message of the core. `decode` shows the other direction: they accept nothing else. */
export const encode = (message: Message): Uint8Array => pack(message satisfies WireMessage);

/**
 * These have only numbers, a client's arguments or a bounded page of entries, which were checked when they came. They are most of a
 * busy node's messages.
 */
const needsNoCheck = (message: Message): boolean =>
  message.type === 'stored' ||
  message.type === 'fetch' ||
  message.type === 'round' ||
  message.type === 'prefix-fetched' ||
  message.type === 'unsynced' ||
  (message.type === 'store' && message.reason === 'put');

/** Whether each peer would take the message. If not, it is a fault of this node, and is not sent. */
export const isSendable = (message: Message, bytes: Uint8Array): boolean =>
  bytes.length <= limits.messageBytes && (needsNoCheck(message) || parsed(message.type, message) !== undefined);

/** `unsound` is called with the number of invalid events in a history. They are left out, and the rest is taken ([RING-10]). */
export function decode(bytes: Uint8Array, unsound: (events: number) => void = () => undefined): Message | Rejected {
  if (bytes.length > limits.messageBytes) return rejected('oversized');
  const raw = unpack(bytes);
  if (typeof raw !== 'object' || raw === null || !('type' in raw) || typeof raw.type !== 'string') {
    return rejected('malformed');
  }
  if (!schemaByType.has(raw.type)) return rejected('unknown-type');
  return parsed(raw.type, raw) ?? mended(raw, unsound) ?? rejected('schema');
}

function parsed(type: string, raw: unknown): Message | undefined {
  const schema = schemaByType.get(type);
  return schema && parse(schema, raw);
}

/** A peer of another build may send invalid events. Only those are dropped, since its history also has the events of all other nodes. */
function mended(raw: { readonly type?: unknown }, unsound: (events: number) => void): Message | undefined {
  if (raw.type !== 'history' && raw.type !== 'news') return undefined;
  if (!('events' in raw) || !Array.isArray(raw.events)) return undefined;
  if (raw.events.length > limits.historyEvents) return undefined;
  const history = soundHistory(raw.events);
  const message = parsed(raw.type, { ...raw, events: history.events });
  // A history without a valid event says nothing.
  if (message === undefined || history.events.length === 0) return undefined;
  unsound(history.unsound);
  return message;
}
