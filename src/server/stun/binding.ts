/** The answer to a STUN binding request: the address from which the request came ([SIG-14]). */
import {
  type Attribute,
  attributeOf,
  attributeTypes,
  type Endpoint,
  messageTypes,
  parse,
  type StunMessage,
  serialize,
  serializeEndpoint,
  serializeError,
  uint16,
  withFingerprint,
} from './message.ts';

/** A server may ignore attributes from this type on. It must refuse a request with a lower one that it does not know. */
const firstOptionalType = 0x8000;

/**
 * Attributes that are known, and have no effect here: those of credentials, since this server admits every client, and
 * ICE's PRIORITY and USE-CANDIDATE.
 */
const ignoredTypes: ReadonlySet<number> = new Set([0x06, 0x08, 0x14, 0x15, 0x1c, 0x1d, 0x1e, 0x24, 0x25]);

/**
 * Returns the response, or undefined if the datagram is no binding request. A response is at most 24 bytes longer than
 * its request, so a forged sender address amplifies little.
 */
export function answerBinding(datagram: Buffer, sender: Endpoint): Buffer | undefined {
  const request = parse(datagram);
  if (request?.type !== messageTypes.bindingRequest) return undefined;
  const unknown = request.attributes.filter(({ type }) => type < firstOptionalType && !ignoredTypes.has(type));
  const response = serialize(unknown.length > 0 ? refusal(request, unknown) : success(request, sender));
  const hasFingerprint = attributeOf(request, attributeTypes.fingerprint) !== undefined;
  return hasFingerprint ? withFingerprint(response) : response;
}

const success = ({ transactionId }: StunMessage, sender: Endpoint): StunMessage => ({
  type: messageTypes.bindingSuccess,
  transactionId,
  attributes: [{ type: attributeTypes.xorMappedAddress, value: serializeEndpoint(sender, transactionId) }],
});

const refusal = ({ transactionId }: StunMessage, unknown: readonly Attribute[]): StunMessage => ({
  type: messageTypes.bindingError,
  transactionId,
  attributes: [
    { type: attributeTypes.errorCode, value: serializeError(420, 'Unknown') },
    { type: attributeTypes.unknownAttributes, value: Buffer.concat(unknown.map(({ type }) => uint16(type))) },
  ],
});
