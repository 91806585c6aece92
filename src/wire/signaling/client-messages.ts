/**
 * The schemas by which the signaling server checks the messages of a tab. protocol.ts has the rules for all messages.
 * A page imports only the types from here, so its bundle lacks these schemas.
 */
import { parseJson } from '../validation/parse.ts';
import * as v from '../validation/valibot.ts';
import { protocol } from '../version.ts';
import { addressedSignal, id, instance, lineageMax, requestId, shortKey } from './protocol.ts';

/** The options of `openStore` that name a room, and the token of `keep()`. */
const keepRequest = v.object({
  app: v.pipe(v.string(), v.maxLength(128)),
  room: v.pipe(v.string(), v.minLength(1), v.maxLength(128)),
  secret: v.optional(v.pipe(v.string(), v.maxLength(64))),
  token: v.optional(v.pipe(v.string(), v.maxLength(256))),
});

/** A step of a succession (src/room/revocation/succession.ts). Without one, it asks how the room fares, and is answered as `keep` is. */
const keeperQuestion = v.object({
  handles: v.optional(v.pipe(v.array(shortKey), v.maxLength(lineageMax + 1))),
  sealed: v.optional(v.string()),
});

const clientMessage = v.variant('type', [
  /**
   * The first frame. `instance` is new at every page load. `token` is the node's own, and secret:
   * by it, the signaling server recognizes a node that comes back ([SIG-4]). `isMember`: whether the node is a member of its
   * ring ([SIG-13]). `isKept`: whether it runs outside of a browser ([RELAY-11]). `handle`: that of the room's secret ([SEC-25]).
   */
  v.object({
    type: v.literal('join'),
    protocol: v.literal(protocol),
    room: v.pipe(v.string(), v.minLength(1), v.maxLength(128)),
    id,
    instance,
    token: v.optional(v.pipe(v.string(), v.minLength(16), v.maxLength(64))),
    isMember: v.boolean(),
    isKept: v.optional(v.boolean()),
    handle: v.optional(shortKey),
    /** The tab has its link to the keeper, so this join need not wake the room ([SLEEP-3]). */
    isLinked: v.optional(v.boolean()),
  }),
  addressedSignal,
  /** Asks for a `pong`. `isMember`: as in `join`, if it may have changed. */
  v.object({ type: v.literal('ping'), isMember: v.optional(v.boolean()) }),
  v.object({ type: v.literal('pong') }),
  /** Asks for a kept node in the sender's room. Sent only after a welcome with `keeper` ([KEEP-4]). */
  v.object({ type: v.literal('keep'), id: requestId, ...keepRequest.entries }),
  /** Sent only after a welcome with `keeper`. */
  v.object({ type: v.literal('ask-keeper'), id: requestId, ...keeperQuestion.entries }),
]);

export type KeepRequest = v.InferOutput<typeof keepRequest>;
export type KeeperQuestion = v.InferOutput<typeof keeperQuestion>;
export type ClientMessage = v.InferOutput<typeof clientMessage>;

/** Undefined if the text is no message of a client. */
export const parseClientMessage = (text: string): ClientMessage | undefined => parseJson(clientMessage, text);
