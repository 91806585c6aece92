/** Asks each STUN and TURN server that the signaling server names, as a browser does when it gathers candidates. */
import { createHash, randomBytes } from 'node:crypto';
import { isPrivate } from '../../src/node/webrtc/addresses.ts';
import { isLoopback } from '../../src/server/loopback.ts';
import {
  type Attribute,
  attributeOf,
  attributeTypes,
  endpointOf,
  errorCodeOf,
  messageTypes,
  serialize,
  withIntegrity,
} from '../../src/server/stun/message.ts';
import { type IceUrl, parseIceUrl } from '../../src/wire/signaling/ice-url.ts';
import { explainConnectionError, type Finding } from './finding.ts';
import { StunClient } from './stun-client.ts';

/** A finding without its subject. The text follows the address of the server. */
type Result = Omit<Finding, 'subject'>;

/** A server that names more is not asked for the rest. */
const urlsMax = 16;

/** `hasSocketLinks`: the server's keeper relays between the tabs of its rooms, so those need neither STUN nor TURN. */
export async function checkIce(
  iceServers: readonly RTCIceServer[],
  page: URL,
  hasSocketLinks = false,
): Promise<Finding[]> {
  const named = iceServers
    .flatMap((server) => [server.urls].flat().map((text) => ({ server, text, url: parseIceUrl(text) })))
    .slice(0, urlsMax);
  const findings = await Promise.all(named.map(({ server, text, url }) => checkServer(server, text, url)));
  const urls = named.flatMap(({ url }) => url ?? []);
  const unlessRelayed = (missing: Finding): Finding =>
    hasSocketLinks && missing.verdict !== 'ok'
      ? { ...missing, verdict: 'note', text: `rooms on the keeper do not need it. For other rooms, ${missing.text}` }
      : missing;
  return [
    ...findings.filter(({ subject }) => subject === 'STUN'),
    ...missingStun(urls, page).map(unlessRelayed),
    ...findings.filter(({ subject }) => subject === 'TURN'),
    ...missingTurn(urls).map(unlessRelayed),
  ];
}

function missingStun(urls: readonly IceUrl[], page: URL): Finding[] {
  if (urls.some(({ kind }) => kind === 'stun')) return [];
  if (urls.some(({ transport }) => transport === 'udp'))
    return [{ verdict: 'ok', subject: 'STUN', text: 'tabs learn their addresses from the TURN server' }];
  if (isLoopback(page.hostname))
    return [
      {
        verdict: 'note',
        subject: 'STUN',
        text: 'no STUN server is configured, which is fine for tabs on the same machine',
      },
    ];
  const text =
    'no STUN server is configured, so tabs on different networks cannot connect: set TABRING_STUN_PORT=3478 and open that UDP port, ' +
    'or set TABRING_STUN to an external server (the only option on Cloudflare)';
  return [{ verdict: 'FAIL', subject: 'STUN', text }];
}

function missingTurn(urls: readonly IceUrl[]): Finding[] {
  const relays = urls.filter(({ kind }) => kind === 'turn');
  if (relays.some(({ transport }) => transport !== 'udp')) return [];
  const text =
    relays.length === 0
      ? 'no TURN server is configured. Tabs behind symmetric NATs need "tabring keep" on a public address, and tabs cannot connect where UDP is blocked: set TABRING_TURN'
      : 'all TURN URLs use UDP, so tabs cannot connect where UDP is blocked: add a ?transport=tcp URL and a turns: URL to TABRING_TURN';
  return [{ verdict: 'note', subject: 'TURN', text }];
}

async function checkServer(server: RTCIceServer, text: string, url: IceUrl | undefined): Promise<Finding> {
  const subject = text.startsWith('turn') ? 'TURN' : 'STUN';
  const found = (result: Result): Finding => ({ verdict: result.verdict, subject, text: `${text} ${result.text}` });
  if (url === undefined) return found({ verdict: 'FAIL', text: 'is not a valid STUN or TURN URL: correct it' });
  let client: StunClient | undefined;
  try {
    client = await StunClient.open(url);
    return found(url.kind === 'stun' ? await bind(client) : await allocate(client, server));
  } catch (error) {
    return found({ verdict: 'FAIL', text: explain(error, url, client !== undefined) });
  } finally {
    client?.close();
  }
}

