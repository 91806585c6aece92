import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { answerBinding } from '../../server/stun/binding.ts';
import { StunChoice } from './stun-choice.ts';

/** A STUN server on loopback that reports this address, or never answers. */
async function stunServer(address?: string): Promise<RTCIceServer> {
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  socket.on('message', (request, sender) => {
    const response = address && answerBinding(request, { address, port: sender.port });
    if (response) socket.send(response, sender.port, sender.address);
  });
  await once(socket.bind(0, '127.0.0.1'), 'listening');
  return { urls: `stun:127.0.0.1:${socket.address().port}` };
}

const turn = { urls: 'turn:127.0.0.1', username: 'u', credential: 'c' };

test('of several STUN servers, a connection gets the one that reports a public address', async () => {
  const servers = [
    await stunServer(),
    await stunServer('10.0.0.5'),
    await stunServer('203.0.113.7'),
    await stunServer(),
  ];
  expect(await new StunChoice().narrow([...servers, turn])).toEqual([servers[2], turn]);
});

test('a server that reports a private address is better than a dead one', async () => {
  const servers = [await stunServer(), await stunServer('10.0.0.5'), await stunServer()];
  expect(await new StunChoice().narrow(servers)).toEqual([servers[1]]);
});

test('if no server answers, the connection still gets one', async () => {
  const servers = [await stunServer(), await stunServer()];
  expect(await new StunChoice().narrow(servers)).toEqual([expect.toBeOneOf(servers)]);
});
