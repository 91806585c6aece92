/** Links to the server's keeper by a WebSocket, as a tab does, and by WebRTC, as tabs of earlier versions do ([SIG-16]). */
import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { UnsupportedError } from '../../src/api/errors.ts';
import { newTrialRoom, runTrial, type Trial, type TrialEnd } from '../../src/keeper/node/trials/trial-link.ts';
import { isPrivate } from '../../src/node/webrtc/addresses.ts';
import { nativesOf } from '../../src/node/webrtc/natives.ts';
import type { Finding } from './finding.ts';
import type { SocketTrial } from './socket-trial.ts';

/** A link takes several round trips, and the keeper may first wait for STUN. */
const trialTimeoutMs = 8000;

/** What the trials have shown. */
export interface Evidence {
  readonly trial: Trial;
  /** Whether the check had to name its own addresses, so that the keeper could send first. */
  readonly wasHelped: boolean;
  /** The IP address of the signaling server: that of IPv4 if it has one, since many tabs have no IPv6. */
  readonly serverAddress: string;
  readonly hasTurn: boolean;
}

export async function* checkKeeper(
  bySocket: SocketTrial,
  server: URL,
  page: URL,
  iceServers: readonly RTCIceServer[],
): AsyncGenerator<Finding> {
  yield found(...socketFindings[bySocket]);
  if (bySocket === 'unopened' || bySocket === 'broken') return;
  const evidence = await tryWebRtc(server, page, iceServers);
  const byWebRtc = evidence && judge(evidence);
  if (bySocket === 'declined') yield byWebRtc ?? found('FAIL', withoutWebRtc);
  else if (evidence?.trial.reached === 'joined')
    yield found('note', 'has no WebRTC, as on Cloudflare: tabs before version 1.2.0 cannot connect to it');
  else if (byWebRtc)
    yield found(
      byWebRtc.verdict === 'ok' ? 'ok' : 'note',
      `over WebRTC (needed only by older tabs), it ${byWebRtc.text}`,
    );
}

const socketFindings: Readonly<Record<SocketTrial, [Finding['verdict'], string]>> = {
  returned: ['ok', 'accepts WebSocket connections, so tabs need no UDP'],
  declined: [
    'note',
    'declined the WebSocket connection, so tabs need UDP: update the server. If it is up to date, it is busy',
  ],
  unopened: [
    'FAIL',
    'is not reachable by WebSocket: make the proxy forward the Sec-WebSocket-Protocol header in both directions',
  ],
  broken: ['FAIL', 'opens a WebSocket, but no data arrives: make the proxy forward binary messages of 17 kB unchanged'],
};

/** Undefined if this machine has no WebRTC. */
async function tryWebRtc(server: URL, page: URL, iceServers: readonly RTCIceServer[]): Promise<Evidence | undefined> {
  const natives = await nativesOf(page, { isQuiet: true }).catch((error: unknown) => {
    if (error instanceof UnsupportedError) return undefined;
    throw error;
  });
  if (natives === undefined) return undefined;
  const attempt = (role: TrialEnd['role']): Promise<Trial> =>
    runTrial({ natives, server, room: newTrialRoom(), role, signal: AbortSignal.timeout(trialTimeoutMs) });
  const first = await attempt('hidden check');
  const wasHelped = first.reached !== 'returned';
  const trial = wasHelped ? await attempt('check') : first;
  const addresses = await lookup(server.hostname.replace(/^\[|\]$/g, ''), { all: true });
  const { address = '::1' } = addresses.find(({ family }) => family === 4) ?? addresses[0] ?? {};
  const hasTurn = iceServers.some(({ urls }) => [urls].flat().some((url) => url.startsWith('turn')));
  return { trial, wasHelped, serverAddress: address, hasTurn };
}

const found = (verdict: Finding['verdict'], text: string): Finding => ({ verdict, subject: 'keeper', text });

const withoutWebRtc =
  'not checked, since this machine lacks WebRTC for Node.js: run "npm install node-datachannel" where Tabring is installed, ' +
  'or "npx -p tabring -p node-datachannel tabring check URL"';

export function judge({ trial, wasHelped, serverAddress, hasTurn }: Evidence): Finding {
  if (trial.reached === 'nothing') return found('FAIL', 'is not accepting checks right now: try again in a minute');
  if (trial.reached === 'joined') return found('note', 'not checked: the server runs an earlier version, so update it');
  const offered = trial.candidates.flatMap(endpointOf);
  if (offered.length === 0)
    return found(
      'FAIL',
      'offers no address: see whether the server has node-datachannel, and whether its UDP port is taken',
    );
  const reachable = isPrivate(serverAddress) ? offered : offered.filter(({ address }) => !isPrivate(address));
  const lacksIpv4 = isIP(serverAddress) === 4 && !reachable.some(({ address }) => isIP(address) === 4);
  if (reachable.length === 0 || (lacksIpv4 && !isPrivate(serverAddress)))
    return found(
      'FAIL',
      `offers only ${listed(offered)}, which tabs on the internet may not reach: set TABRING_PUBLIC_ADDRESS to the public address of its machine, probably ${serverAddress}`,
    );
  const fix = 'give it a port with --udp-port, and open that UDP port in the firewall';
  if (trial.reached === 'met')
    return found(
      'FAIL',
      `does not answer at ${listed(reachable)}: ${fix}. If the address is wrong, set TABRING_PUBLIC_ADDRESS`,
    );
  if (trial.reached === 'open')
    return found(
      'FAIL',
      'connects, but loses large packets: check the MTU of its network, which must be at least 1280',
    );
  if (wasHelped && !hasTurn)
    return found('note', `connects only if it sends first, so tabs behind symmetric NATs do not reach it: ${fix}`);
  return found('ok', `connects, and offers ${listed(reachable)}`);
}

interface Endpoint {
  readonly address: string;
  readonly port: string;
}

function endpointOf(candidate: string): Endpoint[] {
  const [, , , , address = '', port = ''] = candidate.split(' ');
  return isIP(address) === 0 ? [] : [{ address, port }];
}

const listed = (endpoints: readonly Endpoint[]): string =>
  [...new Set(endpoints.map(({ address, port }) => `${isIP(address) === 6 ? `[${address}]` : address}:${port}`))].join(
    ', ',
  );
