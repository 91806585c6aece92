import { describe, expect, test } from 'vitest';
import { isClosed, nameOfRoom } from '../../src/room/invitations/invitation-url.ts';
import { cutShort, formatRoute, keyProblem, newRoom, parseRoute, type Route } from './router.ts';

const secret = 'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8';

describe('routes', () => {
  const routes: Route[] = [
    { page: 'home' },
    { page: 'cart', room: 'calm-cove-x2', cart: 'main' },
    { page: 'cart', room: 'a/b?c#d e', cart: '50 % & more' },
    { page: 'ring', room: 'r' },
    { page: 'ring', room: 'r', key: 'cart/main', node: 'abcdefghijkl' },
    { page: 'ring', room: 'r', key: 'ключ=&?' },
    { page: 'ring', room: 'r', key: 'cart/main', show: 'browser' },
    { page: 'ring', room: 'r', show: 'log' },
    { page: 'ring', room: 'r', node: 'abcdefghijkl', show: 'links' },
    { page: 'ring', room: 'r', key: 'cart/main', stop: 0, owners: true },
    { page: 'ring', room: 'r', key: 'cart/main', own: true },
    { page: 'ring', room: 'r', show: 'log', find: 'Otter & put' },
    { page: 'cart', room: '~calm-cove-x2f7', cart: 'main', secret },
    { page: 'ring', room: '~calm-cove-x2f7', key: 'cart/main', secret },
    { page: 'learn' },
    { page: 'learn', lesson: 'walk' },
    { page: 'learn', lesson: 'walk', step: 3 },
    { page: 'states' },
    { page: 'states', fixture: 'three-tabs' },
    { page: 'states', fixture: 'three-tabs', mirrored: true },
  ];
  test.each(routes)('%j survives being an address', (route) => {
    expect(parseRoute(formatRoute(route))).toEqual(route);
  });

  test('an unknown detail is ignored', () => {
    expect(parseRoute('#/r/calm/ring?show=nothing&stop=2')).toEqual({ page: 'ring', room: 'calm' });
    expect(parseRoute('#/r/calm/ring?key=k&stop=-1')).toEqual({ page: 'ring', room: 'calm', key: 'k' });
  });

  test('a room alone opens its main cart', () => {
    expect(parseRoute('#/r/calm')).toEqual({ page: 'cart', room: 'calm', cart: 'main' });
    expect(parseRoute('#/r/calm/')).toEqual({ page: 'cart', room: 'calm', cart: 'main' });
    expect(parseRoute('#/r/calm/cart/')).toEqual({ page: 'cart', room: 'calm', cart: 'main' });
    expect(parseRoute('#/r/calm/cart/two/')).toEqual({ page: 'cart', room: 'calm', cart: 'two' });
    expect(parseRoute('#/r/calm/ring/?key=k')).toEqual({ page: 'ring', room: 'calm', key: 'k' });
  });

  test('an impossible step is ignored', () => {
    for (const step of ['0', '-1', '1.5', 'x', '']) {
      expect(parseRoute(`#/learn/walk?step=${step}`)).toEqual({ page: 'learn', lesson: 'walk' });
    }
  });

  test.each(['', '#', '#/'])('%j is home, which makes a room', (hash) => {
    expect(parseRoute(hash)).toEqual({ page: 'home' });
  });

  test.each([
    ['#/x', 'The URL does not point to a page.'],
    ['#kitchen', 'The URL does not point to a page.'],
    ['#/r', 'The URL does not include a room.'],
    ['#/r/', 'The URL does not include a room.'],
    ['#/r/calm/nowhere', 'A room has no page “nowhere”.'],
    ['#/learn/walk/x', 'Lessons have no subpages.'],
    ['#/r/calm/ring/x', 'The ring has no subpages.'],
    ['#/r/calm/cart/main/x', 'The URL has extra parts at the end.'],
    [`#/r/calm/cart/main?s=${secret}`, 'The URL includes a secret, but this room does not use one.'],
    [`#/r/~calm/cart/main?s=${secret.slice(1)}`, cutShort()],
    ['#/r/~calm/ring?s=', cutShort()],
    ['#/r/~calm/ca', cutShort()],
    [`#/r/${'x'.repeat(129)}/cart/main`, 'The room’s name has 129 characters; the maximum is 128.'],
    [
      `#/r/calm/cart/${'é'.repeat(600)}`,
      'The cart’s name is too long. Keys are limited to 1024 bytes, and this one is 1205. Shorten it.',
    ],
  ])('%j is wrong, opens no room, and says why', (hash, why) => {
    expect(parseRoute(hash)).toEqual({ page: 'wrong', hash, why });
  });

  test('[KEY-1] a key that the store refuses has a reason', () => {
    expect(keyProblem('k'.repeat(1024))).toBeUndefined();
    expect(keyProblem('k'.repeat(1025))).toContain('1025. Shorten it');
    expect(keyProblem('')).toContain('Enter a key');
  });

  test('a broken escape is taken as it stands', () => {
    expect(parseRoute('#/r/50%/cart/%E0%A4')).toEqual({ page: 'cart', room: '50%', cart: '%E0%A4' });
  });

  test('new rooms are closed, differ by their bytes and need no escaping', () => {
    const room = newRoom((bytes) => bytes.fill(7));
    expect(room).toMatch(/^~[a-z]+-[a-z]+-[a-z2-9]{4}$/);
    expect(isClosed(room)).toBe(true);
    expect(encodeURIComponent(room)).toBe(room);
    expect(nameOfRoom(room)).toBe(room.slice(1));
    expect(newRoom((bytes) => bytes.fill(8))).not.toBe(room);
  });
});
