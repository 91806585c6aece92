import { afterEach, expect, test, vi } from 'vitest';
import type { TransportHandlers } from '../../api/ports.ts';
import { type Delays, delaysScript } from './page-delays.ts';

afterEach(() => void vi.useRealTimers());

/** Runs the script as a page would, and opens a store whose transport and handlers note the first byte of each message. */
function page(ms: number) {
  vi.useFakeTimers();
  const window = new EventTarget();
  const run = new Function('globalThis', 'addEventListener', `return ${delaysScript}`);
  const delays: Delays = run({}, window.addEventListener.bind(window));
  delays.msOf = (_, peer) => (peer === 'slow' ? ms : 0);
  const passed: (number | undefined)[] = [];
  const note = (_: string, bytes: Uint8Array) => passed.push(bytes[0]) > 0;
  let handlers: TransportHandlers = Object({ message: note, payload: note, down: () => undefined });
  const transport = {
    send: note,
    start(_: string, given: TransportHandlers) {
      handlers = given;
    },
  };
  window.dispatchEvent(new CustomEvent('tabring-fault-port', { detail: { transport } }));
  transport.start('self', handlers);
  return { delays, passed, transport, handlers };
}

test('messages keep their order and their bytes when the delay shrinks', () => {
  const { delays, passed, handlers } = page(1000);
  const buffer = Uint8Array.of(1);
  handlers.message('slow', buffer);
  vi.advanceTimersByTime(100);
  handlers.payload?.('slow', buffer.fill(2));
  handlers.message('other', buffer.fill(3));
  vi.advanceTimersByTime(899);
  expect(passed).toEqual([3]);
  vi.advanceTimersByTime(1);
  expect(passed).toEqual([3, 1]);
  delays.msOf = () => 0;
  handlers.message('slow', buffer.fill(4));
  delays.release();
  handlers.message('slow', buffer.fill(5));
  expect(passed).toEqual([3, 1, 2, 4, 5]);
});

test('a waiting message is lost with its link, and in a later cut', () => {
  const { delays, passed, transport, handlers } = page(1000);
  transport.send('slow', Uint8Array.of(1));
  handlers.down('slow');
  transport.send('slow', Uint8Array.of(2));
  handlers.message('slow', Uint8Array.of(3));
  delays.isCut = () => true;
  vi.advanceTimersByTime(1000);
  expect(passed).toEqual([2]);
});
