/**
 * Chooses the STUN server of a connection. libdatachannel asks only one, which it picks at random. So the node first
 * asks all of them itself, and passes on one that answers.
 */
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { attributeTypes, endpointOf, messageTypes, parse, serialize } from '../../server/stun/message.ts';
import { parseIceUrl } from '../../wire/signaling/ice-url.ts';
import { isPrivate } from './addresses.ts';

/** In ms: how long the servers get to answer, how often a request is repeated meanwhile, and how long a choice holds. */
const timings = { answer: 600, repeat: 200, choice: 10_000 };

export class StunChoice {
  #last: { readonly list: string; readonly at: number; readonly chosen: Promise<string> } | undefined;

  /** The servers with only one of their STUN addresses. Each server must have one address. */
  async narrow(servers: readonly RTCIceServer[]): Promise<RTCIceServer[]> {
    const urls = [...new Set(servers.map(({ urls }) => String(urls)).filter((url) => url.startsWith('stun')))];
    if (urls.length <= 1) return [...servers];
    const list = urls.join();
    if (this.#last?.list !== list || performance.now() - this.#last.at > timings.choice)
      this.#last = { list, at: performance.now(), chosen: choose(urls) };
    const chosen = await this.#last.chosen;
    return [{ urls: chosen }, ...servers.filter((server) => !urls.includes(String(server.urls)))];
  }
}

/**
 * The first server that sees a public address. One in the node's own network sees a private address, and is second best. If none
 * answers, the choice is random: the servers may be slow, or reachable only by IPv6.
 */
function choose(urls: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4').on('error', () => undefined);
    const unanswered = new Set(urls.map((url) => ({ url, transactionId: randomBytes(12) })));
    let best = urls[Math.floor(Math.random() * urls.length)] ?? '';

    function ask(): void {
      for (const { url, transactionId } of unanswered) {
        const server = parseIceUrl(url);
        const request = serialize({ type: messageTypes.bindingRequest, transactionId, attributes: [] });
        if (server !== undefined) socket.send(request, server.port, server.host, () => undefined);
      }
    }

    function end(): void {
      clearInterval(repeating);
      clearTimeout(deadline);
      socket.close();
      resolve(best);
    }

    socket.on('message', (bytes) => {
      const response = parse(bytes);
      const asked = [...unanswered].find(({ transactionId }) => response?.transactionId.equals(transactionId));
      const mapped = response && endpointOf(response, attributeTypes.xorMappedAddress);
      if (asked === undefined || mapped === undefined) return;
      unanswered.delete(asked);
      best = asked.url;
      if (!isPrivate(mapped.address) || unanswered.size === 0) end();
    });
    const repeating = setInterval(ask, timings.repeat);
    const deadline = setTimeout(end, timings.answer);
    ask();
  });
}
