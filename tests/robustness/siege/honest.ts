/**
 * An honest room during the siege: two tabs relay signals to each other, and newcomers join. Measures how long that
 * takes.
 */
import { joinOf, TestClient } from '../../../src/server/test-client.ts';

/** In milliseconds. `failed`: joins that were refused at every attempt. */
export interface Times {
  readonly joins: readonly number[];
  readonly relays: readonly number[];
  readonly failed: number;
}

const everyMs = 50;
const joinEvery = 4;
const tries = 5;
const ann = 'aaaaaaaaaaaa';
const bob = 'bbbbbbbbbbbb';
const newcomer = 'cccccccccccc';
const payload = { toInstance: '', attempt: '1', data: '[]' };

/** A crowded server may cut a connection that is slow to send. As a tab does, this client then tries again. */
async function join(url: string, id: string): Promise<TestClient> {
  for (let tried = 1; ; tried++) {
    try {
      return await tryToJoin(url, id);
    } catch (error) {
      if (tried === tries) throw error;
    }
  }
}

async function tryToJoin(url: string, id: string): Promise<TestClient> {
  const client = await TestClient.open(url, { Origin: url, 'X-Forwarded-For': '192.0.2.1' });
  client.say(joinOf({ room: 'honest', id, instance: 'one', token: `the token of ${id}` }));
  while ((await client.hear()).type !== 'welcome');
  return client;
}

async function timed(call: () => Promise<unknown>): Promise<number> {
  const from = performance.now();
  await call();
  return performance.now() - from;
}

export async function honestRoom(url: string, forMs: number): Promise<Times> {
  const first = await join(url, ann);
  const second = await join(url, bob);
  const joins: number[] = [];
  const relays: number[] = [];
  let failed = 0;
  const relay = async (): Promise<void> => {
    first.say({ type: 'signal', to: bob, payload });
    while ((await second.hear()).type !== 'signal');
  };
  const visit = async (): Promise<void> => {
    let client: TestClient | undefined;
    try {
      joins.push(
        await timed(async () => {
          client = await join(url, newcomer);
        }),
      );
    } catch {
      failed++;
    }
    const closed = client?.closed();
    client?.socket.close();
    await closed;
  };
  const end = performance.now() + forMs;
  for (let turn = 0; performance.now() < end; turn++) {
    relays.push(await timed(relay));
    if (turn % joinEvery === 0) await visit();
    await new Promise((resolve) => setTimeout(resolve, everyMs));
  }
  first.socket.close();
  second.socket.close();
  return { joins, relays, failed };
}
