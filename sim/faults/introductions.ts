/** Faults of the signaling server ([SIG-1]), which nodes need only for first contact. */
import type { ServerMood } from '../world/signaling-server.ts';
import type { Fault, Kind } from './kind.ts';

const signaling =
  (mood: ServerMood): Fault =>
  (world) => {
    world.signalingServer.mood = mood;
    return () => {
      world.signalingServer.mood = 'honest';
    };
  };

export const introductions = {
  'signaling-gone': { begin: signaling('gone'), lasts: 15_000 },
  'signaling-grey': { begin: signaling('grey'), lasts: 15_000 },
  'signaling-lying': { begin: signaling('lying'), lasts: 15_000 },
} as const satisfies Readonly<Record<string, Kind>>;
