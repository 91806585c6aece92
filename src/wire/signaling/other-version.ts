/**
 * How a client and a server find out that their protocols differ ([SIG-47]). The invariant: in each protocol, the first frames are JSON with
 * the `type` 'join' and 'welcome', and have the sender's number as `protocol`. A frame without one is older than any with one.
 */
import { parseJson } from '../validation/parse.ts';
import * as v from '../validation/valibot.ts';
import { protocol } from '../version.ts';
import { closeCodes } from './protocol.ts';

/** The other end's protocol, as compared with this build's. */
export type OtherVersion = 'older' | 'newer';

const firstFrame = v.object({ type: v.string(), protocol: v.optional(v.number()) });

/** Undefined unless the text is a frame of this type and of another protocol. */
export function otherVersionOf(type: 'join' | 'welcome', text: string): OtherVersion | undefined {
  const frame = parseJson(firstFrame, text);
  if (frame?.type !== type || frame.protocol === protocol) return undefined;
  return (frame.protocol ?? 0) < protocol ? 'older' : 'newer';
}

/** The version of a server that has closed a socket with this code. */
export const serverVersionOf = (code: number): OtherVersion | undefined =>
  code === closeCodes.newerServer ? 'newer' : code === closeCodes.olderServer ? 'older' : undefined;
