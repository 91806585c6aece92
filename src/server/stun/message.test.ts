/** The samples are those of RFC 5769, "Test Vectors for Session Traversal Utilities for NAT (STUN)", sections 2.1 to 2.3. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { answerBinding } from './binding.ts';
import {
  attributeOf,
  attributeTypes,
  endpointOf,
  errorCodeOf,
  messageTypes,
  parse,
  serialize,
  serializeEndpoint,
  withFingerprint,
  withIntegrity,
} from './message.ts';

const hex = (text: string) => Buffer.from(text.replaceAll(/\s/g, ''), 'hex');

const password = Buffer.from('VOkJxbRl1RmTxUk/WvJxBt');
const transactionId = hex('b7e7a701 bc34d686 fa87dfae');
const request = hex(`00010058 2112a442 b7e7a701 bc34d686 fa87dfae 80220010 5354554e 20746573 7420636c 69656e74
  00240004 6e0001ff 80290008 932ff9b1 51263b36 00060009 6576746a 3a683676 59202020
  00080014 9aeaa70c bfd8cb56 781ef2b5 b2d3f249 c1b571a2 80280004 e57a3bcf`);
const ipv4Response = hex(`0101003c 2112a442 b7e7a701 bc34d686 fa87dfae 8022000b 74657374 20766563 746f7220
  00200008 0001a147 e112a643 00080014 2b91f599 fd9e90c3 8c7489f9 2af9ba53 f06be7d7 80280004 c07d4c96`);
const ipv6Response = hex(`01010048 2112a442 b7e7a701 bc34d686 fa87dfae 8022000b 74657374 20766563 746f7220
  00200014 0002a147 0113a9fa a5d3f179 bc25f4b5 bed2b9d9
  00080014 a382954e 4be67bf1 1784c97c 8292c275 bfe3ed41 80280004 c8fb0b4c`);

const sender = { address: '192.0.2.1', port: 32_853 };

function parsed(bytes: Buffer | undefined) {
  const message = bytes && parse(bytes);
  if (message === undefined) throw new Error('no STUN message');
  return message;
}

test.each([
  [sender, ipv4Response],
  [{ address: '2001:db8:1234:5678:11:2233:4455:6677', port: 32_853 }, ipv6Response],
])('[SIG-14] the answer to the request of RFC 5769 names %o as its sample does', (from, sample) => {
  const answer = parsed(answerBinding(request, from));
  expect([answer.type, answer.transactionId]).toEqual([messageTypes.bindingSuccess, transactionId]);
  const { xorMappedAddress, fingerprint } = attributeTypes;
  expect(attributeOf(answer, xorMappedAddress)).toEqual(attributeOf(parsed(sample), xorMappedAddress));
  expect(endpointOf(parsed(sample), xorMappedAddress)).toEqual(from);
  expect(attributeOf(answer, fingerprint)).toBeDefined();
});

test('integrity and fingerprint are those of RFC 5769', () => {
  for (const sample of [request, ipv4Response, ipv6Response])
    expect(withFingerprint(withIntegrity(sample.subarray(0, -32), password))).toEqual(sample);
});

test('an IPv4 client of an IPv6 socket is named by IPv4, and a link-local one without its interface', () => {
  const named = (address: string) => serializeEndpoint({ address, port: 1 }, transactionId);
  expect(named('::ffff:192.0.2.1')).toEqual(named('192.0.2.1'));
  expect(named('fe80::1%br-lan')).toEqual(named('fe80::1'));
});

test('a request with any one bit changed gets no answer, or one without a fingerprint', () => {
  for (let bit = 0; bit < request.length * 8; bit++) {
    const changed = Buffer.from(request);
    changed[bit >> 3] = request.readUInt8(bit >> 3) ^ (1 << (bit % 8));
    const answer = answerBinding(changed, sender);
    if (answer) expect(attributeOf(parsed(answer), attributeTypes.fingerprint), `bit ${bit}`).toBeUndefined();
  }
});

test('a response gets no answer, so two servers cannot be set on each other', () => {
  expect(answerBinding(ipv4Response, sender)).toBeUndefined();
});

test('a request with an attribute that the server must understand, and does not, is refused with 420', () => {
  const changeRequest = { type: 0x0003, value: Buffer.alloc(4) };
  const bytes = serialize({ type: messageTypes.bindingRequest, transactionId, attributes: [changeRequest] });
  const answer = parsed(answerBinding(bytes, sender));
  expect(errorCodeOf(answer)).toBe(420);
  expect(attributeOf(answer, attributeTypes.unknownAttributes)).toEqual(hex('0003'));
});

test('[SIG-14] no datagram makes the parser throw, and no answer is much longer than its request', async () => {
  const bytes = (maxLength: number) => fc.uint8Array({ maxLength }).map((array) => Buffer.from(array));
  const attribute = fc.record({
    type: fc.oneof(fc.constantFrom(...Object.values(attributeTypes)), fc.nat(0xffff)),
    value: bytes(24),
  });
  const wellFormed = fc.array(attribute).map((attributes) => serialize({ type: 1, transactionId, attributes }));
  const damaged = fc.tuple(wellFormed, fc.nat(), bytes(6), fc.nat(8)).map(([whole, at, patch, cut]) => {
    patch.copy(whole, at % whole.length);
    return whole.subarray(0, whole.length - cut);
  });
  const anyBody = bytes(64).map((body) => {
    const header = Buffer.from(request.subarray(0, 20));
    header.writeUInt16BE(body.length, 2);
    return Buffer.concat([header, body]);
  });
  let answered = 0;
  const property = fc.property(fc.oneof(bytes(64), anyBody, wellFormed, damaged), (datagram) => {
    const message = parse(datagram);
    if (message) {
      endpointOf(message, attributeTypes.xorMappedAddress);
      errorCodeOf(message);
    }
    const answer = answerBinding(datagram, { address: '2001:db8::1', port: 1 });
    if (answer === undefined) return true;
    answered += 1;
    return parse(answer) !== undefined && answer.length <= datagram.length + 24;
  });
  await fc.assert(property, { seed: 5769, numRuns: 10_000 });
  expect(answered).toBeGreaterThan(1000);
});
