/** Network latency for tests. */
import { vi } from 'vitest';
import type { Ports } from '../api/ports.ts';

/** As over a network, the messages of this node arrive in later tasks. */
export function delayMessages(transport: Ports['transport']): void {
  const send = transport.send.bind(transport);
  vi.spyOn(transport, 'send').mockImplementation((...message) => {
    setTimeout(() => send(...message), 5);
  });
}
