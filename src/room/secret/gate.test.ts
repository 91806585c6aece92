import { describe, expect, test } from 'vitest';
import { joinOf } from '../../server/test-client.ts';
import { parseClientMessage } from '../../wire/signaling/client-messages.ts';
import { gateOf } from './gate.fixture.ts';
import { createSecret, keysOf } from './keys.ts';

const keys = keysOf(createSecret(), '', 'kitchen');
const others = keysOf(createSecret(), '', 'kitchen');
const ids = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc'] as const;
const [a, b, c] = [gateOf(ids[0], keys), gateOf(ids[1], keys), gateOf(ids[2], keys)];
const signal = { toInstance: b.self.instance, attempt: '7', data: '[{"type":"offer","sdp":"v=0 secret"}]' };
const ask = { toInstance: '', attempt: '0', data: '' };

describe('[SEC-1] the name of a page load in a closed room', () => {
  test('is made with the secret, for this node alone', () => {
    expect(a.mayBeIn(b.self)).toBe(true);
    expect(a.mayBeIn(gateOf(ids[1], others).self)).toBe(false);
    expect(a.mayBeIn(gateOf(ids[1], undefined).self)).toBe(false);
    expect(a.mayBeIn({ id: ids[2], instance: b.self.instance })).toBe(false);
    const { instance } = b.self;
    for (let at = 0; at < instance.length; at++) {
      const wrong = `${instance.slice(0, at)}${instance[at] === 'A' ? 'B' : 'A'}${instance.slice(at + 1)}`;
      expect(a.mayBeIn({ id: ids[1], instance: wrong })).toBe(false);
    }
  });

  test('suits any signaling server, and is another one after each load', () => {
    const join = joinOf({ room: keys.room, ...a.self });
    expect(parseClientMessage(JSON.stringify(join))).toEqual(join);
    expect(gateOf(ids[0], keys).self.instance).not.toBe(a.self.instance);
  });
});

describe('[SEC-4] signals of a closed room', () => {
  test('cannot be read on their way, and open where they arrive', () => {
    for (const said of [signal, ask]) {
      const sealed = a.seal(ids[1], said);
      expect(sealed.data).not.toContain('offer');
      expect(sealed.data).toMatch(/^\["[\w-]{50,}"\]$/);
      expect(gateOf(ids[1], keys).open(a.self, sealed)).toEqual([said]);
    }
  });

  test('travel together, as the client of the signaling server puts them', () => {
    const two = [signal, { ...signal, data: '[{"type":"candidate"}]' }];
    const boxes = two.flatMap((each) => JSON.parse(a.seal(ids[1], each).data));
    expect(b.open(a.self, { ...signal, data: JSON.stringify(boxes) })).toEqual(two);
  });

  test('are taken once, however they come', () => {
    const sealed = a.seal(ids[1], signal);
    expect([b.open(a.self, sealed), b.open(a.self, sealed)]).toEqual([[signal], []]);
  });

  test('are refused for another node, sender, attempt or page load', () => {
    const sealed = a.seal(ids[1], signal);
    expect(c.open(a.self, sealed)).toBeUndefined();
    expect(b.open(c.self, sealed)).toBeUndefined();
    expect(b.open(gateOf(ids[0], keys).self, sealed)).toBeUndefined();
    expect(b.open(a.self, { ...sealed, attempt: '8' })).toBeUndefined();
    expect(b.open(a.self, { ...sealed, toInstance: '' })).toBeUndefined();
  });

  test('are refused without the secret, and with another one', () => {
    for (const stranger of [gateOf(ids[0], undefined), gateOf(ids[0], others)]) {
      expect(b.open(stranger.self, stranger.seal(ids[1], signal))).toBeUndefined();
      expect(b.open(a.self, stranger.seal(ids[1], signal))).toBeUndefined();
      expect(stranger.open(b.self, b.seal(ids[0], signal))).not.toEqual([signal]);
    }
  });

  test.each(['', 'x', '[', 'null', '{}', '[1]', '[""]', '["x"]', '[[]]', '["AAAA"]', `["${'A'.repeat(200)}"]`])(
    'are refused if they are %j',
    (data) => {
      expect(b.open(a.self, { ...signal, data })).toBeUndefined();
    },
  );
});

test('[SEC-1] a room without a secret needs no proof', () => {
  const open = gateOf(ids[0], undefined);
  expect(open.mayBeIn({ id: ids[1], instance: 'any' })).toBe(true);
  expect(open.seal(ids[1], signal)).toBe(signal);
  expect(open.open(b.self, signal)).toEqual([signal]);
  expect(open.proof(b.self, true, '', '')).toBeUndefined();
});
