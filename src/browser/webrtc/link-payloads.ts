/** Payloads between the ends of a link, beside the core's messages. A build ignores those that it does not know ([NET-5]). */
import { utf8Of } from '../../core/utf8.ts';

const payload = (type: string): Uint8Array => utf8Of(JSON.stringify({ type }));

/** This node closes its links: the peer need not wait for it ([NET-2]). */
export const goodbye: Uint8Array = payload('bye');

/** Neither side needs this link ([NET-12]). A build that does not know this payload makes the link again. */
export const hangingUp: Uint8Array = payload('hang-up');

/** A question, and its answer ([SIG-4]). A build that knows neither counts as silent. */
export const areYouThere: Uint8Array = payload('ping');
export const here: Uint8Array = payload('pong');

/** Ends a cut at its other end, and is the only thing that passes one ([faults]). */
export const healing: Uint8Array = payload('heal');

export const isHealing = (bytes: Uint8Array): boolean =>
  bytes.length === healing.length && bytes.every((byte, at) => byte === healing[at]);
