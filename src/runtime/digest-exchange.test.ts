import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { encodeDigest, whatDoYouSee } from '../wire/digest-messages.ts';
import { Deadlines } from './deadlines.ts';
import { DigestExchange } from './digest-exchange.ts';
import { started } from './driver.fixture.ts';
import { timerClock } from './timer-clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const peer = 'bbbbbbbbbbbb';
const seen = { members: [], hints: [], keys: 0, p99: { get: 0, put: 0 }, actor: '', commits: [] };

async function digests() {
  const { wire } = await started();
  const sendPayload = vi.fn();
  const own = vi.fn(() => ({ node: 'aaaaaaaaaaaa', at: 0, ...seen }));
  const transport = Object.assign(wire, { sendPayload });
  return { is: new DigestExchange(new Deadlines(timerClock()), transport, own), sendPayload, own };
}

test('a peer that asks all the time is answered four times a second at most', async () => {
  const { is, sendPayload, own } = await digests();
  for (let ms = 0; ms < 1000; ms += 10) {
    expect(is.hear(peer, whatDoYouSee)).toBe(true);
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(sendPayload).toHaveBeenCalledTimes(4);
  expect(own).toHaveBeenCalledTimes(4);
  is.hear('cccccccccccc', whatDoYouSee);
  expect(sendPayload).toHaveBeenLastCalledWith('cccccccccccc', encodeDigest(seen));
});

test('an answer to no question is ignored, and a malformed one is refused', async () => {
  const { is, sendPayload } = await digests();
  expect(is.hear(peer, encodeDigest(seen))).toBe(true);
  expect(is.hear(peer, Uint8Array.of(1))).toBe(false);
  const answer = is.ask(peer);
  expect(sendPayload).toHaveBeenCalledExactlyOnceWith(peer, whatDoYouSee);
  is.hear(peer, encodeDigest({ ...seen, keys: 7 }));
  expect(await answer).toMatchObject({ node: peer, keys: 7 });
});
