/** Payloads between the ends of a link, beside the core's messages. */
import { jsonBytes } from '../../core/basics/utf8.ts';
import type { ToldLineage } from '../../wire/signaling/protocol.ts';

const payload = (type: string): Uint8Array => jsonBytes({ type });

/** This node closes its links: the peer need not wait for it ([NET-2]). */
export const goodbye: Uint8Array = payload('bye');

/** This page freezes. The connection stays, and the link is down until the next greeting ([NET-24]). */
export const freezing: Uint8Array = payload('freeze');

/** Neither side needs this link ([NET-12]). */
export const hangingUp: Uint8Array = payload('hang-up');

/** Asks whether the other end is alive ([SIG-4]). */
export const ping: Uint8Array = payload('ping');
export const pong: Uint8Array = payload('pong');

/** The last words of a keeper's node on a socket that stays. Any later frame is of its next node ([SLEEP-1]). */
export const sleeping: Uint8Array = payload('sleep');

/** Lists the earlier secrets of the room ([SEC-20]). */
export const lineagePayload = (told: ToldLineage): Uint8Array => jsonBytes({ type: 'lineage', ...told });

/** Says that the room's secret was revoked, and not by which one ([SEC-21]). */
export const revokedPayload = (voucher: string): Uint8Array => jsonBytes({ type: 'revoked', voucher });

/** Ends an injected cut at the other end of the link. It is the only thing that passes a cut ([faults]). */
export const healing: Uint8Array = payload('heal');

export const isPayload = (known: Uint8Array, bytes: Uint8Array): boolean =>
  bytes.length === known.length && bytes.every((byte, at) => byte === known[at]);
