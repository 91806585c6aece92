/** All that outlasts the sleep of a room's node about one of its links, as a short text ([SLEEP-4]). It has keys, so no log may have it. */

import { CipherState, type Ciphers } from '../room/secret/noise.ts';
import { fromBase64Url, toBase64Url } from '../wire/base64-url.ts';
import { id, instance, type PeerName } from '../wire/signaling/protocol.ts';
import { parseJson } from '../wire/validation/parse.ts';
import * as v from '../wire/validation/valibot.ts';

export interface LinkSession {
  /** The room's name at the server, and the keeper's node. With another secret or another disk, the tab needs a new link. */
  readonly callee: string;
  readonly peer: PeerName;
  /** The tab's first message. */
  readonly greeting: Uint8Array;
  readonly ciphers: Ciphers;
}

const cipher = v.object({ key: v.string(), count: v.number() });
const saved = v.object({ callee: v.string(), id, instance, greeting: v.string(), sending: cipher, receiving: cipher });

const bytesOf = (text: string): Uint8Array => fromBase64Url(text) ?? new Uint8Array();

export function textOfSession({ callee, peer, greeting, ciphers }: LinkSession): string {
  const [sending, receiving] = [ciphers.sending, ciphers.receiving].map((each) => {
    const [key, count] = each.save();
    return { key: toBase64Url(key), count };
  });
  return JSON.stringify({
    callee,
    id: peer.id,
    instance: peer.instance,
    greeting: toBase64Url(greeting),
    sending,
    receiving,
  });
}

/** Undefined if the text is no session. */
export function parseSession(text: string): LinkSession | undefined {
  const found = parseJson(saved, text);
  if (found === undefined) return undefined;
  const cipherOf = ({ key, count }: v.InferOutput<typeof cipher>) => new CipherState(bytesOf(key), count);
  return {
    callee: found.callee,
    peer: { id: found.id, instance: found.instance },
    greeting: bytesOf(found.greeting),
    ciphers: { sending: cipherOf(found.sending), receiving: cipherOf(found.receiving) },
  };
}
