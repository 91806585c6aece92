/**
 * The number of the protocol between nodes, and between a node and its server. Only equal numbers talk ([NET-5], [SIG-47]).
 * docs/design/code.md says when to raise it.
 */
export const protocol = 14;

/** A hash of this protocol's schemas, which `tests/repository/formats.test.ts` holds against the code. */
export const protocolHash = 'c2387909ddbf1dc4';
