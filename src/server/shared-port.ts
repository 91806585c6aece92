/**
 * Takes the requests of tabs on the HTTP server of an application.
 * The invariant: the application's listeners get all other requests as before, and none of these.
 */
import type { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { probeHeaders } from '../wire/signaling/probe.ts';
import { corsHeaders } from './origins.ts';
import type { Service } from './service.ts';
import { answerWithoutUpgrade } from './upgrades.ts';

interface Server extends EventEmitter {
  /** A server for HTTP/2 alone has none. */
  shouldUpgradeCallback?: (request: IncomingMessage) => boolean;
}

const withoutSlash = (path: string): string => path.replace(/\/$/, '');

/** A tab always names the label of its room ([SIG-6]). */
function isFromTab({ url = '' }: IncomingMessage, path: string): boolean {
  const [asked = ''] = url.split('?');
  return withoutSlash(asked) === withoutSlash(path) && /[?&]room=[\da-f]{3}(&|$)/.test(url);
}

/** Returns a function that leaves all requests to the application again. */
export function sharePort(server: Server, path: string, service: () => Service): () => void {
  const isTabSocket = (request: IncomingMessage): boolean =>
    request.headers.upgrade?.toLowerCase() === 'websocket' && isFromTab(request, path);

  function takesUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    if (!isTabSocket(request)) return false;
    service().signaling.upgrade(request, socket, head);
    return true;
  }

  /** A tab that gets no socket asks by HEAD whether its user must log in. */
  function takesRequest(request: IncomingMessage, response: ServerResponse): boolean {
    if (request.method !== 'HEAD' || !isFromTab(request, path)) return false;
    const { signaling, accounts } = service();
    const headers = {
      ...probeHeaders,
      ...corsHeaders(request, signaling.originRule),
      'Cross-Origin-Resource-Policy': 'cross-origin',
    };
    void Promise.resolve(signaling.isClosed ? 503 : accounts?.refusalOf(request)).then((status) =>
      response.writeHead(status ?? 200, headers).end(),
    );
    return true;
  }

  // A listener would not do: the others would answer too, and `ws` and Socket.IO end the upgrades that they do not know.
  const { emit } = server;
  let isSharing = true;
  const emitOthers: EventEmitter['emit'] = (event, ...args) => {
    if (isSharing && event === 'upgrade' && takesUpgrade(args[0], args[1], args[2])) return true;
    if (isSharing && event === 'request' && takesRequest(args[0], args[1])) return true;
    return emit.call(server, event, ...args);
  };
  server.emit = emitOthers;

  // Node emits upgrades only if they have a listener. Without this one, it would have treated them as ordinary requests.
  const passOn = (request: IncomingMessage): void => {
    if (server.listenerCount('upgrade') === 1) answerWithoutUpgrade(server, request);
  };
  server.on('upgrade', passOn);
  // An ordinary request keeps its body only if Node never takes it for an upgrade. Java's client asks for `h2c` with each POST.
  const wantsUpgrade = server.shouldUpgradeCallback?.bind(server);
  if (wantsUpgrade)
    server.shouldUpgradeCallback = (request) =>
      isSharing
        ? isTabSocket(request) || (server.listenerCount('upgrade') > 1 && wantsUpgrade(request))
        : wantsUpgrade(request);

  return () => {
    isSharing = false;
    server.off('upgrade', passOn);
    if (server.emit === emitOthers) server.emit = emit;
  };
}
