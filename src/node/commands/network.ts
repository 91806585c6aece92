/**
 * The network of a kept node: the option `--udp-port`, and its environment variables. A wrong one would otherwise show only as
 * links that never open.
 */
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { isIP, isIPv6 } from 'node:net';
import { iceServersIn, iceServersRule } from '../../api/ice-servers.ts';
import { type NodeNetwork, type PortRange, parsePortRange } from '../webrtc/ice-config.ts';
import { UsageError } from './usage-error.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** `ports`: the text of `--udp-port`. Rejects with an error that names the wrong setting. */
export async function readNetwork(ports: string | undefined, environment: Environment): Promise<NodeNetwork> {
  const udpHost = await addressIn('TABRING_UDP_HOST', environment);
  const publicAddress = await addressIn('TABRING_PUBLIC_ADDRESS', environment);
  if (publicAddress !== undefined && /^(127\.|0\.0\.0\.0$|::1?$)/.test(publicAddress))
    throw new Error(
      `TABRING_PUBLIC_ADDRESS resolves to ${publicAddress}: set it to the IP address at which tabs reach this machine`,
    );
  if (udpHost !== undefined && (await refusalOf(0, udpHost)) !== undefined)
    throw new Error(
      `this machine has no address ${udpHost}: correct TABRING_UDP_HOST. Put a public address in TABRING_PUBLIC_ADDRESS`,
    );
  return { udpPorts: ports === undefined ? undefined : await usablePorts(ports, udpHost), udpHost, publicAddress };
}

/** Takes an IP address, or a name, which is looked up once. */
async function addressIn(variable: string, environment: Environment): Promise<string | undefined> {
  const text = environment[variable]?.trim().replace(/^\[(.*)\]$/, '$1');
  if (!text) return undefined;
  if (isIP(text) !== 0) return text;
  const isName = /^[\w.-]*[a-z][\w-]*\.?$/i.test(text);
  const found = isName ? await lookup(text, { family: 4 }).catch(() => undefined) : undefined;
  if (found !== undefined) return found.address;
  throw new Error(`${variable} must be one IP address or a host name that resolves, without a port, not "${text}"`);
}

/** Rejects if the text is no port or range, or if none of its ports can be opened. */
async function usablePorts(text: string, host: string | undefined): Promise<PortRange> {
  const ports = parsePortRange(text);
  if (ports === undefined)
    throw new UsageError(`--udp-port must be a port such as 50000, or a range such as 50000-50200, not "${text}"`);
  let code: string | undefined;
  for (let port = ports.first; port <= ports.last; port += 1) {
    code = await refusalOf(port, host);
    if (code === undefined) return ports;
  }
  const reason = code === 'EADDRINUSE' ? 'is taken' : `cannot be opened (${code})`;
  throw new Error(`UDP port ${text.trim()} ${reason}: choose another with --udp-port`);
}

/** The system's error code; undefined if the port can be opened. */
async function refusalOf(port: number, host = '0.0.0.0'): Promise<string | undefined> {
  const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4');
  try {
    await once(socket.bind(port, host), 'listening');
    return undefined;
  } catch (error) {
    return String(Object(error).code);
  } finally {
    await once(socket.close(), 'close');
  }
}

/** STUN and TURN servers from the environment, as options of a node. */
export function iceServersOfEnvironment(): { iceServers?: RTCIceServer[] } {
  const text = process.env.TABRING_ICE_SERVERS ?? '';
  if (text === '') return {};
  let iceServers: RTCIceServer[] | undefined;
  try {
    iceServers = iceServersIn(JSON.parse(text));
  } catch {
    throw new Error('TABRING_ICE_SERVERS must be JSON, such as [{"urls":"stun:stun.example"}]');
  }
  if (iceServers === undefined) throw new Error(`TABRING_ICE_SERVERS: iceServers must be ${iceServersRule}`);
  return { iceServers };
}
