/**
 * The schemas by which the signaling server checks the messages of a tab. protocol.ts has the rules for all messages.
 * A page imports only the types from here, so its bundle lacks these schemas.
 */
import { parseJson } from '../schema/parse.ts';
import * as v from '../schema/valibot.ts';
import { addressedSignal, id, instance, requestId } from './protocol.ts';

/** The options of `openStore` that name a room, and the token of `keep()`. */
const keepRequest = v.object({
  app: v.pipe(v.string(), v.maxLength(128)),
  room: v.pipe(v.string(), v.minLength(1), v.maxLength(128)),
  secret: v.optional(v.pipe(v.string(), v.maxLength(64))),
  token: v.optional(v.pipe(v.string(), v.maxLength(256))),
  /** Asks to keep the room under this secret from now on, and to tell it to nobody ([SEC-21]). An earlier server ignores it. */
  successor: v.optional(v.pipe(v.string(), v.maxLength(64))),
});

const clientMessage = v.variant('type', [
  /**
   * The first frame. `instance` is new at every page load. `token` is the node's own, and secret:
   * by it, the signaling server recognizes a node that comes back ([SIG-4]). `isMember`: whether the node is a member of its
   * ring ([SIG-13]). `isKept`: whether it runs outside of a browser ([RELAY-11]). `answersPings`: whether it knows the
   * signaling server's `ping`. Earlier builds have none of these.
   */
  v.object({
    type: v.literal('join'),
    room: v.pipe(v.string(), v.minLength(1), v.maxLength(128)),
    id,
    instance,
    token: v.optional(v.pipe(v.string(), v.minLength(16), v.maxLength(64))),
    isMember: v.optional(v.boolean()),
    isKept: v.optional(v.boolean()),
    answersPings: v.optional(v.boolean()),
  }),
  addressedSignal,
  /** Asks for a `pong`. `isMember`: as in `join`, if it may have changed. */
  v.object({ type: v.literal('ping'), isMember: v.optional(v.boolean()) }),
  v.object({ type: v.literal('pong') }),
  /** Asks for a kept node in the sender's room. Sent only after a welcome with `keeper` ([KEEP-4]). */
  v.object({ type: v.literal('keep'), id: requestId, ...keepRequest.entries }),
]);

export type KeepRequest = v.InferOutput<typeof keepRequest>;
export type ClientMessage = v.InferOutput<typeof clientMessage>;

/** Undefined if the text is no message of a client. */
export const parseClientMessage = (text: string): ClientMessage | undefined => parseJson(clientMessage, text);
