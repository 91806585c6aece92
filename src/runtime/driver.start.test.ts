import { expect, test } from 'vitest';
import { encode } from '../wire/codec.ts';
import { encodeGreeting } from '../wire/greeting.ts';
import { protocol } from '../wire/version.ts';
import { peer, ping, self, starting, turn } from './driver.fixture.ts';

test('a new node meets peers while its storage opens, and hears them after the opening', async () => {
  const { storage, wire, inputs, start } = starting(undefined, { node: self, fresh: true });
  wire.handlers?.up(peer);
  for (const bytes of [encodeGreeting({ protocol, heard: true }), encode(ping(1))]) wire.handlers?.message(peer, bytes);
  await turn();
  expect(inputs).toEqual([]);
  storage.opened();
  await start;
  await turn();
  // The last input says that the signaling server has not answered ([PUT-15]).
  expect(inputs.map(({ type }) => type)).toEqual(['opened', 'peer-up', 'message', 'unlinked']);
});

test('a node that may be an owner meets no peer until it can answer', async () => {
  const { storage, wire, start } = starting(undefined, { node: self, fresh: false });
  await turn();
  expect(wire.handlers).toBeUndefined();
  storage.opened();
  await start;
  expect(wire.handlers).toBeDefined();
});
