/**
 * The public `KeyContext` string: the writes that a reader has seen of one key, opaque and safe in addresses
 * and JSON. The invariant: a token decodes only for the key that it was made for, to what was encoded.
 *
 *   base64url(MessagePack [4, start of the key's position, what was seen, the dots that were read])
 *
 * Earlier builds made versions 1 to 3, of a vector and dots apart from it. They stay valid.
 */

import { positionOf } from '../core/dynamo/ring/position.ts';
import type { KeyContext } from '../core/dynamo/version/state.ts';
import { fromBase64Url, toBase64Url } from './base64-url.ts';
import { pack } from './pack.ts';
import { dotsInOrder, isSound, seen } from './schema-parts.ts';
import { earlierContext, seenOfContext } from './stored-legacy.ts';
import { unpack } from './unpack.ts';
import { parse } from './validation/parse.ts';
import * as v from './validation/valibot.ts';

/** Far more characters than the writers of a key take, and few enough to check. */
const longest = 16_777_216;

/** Hex digits of the position: 64 bits tell a room's keys apart. */
const positionDigits = 16;

const { vector, dots } = earlierContext.entries;
const present = v.strictTuple([v.literal(4), v.string(), seen, dotsInOrder]);
/** The items that follow, the node that answered first and names of writes, are ignored. */
const earlier = v.looseTuple([v.picklist([1, 2, 3]), v.string(), vector, dots, v.string()]);
const schema = v.union([present, earlier]);

const tagOf = (key: string): string => positionOf(key).slice(0, positionDigits);

export const encodeToken = (key: string, { seen, live }: KeyContext): string =>
  toBase64Url(pack([4, tagOf(key), seen, live.map(({ dot }) => dot)]));

/** Undefined for anything but a token of this key. */
export function decodeToken(token: string, key: string): KeyContext | undefined {
  const bytes = token.length <= longest ? fromBase64Url(token) : undefined;
  if (bytes === undefined) return undefined;
  const fields = parse(schema, unpack(bytes));
  if (fields?.[1] !== tagOf(key)) return undefined;
  const context = fields[0] === 4 ? contextOf(fields) : contextOfEarlier(fields);
  return isSound(context) ? context : undefined;
}

const contextOf = ([, , seen, read]: v.InferOutput<typeof present>): KeyContext => ({
  seen,
  live: read.map((dot) => ({ dot })),
});

/** An old token does not say which writes were read. Each writer's last one counts as read: it was, or it has replaced one that was. */
function contextOfEarlier([, , vector, dots]: v.InferOutput<typeof earlier>): KeyContext {
  const seen = seenOfContext({ vector, dots });
  return { seen, live: seen.map(([actor, , spans]) => ({ dot: [actor, spans.at(-1) ?? 0] })) };
}
