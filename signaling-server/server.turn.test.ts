import { afterEach, expect, it } from 'vitest';
import { joinOf, TestClient } from '../src/server/test-client.ts';
import { credentialsOf, turnFromEnvironment } from '../src/server/turn.ts';
import { protocol } from '../src/wire/version.ts';
import { type RunningServer, startServer } from './server.ts';

const urls = ['turn:turn.shop.example:3478', 'turns:turn.shop.example:5349?transport=tcp'];
const node = 'aaaaaaaaaaaa';
let server: RunningServer | undefined;

afterEach(() => server?.close());

it('[NET-6] signs credentials as coturn expects them, valid for a day', () => {
  // By `printf %s 1700086400:aaaaaaaaaaaa | openssl dgst -sha1 -hmac secret -binary | base64`
  expect(credentialsOf({ urls, secret: 'secret' }, node, 1_700_000_000_000)).toEqual({
    urls,
    username: '1700086400:aaaaaaaaaaaa',
    credential: 'ajXkLJRwoYlTiEchEUGKfXiC3h8=',
  });
});

it('[NET-6] each tab gets credentials with its welcome, if there is a TURN server', async () => {
  const turn = { urls, secret: 'secret' };
  server = await startServer({ turn });
  const [first, second] = [await TestClient.join(server.url, 'room', node), await TestClient.open(server.url)];
  expect(await first.hear()).toMatchObject({ type: 'welcome', protocol, iceServers: [{ urls, username: /:a{12}$/ }] });
  second.say(joinOf({ room: 'room', id: 'bbbbbbbbbbbb', instance: 'one' }));
  expect(await first.hear()).toEqual({ type: 'joined', peer: { id: 'bbbbbbbbbbbb', instance: 'one' } });
  await server.close();
  server = await startServer();
  expect(await (await TestClient.join(server.url, 'room', node)).hear()).toEqual({
    type: 'welcome',
    protocol,
    peers: [],
  });
});

it('[NET-6] passes a fixed user and password on to each tab', async () => {
  const fixed = { TABRING_TURN: urls.join(), TABRING_TURN_USER: 'shop', TABRING_TURN_PASSWORD: 'p@ss:word' };
  server = await startServer({ turn: turnFromEnvironment(fixed) });
  expect(await (await TestClient.join(server.url, 'room', node)).hear()).toMatchObject({
    iceServers: [{ urls, username: 'shop', credential: 'p@ss:word' }],
  });
  for (const wrong of [{ TABRING_TURN_USER: '' }, { TABRING_TURN_PASSWORD: '' }, { TABRING_TURN_SECRET: 'secret' }])
    expect(() => turnFromEnvironment({ ...fixed, ...wrong })).toThrow('set either TABRING_TURN_SECRET, or both');
});

it('reads the addresses and the secret from the environment, and says what is wrong', () => {
  const secret = 'secret';
  expect(turnFromEnvironment({})).toBeUndefined();
  expect(turnFromEnvironment({ TABRING_TURN: '', TABRING_TURN_SECRET: '' })).toBeUndefined();
  expect(turnFromEnvironment({ TABRING_TURN: urls.join(', '), TABRING_TURN_SECRET: secret })).toEqual({ urls, secret });
  expect(() => turnFromEnvironment({ TABRING_TURN: urls[0] })).toThrow('TABRING_TURN_SECRET is not set');
  expect(() => turnFromEnvironment({ TABRING_TURN_SECRET: secret })).toThrow('TABRING_TURN is not set');
  for (const wrong of [
    'turn.shop.example',
    'https://turn.shop.example',
    'turn://turn.shop.example',
    'turn:',
    'stun:a.example',
  ]) {
    expect(() => turnFromEnvironment({ TABRING_TURN: wrong, TABRING_TURN_SECRET: secret })).toThrow(`"${wrong}"`);
  }
});
