/**
 * The messages between a tab and the signaling server ([SIG-1]), as JSON text frames. The signaling server relays `signal` within a room and
 * knows nothing else. It sets `from` itself. The invariant: a message has all the fields it must have, and unknown ones are left out.
 * other-version.ts has the part that all protocols share.
 * client-messages.ts has those that only the signaling server reads.
 */
import { parseJson } from '../validation/parse.ts';
import * as v from '../validation/valibot.ts';
import { protocol } from '../version.ts';

/** Close codes of the signaling server that a tab understands. */
export const closeCodes = {
  /** The same page has come on another socket, and does not listen to this one. */
  replaced: 4001,
  /** Another page is here as the same node, and answers; or the node belongs to another page, which has just left ([SIG-4]). */
  taken: 4002,
  /** Of a sleeping link: the keeper has handled no frame since its own last one, and waits for the tab on a new socket ([EDGE-26]). */
  resume: 4003,
  /** The server has a higher protocol than the join names, or a lower one ([SIG-47]). These two codes never change. */
  newerServer: 4004,
  olderServer: 4005,
  /** Of the standard: the room is full, or the server is. */
  busy: 1013,
} as const;

/** The text with which a server closes a socket whose tab is to come back at once. It may not have handled the last messages ([EDGE-23]). */
export const joinAgain = 'join again';

/** The text with which a server that shuts down closes its sockets. It is most likely being restarted ([SIG-46]). */
export const serverStops = 'the server stops';

/** A tab's heartbeat and its answer, as exact texts: Cloudflare's runtime answers only a text that it knows ([EDGE-3]). */
export const heartbeat = { ping: '{"type":"ping"}', pong: '{"type":"pong"}' } as const;

/** The subprotocol of signaling. A tab names it only beside another one (link-request.ts). */
export const signalingProtocol = 'tabring';

export const id = v.pipe(v.string(), v.regex(/^[a-z2-7]{12}$/));
export const instance = v.pipe(v.string(), v.minLength(1), v.maxLength(32));

/** `takesSockets`: the peer is a node of the server's own keeper, to which tabs link by a WebSocket ([LINK-1]). */
const peerName = v.object({ id, instance, takesSockets: v.optional(v.boolean()) });

const signal = v.object({
  /** The instance of the receiver that is meant; '' if not known yet. */
  toInstance: v.pipe(v.string(), v.maxLength(32)),
  /** Names the connection attempt that this step belongs to. */
  attempt: v.pipe(v.string(), v.maxLength(64)),
  /** The steps of simple-peer, as JSON text; '' is an ask: the sender wants a link. */
  data: v.pipe(v.string(), v.maxLength(49_152)),
});

/** A signal on its way to the signaling server, or to a peer that passes it on ([SIG-8]). */
export const addressedSignal = v.object({ type: v.literal('signal'), to: id, payload: signal });

/** The same between peers. `origin`: its first sender, if it has passed `hops` standby links since ([GROUP-7]). */
const passedSignal = v.object({
  ...addressedSignal.entries,
  origin: v.optional(peerName),
  hops: v.optional(v.pipe(v.number(), v.minValue(0))),
});

export type PassedSignal = v.InferOutput<typeof passedSignal>;

/** Without a `refusal`, the room is kept. `overflows`: how often its node has refused a write because of the room's limit. */
const keepAnswer = v.object({
  refusal: v.optional(v.pipe(v.string(), v.maxLength(32))),
  space: v.optional(v.object({ usedBytes: v.number(), limitBytes: v.number() })),
  overflows: v.optional(v.number()),
  /** The keeper's steps of a succession (src/room/revocation/succession.ts). */
  handle: v.optional(v.string()),
  sealed: v.optional(v.string()),
});

/** Keepers and devices remember so many replaced secrets of a room. */
export const lineageMax = 256;

/** A lineage key, or its handle. */
export const shortKey = v.pipe(v.string(), v.maxLength(32));

