/**
 * The core never encodes a message, but it must know the size of one to pace a slow link. This file estimates that size. It
 * also finds the states of keys in a message, from which carried-values.ts learns which values have crossed a link.
 */

import type { KeyState } from './dynamo/version/state.ts';
import { limits } from './limits.ts';
import type { Message, Told } from './message.ts';
import type { KeyedState } from './messages/prefix-messages.ts';

/** Bytes that the parts of a message take on the wire, roughly. */
const BYTES = { message: 60, key: 20, writer: 17, version: 30, range: 8 };

/** A message of up to this many bytes is short, and always takes the control lane. */
export const SHORT_BYTES = 2048;

/** The states in a message that its receiver may store. */
export function statesIn(message: Message): readonly KeyedState[] {
  switch (message.type) {
    case 'store':
      return [message];
    case 'loaded':
      return message.key === undefined ? [] : [{ ...message, key: message.key }];
    case 'round':
      return message.puts?.states ?? [];
    case 'page':
    case 'prefix-changed':
    case 'prefix-fetched':
      return message.states;
    default:
      return [];
  }
}

/** A round of one frame is as short as its states would be in messages of their own. */
export function isShort(message: Message, bytes: number): boolean {
  if (bytes <= SHORT_BYTES) return true;
  if (message.type !== 'round' || bytes > limits.frameBytes) return false;
  const isLong = (state: KeyState<Told> | false): boolean => state && lengthOfState(state) > SHORT_BYTES;
  return !message.puts?.states.some(isLong) && !message.answers?.states.some(isLong);
}

/** The ids of the calls whose questions or answers the message has. */
export function idsOf(message: Message): number[] {
  if (message.type !== 'round') return 'id' in message ? [message.id] : [];
  return [message.puts, message.gets, message.acks, message.answers].flatMap((part) => part?.id ?? []);
}

/** About how many bytes a message takes on the wire. Only a driver encodes it. */
export const lengthOf = (message: Message): number => BYTES.message + lengthOfContent(message);

function lengthOfContent(message: Message): number {
  switch (message.type) {
    case 'relay':
      return lengthOfContent(message.message);
    case 'store':
    case 'offer':
    case 'loaded':
    case 'fetched':
    case 'changed':
      return lengthOfState(message);
    case 'page':
    case 'prefix-changed':
      return lengthOfStates(message.states);
    case 'prefix-fetched':
      return lengthOfStates(message.states) + BYTES.range * message.checksums.length;
    case 'listed':
      return lengthOfStates(message.entries);
    case 'round': {
      const { puts, gets, answers } = message;
      let bytes = puts ? lengthOfStates(puts.states) : 0;
      for (const [key] of gets?.keys ?? []) bytes += key.length;
      for (const state of answers?.states ?? []) bytes += state ? lengthOfState(state) : 0;
      return bytes;
    }
    case 'prefix-fetch': {
      const { query } = message;
      return query.kind === 'keys'
        ? (BYTES.key + BYTES.version) * query.keys.length
        : BYTES.range * query.ranges.length;
    }
    case 'reaped':
      return BYTES.version * message.records.length;
    default:
      return 0;
  }
}

export const lengthOfState = ({ seen, live }: KeyState<Told>): number =>
  live.reduce((sum, { value }) => sum + BYTES.version + (value?.length ?? 0), BYTES.writer * seen.length);

const lengthOfStates = (states: readonly KeyedState[]): number =>
  states.reduce((sum, state) => sum + BYTES.key + state.key.length + lengthOfState(state), 0);
