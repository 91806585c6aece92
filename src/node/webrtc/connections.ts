/**
 * The connections of a node outside of a browser: those of a tab, fitted to libdatachannel and to the node's network.
 *
 * With a single UDP port, all connections share one socket, and libjuice tells them apart by the remote address. Two such processes
 * could have only one connection between them. The invariant: at most one end of a connection uses a shared socket.
 * The responder gives way and takes a free port. If that attempt fails, the initiator gives way in the next one.
 */

import type { NodeId } from '../../core/ids.ts';
import type { SignalStep } from '../../network/links/negotiation-steps.ts';
import { type Connections, webRtcConnections } from '../../network/webrtc/connection.ts';
import { isSinglePort, type NodeNetwork, nodeIceConfig, publicCandidateOf } from './ice-config.ts';
import { StunChoice } from './stun-choice.ts';

/** The warnings that this process has printed. Each connection meets their causes again. */
const warned = new Set<string>();

function warnOnce(url: string, what: string): void {
  // The address may come from the signaling server, so it is quoted.
  const warning = `tabring: the ICE server ${JSON.stringify(url)} ${what}.`;
  if (!warned.has(warning)) console.warn(warning);
  warned.add(warning);
}

export function nodeConnections(network: NodeNetwork): Connections {
  const stun = new StunChoice();
  const hasOnePort = isSinglePort(network.udpPorts);

  async function fitted(config: RTCConfiguration, givesWay: boolean): Promise<RTCConfiguration> {
    const own = nodeIceConfig(config, givesWay ? { ...network, udpPorts: undefined } : network, warnOnce);
    return { ...own, iceServers: await stun.narrow(own.iceServers) };
  }

  return (ice, gate, natives, created) => {
    /** The responders that have given way in an attempt that has not opened. */
    const gaveWay = new Set<NodeId>();
    return (initiator, events, peer) => {
      let givesWay = gaveWay.delete(peer.id);
      const named = new Set<string>();
      /** The library may report candidates before the description, and the peer would drop those. Undefined after the description. */
      let early: SignalStep[] | undefined = [];

      function send(step: SignalStep): void {
        if (step.type !== 'candidate') {
          const held = early ?? [];
          early = undefined;
          events.signal(hasOnePort && !(initiator && givesWay) ? { ...step, hasOnePort } : step);
          for (const candidate of held) send(candidate);
        } else if (early !== undefined) early.push(step);
        else for (const each of withPublic(step)) events.signal(each);
      }

      /** All host candidates of a connection have one port, so the public one is named once. */
      function withPublic(step: Extract<SignalStep, { type: 'candidate' }>): SignalStep[] {
        const candidate = publicCandidateOf(step.candidate.candidate, network.publicAddress);
        if (candidate === undefined || named.has(candidate)) return [step];
        named.add(candidate);
        return [step, { ...step, candidate: { ...step.candidate, candidate } }];
      }

      function open(): void {
        gaveWay.delete(peer.id);
        events.open();
      }

      // A responder gets its offer in the turn in which it is made, so before its configuration.
      const make = webRtcConnections(async () => fitted(await ice(), givesWay), gate, natives, created);
      const connection = make(initiator, { ...events, signal: (step) => send(step as SignalStep), open }, peer);
      return {
        signal(steps) {
          if (hasOnePort && steps.some((step) => step.type !== 'candidate' && step.hasOnePort)) {
            if (!initiator) givesWay = true;
            else if (!givesWay) gaveWay.add(peer.id);
          }
          connection.signal(steps);
        },
        send: (message, lane) => connection.send(message, lane),
        sendPayload: (payload) => connection.sendPayload(payload),
        cut: (direction) => connection.cut(direction),
        close: () => connection.close(),
      };
    };
  };
}
