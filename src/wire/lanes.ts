/**
 * Chooses the lane of a message ([NET-7]). Control overtakes bulk, so large messages and
 * background work go as bulk. The invariant: within a lane, messages arrive in the order sent.
 */
import { limits } from '../core/limits.ts';
import type { Message } from '../core/message.ts';

/** Puts and answers with more bytes than this travel in the bulk lane. */
const bulkBytes = 8192;

export type Lane = 'control' | 'bulk';

export function laneOf(message: Message, length: number): Lane {
  switch (message.type) {
    case 'relay':
      return laneOf(message.message, length);
    case 'store':
      return length > bulkBytes || message.reason !== 'put' ? 'bulk' : 'control';
    case 'page':
      return 'bulk';
    case 'store-page':
    case 'fetch-page':
    case 'fetched-page':
    case 'fetched':
    case 'loaded':
    case 'changed':
    case 'listed':
    case 'prefix-changed':
    case 'prefix-fetch':
    case 'prefix-fetched':
      return length > bulkBytes ? 'bulk' : 'control';
    default:
      return length > limits.controlBytes ? 'bulk' : 'control';
  }
}
