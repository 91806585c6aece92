import { expect, onTestFinished, test } from 'vitest';
import type { Connection, ConnectionEvents } from '../../network/links/connection.ts';
import { parseSteps } from '../../network/links/negotiation-steps.ts';
import { connectionsOf } from '../../network/webrtc/connection.ts';
import { openGate } from '../../room/secret/open-gate.ts';
import { nodeIdOf } from '../../runtime/random-id.ts';
import type { NodeIceConfig } from './ice-config.ts';
import { loadWebRtc, nativesOf } from './natives.ts';

const webRtc = await loadWebRtc();

const none = () => true;
const ignored = { open: none, interrupted: none, message: none, payload: none, rejected: none, closed: none };

/** One end, with a single port. `sockets` has the kind of socket of each of its connections. */
async function endWith(port: number) {
  const natives = await nativesOf(new URL('http://127.0.0.1/'), {
    udpHost: '127.0.0.1',
    udpPorts: { first: port, last: port },
  });
  const sockets: string[] = [];
  class Noted extends webRtc.RTCPeerConnection {
    constructor(config?: Partial<NodeIceConfig>) {
      super(config);
      sockets.push(config?.enableIceUdpMux ? 'shared' : 'free');
    }
  }
  const gate = openGate(nodeIdOf(`${port}`));
  const make = connectionsOf(natives)(async () => ({ iceServers: [] }), gate, {
    ...natives,
    webRtc: { ...webRtc, RTCPeerConnection: Noted },
  });
  return { make, sockets, self: gate.self };
}

test('of two ends with one port each, the responder takes a free port, and after a failure the initiator', async () => {
  const [initiator, responder] = [await endWith(20_311), await endWith(20_312)];

  /** Resolves when the connection is open. If it is blocked, no candidate passes, and it resolves with the answer. */
  function attempt(isBlocked: boolean): Promise<void> {
    return new Promise((resolve) => {
      // Candidates follow the answer. The library fails a handshake that arrives while it applies the answer; a link would try again.
      let release = (): void => undefined;
      const answered = new Promise<void>((tell) => {
        release = () => setImmediate(isBlocked ? resolve : tell);
      });
      const events = (other: () => Connection): ConnectionEvents => ({
        ...ignored,
        signal(step) {
          const steps = parseSteps(JSON.stringify([step]).replaceAll(/a=candidate:.*?\\r\\n/g, '')) ?? [];
          if (steps[0]?.type === 'candidate') void answered.then(() => other().signal(steps));
          else other().signal(steps);
          if (steps[0]?.type === 'answer') release();
        },
      });
      let second: Connection | undefined;
      const respond = (): Connection => {
        second ??= responder.make(
          false,
          events(() => first),
          initiator.self,
        );
        return second;
      };
      const first: Connection = initiator.make(true, { ...events(respond), open: resolve }, responder.self);
      onTestFinished(() => {
        first.close();
        second?.close();
      });
    });
  }

  for (const isBlocked of [true, false, false]) await attempt(isBlocked);
  expect(initiator.sockets).toEqual(['shared', 'free', 'shared']);
  expect(responder.sockets).toEqual(['free', 'shared', 'free']);
});

test('candidates that the library reports early follow the offer, with the public one', async () => {
  const natives = await nativesOf(new URL('http://127.0.0.1/'), { udpHost: '127.0.0.1', publicAddress: '203.0.113.7' });
  class Late extends webRtc.RTCPeerConnection {
    override async setLocalDescription(description?: RTCLocalSessionDescriptionInit): Promise<void> {
      await super.setLocalDescription(description);
      await expect.poll(() => this.iceGatheringState).toBe('complete');
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }
  const gate = openGate(nodeIdOf('late'));
  const make = connectionsOf(natives)(async () => ({ iceServers: [] }), gate, {
    ...natives,
    webRtc: { ...webRtc, RTCPeerConnection: Late },
  });
  const steps: unknown[] = [];
  const connection = make(true, { ...ignored, signal: (step) => steps.push(step) }, gate.self);
  onTestFinished(() => connection.close());
  const candidate = (text: RegExp) => ({ candidate: { candidate: expect.stringMatching(text) } });
  await expect
    .poll(() => steps)
    .toMatchObject([{ type: 'offer' }, candidate(/ 127.0.0.1 \d+ typ host/), candidate(/ 203.0.113.7 \d+ typ srflx/)]);
});
