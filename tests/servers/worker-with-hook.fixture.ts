/** A Worker with a login. A PUT of /USER sets that account's quota, or ends it by null. */
import { createWorker, type KeeperEnvironment, keeperOf, type Quota } from '../../src/keeper/cloudflare/index.ts';

// biome-ignore lint/performance/noBarrelFile: the runtime finds the classes among the exports of the entry.
export { KeptRooms, SignalingRooms } from '../../src/keeper/cloudflare/index.ts';

const quotas = new Map<string, Quota | null>();

const worker = createWorker({
  admit(request, _, invitationId) {
    const query = new URL(request.url).searchParams;
    const [owner, roomOwner] = [query.get('user') ?? '', query.get('roomOwner') ?? undefined];
    if (request.url.includes('tabring-') || (query.has('only') && query.get('only') !== invitationId)) return false;
    const quota = quotas.get(roomOwner ?? owner);
    return quota && { owner, roomOwner, quota };
  },
});

export default {
  async fetch(request: Request, environment: KeeperEnvironment): Promise<Response> {
    const [keeper, name] = [keeperOf(environment), new URL(request.url).pathname.slice(1)];
    if (name === '' || request.method === 'POST') return worker.fetch(request, environment);
    if (request.method === 'DELETE') return Response.json(await keeper.forget(name));
    if (request.method === 'PUT') {
      quotas.set(name, await request.json());
      await keeper.disconnect(name);
    }
    const rooms = [];
    for await (const room of keeper.rooms(name)) rooms.push(room);
    return Response.json(rooms);
  },
};
