import { expect, test, vi } from 'vitest';
import { isSignal, onAbort, throwIfAborted } from './on-abort.ts';

test('a signal has at most one listener, and none when nothing waits', () => {
  const { signal } = new AbortController();
  const [add, remove] = [vi.spyOn(signal, 'addEventListener'), vi.spyOn(signal, 'removeEventListener')];
  const stops = Array.from({ length: 1000 }, () => onAbort([signal], () => undefined));
  expect([add.mock.calls.length, remove.mock.calls.length]).toEqual([1, 0]);
  for (const stop of [...stops, ...stops]) stop();
  expect(remove.mock.calls.map(([, listener]) => listener)).toEqual(add.mock.calls.map(([, listener]) => listener));
});

test('each call is made once, with the reason of the first signal that aborts', () => {
  const [one, other] = [new AbortController(), new AbortController()];
  const calls: unknown[] = [];
  onAbort([one.signal, undefined, other.signal], (reason) => calls.push(reason));
  const stop = onAbort([other.signal], () => calls.push('stopped'));
  stop();
  other.abort(null);
  one.abort('late');
  expect(calls).toEqual([null]);
  onAbort([undefined, one.signal], (reason) => calls.push(reason));
  expect(calls).toEqual([null, 'late']);
});

test('a signal without a reason gives an AbortError', () => {
  const old = Object.assign(new EventTarget(), { aborted: true });
  expect(() => throwIfAborted(old as AbortSignal)).toThrow(expect.objectContaining({ name: 'AbortError' }));
});

test('an object whose listeners cannot be removed is no signal', () => {
  expect(isSignal(new AbortController().signal)).toBe(true);
  expect(isSignal({ aborted: false, addEventListener: () => undefined })).toBe(false);
});
