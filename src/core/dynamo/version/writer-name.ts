/** Derives the names of writers, which take the place of node ids in a vector clock (P§4.4). A name is 10 base-32 characters of a hash. */
import { md5Of } from '../../basics/utf8.ts';
import type { Actor, Dot } from '../../ids.ts';

const letters = 'abcdefghijklmnopqrstuvwxyz234567';
const nameLength = 10;

/** One letter of a name for each byte. */
export const lettersOf = (bytes: Uint8Array): string =>
  bytes.reduce((name, byte) => name + letters.charAt(byte & 31), '');

/** The name of a writer, derived from a text. */
export const actorOf = (text: string): Actor => lettersOf(md5Of(text).subarray(0, nameLength));

/**
 * The new dot for a restored copy of a write that was deleted long ago; under its old dot, the copy would be dropped as obsolete. All owners
 * derive the same one ([REAP-5]).
 */
export const renamedDot = ([writer, seq]: Dot): Dot => [actorOf(`copy of ${writer}`), seq];
