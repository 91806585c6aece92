import { encode as pack } from '@msgpack/msgpack';
import { expect, test, vi } from 'vitest';
import { encode } from '../wire/codec.ts';
import { encodeGreeting } from '../wire/greeting.ts';
import { protocol } from '../wire/version.ts';
import { onMessage, peer, ping, started, turn } from './driver.fixture.ts';

const stranger = 'dddddddddddd';
const own = encodeGreeting({ protocol, heard: false });

/** A third link comes up. For each message that the node gets from its first peer, it sends one to the new one. */
async function withStranger() {
  const driven = await started(onMessage((seq) => ({ sends: [{ to: stranger, message: ping(seq + 1) }] })));
  driven.wire.handlers?.up(stranger);
  await turn();
  driven.inputs.length = 0;
  return { ...driven, say: (bytes: Uint8Array) => driven.wire.handlers?.message(stranger, bytes) };
}

test('[NET-5] the first message on a link is the greeting, and nothing else until the peer has greeted', async () => {
  const { wire, inputs, receive, say } = await withStranger();
  expect(wire.raw).toEqual([own]);
  receive(ping(1));
  await turn();
  expect(wire.raw).toEqual([own]);
  expect(say(own)).toBe(true);
  await turn();
  expect(inputs.at(-1)).toEqual({ type: 'peer-up', peer: stranger });
  receive(ping(2));
  await turn();
  expect(wire.raw).toEqual([own, encodeGreeting({ protocol, heard: true }), encode(ping(3))]);
  expect(wire.sent.at(-1)).toMatchObject({ peer: stranger, lane: 'control' });
});

test('[NET-5] a foreign peer gets greetings alone, and reaches no step', async () => {
  const { driver, wire, inputs, receive, say } = await withStranger();
  say(encodeGreeting({ protocol: protocol + 1, heard: true }));
  for (let count = 0; count < 50; count++) expect(say(encode(ping(count)))).toBe(true);
  expect(say(Uint8Array.of(1, 2, 3))).toBe(true);
  receive(ping(1));
  await turn();
  expect(inputs).toEqual([{ type: 'message', from: peer, message: ping(1) }]);
  await vi.advanceTimersByTimeAsync(2000);
  expect(new Set(wire.raw.map(String))).toEqual(new Set([String(own)]));
  expect(driver.alarms()).toMatchObject([{ code: 'other-version' }]);
  wire.handlers?.down(stranger);
  await turn();
  expect(inputs).toHaveLength(1);
  expect(driver.alarms()).toEqual([]);
});

test('[NET-3] an unknown type of message is an offence, as a malformed one is', async () => {
  const { inputs, receive, say } = await withStranger();
  say(own);
  await turn();
  expect(say(pack({ type: 'unknown', id: 1 }))).toBe(false);
  expect(say(pack({ type: 'ping' }))).toBe(false);
  expect(say(Uint8Array.of(0xc1))).toBe(false);
  expect(say(pack([]))).toBe(false);
  await turn();
  expect(inputs).toEqual([{ type: 'peer-up', peer: stranger }]);
  receive(ping(1));
  await turn();
  expect(inputs).toHaveLength(2);
});

test('[NET-2] [MEM-6] the core is told that a peer has said goodbye', async () => {
  const { inputs, wire } = await withStranger();
  wire.handlers?.down(peer, true);
  await turn();
  expect(inputs).toEqual([{ type: 'peer-down', peer, saidGoodbye: true }]);
});

test('[MEM-27] introduced() does not wait for direct links to members that a relay reaches', async () => {
  const { driver, wire, receive } = await started(onMessage(() => ({ notices: [{ kind: 'members-reached' }] })));
  vi.spyOn(wire, 'introduced').mockReturnValue(new Promise(() => undefined));
  const introduced = vi.fn();
  void driver.introduced().then(introduced);
  await turn();
  expect(introduced).not.toHaveBeenCalled();
  receive(ping(1));
  await turn();
  expect(introduced).toHaveBeenCalled();
});

test('[NET-5] introduced() waits for the greetings of linked peers', async () => {
  const { driver, say } = await withStranger();
  let isIntroduced = false;
  void driver.introduced().then(() => {
    isIntroduced = true;
  });
  await turn();
  expect(isIntroduced).toBe(false);
  say(own);
  await turn();
  expect(isIntroduced).toBe(true);
});