function explain(error: unknown, { transport, port }: IceUrl, isNameKnown: boolean): string {
  const { code }: { code?: unknown } = Object(error);
  const isSilent = transport === 'udp' ? isNameKnown : code === 'ECONNREFUSED';
  if (!isSilent) return explainConnectionError(error);
  return `does not answer: start it, and open ${transport === 'udp' ? 'UDP' : 'TCP'} port ${port} in the firewall`;
}

const request = (type: number, attributes: readonly Attribute[] = []): Buffer =>
  serialize({ type, transactionId: randomBytes(12), attributes });

/** Whether a server on the internet has named an address that is valid only within its own network. */
const isHidden = (named: string, server: string): boolean => isPrivate(named) && !isPrivate(server);

async function bind(client: StunClient): Promise<Result> {
  const response = await client.ask(request(messageTypes.bindingRequest));
  const mapped = endpointOf(response, attributeTypes.xorMappedAddress);
  if (mapped === undefined)
    return { verdict: 'FAIL', text: 'does not report the address it sees: use another STUN server' };
  if (isHidden(mapped.address, client.address)) {
    const text = `sees this machine as ${mapped.address}, a private address: forward UDP to it without changing the source address (in Docker, use --network host)`;
    return { verdict: 'FAIL', text };
  }
  return { verdict: 'ok', text: `sees this machine as ${mapped.address}` };
}

/** Gets a relay with the credentials, and gives it back (RFC 8656, section 7). */
async function allocate(client: StunClient, { username = '', credential = '' }: RTCIceServer): Promise<Result> {
  const udpProtocolNumber = 17;
  const transport = { type: attributeTypes.requestedTransport, value: Buffer.from([udpProtocolNumber, 0, 0, 0]) };

  // The server refuses the first request, and names the realm and the nonce for the second one.
  const challenge = await client.ask(request(messageTypes.allocateRequest, [transport]));
  const realm = attributeOf(challenge, attributeTypes.realm);
  const nonce = attributeOf(challenge, attributeTypes.nonce);
  if (realm === undefined || nonce === undefined)
    return {
      verdict: 'FAIL',
      text: 'does not ask for credentials: set realm and use-auth-secret in the coturn configuration',
    };
  const key = createHash('md5').update(`${username}:${realm}:${credential}`).digest();
  const credentials = [
    { type: attributeTypes.username, value: Buffer.from(username) },
    { type: attributeTypes.realm, value: realm },
    { type: attributeTypes.nonce, value: nonce },
  ];
  const ask = (type: number, attribute: Attribute) =>
    client.ask(withIntegrity(request(type, [attribute, ...credentials]), key));

  const response = await ask(messageTypes.allocateRequest, transport);
  const relay = endpointOf(response, attributeTypes.xorRelayedAddress);
  const code = errorCodeOf(response);
  if (code === 401)
    return {
      verdict: 'FAIL',
      text: "refuses the credentials: set TABRING_TURN_SECRET to coturn's static-auth-secret, and check that both servers' clocks agree. Or correct TABRING_TURN_USER and TABRING_TURN_PASSWORD",
    };
  if (relay === undefined)
    return { verdict: 'FAIL', text: `did not allocate a relay (error ${code}): see the TURN server's log` };

  // If this fails, the relay expires by itself.
  await ask(messageTypes.refreshRequest, { type: attributeTypes.lifetime, value: Buffer.alloc(4) }).catch(
    () => undefined,
  );
  if (isHidden(relay.address, client.address))
    return {
      verdict: 'FAIL',
      text: `relays at ${relay.address}, a private address: set external-ip=${client.address} in the coturn configuration`,
    };
  return { verdict: 'ok', text: `relays at ${relay.address}` };
}
