/** [SIG-2] A client may use a port again before the server has seen the previous connection end. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, expect, it } from 'vitest';
import { type RunningServer, startServer } from './server.ts';

let server: RunningServer | undefined;
afterEach(() => server?.close());

async function freePort(): Promise<number> {
  const taken = createServer().listen(0, '127.0.0.1');
  await once(taken, 'listening');
  const address = taken.address();
  await new Promise((resolve) => taken.close(resolve));
  return address !== null && typeof address === 'object' ? address.port : 0;
}

it('[SIG-2] a client that reuses its ports at once is not shut out', async () => {
  server = await startServer({ limits: { requestsPerAddress: 4 } });
  const { port } = server;
  const localPort = await freePort();
  const open = async (from?: { localPort: number }): Promise<Socket> => {
    const socket = connect({ port, host: '127.0.0.1', ...from });
    socket.on('error', () => undefined);
    await once(socket, 'connect');
    return socket;
  };
  for (let times = 0; times < 6; times++) {
    const first = await open({ localPort });
    await pause(20);
    first.resetAndDestroy();
    const second = await open({ localPort });
    await pause(20);
    second.resetAndDestroy();
    await pause(20);
  }
  const tabs = [await open(), await open(), await open(), await open()];
  await pause(50);
  expect(tabs.map(({ readyState }) => readyState)).toEqual(['open', 'open', 'open', 'open']);
  for (const tab of tabs) tab.destroy();
});
