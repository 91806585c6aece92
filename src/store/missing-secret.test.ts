import { expect, test } from 'vitest';
import { createSecret } from '../room/secret/keys.ts';
import { MemoryHub } from '../testing/memory-transport.ts';
import { checkHasSecret } from './missing-secret.ts';

const missing: object = { secret: undefined };
const ports = { transport: new MemoryHub().transport() };

test.each([
  { room: '~list' },
  { room: '~list', ...missing },
  { room: 'list', ...missing },
  { room: 'list', ...missing, ports },
])('options without their secret are refused, unless a public room is meant: %#', (options) => {
  expect(() => checkHasSecret(options)).toThrow(/is missing.*allowPublic/);
  expect(() => checkHasSecret({ ...options, allowPublic: true })).not.toThrow();
});

test.each([{ room: 'kitchen' }, { room: '~list', secret: createSecret() }, { room: '~list', ports }])(
  'a public name, a secret, or a transport of its own is enough: %#',
  (options) => {
    expect(() => checkHasSecret(options)).not.toThrow();
  },
);
