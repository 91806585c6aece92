/**
 * Keeps the place of a tab in its room while the Worker admits it again ([EDGE-25]). A newcomer that found the room empty would found a second
 * ring. The tab's join replaces its stand-in as it would a dead socket.
 */
import type { ServerMessage } from '../../wire/signaling/protocol.ts';
import { type ClientSocket, deaf } from '../dispatcher.ts';

/** Of the signals for one tab. Their senders repeat further ones after a timeout. */
const heldCharactersMax = 65_536;

/** `ended` gets the signals that have come meanwhile. There are none if another page has taken the place. */
export function createStandIn(ended: (signals: readonly ServerMessage[]) => void): ClientSocket {
  const signals: ServerMessage[] = [];
  let characters = 0;
  return {
    ...deaf,
    relay(message) {
      characters += JSON.stringify(message).length;
      if (characters <= heldCharactersMax) signals.push(message);
    },
    probe: async () => false,
    cut: () => ended([]),
    end: () => ended(signals),
  };
}
