/**
 * STUN messages as bytes (RFC 8489). The format is small, and the one library made for it in Node, `stun`, has no types and is
 * no longer maintained. Invariant: `parse` takes any bytes, and never throws.
 *
 *     | type: 2 | length: 2 | magic cookie: 4 | transaction id: 12 |     then each attribute, padded to 4 bytes:
 *     | type: 2 | length: 2 | value |
 */
import { createHmac } from 'node:crypto';
import { crc32 } from 'node:zlib';
import ipaddr from 'ipaddr.js';

/** Method and class of a message together. Allocate and Refresh are TURN's (RFC 8656). */
export const messageTypes = {
  bindingRequest: 0x0001,
  bindingSuccess: 0x0101,
  bindingError: 0x0111,
  allocateRequest: 0x0003,
  refreshRequest: 0x0004,
} as const;

export const attributeTypes = {
  username: 0x0006,
  messageIntegrity: 0x0008,
  errorCode: 0x0009,
  unknownAttributes: 0x000a,
  lifetime: 0x000d,
  realm: 0x0014,
  nonce: 0x0015,
  xorRelayedAddress: 0x0016,
  requestedTransport: 0x0019,
  xorMappedAddress: 0x0020,
  fingerprint: 0x8028,
} as const;

export interface Attribute {
  readonly type: number;
  readonly value: Buffer;
}

export interface StunMessage {
  readonly type: number;
  /** 12 bytes that the client chooses, and the response repeats. */
  readonly transactionId: Buffer;
  readonly attributes: readonly Attribute[];
}

export interface Endpoint {
  readonly address: string;
  readonly port: number;
}

export const headerBytes = 20;
const magicCookie = Buffer.from([0x21, 0x12, 0xa4, 0x42]);
/** "STUN" in ASCII. It tells a fingerprint from the checksums of other protocols on the same port. */
const fingerprintMask = 0x5354554e;
const families = { ipv4: 1, ipv6: 2 } as const;

const padded = (length: number): number => Math.ceil(length / 4) * 4;

/** Undefined if the bytes are not exactly one message, or if its fingerprint is wrong. */
export function parse(bytes: Buffer): StunMessage | undefined {
  if (bytes.length < headerBytes || bytes.length % 4 !== 0) return undefined;
  const type = bytes.readUInt16BE(0);
  const isStun = type < 0x4000 && bytes.subarray(4, 8).equals(magicCookie);
  if (!isStun || bytes.readUInt16BE(2) !== bytes.length - headerBytes) return undefined;

  const attributes: Attribute[] = [];
  for (let at = headerBytes; at < bytes.length;) {
    const length = bytes.readUInt16BE(at + 2);
    const next = at + 4 + padded(length);
    if (next > bytes.length) return undefined;
    const attribute = { type: bytes.readUInt16BE(at), value: bytes.subarray(at + 4, at + 4 + length) };
    if (attribute.type === attributeTypes.fingerprint) {
      const isLast = next === bytes.length;
      if (!isLast || !attribute.value.equals(fingerprintOf(bytes.subarray(0, at)))) return undefined;
    }
    attributes.push(attribute);
    at = next;
  }
  return { type, transactionId: bytes.subarray(8, headerBytes), attributes };
}

export function serialize({ type, transactionId, attributes }: StunMessage): Buffer {
  const body = Buffer.concat(attributes.map(serializeAttribute));
  return Buffer.concat([uint16(type), uint16(body.length), magicCookie, transactionId, body]);
}

function serializeAttribute({ type, value }: Attribute): Buffer {
  const padding = Buffer.alloc(padded(value.length) - value.length);
  return Buffer.concat([uint16(type), uint16(value.length), value, padding]);
}

export function uint16(number: number): Buffer {
  const bytes = Buffer.alloc(2);
  bytes.writeUInt16BE(number);
  return bytes;
}

/** The serialized message with MESSAGE-INTEGRITY at its end. */
export const withIntegrity = (bytes: Buffer, key: Buffer): Buffer =>
  withDigest(bytes, attributeTypes.messageIntegrity, 20, (covered) => createHmac('sha1', key).update(covered).digest());

/** The serialized message with FINGERPRINT at its end. */
export const withFingerprint = (bytes: Buffer): Buffer =>
  withDigest(bytes, attributeTypes.fingerprint, 4, fingerprintOf);

/** A digest covers all bytes before it, with a length in the header that already counts the digest. */
function withDigest(bytes: Buffer, type: number, length: number, digestOf: (covered: Buffer) => Buffer): Buffer {
  const covered = Buffer.from(bytes);
  covered.writeUInt16BE(bytes.length - headerBytes + 4 + length, 2);
  return Buffer.concat([covered, serializeAttribute({ type, value: digestOf(covered) })]);
}

function fingerprintOf(covered: Buffer): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(crc32(covered) ^ fingerprintMask);
  return bytes;
}

/** The value of the first attribute of this type. */
export const attributeOf = ({ attributes }: StunMessage, type: number): Buffer | undefined =>
  attributes.find((attribute) => attribute.type === type)?.value;

/** Addresses travel masked, because some NATs rewrite any bytes that look like their own address. */
function masked(bytes: Uint8Array, transactionId: Buffer): Buffer {
  const mask = Buffer.concat([magicCookie, transactionId]);
  return Buffer.from(bytes.map((byte, at) => byte ^ mask.readUInt8(at)));
}

/** The value of XOR-MAPPED-ADDRESS. */
export function serializeEndpoint({ address, port }: Endpoint, transactionId: Buffer): Buffer {
  // A link-local address ends with the name of its interface, which means nothing to the client.
  const parsed = ipaddr.process(address.replace(/%.*$/, ''));
  return Buffer.concat([
    uint16(families[parsed.kind()]),
    masked(uint16(port), transactionId),
    masked(Uint8Array.from(parsed.toByteArray()), transactionId),
  ]);
}

/** The endpoint in an attribute such as XOR-MAPPED-ADDRESS; undefined if it is missing or malformed. */
export function endpointOf(message: StunMessage, type: number): Endpoint | undefined {
  const value = attributeOf(message, type);
  if (value === undefined || (value.length !== 4 + 4 && value.length !== 4 + 16)) return undefined;
  return {
    address: ipaddr.fromByteArray([...masked(value.subarray(4), message.transactionId)]).toString(),
    port: masked(value.subarray(2, 4), message.transactionId).readUInt16BE(),
  };
}

/** The value of ERROR-CODE. */
export const serializeError = (code: number, reason: string): Buffer =>
  Buffer.concat([Buffer.from([0, 0, Math.floor(code / 100), code % 100]), Buffer.from(reason)]);

/** The code of an error response, such as 401; undefined for any other message. */
export function errorCodeOf(message: StunMessage): number | undefined {
  const value = attributeOf(message, attributeTypes.errorCode);
  if (value === undefined || value.length < 4) return undefined;
  return (value.readUInt8(2) % 8) * 100 + value.readUInt8(3);
}
