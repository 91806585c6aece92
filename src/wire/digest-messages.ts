/**
 * The question for a node's view, and its answer: payloads between the ends of a link, beside the core's messages.
 * The invariant: an answer has at most 64 KiB and 1,000 members. A longer one is refused, and of a larger room a part is sent.
 */

import { jsonBytes } from '../core/basics/utf8.ts';
import { counter, nodeId } from './schema-parts.ts';
import { parseJson } from './validation/parse.ts';
import * as v from './validation/valibot.ts';

const bytesMax = 65_536;
const listMax = 1000;

const listOf = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.maxLength(listMax));
const ms = v.pipe(v.number(), v.finite(), v.minValue(0));
const link = v.picklist(['open', 'connecting', 'closed', 'cut']);
const status = v.picklist(['up', 'suspect', 'unreachable', 'hidden', 'out']);

/** Versions as `inspect` names them, and their actors: for people, so any short text will do. */
const dotName = v.pipe(v.string(), v.maxLength(64));

const digest = v.object({
  members: listOf(v.object({ id: nodeId, status, to: link, from: link })),
  hints: listOf(v.object({ for: nodeId, held: counter })),
  keys: counter,
  p99: v.object({ get: ms, put: ms }),
  actor: dotName,
  commits: listOf(v.object({ key: v.exactOptional(v.string()), dots: v.array(dotName), msAgo: ms })),
});

const payload = v.variant('type', [
  v.object({ type: v.literal('ask') }),
  v.object({ type: v.literal('digest'), digest }),
]);

type Payload = v.InferOutput<typeof payload>;

const encode: (what: Payload) => Uint8Array = jsonBytes;

export const whatDoYouSee: Uint8Array = encode({ type: 'ask' });

export function encodeDigest({ actor, members, hints, keys, p99, commits }: v.InferOutput<typeof digest>): Uint8Array {
  for (let most = listMax; ; most = Math.floor(most / 2)) {
    const part = {
      actor,
      members: members.slice(0, most),
      hints: hints.slice(0, most),
      keys,
      p99,
      commits: commits.slice(Math.max(0, commits.length - most)),
    };
    const bytes = encode({ type: 'digest', digest: part });
    if (bytes.length <= bytesMax) return bytes;
  }
}

/** Undefined if the bytes are neither. */
export function decodePayload(bytes: Uint8Array): Payload | undefined {
  return bytes.length > bytesMax ? undefined : parseJson(payload, new TextDecoder().decode(bytes));
}
