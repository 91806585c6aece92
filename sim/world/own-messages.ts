import type { Message } from '../../src/core/message.ts';
import type { Ready } from '../../src/core/ready.ts';

/** The messages that a node itself sends in a step, directly or through a relay. Messages that it only passes on are left out. */
export const ownMessages = ({ sends }: Ready): Message[] =>
  sends.flatMap(({ message }): Message[] => {
    if (message.type !== 'relay') return [message];
    return message.to === undefined ? [] : [message.message];
  });
