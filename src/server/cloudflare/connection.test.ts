/** Cases that take too long on workerd, or cannot be caused there. tests/servers/worker.test.ts has the rest. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { limitsWith } from '../limits.ts';
import { joinOf } from '../test-client.ts';
import { Connection } from './connection.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A client in its room. */
function connect() {
  const socket = { send: vi.fn(), close: vi.fn(), serializeAttachment: vi.fn(), deserializeAttachment: () => null };
  const handlers = { message: () => undefined, flooded: vi.fn(), ended: vi.fn(), heartbeatAt: () => 0 };
  const attachment = { format: 2, admittedBy: '', address: '', heardAt: Date.now() };
  const connection = new Connection(socket, attachment, limitsWith({}), handlers);
  connection.joined(joinOf({ room: 'room', id: 'aaaaaaaaaaaa', instance: 'one' }));
  return { connection, socket, handlers };
}

test('[SIG-2] a broken socket throws nothing at the sender of a signal, and leaves its room once', () => {
  const { connection, socket, handlers } = connect();
  for (const method of [socket.send, socket.close]) {
    method.mockImplementation(() => {
      throw new TypeError('the connection is lost');
    });
  }
  connection.relay({ type: 'pong' });
  connection.cut();
  connection.close(1000, '');
  expect(handlers.ended).toHaveBeenCalledOnce();
});
