import { describe, expect, test } from 'vitest';
import { keysOf } from './keys.ts';
import { type CertifiedPeer, fingerprintOf, LinkProof } from './link-proof.ts';

const secret = 'AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8';
const { link: key } = keysOf(secret, '', 'kitchen');
const { link: otherKey } = keysOf(secret, '', 'bath');
const one: CertifiedPeer = { id: 'aaaaaaaaaaaa', instance: 'first', fingerprint: 'AA' };
const other: CertifiedPeer = { id: 'bbbbbbbbbbbb', instance: 'second', fingerprint: 'BB' };
const between: CertifiedPeer = { id: 'cccccccccccc', instance: 'third', fingerprint: 'CC' };

type Change = (bytes: Uint8Array) => Uint8Array;
const same: Change = (bytes) => bytes;

/** The verdict of each of two ends, if `change` is applied to their messages on the way. */
function meet(starter: LinkProof, answerer: LinkProof, change: { hello?: Change; proof?: Change } = {}): unknown[] {
  const { hello = same, proof = same } = change;
  const proofs = [starter.hear(hello(answerer.hello)), answerer.hear(hello(starter.hello))] as const;
  const [ofStarter, ofAnswerer] = proofs;
  if (typeof ofStarter === 'string' || typeof ofAnswerer === 'string') return [...proofs];
  return [starter.hear(proof(ofAnswerer)), answerer.hear(proof(ofStarter))];
}

const starting = (self = one, peer = other, by = key) => new LinkProof(by, self, peer, true);
const answering = (self = other, peer = one, by = key) => new LinkProof(by, self, peer, false);
const refused = ['refused', 'refused'];

describe('[SEC-1] two ends of a connection', () => {
  test('let each other in if they have the key, and mean each other', () => {
    expect(meet(starting(), answering())).toEqual(['in', 'in']);
  });

  test('refuse each other without the key of this room', () => {
    expect(meet(starting(), answering(other, one, otherKey))).toEqual(refused);
    expect(meet(starting(one, other, otherKey), answering())).toEqual(refused);
  });

  test('refuse a node between them that has certificates of its own, and passes all on', () => {
    const [seenByOne, seenByOther] = [
      { ...other, fingerprint: 'CC' },
      { ...one, fingerprint: 'CC' },
    ];
    expect(meet(starting(one, seenByOne), answering(other, seenByOther))).toEqual(refused);
  });

  test('refuse a member that passes their proofs on as those of another node', () => {
    expect(meet(starting(one, between), answering(other, one))).toEqual(refused);
    expect(meet(starting(one, { ...other, instance: 'before' }), answering())).toEqual(refused);
  });

  test('refuse their own hellos and proofs, sent back', () => {
    const end = starting();
    const answer = end.hear(end.hello);
    expect(answer).toBeInstanceOf(Uint8Array);
    expect(answer instanceof Uint8Array && end.hear(answer)).toBe('refused');
    expect(meet(starting(), starting(other, one))).toEqual(refused);
  });

  test('refuse a proof of an earlier connection between the same two', () => {
    const heard: Uint8Array[] = [];
    const record: Change = (bytes) => {
      heard.push(bytes);
      return bytes;
    };
    expect(meet(starting(), answering(), { hello: record, proof: record })).toEqual(['in', 'in']);
    const [hello, , proof] = heard;
    const again = starting();
    again.hear(hello ?? new Uint8Array());
    expect(again.hear(proof ?? new Uint8Array())).toBe('refused');
  });

  test('cannot be talked down to an older version, nor up', () => {
    for (const at of [0, 1]) {
      for (const value of [0, 1, 2, 255]) {
        const hello: Change = (bytes) => bytes.with(at, value);
        expect([at, value, ...meet(starting(), answering(), { hello })]).toEqual(
          value === 1 ? [at, value, 'in', 'in'] : [at, value, ...refused],
        );
      }
    }
  });

  test('take a hello to which a later build adds, and refuse a changed, cut or overlong one', () => {
    const later = (end: LinkProof): LinkProof =>
      Object.assign(end, { hello: Uint8Array.of(7, ...end.hello.subarray(1), 1, 2, 3) });
    expect(meet(later(starting()), answering())).toEqual(['in', 'in']);
    for (const at of [2, 3, 33])
      expect(meet(starting(), answering(), { hello: (bytes) => bytes.with(at, (bytes[at] ?? 0) ^ 1) })).toEqual(
        refused,
      );
    for (const length of [0, 1, 33, 1025])
      expect(starting().hear(new Uint8Array(length).fill(1, 0, 2))).toBe('refused');
  });

  test('refuse a proof that is cut, longer or one bit off', () => {
    for (const proof of [(bytes) => bytes.subarray(1), (bytes) => Uint8Array.of(...bytes, 0), flipped] as Change[])
      expect(meet(starting(), answering(), { proof })).toEqual(refused);
  });

  test('refuse each other if a description names no certificate', () => {
    expect(meet(starting({ ...one, fingerprint: undefined }), answering())[0]).toBe('refused');
    expect(meet(starting(one, { ...other, fingerprint: undefined }), answering())[0]).toBe('refused');
  });
});

const flipped: Change = (bytes) => bytes.with(0, (bytes[0] ?? 0) ^ 1);

describe('[SEC-1] the certificate in a description', () => {
  const hex = Array.from({ length: 32 }, (_, at) => (at + 100).toString(16)).join(':');
  const line = `a=fingerprint:sha-256 ${hex}`;

  test('is its one fingerprint, wherever it stands, and however it is written', () => {
    const found = [`v=0\r\n${line}\r\nm=application\r\n`, `v=0\nm=application\n${line}`].map(fingerprintOf);
    expect(found).toEqual([hex.toUpperCase(), hex.toUpperCase()]);
    expect(fingerprintOf(line.toUpperCase().replace('A=', 'a='))).toBe(hex.toUpperCase());
  });

  test.each([
    ['nothing', ''],
    ['none', 'v=0\r\nm=application\r\n'],
    ['two', `${line}\r\nm=application\r\n${line}`],
    ['one that is weaker', 'a=fingerprint:sha-1 00:11:22:33:44:55:66:77:88:99:AA:BB:CC:DD:EE:FF:00:11:22:33'],
    ['one with another beside it', `${line}\r\na=fingerprint:sha-1 00:11`],
    ['half a one', line.slice(0, -3)],
  ])('is unknown of a description with %s', (_, sdp) => {
    expect(fingerprintOf(sdp)).toBeUndefined();
  });
});
