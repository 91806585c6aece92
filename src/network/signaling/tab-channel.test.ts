import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PeerName } from '../../wire/signaling/protocol.ts';
import { FakeChannel } from './channel.fixture.ts';
import { TabChannel } from './tab-channel.ts';

const nameOf = (letter: string): PeerName => ({ id: letter.repeat(12), instance: `of ${letter}` });
const [a, b, c] = [nameOf('a'), nameOf('b'), nameOf('c')];
const step = { toInstance: '', attempt: '1', data: 'x' };

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('BroadcastChannel', FakeChannel);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  FakeChannel.all.clear();
});

function tab(self: PeerName, room = 'room') {
  const events = { joined: vi.fn(), signal: vi.fn(), answered: vi.fn(), rejected: vi.fn() };
  return { ...events, channel: new TabChannel(room, self, events) };
}

test('[SIG-7] a new tab and those that are there hear of each other; a step reaches its receiver alone', async () => {
  const [first, second, elsewhere] = [tab(a), tab(b), tab(c, 'other room')];
  await vi.advanceTimersByTimeAsync(100);
  const third = tab(c);
  await vi.advanceTimersByTimeAsync(99);
  expect(third.joined.mock.calls).toEqual([[a], [b]]);
  for (const { joined } of [first, second]) expect(joined).toHaveBeenLastCalledWith(c);
  expect([first.answered, third.answered].map(({ mock }) => mock.calls.length)).toEqual([0, 0]);
  await vi.advanceTimersByTimeAsync(101);
  expect([first.answered, third.answered].map(({ mock }) => mock.calls.length)).toEqual([1, 1]);

  first.channel.send(c.id, step);
  await vi.advanceTimersByTimeAsync(0);
  expect(third.signal.mock.calls).toEqual([[a, step]]);
  expect([second.signal, elsewhere.signal, elsewhere.joined].flatMap(({ mock }) => mock.calls)).toEqual([]);
});

test('[SIG-7] an invalid message is counted, and a closed channel is silent', async () => {
  const first = tab(a);
  const page = new FakeChannel('room');
  for (const wrong of ['', '{}', 7, null, JSON.stringify({ from: { id: 'x' } })]) page.postMessage(wrong);
  await vi.advanceTimersByTimeAsync(0);
  expect(first.rejected).toHaveBeenCalledTimes(5);
  first.channel.stop();
  const second = tab(b);
  await vi.advanceTimersByTimeAsync(1000);
  expect([first.joined, first.answered, second.joined].flatMap(({ mock }) => mock.calls)).toEqual([]);
});

test('[SIG-7] a tab that was frozen names itself again, and one that runs does not', async () => {
  const [first] = [tab(a), tab(b)];
  await vi.advanceTimersByTimeAsync(0);
  first.joined.mockClear();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(first.joined).not.toHaveBeenCalled();
  vi.setSystemTime(Date.now() + 60_000);
  await vi.advanceTimersByTimeAsync(2000);
  expect(first.joined).toHaveBeenCalledWith(b);
});
