import { expect, test } from 'vitest';
import { readNetwork } from './network.ts';

test('addresses are read as people write them', async () => {
  const environment = { TABRING_PUBLIC_ADDRESS: ' [2001:db8::7] ', TABRING_UDP_HOST: 'localhost' };
  expect(await readNetwork(undefined, environment)).toEqual({ publicAddress: '2001:db8::7', udpHost: '127.0.0.1' });
  expect(await readNetwork(undefined, { TABRING_PUBLIC_ADDRESS: '' })).toEqual({});
});

test.each([
  [{ TABRING_PUBLIC_ADDRESS: '203.0.113.7:50000' }, 'without a port'],
  [{ TABRING_PUBLIC_ADDRESS: '203.0.113' }, 'must be one IP address'],
  [{ TABRING_PUBLIC_ADDRESS: 'https://shop.example' }, 'must be one IP address'],
  [{ TABRING_PUBLIC_ADDRESS: 'localhost' }, 'resolves to 127.0.0.1'],
  [{ TABRING_UDP_HOST: '203.0.113.7' }, 'Put a public address in TABRING_PUBLIC_ADDRESS'],
])('%o is refused with the fix', async (environment, fix) => {
  await expect(readNetwork(undefined, environment)).rejects.toThrow(fix);
});
