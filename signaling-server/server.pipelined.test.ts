/**
 * A proxy may send several requests over one connection before it has an answer. If some get none, it sends them again.
 */
import { connect } from 'node:net';
import { afterEach, expect, it, vi } from 'vitest';
import { type RunningServer, startServer } from './server.ts';

let server: RunningServer | undefined;
afterEach(() => server?.close());

/** Sends the requests over one connection, and counts the answers. */
async function answered(port: number, count: number): Promise<number> {
  const socket = connect(port, '127.0.0.1');
  let received = '';
  socket.on('data', (data) => {
    received += String(data);
  });
  socket.on('error', () => undefined);
  socket.write('GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(count));
  const answers = (): number => received.split('ok\n').length - 1;
  await vi.waitUntil(() => socket.closed || answers() === count);
  socket.destroy();
  return answers();
}

it.each([4, 5, 10, 20])('%i requests sent at once are all answered, over a few connections', async (count) => {
  server = await startServer();
  const { port } = server;
  let left = count;
  for (let connections = 0; connections < 5 && left > 0; connections++) left -= await answered(port, left);
  expect(left).toBe(0);
});
