/** Clients of a keeper on any host. Nodes in this process stand for tabs. */

import { json, type Store } from '../../src/index.ts';
import { nameAtServer } from '../../src/keeper/same-room.ts';
import { addressOf } from '../../src/network/namespace.ts';
import { type OpenNodeOptions, openNode } from '../../src/node/open-node.ts';
import { KeeperRequests } from '../../src/room/revocation/keeper-requests.ts';
import { lineageKeyOf, toTold, withReplaced } from '../../src/room/revocation/lineage.ts';
import { nodeIdOf, randomId } from '../../src/runtime/random-id.ts';
import { TestClient } from '../../src/server/test-client.ts';

interface Server {
  readonly url: string;
}

export interface Place {
  readonly room: string;
  readonly secret?: string;
}

export const openTab = (
  { url }: Server,
  place: Place,
  options: OpenNodeOptions<unknown> = {},
): Promise<Store<unknown>> =>
  openNode<unknown>({ page: new URL(url), ...place }, { codec: json(), signaling: url, ...options });

/** A tab writes these keys, each with its name as value, has the room kept, and closes. */
export async function keepKeys(server: Server, place: Place, keys: readonly string[], token?: string): Promise<void> {
  await using tab = await openTab(server, place);
  for (const key of keys) await tab.put(key, key);
  await tab.keep({ token });
}

/** All values that a new device finds, in the order of their keys. */
export async function valuesIn(server: Server, place: Place): Promise<unknown[]> {
  await using tab = await openTab(server, place);
  const values: unknown[] = [];
  for await (const key of tab.keys()) values.push(...(await tab.get(key)).values);
  return values;
}

/** Tells the keeper of a revocation at this wall time, as a device does that has made it while the keeper was away. */
export async function repeatRevocation(
  { url }: Server,
  old: Required<Place>,
  secret: string,
  revokedAt: number,
  joined = old,
) {
  const [room, key] = [nameAtServer({ app: '', ...joined }), lineageKeyOf(old)];
  const client = await TestClient.join(addressOf({ signaling: url, room }).href, room, nodeIdOf(randomId()));
  await client.hear();
  const requests = new KeeperRequests((message) => client.say(message));
  requests.welcomed({ isKept: true, hasRoom: true });
  client.socket.on('message', (text) => {
    const answer = JSON.parse(String(text));
    requests.answered(answer.id, answer);
  });
  const compose = async () => ({
    app: '',
    ...old,
    secret,
    ...toTold(withReplaced({}, key, revokedAt)),
    isRepeated: true,
  });
  return requests.tell([key], compose).finally(() => client.socket.close());
}
