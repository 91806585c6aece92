/** Checks ICE servers. A browser would refuse wrong ones only when it makes the first link, and then for each. */

export const iceServersRule =
  'a list of { urls } with stun: or turn: addresses, those of turn: with username and credential';

export function isIceServers(given: unknown): given is RTCIceServer[] {
  return Array.isArray(given) && given.every(isIceServer);
}

/** A list, or the list in the reply of a hosted TURN service, which may have a single server. Undefined if there is no sound one. */
export function iceServersIn(given: unknown): RTCIceServer[] | undefined {
  if (Array.isArray(given)) return isIceServers(given) ? given : undefined;
  const { iceServers, ice_servers }: { iceServers?: unknown; ice_servers?: unknown } = Object(given);
  const list = [iceServers ?? ice_servers].flat();
  return isIceServers(list) ? list : undefined;
}

/**
 * The browser's objection to these servers, which it would raise for each link. Undefined if there is none, also if the browser
 * creates no connection at all: a store opens without one.
 */
export function iceRefusal(iceServers: RTCIceServer[]): string | undefined {
  if (iceServers.length === 0 || !globalThis.RTCPeerConnection) return undefined;
  const error = errorOfCreating({ iceServers });
  // An UnknownError is Chromium's limit on connections, which may have ended before the second attempt.
  if (error === undefined || error.name === 'UnknownError' || errorOfCreating({}) !== undefined) return undefined;
  return error.message;
}

function errorOfCreating(config: RTCConfiguration): Error | undefined {
  try {
    new RTCPeerConnection(config).close();
    return undefined;
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

function isIceServer(server: unknown): boolean {
  if (typeof server !== 'object' || server === null) return false;
  const { urls, username, credential }: { urls?: unknown; username?: unknown; credential?: unknown } = server;
  const all: unknown[] = Array.isArray(urls) ? urls : [urls];
  const needsName = all.some((url) => typeof url === 'string' && url.startsWith('turn'));
  return all.length > 0 && all.every(isUrl) && (!needsName || (isName(username) && isName(credential)));
}

const isUrl = (url: unknown): boolean => typeof url === 'string' && /^(stun|turn)s?:./.test(url);

const isName = (text: unknown): boolean => typeof text === 'string';
