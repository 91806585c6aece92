/** Joins an unused room as a tab of the page would, and learns the ICE servers that the signaling server names. */
import { isIceServers } from '../../src/api/ice-servers.ts';
import { type Outcome, probeServer } from '../../src/node/signaling/probe-server.ts';
import { answerTimeoutMs, explainConnectionError, type Finding } from './finding.ts';

export interface SignalingResult {
  readonly findings: readonly Finding[];
  /** Undefined if the server has not let the check in. */
  readonly iceServers?: readonly RTCIceServer[];
  readonly hasKeeper?: boolean;
}

export async function checkSignaling(server: URL, page: URL): Promise<SignalingResult> {
  const outcome = await probeServer(server, { origin: page.origin, timeoutMs: answerTimeoutMs });
  if (outcome.kind === 'welcome') {
    const reached: Finding = { verdict: 'ok', subject: 'WebSocket', text: `${server.href} is reachable` };
    const allowed: Finding = { verdict: 'ok', subject: 'origin', text: `pages of ${page.origin} may connect` };
    const iceServers = isIceServers(outcome.iceServers) ? outcome.iceServers : [];
    return { findings: [reached, allowed], iceServers, hasKeeper: outcome.hasKeeper === true };
  }
  if (outcome.kind === 'refused' && outcome.status === 403) {
    const fix =
      server.host === page.host
        ? `set TABRING_HOSTS=${page.hostname}, and make your proxy forward the Host header`
        : `set TABRING_ORIGINS=${page.origin}`;
    // The answer does not say whether it comes from the server.
    const text =
      `pages of ${page.origin} are refused (403 at ${server.href}): ${fix}. ` +
      'If the server needs a login, pass an address with a key as --signaling URL. If neither helps, a proxy or firewall may block WebSockets';
    return { findings: [{ verdict: 'FAIL', subject: 'origin', text }] };
  }
  return { findings: [{ verdict: 'FAIL', subject: 'WebSocket', text: `${server.href} ${explain(outcome)}` }] };
}

function explain(outcome: Exclude<Outcome, { kind: 'welcome' }>): string {
  if (outcome.kind === 'unreachable') return explainConnectionError(outcome.error);
  if (outcome.kind === 'version')
    return outcome.server === 'older'
      ? 'has an older version of Tabring than this command: update Tabring on the server'
      : 'has a newer version of Tabring than this command: update Tabring here';
  if (outcome.kind === 'silent')
    return 'opens, but admits no tab: check that this is the address of "tabring serve", and that the server is not full';
  const { status } = outcome;
  if (status === 429 || status === 503)
    return `answers ${status}: the server is full or stopped, or its Cloudflare plan is used up. Behind a proxy, set TABRING_PROXIES, or all clients share one limit`;
  if (status === 500)
    return 'answers 500: the server has failed. If it is a Worker, its /healthz names the wrong setting';
  if (status > 500)
    return `answers ${status}: the proxy cannot reach the server. Start the server, and check that the proxy uses its port`;
  return `answers ${status} instead of opening a WebSocket: make the proxy forward the Upgrade header, or name the signaling server with --signaling URL`;
}
