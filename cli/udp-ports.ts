/** The option `--udp-port`. A port that cannot be opened would otherwise show only as links that never open. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type PortRange, parsePortRange } from '../src/node/ice-config.ts';
import { UsageError } from './arguments.ts';

/** Rejects if the text is no port or range, or if none of its ports can be opened. */
export async function usablePorts(text: string): Promise<PortRange> {
  const ports = parsePortRange(text);
  if (ports === undefined)
    throw new UsageError(`--udp-port must be a port such as 50000, or a range such as 50000-50200, and is "${text}"`);
  let code: unknown;
  for (let port = ports.first; port <= ports.last; port += 1) {
    const socket = createSocket('udp4');
    try {
      await once(socket.bind(port), 'listening');
      return ports;
    } catch (error) {
      ({ code } = Object(error));
    } finally {
      await once(socket.close(), 'close');
    }
  }
  const reason = code === 'EADDRINUSE' ? 'is taken' : `cannot be opened (${String(code)})`;
  throw new Error(`UDP port ${text.trim()} ${reason}: choose another with --udp-port`);
}
