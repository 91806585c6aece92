import { expect, onTestFinished, test, vi } from 'vitest';
import { Standby } from './standby.ts';

test('a long wait for the folder is a problem, and a failure to take it does not end the process', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  using log = vi.spyOn(console, 'log').mockReturnValue();
  const open = vi.fn(() => undefined);
  const standby = new Standby({}, open);
  expect(standby.problems()).toEqual([]);
  vi.advanceTimersByTime(60_000);
  expect(standby.problems()).toEqual([expect.stringContaining('another process')]);

  open.mockImplementation(() => {
    throw new Error('cannot write rooms');
  });
  vi.advanceTimersByTime(10_000);
  expect(standby.problems()).toEqual([expect.stringContaining('cannot be opened')]);
  expect(log.mock.calls.flat()).toEqual([
    expect.stringMatching('another process'),
    expect.stringMatching('cannot write'),
  ]);
  await standby.close();
  expect(vi.getTimerCount()).toBe(0);
});
