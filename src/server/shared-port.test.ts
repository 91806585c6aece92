/** Signaling on the server of an application, behind its hook. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WebSocketServer } from 'ws';
import type { NodeAdmit } from './accounts.ts';
import { askHook } from './admit.ts';
import { Service, type ServiceOptions } from './service.ts';
import { sharePort } from './shared-port.ts';
import { TestClient } from './test-client.ts';

async function application(options: ServiceOptions = {}) {
  const server = createServer((_, response) => response.writeHead(418).end());
  const service = new Service(options);
  const stopSharing = sharePort(server, '/sync/', () => service);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    service.signaling.close();
    server.close().closeAllConnections();
  });
  const origin = `http://127.0.0.1:${Object(server.address()).port}`;
  const url = `${origin}/sync/?room=3f9`;
  const openAs = (user: string) => TestClient.open(url, { Origin: origin, Cookie: user });
  return { server, service, stopSharing, origin, url, openAs };
}

const byCookie: NodeAdmit = ({ headers }) => {
  const owner = headers.get('Cookie');
  return owner !== null && owner !== 'eve' && { owner };
};

function silenceErrors() {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  onTestFinished(() => logged.mockRestore());
  return logged;
}

test("the application keeps its requests and WebSockets, and gets none of the tabs'", async () => {
  const { server, stopSharing, origin, url } = await application();
  expect((await fetch(url)).status).toBe(418);
  for (const path of ['/sync/', '/sync/?room=lobby', '/?room=3f9'])
    await expect(TestClient.open(origin + path)).rejects.toThrow('418');

  new WebSocketServer({ server, path: '/chat' });
  (await TestClient.open(`${origin}/chat`)).socket.terminate();
  const tab = await TestClient.join(`${origin}/sync?key=1&room=3f9`, 'kitchen', 'aaaaaaaaaaaa');
  expect(await tab.hear()).toMatchObject({ type: 'welcome' });
  stopSharing();
  await expect(TestClient.open(url)).rejects.toThrow('400');
});

test('the hook decides on sockets and on HEAD, and sees no page of another origin', async () => {
  const admit = vi.fn(byCookie);
  const { service, url, openAs } = await application({ admit });
  await expect(TestClient.open(url, { Origin: 'https://other.example', Cookie: 'ada' })).rejects.toThrow('403');
  await openAs('ada');
  expect(admit.mock.calls.map(([request]) => request.url)).toEqual([url]);
  await expect(openAs('eve')).rejects.toThrow('403');
  expect(service.metrics()).toContain('tabring_refused_total{reason="hook"} 1');
  const headAs = async (Cookie: string) => (await fetch(url, { method: 'HEAD', headers: { Cookie } })).status;
  expect([await headAs('ada'), await headAs('eve')]).toEqual([200, 403]);
});

test('only a page of an allowed origin may read whether its cookie is admitted', async () => {
  const { url } = await application({ admit: byCookie, origins: ['https://app.example'] });
  const askFrom = async (Origin: string) => {
    const { status, headers } = await fetch(url, { method: 'HEAD', headers: { Origin, Cookie: 'eve' } });
    return [status, headers.get('Access-Control-Allow-Origin'), headers.get('Access-Control-Allow-Credentials')];
  };
  expect(await askFrom('https://app.example')).toEqual([403, 'https://app.example', 'true']);
  expect(await askFrom('https://other.example')).toEqual([403, '*', null]);
});

test('an address has only a limited number of calls of the hook at a time', async () => {
  const answers: ((admitted: false) => void)[] = [];
  const admit = () => new Promise<false>((resolve) => answers.push(resolve));
  const { openAs } = await application({ admit, limits: { connectionsPerAddress: 1 } });
  await expect(Promise.race(['ada', 'ben', 'cleo'].map(openAs))).rejects.toThrow('429');
  expect(answers).toHaveLength(2);
  for (const answer of answers) answer(false);
});

test.each<[string, () => unknown]>([
  ['throws', () => JSON.parse('')],
  ['hangs', () => new Promise(() => undefined)],
  ['returns a response', () => new Response(null, { status: 403 })],
  ['names no owner', () => ({ owner: undefined })],
  ['gives an owner to an unnamed room', () => ({ owner: 'ben', roomOwner: 'ada' })],
  ['gives a wrong quota', () => ({ owner: 'ada', quota: { rooms: Number.NaN } })],
])('a hook that %s admits nobody, and is logged', async (_, hook) => {
  const logged = silenceErrors();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const answer = askHook(Object(hook), undefined);
  await vi.runAllTimersAsync();
  expect(await answer).toBe(503);
  expect(logged).toHaveBeenCalledOnce();
});

test("disconnect ends an owner's sockets, also one that the hook is admitting", async () => {
  const admit = vi.fn(byCookie);
  const { service, openAs } = await application({ admit });
  const [ada, ben] = [await openAs('ada'), await openAs('ben')];
  admit.mockImplementationOnce(() => {
    service.accounts?.disconnect('ada');
    return { owner: 'ada' };
  });
  await Promise.all([ada.closed(), expect(openAs('ada')).rejects.toThrow('503')]);
  ben.say({ type: 'ping' });
  expect(await ben.hear()).toEqual({ type: 'pong' });
});
