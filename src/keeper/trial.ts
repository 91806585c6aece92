/** The keeper's end of a socket link from `tabring check`. Any client can begin such a trial, so they are few and short. */

import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import type { Connection, ConnectionEvents } from '../network/links/connection.ts';
import type { Callee } from '../network/webrtc/connection.ts';
import { openGate } from '../room/secret/open-gate.ts';
import { nodeIdOf } from '../runtime/random-id.ts';

/** Trials at a time. */
export const trialsMax = 4;
/** In ms. */
export const trialMs = 15_000;

/** A trial has a room of its own, without a node or a file. */
export const newTrialRoom = (): string => `keeper-trial-${bytesToHex(randomBytes(18))}`;

export const isTrialRoom = (name: string): boolean => /^keeper-trial-[\da-f]{36}$/.test(name);

/** The events of a connection that only carries the message of a trial. */
export const trialEvents = (onMessage: (bytes: Uint8Array) => void, closed: () => void): ConnectionEvents => ({
  signal: () => undefined,
  open: () => undefined,
  message(bytes) {
    onMessage(bytes);
    return true;
  },
  payload: () => false,
  interrupted: () => undefined,
  rejected: () => undefined,
  closed,
});

/** Takes one socket link, and returns its first message. The trial and the link end together. */
export function echoFor(room: string, stop: AbortController): Callee {
  let connection: Connection | undefined;
  let hasReturned = false;
  const returnOnce = (bytes: Uint8Array): void => {
    if (!hasReturned) connection?.send(bytes, 'control');
    hasReturned = true;
  };
  stop.signal.addEventListener('abort', () => connection?.close());
  return {
    gate: openGate(nodeIdOf(room)),
    stopped: stop.signal,
    greeting: undefined,
    isAlone: () => true,
    linkTo: () => ({
      admits: () => connection === undefined && !stop.signal.aborted,
      adopt(_, connect) {
        connection = connect(trialEvents(returnOnce, () => stop.abort()));
      },
    }),
  };
}
