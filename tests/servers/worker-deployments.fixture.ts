/** A Worker whose deployments keep the isolate. A PUT changes its bindings, and a GET lists its rooms. */
import * as product from '../../src/keeper/cloudflare/index.ts';
import type { KeeperState } from '../../src/keeper/cloudflare/platform.ts';

/** With `ALARM_MS`, each alarm comes that soon. With 0, it is lost. With `LOGIN`, a socket needs `?user` in its URL. */
const deployed: { ALARM_MS?: number; LOGIN?: boolean } = {};

export class SignalingRooms extends product.SignalingRooms {
  constructor(state: KeeperState, environment: product.KeeperEnvironment) {
    super(state, { ...environment, ...deployed });
  }
}

export class KeptRooms extends product.KeptRooms {
  constructor(state: KeeperState, environment: product.KeeperEnvironment) {
    const setAlarm = state.storage.setAlarm.bind(state.storage);
    state.storage.setAlarm = async (time) => {
      if (deployed.ALARM_MS !== 0) await setAlarm(deployed.ALARM_MS ? Date.now() + deployed.ALARM_MS : time);
    };
    super(state, { ...environment, ...deployed });
  }
}

export default {
  async fetch(request: Request, given: product.KeeperEnvironment): Promise<Response> {
    const environment = { ...given, ...deployed };
    if (request.method === 'PUT') return Response.json(Object.assign(deployed, await request.json()));
    if (deployed.LOGIN && !new URL(request.url).searchParams.has('user')) return new Response(null, { status: 403 });
    if (request.headers.has('Upgrade')) return product.default.fetch(request, environment);
    const rooms = [];
    for await (const room of product.keeperOf(environment).rooms()) rooms.push(room);
    return Response.json(rooms);
  },
};
