/** How a server of any host refuses a client of another protocol ([SIG-47]), and tells its operator. */
import { otherVersionOf } from '../wire/signaling/other-version.ts';
import { closeCodes } from '../wire/signaling/protocol.ts';

export interface VersionRefusal {
  /** The label of the metric. */
  readonly reason: 'older-client' | 'newer-client';
  readonly code: number;
  /** A client that does not know the code shows this text. At most 123 bytes. */
  readonly text: string;
  /** How long the socket stays open first. */
  readonly pauseMs: number;
  readonly log: string;
}

const refusals = {
  older: {
    reason: 'older-client',
    code: closeCodes.newerServer,
    text: 'this page or script has an older version of Tabring than its server, and must be updated',
    // The server cannot tell how soon an older client tries again, so it sets the pace itself. Each client waits 6 s for an answer.
    pauseMs: 3000,
    log: 'Tabring has refused a tab or script with an older version than this server. It keeps its changes until it is updated: deploy the new page, and reload its tabs.',
  },
  newer: {
    reason: 'newer-client',
    code: closeCodes.olderServer,
    text: 'the server has an older version of Tabring than this page or script, and must be updated',
    pauseMs: 0,
    log: 'Tabring has refused a tab or script with a newer version than this server. Update Tabring on the server.',
  },
} as const satisfies Record<string, VersionRefusal>;

const logged = new Set<VersionRefusal>();

/** Undefined unless the text is a join of another protocol. The first refusal of each kind is logged. */
export function refuseVersion(text: string): VersionRefusal | undefined {
  const version = otherVersionOf('join', text);
  if (version === undefined) return undefined;
  const refusal = refusals[version];
  if (!logged.has(refusal)) console.warn(refusal.log);
  logged.add(refusal);
  return refusal;
}
