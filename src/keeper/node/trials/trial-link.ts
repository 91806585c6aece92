/**
 * A trial: one WebRTC connection between `tabring check` and a keeper ([SIG-16]). They meet in a room of their own, which has no node
 * and no file. The check sends one message, and the keeper returns it.
 */

import { randomBytes, randomUUID } from 'node:crypto';
import { isIceServers } from '../../../api/ice-servers.ts';
import { onAbort } from '../../../async/on-abort.ts';
import type { Connection } from '../../../network/links/connection.ts';
import { parseSteps, type SignalStep } from '../../../network/links/negotiation-steps.ts';
import { connectionsOf, type Natives } from '../../../network/webrtc/connection.ts';
import { openGate } from '../../../room/secret/open-gate.ts';
import { nodeIdOf } from '../../../runtime/random-id.ts';
import type { ClientMessage } from '../../../wire/signaling/client-messages.ts';
import { type PeerName, parseServerMessage } from '../../../wire/signaling/protocol.ts';
import { protocol } from '../../../wire/version.ts';
import { trialEvents } from '../../trial.ts';

export const newTrialRoom = (): string => `keeper-trial-${randomUUID()}`;

/** Enough for many full packets: some networks pass only the small ones of a handshake. */
export const trialBytes = 16_384;

export interface TrialEnd {
  readonly natives: Natives;
  readonly server: URL;
  readonly room: string;
  /** `hidden check` names none of its own addresses, like a tab whose NAT admits only answers to its own packets. */
  readonly role: 'keeper' | 'check' | 'hidden check';
  /** Ends the trial. */
  readonly signal: AbortSignal;
}

export interface Trial {
  /** The last step that was reached. `joined`: the server has welcomed this end. `met`: the other end is in the room. */
  reached: 'nothing' | 'joined' | 'met' | 'open' | 'returned';
  /** The candidates that the other end has named. */
  readonly candidates: string[];
}

/** Runs one end, until the message has returned, the other end has left or the signal aborts. Never rejects. */
export async function runTrial({ natives, server, room, role, signal }: TrialEnd): Promise<Trial> {
  const trial: Trial = { reached: 'nothing', candidates: [] };
  const isKeeper = role === 'keeper';
  const gate = openGate(nodeIdOf(randomUUID()));
  const socket = new natives.WebSocket(server);
  const say = (message: ClientMessage): void => socket.send(JSON.stringify(message));
  const ended = new AbortController();
  const end = (): void => ended.abort();
  let iceServers: RTCIceServer[] = [];
  let connection: Connection | undefined;

  function connect(peer: PeerName): Connection {
    trial.reached = 'met';
    const make = connectionsOf(natives)(async () => ({ iceServers }), gate, natives);
    const onMessage = (bytes: Uint8Array): void => {
      if (isKeeper && trial.reached === 'open') connection?.send(bytes, 'control');
      trial.reached = 'returned';
      if (!isKeeper) end();
    };
    const events = {
      ...trialEvents(onMessage, end),
      signal(step: unknown) {
        const steps = role === 'hidden check' ? withoutCandidates(step as SignalStep) : [step];
        if (steps.length === 0) return;
        const payload = { toInstance: peer.instance, attempt: '1', data: JSON.stringify(steps) };
        say({ type: 'signal', to: peer.id, payload });
      },
      open() {
        trial.reached = 'open';
        if (!isKeeper) connection?.send(randomBytes(trialBytes), 'control');
      },
    };
    return make(!isKeeper, events, peer);
  }

  function hear(text: string): void {
    const message = parseServerMessage(text);
    if (message?.type === 'welcome') {
      trial.reached = 'joined';
      if (role !== 'hidden check' && isIceServers(message.iceServers)) iceServers = message.iceServers;
      const [peer] = message.peers;
      if (isKeeper) return;
      if (peer === undefined) end();
      else connection ??= connect(peer);
    } else if (message?.type === 'signal') {
      const steps = parseSteps(message.payload.data) ?? [];
      if (!isKeeper)
        for (const step of steps) if (step.type === 'candidate') trial.candidates.push(step.candidate.candidate);
      connection ??= connect(message.from);
      connection.signal(steps);
    } else if (message?.type === 'left') end();
  }

  socket.addEventListener('open', () => say({ type: 'join', protocol, room, ...gate.self, isMember: true }));
  socket.addEventListener('message', ({ data }) => ended.signal.aborted || hear(String(data)));
  socket.addEventListener('close', end);
  await new Promise((resolve) => onAbort([signal, ended.signal], resolve));
  end();
  connection?.close();
  socket.close();
  return trial;
}

/** An offer has the candidates that were known when it was sent. */
const withoutCandidates = (step: SignalStep): SignalStep[] =>
  step.type === 'candidate'
    ? []
    : [{ ...step, sdp: step.sdp.replaceAll(/^a=(candidate:.*|end-of-candidates)\r\n/gm, '') }];
