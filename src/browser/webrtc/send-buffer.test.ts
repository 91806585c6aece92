import { expect, test } from 'vitest';
import { limits } from '../../core/limits.ts';
import { SendBuffer } from './send-buffer.ts';

/** A channel that always has more to send. */
function busyChannel() {
  const channel = { bufferedAmount: 0, bufferedAmountLowThreshold: 0 };
  const buffer = new SendBuffer(channel);
  let now = 0;
  /** Fills the buffer and lets it drain ten times. Returns the bytes of each fill. */
  return (bytesPerMs: number): number[] =>
    Array.from({ length: 10 }, () => {
      for (let frames = 0; frames < 100 && buffer.hasRoom(now); frames++) channel.bufferedAmount += limits.frameBytes;
      const full = channel.bufferedAmount;
      now += (full - channel.bufferedAmountLowThreshold) / bytesPerMs;
      channel.bufferedAmount = channel.bufferedAmountLowThreshold;
      buffer.drained(now);
      return full;
    });
}

test.each([32, 125, 250, 1000])('[NET-15] at %i bytes per ms, a ping waits less than a second behind bulk', (speed) => {
  expect(Math.max(...busyChannel()(speed)) / speed).toBeLessThan(1000);
});

test('[NET-15] the buffer grows to 256 KiB on a fast link, and shrinks when the link becomes slow', () => {
  const send = busyChannel();
  expect(send(10_000).at(-1)).toBe(262_144);
  expect(send(32).at(-1)).toBeLessThanOrEqual(2 * limits.frameBytes);
});
