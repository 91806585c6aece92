/**
 * Signaling on Cloudflare Workers, with the files of the page ([EDGE-1]). This line is a whole Worker:
 *
 * ```js
 * export { default, SignalingRooms } from 'tabring/cloudflare';
 * ```
 *
 * @module
 */
import { checkOrigin } from '../origins.ts';
import { answer, servePage } from './page.ts';
import type { Environment } from './platform.ts';
import { readSettings } from './settings.ts';

export type { Environment } from './platform.ts';
// biome-ignore lint/performance/noBarrelFile: the runtime finds the class among the exports of the entry.
export { SignalingRooms } from './signaling-rooms.ts';

/** A Worker with routes of its own calls `fetch` for all other requests. */
const worker = {
  /** Takes the WebSockets of tabs at any path, answers `/healthz`, and serves the page. */
  async fetch(request: Request, environment: Environment): Promise<Response> {
    const isSocket = request.headers.get('Upgrade')?.toLowerCase() === 'websocket';
    if (!isSocket && new URL(request.url).pathname !== '/healthz') return servePage(request, environment.ASSETS);
    try {
      const { originRule, objects } = readSettings(environment);
      if (!isSocket) return answer(request, 200, 'ok');
      const url = new URL(request.url);
      const headers = { host: url.host, origin: request.headers.get('Origin') ?? undefined };
      if (checkOrigin({ headers }, originRule) !== undefined) {
        return answer(request, 403, 'Pages of this origin may not connect: list it in TABRING_ORIGINS');
      }
      return await objects.get(objects.idFromName(labelOf(url))).fetch(request);
    } catch (error) {
      // A Worker has no start at which a wrong setting could stop it.
      if (error instanceof RangeError) return answer(request, 500, error.message);
      // The object is overloaded or restarts, or the plan's requests are used up. Tabs try again.
      console.error(error);
      return answer(request, 503, 'The room is not available: try again later');
    }
  },
};

export default worker;

/**
 * The label of the room, which a tab appends to the address ([SIG-6]). All clients without one share an object, so no
 * client can make more objects than there are labels.
 */
function labelOf({ searchParams }: URL): string {
  const label = searchParams.getAll('room').at(-1) ?? '';
  return /^[\da-f]{3}$/.test(label) ? label : 'none';
}
