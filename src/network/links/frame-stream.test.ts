import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FrameStream } from './frame-stream.ts';
import { paceOfSctp, paceOfTcp } from './send-window.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** One end of a connection whose buffer takes any number of bytes, as those of kernels and proxies seem to. */
class End {
  readonly stream: FrameStream;
  /** When the last message of each length has arrived. */
  readonly arrivals = new Map<number, number>();
  readonly log: string[] = [];
  peer: End | undefined;
  longestQueueMs = 0;
  #freeAt = 0;

  constructor(mbits: number, roundTripMs: number, pace = paceOfTcp) {
    const send = (bytes: Uint8Array): void => {
      const frame = bytes.slice();
      this.#freeAt = Math.max(this.#freeAt, performance.now()) + frame.length / (125 * mbits);
      this.longestQueueMs = Math.max(this.longestQueueMs, this.#freeAt - performance.now());
      setTimeout(() => this.peer?.stream.receive(frame), Math.ceil(this.#freeAt - performance.now()) + roundTripMs / 2);
    };
    this.stream = new FrameStream(
      { pace, send, failed: (why) => this.log.push(why) },
      {
        message: ({ length }) => this.arrivals.set(length, performance.now()).size > 0,
        payload: () => true,
        interrupted: (isInterrupted) => this.log.push(isInterrupted ? 'interrupted' : 'works'),
        rejected: (reason) => this.log.push(reason),
      },
    );
  }
}

async function connection(mbits: number, roundTripMs: number, pace = paceOfTcp): Promise<[End, End]> {
  const [a, b] = [new End(mbits, roundTripMs, pace), new End(mbits, roundTripMs, pace)];
  [a.peer, b.peer] = [b, a];
  for (const end of [a, b]) end.stream.start();
  await vi.advanceTimersByTimeAsync(3 * roundTripMs);
  return [a, b];
}

test.each([
  { mbits: 0.5, roundTripMs: 150, passesMs: 1200 },
  { mbits: 2, roundTripMs: 150, passesMs: 600 },
  { mbits: 10, roundTripMs: 400, passesMs: 900 },
  { mbits: 20, roundTripMs: 20, passesMs: 200 },
])(
  '[NET-15] at $mbits Mbit/s and $roundTripMs ms, bulk fills the connection, and a small message passes it',
  async ({ mbits, roundTripMs, passesMs }) => {
    const [a, b] = await connection(mbits, roundTripMs);
    const [begun, bytesOfTenSeconds] = [performance.now(), mbits * 1_250_000];
    a.stream.send(new Uint8Array(bytesOfTenSeconds), 'bulk');
    await vi.advanceTimersByTimeAsync(5000);
    a.stream.send(new Uint8Array(100), 'control');
    await vi.advanceTimersByTimeAsync(20_000);
    expect(b.arrivals.get(100)).toBeLessThan(begun + 5000 + passesMs);
    expect(b.arrivals.get(bytesOfTenSeconds)).toBeLessThan(begun + 10_100 + 5 * roundTripMs);
    expect([...a.log, ...b.log]).toEqual([]);
  },
);

test.each([50, 150, 400])(
  '[NET-15] a data channel fills a connection of %i ms, and not its queue',
  async (roundTripMs) => {
    const [a, b] = await connection(2, roundTripMs, paceOfSctp);
    a.stream.send(new Uint8Array(3_000_000), 'bulk');
    await vi.advanceTimersByTimeAsync(14_000);
    expect(b.arrivals.size).toBe(1);
    expect(a.longestQueueMs).toBeLessThan(250);
  },
);

test('[NET-15] the window stays open through an injected cut', async () => {
  const [a, b] = await connection(10, 100);
  b.stream.cut('both');
  a.stream.send(new Uint8Array(500_000), 'bulk');
  await vi.advanceTimersByTimeAsync(5000);
  b.stream.cut(undefined);
  a.stream.send(new Uint8Array(400_000), 'bulk');
  await vi.advanceTimersByTimeAsync(5000);
  expect([...b.arrivals.keys()]).toEqual([400_000]);
});

test('[NET-8] a part of a message answers a check, and silence does not', async () => {
  const [a, b] = await connection(1, 100);
  b.stream.send(new Uint8Array(2_000_000), 'bulk');
  await vi.advanceTimersByTimeAsync(3000);
  a.stream.check(200);
  await vi.advanceTimersByTimeAsync(3000);
  expect([a.log, a.arrivals.size]).toEqual([['works'], 0]);
  b.peer = undefined;
  a.stream.check(200);
  await vi.advanceTimersByTimeAsync(310);
  expect(a.log).toEqual(['works', 'interrupted']);
});