/** The lineage key of each earlier secret of the room ([SEC-20]). `ages`: by key, the ms since that secret was revoked. */
export const toldLineage = v.object({
  lineage: v.optional(v.pipe(v.array(shortKey), v.maxLength(lineageMax))),
  ages: v.optional(v.record(shortKey, v.pipe(v.number(), v.finite()))),
});

const revocation = v.object({ voucher: v.optional(shortKey) });

const keeperWelcome = v.object({
  /** The room has a node of the keeper. */
  isKept: v.boolean(),
  /** The keeper has the room, even if its node does not open. */
  hasRoom: v.boolean(),
  /** The keeper has followed the room to another secret ([KEEP-20]). */
  isReplaced: v.optional(v.boolean()),
  /** The keeper's nodes answer questions about snapshots. */
  keepsDays: v.optional(v.boolean()),
  /** The room is another account's, so this client must not replace its secret. */
  isGuest: v.optional(v.boolean()),
  ...toldLineage.entries,
});

export const requestId = v.pipe(v.number(), v.safeInteger());

const serverMessage = v.variant('type', [
  /**
   * Answer to `join`: the peers that are here already, or only some of them (`isPart`, [SIG-13]). `iceServers`: as browsers
   * take them, with credentials that expire ([NET-6]). They are checked where they are used: no tab stays out because of them.
   * `renewalMs`: after which time the tab is to make a new socket, if that is longer than a minute ([EDGE-3]).
   */
  v.object({
    type: v.literal('welcome'),
    protocol: v.literal(protocol),
    peers: v.pipe(v.array(peerName), v.maxLength(1000)),
    isPart: v.optional(v.boolean()),
    iceServers: v.optional(v.unknown()),
    renewalMs: v.optional(v.number()),
    /** The server's wall time in ms, in a room with a secret ([SEC-30]). */
    now: v.optional(v.pipe(v.number(), v.finite())),
    /** Set if the server keeps rooms. */
    keeper: v.optional(keeperWelcome),
  }),
  v.object({ type: v.literal('joined'), peer: peerName }),
  v.object({ type: v.literal('left'), peer: peerName }),
  v.object({ type: v.literal('signal'), from: peerName, payload: signal }),
  v.object({ type: v.literal('pong') }),
  /** Asks for a `pong`. A signaling server that cannot send the pings of the WebSocket protocol sends this ([EDGE-4]). */
  v.object({ type: v.literal('ping') }),
  v.object({ type: v.literal('keep-answer'), id: requestId, ...keepAnswer.entries }),
]);

/**
 * Messages between the tabs of one browser, without a signaling server ([SIG-7]). To all:
 * this tab is here, and wants an answer. To one: the same, with a step if there is one.
 */
const tabMessage = v.object({ from: peerName, to: v.optional(id), payload: v.optional(signal) });

const typed = v.object({ type: v.string() });

export type PeerName = v.InferOutput<typeof peerName>;
/** One step of introducing two instances. */
export type Signal = v.InferOutput<typeof signal>;
export type KeepAnswer = v.InferOutput<typeof keepAnswer>;
export type ToldLineage = v.InferOutput<typeof toldLineage>;
export type KeeperWelcome = v.InferOutput<typeof keeperWelcome>;
export type ServerMessage = v.InferOutput<typeof serverMessage>;
export type TabMessage = v.InferOutput<typeof tabMessage>;

/** Undefined if the text is no message of the signaling server. */
export const parseServerMessage = (text: string): ServerMessage | undefined => parseJson(serverMessage, text);

/** Undefined if the text is no signal that is to be passed on. */
export const parseAddressedSignal = (text: string) => parseJson(passedSignal, text);

/** Undefined if the text is no message of a tab. */
export const parseTabMessage = (text: string): TabMessage | undefined => parseJson(tabMessage, text);

/** Undefined if a peer's payload is no lineage. */
export const parseLineage = (text: string): ToldLineage | undefined => parseJson(toldLineage, text);

/** Undefined if a peer's notice of a revocation has no voucher. */
export const parseVoucher = (text: string): string | undefined => parseJson(revocation, text)?.voucher;

/** The type that the text names; undefined if it names none. */
export const typeOf = (text: string): string | undefined => parseJson(typed, text)?.type;
