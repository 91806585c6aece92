import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { Admission } from '../admission.ts';
import { keeperSettings } from '../settings.ts';
import { tokenRefusal } from '../token.ts';

const secret = 'the secret of the backend';

function tokenFor(app: string, room: string, expires: number, key = secret): string {
  return `${expires}.${createHmac('sha256', key).update(`${expires}\n${app}\n${room}`).digest('hex')}`;
}

test('[KEEP-6] a token counts for its app and room, until it expires', () => {
  const refusalOf = (app: string, room: string, token?: string) => tokenRefusal({ app, room, token }, secret, 100_000);
  const token = tokenFor('shop', 'küche\nnord', 101);
  expect(refusalOf('shop', 'küche\nnord', token)).toBeUndefined();
  expect(refusalOf('shop', 'küche')).toBe('token');
  expect(refusalOf('shop', 'küche', tokenFor('shop', 'küche', 100))).toBe('token-expired');
  const wrong = [
    refusalOf('shop', 'garden', token),
    refusalOf('', 'küche\nnord', token),
    refusalOf('shop\nküche', 'nord', token),
    refusalOf('shop', 'küche\nnord', token.replace('101', '999')),
    refusalOf('shop', 'küche\nnord', token.slice(0, -1)),
    refusalOf('shop', 'küche', tokenFor('shop', 'küche', 101, 'another secret')),
  ];
  expect(new Set(wrong)).toEqual(new Set(['token-wrong']));
});

test('[KEEP-6] the function in OPERATION makes a token that the keeper takes', async () => {
  const page = readFileSync(new URL('../../../docs/operation/keeper.md', import.meta.url), 'utf8');
  const [, code = ''] = /^```js\n(import \{ createHmac \}.*?)^```$/ms.exec(page) ?? [];
  const { keepToken } = await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
  vi.stubEnv('TABRING_KEEPER_SECRET', secret);
  const token = keepToken('~notes');
  vi.unstubAllEnvs();
  expect(tokenRefusal({ app: '', room: '~notes', token }, secret, Date.now())).toBeUndefined();
});

test('[KEEP-4] each address has its own allowance of new rooms, and a refused request takes none of it', () => {
  const admission = new Admission(keeperSettings({ TABRING_KEEPER_ROOMS: '1', TABRING_KEEPER_ROOMS_PER_HOUR: '1' }));
  const request = { app: '', room: 'kitchen' };
  const none = { rooms: 0, roomsOf: () => 0, hasToken: () => false };
  expect(admission.refusalOf(request, 'a', { ...none, rooms: 1 })).toBe('full');
  expect(admission.refusalOf(request, 'a', none)).toBeUndefined();
  admission.sweep();
  expect(['a', 'b'].map((address) => admission.refusalOf(request, address, none))).toEqual(['rate', undefined]);
});

test.each([
  ['TABRING_KEEPER_ROOMS', 'many'],
  ['TABRING_KEEPER_ROOM_BYTES', '50MB'],
  ['TABRING_KEEPER_OPEN_ROOMS', '0'],
  ['TABRING_KEEPER_UNUSED_DAYS', '0'],
  ['TABRING_KEEPER_SECRET', ''],
])('[KEEP-4] %s="%s" is refused by its name', (name, text) => {
  expect(() => keeperSettings({ [name]: text })).toThrow(name);
});

test.each(['-1', '1.5', '367', 'week'])('[DAY-1] %s is refused as a number of days', (days) => {
  expect(() => keeperSettings({ TABRING_KEEPER_DAYS: days })).toThrow('--keep-days');
});
