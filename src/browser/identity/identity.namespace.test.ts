import { describe, expect, test } from 'vitest';
import { limits } from '../../core/limits.ts';
import { addressOf, namespaceOf } from '../../network/namespace.ts';
import { createSecret, keysOf } from '../../room/secret/keys.ts';

const plain = { room: 'kitchen', signaling: 'ws://a.example/' };

describe('[ID-1] the names of a room', () => {
  test('each application, signaling server and room has databases of its own', () => {
    const namespaces = [
      plain,
      { ...plain, app: 'shop' },
      { ...plain, signaling: 'ws://b.example/' },
      { ...plain, signaling: 'ws://a.example:81/' },
      { ...plain, signaling: 'ws://a.example/other' },
      { ...plain, room: 'kitchen/' },
      { ...plain, room: 'bath' },
      { ...plain, app: 'shop/', room: '' },
    ].map(namespaceOf);
    expect(new Set(namespaces.map(({ prefix }) => prefix)).size).toBe(namespaces.length);
    const same = ['wss://a.example', 'ws://a.example/?token=1#x', 'ws://A.example:80/'];
    for (const signaling of same) expect(namespaceOf({ ...plain, signaling }).prefix).toBe(namespaceOf(plain).prefix);
  });

  test('no room of this build has a name of 0.1.0, whatever a link calls it', () => {
    const { prefix, prefixes } = namespaceOf(plain);
    expect(prefixes).toEqual([prefix, 'tabring/kitchen/']);
    for (const room of [prefix.replace(/^tabring./, '').slice(0, -1), '/a.example%2F/kitchen', prefix]) {
      expect(namespaceOf({ ...plain, room }).prefixes).not.toContain(prefix);
    }
    expect(namespaceOf({ ...plain, app: 'shop' }).prefixes).toHaveLength(1);
  });

  test('[SEC-1] a room with a secret is named after its keys, and is no room without one', () => {
    const secret = createSecret();
    const namespace = namespaceOf({ ...plain, secret });
    const { room } = keysOf(secret, '', 'kitchen');
    expect(namespace).toMatchObject({ room, prefixes: [namespace.prefix] });
    expect(JSON.stringify(namespace)).not.toContain(secret);
    const namespaces = [
      { ...plain, secret },
      { ...plain, secret, app: 'shop' },
      { ...plain, secret, room: 'bath' },
      { ...plain, secret, signaling: 'ws://b.example/' },
      { ...plain, secret: createSecret() },
    ].map(namespaceOf);
    expect(new Set(namespaces.map(({ prefix }) => prefix)).size).toBe(namespaces.length);
    // The signaling server knows the room's derived name. No address with this name may open a database of the room.
    const [, host = ''] = /:(.*?)\//.exec(namespace.prefix) ?? [];
    for (const named of [room, `/${room}`, `${host}/${room}`, namespace.prefix]) {
      for (const app of ['', host, '+secret:']) {
        expect(namespaceOf({ ...plain, app, room: named }).prefixes).not.toContain(namespace.prefix);
      }
    }
  });

  test('[SIG-1] rooms of applications do not meet at the signaling server', () => {
    expect(namespaceOf(plain).room).toBe('kitchen');
    const [shop, mail] = ['shop', 'mail'].map((app) => namespaceOf({ ...plain, app }).room);
    expect(shop).not.toBe(mail);
    expect(namespaceOf({ ...plain, app: 'shop', room: 'r'.repeat(limits.roomLength) }).room).toMatch(/^[0-9a-f]{64}$/);
  });
});

describe('[SIG-6] the address by which a room calls its signaling server', () => {
  const labelOf = (room: string) => addressOf({ signaling: 'ws://a.example', room }).searchParams.get('room');

  test.each([
    ['ws://a.example', 'ws://a.example/?room='],
    ['wss://a.example/some/path', 'wss://a.example/some/path?room='],
    ['ws://a.example/?token=a%20b+c&bare', 'ws://a.example/?token=a%20b+c&bare&room='],
    ['ws://a.example/?', 'ws://a.example/?room='],
    ['ws://a.example/?room=mine#x', 'ws://a.example/?room=mine&room='],
  ])('%s ends with the id and the label of the room, and is else as it was given', (signaling, begin) => {
    const address = addressOf({ signaling: new URL(signaling), room: 'kitchen' });
    address.hash = '';
    expect(address.href).toMatch(/tabring-id=[\da-f]{32}&room=[\da-f]{3}$/);
    expect(address.href.replace(/tabring-id=\w+&/, '').slice(0, -3)).toBe(begin);
  });

  test('the label is the same in every tab of a room, and many rooms share one', () => {
    expect(labelOf('kitchen')).toBe(labelOf('kitchen'));
    const labels = new Set(Array.from({ length: 20_000 }, (_, room) => labelOf(`room ${room}`)));
    expect(labels.size).toBeGreaterThan(4000);
    expect(labels.size).toBeLessThanOrEqual(4096);
  });
});
