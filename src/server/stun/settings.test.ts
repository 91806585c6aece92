import { expect, test } from 'vitest';
import { ownStunUrl, stunFromEnvironment, stunPlace } from './settings.ts';

const everywhere = ['0.0.0.0', '::'];

test.each([
  ['127.0.0.1', {}, undefined],
  ['localhost', {}, undefined],
  ['::1', {}, undefined],
  ['0.0.0.0', {}, { addresses: ['0.0.0.0'], port: 7420 }],
  ['::', {}, { addresses: everywhere, port: 7420 }],
  ['192.0.2.1', {}, { addresses: ['192.0.2.1'], port: 7420 }],
  ['127.0.0.1', { TABRING_STUN_PORT: ' 3478 ' }, { addresses: everywhere, port: 3478 }],
  ['0.0.0.0', { TABRING_STUN: 'stun:stun.shop.example' }, undefined],
  ['0.0.0.0', { TABRING_STUN: 'off' }, undefined],
  ['0.0.0.0', { TABRING_STUN_PORT: 'OFF' }, undefined],
])('[SIG-14] a server on %s with %o answers STUN at %o', (host, environment, place) => {
  expect(stunPlace(stunFromEnvironment(environment), host, 7420)).toEqual(place);
});

test('TABRING_STUN takes addresses as people write them', () => {
  const TABRING_STUN = 'stun:a.example:3478, b.example:19302 STUN://c.example,[2001:db8::1]:3478';
  expect(stunFromEnvironment({ TABRING_STUN }).urls).toEqual([
    'stun:a.example:3478',
    'stun:b.example:19302',
    'stun:c.example',
    'stun:[2001:db8::1]:3478',
  ]);
});

test.each([
  [{ TABRING_STUN: 'turn:a.example' }, 'name it in TABRING_TURN'],
  [{ TABRING_STUN: '3478' }, 'set TABRING_STUN_PORT=3478'],
  [{ TABRING_STUN: 'on' }, 'set TABRING_STUN_PORT=3478'],
  [{ TABRING_STUN: 'https://a.example' }, 'is not an address'],
  [{ TABRING_STUN: 'stun:a.example:70000' }, 'is not an address'],
  [{ TABRING_STUN_PORT: '70000' }, 'must be a port'],
])('%o is refused with the fix', (environment, fix) => {
  expect(() => stunFromEnvironment(environment)).toThrow(fix);
});

test('a tab is told the host by which it has reached the server', () => {
  expect(ownStunUrl('shop.example', 3478)).toBe('stun:shop.example:3478');
  expect(ownStunUrl('[2001:db8::1]:7420', 7420)).toBe('stun:[2001:db8::1]:7420');
  expect([ownStunUrl(undefined, 1), ownStunUrl('a b', 1), ownStunUrl('a"b', 1)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
