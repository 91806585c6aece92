import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { collectGarbageWhenIdle } from './memory.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('[SIG-5] the server frees memory after a crowd has left, but not while many clients come and go', () => {
  const server = new EventEmitter();
  const collect = vi.fn();
  const stop = collectGarbageWhenIdle(server, collect);
  const comeAndGo = (count: number): void => {
    for (let at = 0; at < count; at++) {
      const socket = new EventEmitter();
      server.emit('connection', socket);
      socket.emit('close');
    }
  };
  comeAndGo(40);
  vi.advanceTimersByTime(60_000);
  expect(collect).not.toHaveBeenCalled();
  for (let ticks = 0; ticks < 20; ticks++) {
    comeAndGo(300);
    vi.advanceTimersByTime(2000);
  }
  expect(collect).not.toHaveBeenCalled();
  vi.advanceTimersByTime(60_000);
  expect(collect).toHaveBeenCalledTimes(4);
  stop();
  expect(vi.getTimerCount()).toBe(0);
});
