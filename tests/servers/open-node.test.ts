import { expect, test } from 'vitest';
import { type RunningServer, startServer } from '../../signaling-server/server.ts';
import { createSecret, json } from '../../src/index.ts';
import { type OpenNodeOptions, openNode } from '../../src/node/open-node.ts';

/** The address of a server that ends with the test. */
async function withServer(use: (server: RunningServer) => Promise<void>): Promise<void> {
  const server = await startServer({});
  try {
    await use(server);
  } finally {
    await server.close();
  }
}

test('a member and a visitor in Node meet by an invitation, over WebRTC', () =>
  withServer(async ({ url }) => {
    const link = `${url}/#/r/~calm-cove-x2f7/cart/main?s=${createSecret()}`;
    const open = (options: OpenNodeOptions<unknown>) => openNode(link, { codec: json(), ...options });
    await using member = await open({});
    await using visitor = await open({ join: 'visit' });
    expect(visitor.view().self.visits).toBe(true);
    const long = 'x'.repeat(300_000);
    expect((await visitor.put('list', [long])).acks).toEqual([member.view().self.id]);
    expect((await member.get('list')).values).toEqual([[long]]);
  }));

test('a room without a secret is entered, too', () =>
  withServer(async ({ url }) => {
    await using store = await openNode(`${url}/#/r/kitchen`, { join: 'visit' });
    expect(store.view().signaling).toBe('open');
  }));

test('a wrong link is reported before anything is opened', async () => {
  await expect(openNode('https://shop.example/')).rejects.toThrow(/ends before its #/);
  await expect(openNode('capacitor://localhost/#/r/kitchen')).rejects.toThrow(/no signaling server of its own/);
  await expect(openNode('http://127.0.0.1:1/#/r/kitchen', { weight: 1000 })).rejects.toThrow(/weight must be/);
});
