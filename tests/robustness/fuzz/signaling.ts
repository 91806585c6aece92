/**
 * Fuzzes signaling messages with the server, with its clients, and with peers that relay them. None of them throws, and
 * other clients get only messages that they accept ([SIG-1], [SIG-2]). A stranger who repeats or changes the messages
 * of members does not get into a room with a secret ([SEC-1]).
 */

import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Neighbour } from '../../../src/network/links/link-state.ts';
import { SignalRouter } from '../../../src/network/signaling/signal-router.ts';
import { gateOf } from '../../../src/room/secret/gate.fixture.ts';
import { createSecret, keysOf } from '../../../src/room/secret/keys.ts';
import { Rooms } from '../../../src/server/rooms.ts';
import { joinOf } from '../../../src/server/test-client.ts';
import { decodePayload } from '../../../src/wire/digest-messages.ts';
import { mutated } from '../../../src/wire/mutated.fixture.ts';
import { parseClientMessage } from '../../../src/wire/signaling/client-messages.ts';
import { parseServerMessage, typeOf } from '../../../src/wire/signaling/protocol.ts';
import { protocol } from '../../../src/wire/version.ts';
import { wrong } from './mutations.ts';
import { type Target, targetOf } from './property.ts';

const ids = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc'];
const payload = { toInstance: 'i', attempt: 'x', data: '[{"type":"offer","sdp":"v=0"}]' };
const peer = { id: ids[0], instance: 'i' };
/** A node's report about another one. */
const seen = { id: ids[0], status: 'up', to: 'open', from: 'cut' };
const samples: readonly unknown[] = [
  ...ids.map((id) => joinOf({ room: 'r', id, instance: 'i' })),
  ...ids.map((id) => joinOf({ room: 'r', id, instance: 'j', token: `the token of ${id}` })),
  ...ids.map((to) => ({ type: 'signal', to, payload })),
  { type: 'welcome', protocol, peers: [peer] },
  { type: 'joined', peer },
  { type: 'left', peer },
  { type: 'signal', from: peer, payload },
  { type: 'ping' },
  { type: 'pong' },
  { type: 'bye' },
  { type: 'ask' },
  { type: 'digest', digest: { members: [seen], hints: [], keys: 1, p99: { get: 1, put: 0 } } },
];
const edges: readonly unknown[] = [
  null,
  true,
  -1,
  1e308,
  '',
  'x',
  '\ud800',
  '__proto__',
  'x'.repeat(33),
  'x'.repeat(129),
  'x'.repeat(49_153),
  [],
  {},
  [[]],
  ids[1],
  '💡'.repeat(64),
  'join',
  'signal',
  'constructor',
  { __proto__: null },
  '\u0000\u2028',
];
const encoder = new TextEncoder();
const decoder = new TextDecoder();

const texts = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 60 }),
  fc.json({ maxDepth: 3 }),
  {
    weight: 2,
    arbitrary: mutated(samples.map((sample) => encoder.encode(JSON.stringify(sample)))).map((bytes) =>
      decoder.decode(bytes),
    ),
  },
  { weight: 3, arbitrary: wrong(samples, edges).map((sample) => JSON.stringify(sample) ?? '') },
);
const inputs = fc.record({ socket: fc.nat(3), text: texts, bytes: fc.option(fc.uint8Array({ maxLength: 40 })) });

/** Checks that clients accept a message that the server or a peer passes on. */
function mustBeTaken(message: unknown): void {
  const parsed = parseServerMessage(JSON.stringify(message));
  if (!isDeepStrictEqual(parsed, message)) throw new Error(`no client accepts ${JSON.stringify(message)}`);
}

function room() {
  const rooms = new Rooms<number>({
    rooms: 4,
    peersPerRoom: 4,
    crowdedAbove: 2,
    keptMs: 10,
    keptIds: 3,
    roomJoinsPerSecond: 1000,
    roomJoinBurst: 3,
  });
  let now = 0;
  return (socket: number, text: string): void => {
    const message = parseClientMessage(text);
    now += 1;
    if (message?.type === 'signal') {
      const delivery = rooms.relay(socket, message.to, message.payload);
      if (delivery) mustBeTaken(delivery.message);
    } else if (message?.type === 'join') {
      for (const { message: told } of rooms.leave(socket, now)) mustBeTaken(told);
      const { id, instance, token, isMember } = message;
      const joined = rooms.join(socket, message.room, { peer: { id, instance }, proof: token, isMember }, now);
      for (const { message: told } of joined.ok ? joined.deliveries : []) mustBeTaken(told);
    }
    if (message?.type === 'ping' && message.isMember !== undefined)
      for (const { message: told } of rooms.setMembership(socket, message.isMember)) mustBeTaken(told);
    if (rooms.peers > 4 || rooms.rooms > 4) throw new Error('more are in rooms than there are sockets');
  };
}

function relay() {
  const sent: Uint8Array[] = [];
  const neighbours = ids.map(
    (id): Neighbour => ({
      peer: id,
      instance: 'i',
      sendPayload: (bytes) => void sent.push(bytes),
      end: () => undefined,
      hangUp: () => undefined,
      cut: () => undefined,
    }),
  );
  const introductions = new SignalRouter({
    neighbours: () => neighbours,
    relays: () => neighbours,
    direct: () => [],
    send: () => undefined,
    receive: () => undefined,
    replaced: () => undefined,
    lineage: () => undefined,
    other: (_, payload) => decodePayload(payload) !== undefined,
  });
  return (from: number, bytes: Uint8Array): void => {
    const neighbour = neighbours[from % neighbours.length];
    if (neighbour) introductions.payload(neighbour, bytes);
    for (const payload of sent.splice(0)) mustBeTaken(JSON.parse(decoder.decode(payload)));
  };
}

/** `at`: which character of a sealed signal, or which byte of a proof, is changed. */
function closedRoom() {
  const keys = keysOf(createSecret(), '', 'r');
  const gate = gateOf('aaaaaaaaaaaa', keys);
  const member = gateOf('bbbbbbbbbbbb', keys);
  const sdp = `a=fingerprint:sha-256 ${Array.from({ length: 32 }, () => '00').join(':')}`;
  const sealed = member.seal(gate.self.id, payload);
  return (text: string, bytes: Uint8Array, at: number): void => {
    const changed = sealed.data.slice(0, at) + text.slice(0, 3) + sealed.data.slice(at + 1);
    for (const data of [text, ...(changed === sealed.data ? [] : [changed])]) {
      if (gate.open(member.self, { ...payload, data })?.length) throw new Error(`a stranger was heard: ${data}`);
    }
    for (const hello of [bytes, Uint8Array.of(1, 1, 0, 0, ...bytes), 'its own'] as const) {
      const proof = gate.proof(member.self, true, sdp, sdp);
      const answer = proof?.hear(hello === 'its own' ? proof.hello : hello);
      if (!(answer instanceof Uint8Array)) continue;
      const flipped = answer.map((byte, place) => (place === at % answer.length ? byte ^ (bytes[0] ?? 0) : byte));
      if (proof?.hear(flipped) !== 'refused') throw new Error('a stranger was let in');
    }
  };
}

export const signaling: Target = targetOf('signaling', inputs, async () => {
  const tellRoom = room();
  const tellPeer = relay();
  const tellClosedRoom = closedRoom();
  return {
    check({ socket, text, bytes }) {
      typeOf(text);
      tellRoom(socket, text);
      parseServerMessage(text);
      tellPeer(socket, encoder.encode(text));
      if (bytes) tellPeer(socket, bytes);
      if (bytes) tellClosedRoom(text, bytes, text.length);
    },
  };
});
