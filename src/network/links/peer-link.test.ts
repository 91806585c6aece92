import { describe, expect, test, vi } from 'vitest';
import type { PeerName } from '../../wire/signaling/protocol.ts';
import { timings } from './link-state.ts';
import { ask, exchange, FakeConnection, large, offer, offering, open, Side, small } from './peer-link.fixture.ts';

describe('[NET-1] one link per pair', () => {
  test('if both want it, the smaller id starts, and the larger one need not ask', async () => {
    const [a, b] = await open();
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
    expect(FakeConnection.all).toHaveLength(2);
    await vi.advanceTimersByTimeAsync(60_000);
    expect([a.take(), b.take()]).toEqual([[], []]);
    expect(FakeConnection.all).toHaveLength(2);
  });

  test('if neither has heard of the other, one ask by the larger id is enough', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    a.link.introduced(large.instance);
    b.link.introduced(small.instance);
    for (const { link } of [a, b]) link.want(true);
    const asks = [a.take(), b.take()];
    expect(asks).toEqual([[], [ask(0, small.instance)]]);
    a.hear(large, asks[1] ?? []);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
  });

  test('the larger id asks, and the other one starts even if it did not want a link', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    b.link.want(true);
    await vi.advanceTimersByTimeAsync(timings.askDelay);
    expect(b.links).toHaveLength(0);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
  });

  test('an attempt that takes too long is abandoned, and its late results are ignored', async () => {
    const [a, b] = await offering();
    b.hear(small, a.take());
    const late = b.take();
    expect(a.link.status).toBe('connecting');
    await vi.advanceTimersByTimeAsync(timings.attempt);
    expect(a.links[0]?.closed).toBe(true);
    a.hear(large, late);
    expect(a.links[0]?.seen).toEqual([]);
    await vi.advanceTimersByTimeAsync(1000);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
    expect(a.links).toHaveLength(2);
  });

  test('a peer that takes 6 s to answer an offer is linked by the second connection', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    for (const { link } of [a, b]) link.want(true);
    for (let ms = 0; ms < 30_000 && !a.link.isOpen; ms += 100) {
      b.hear(small, a.take());
      for (const signal of b.take()) setTimeout(() => a.hear(large, [signal]), signal.data === '' ? 0 : 6000);
      await vi.advanceTimersByTimeAsync(100);
    }
    expect([a.log, a.links.length]).toEqual([['up'], 2]);
  });

  test('a browser that takes 3 s to make an offer leaves the peer as much time for the answer', async () => {
    // The made-up links need this time for their offers.
    vi.spyOn(globalThis, 'queueMicrotask').mockImplementation((run) => void setTimeout(run, 3000));
    const [a, b] = await offering();
    await vi.advanceTimersByTimeAsync(3000);
    b.hear(small, a.take());
    await vi.advanceTimersByTimeAsync(3000);
    a.hear(large, b.take());
    expect([a.log, a.links.length]).toEqual([['up'], 1]);
  });

  test('an ask that names the open link means that its other end is gone; an older one means nothing', async () => {
    const [a, b] = await open();
    a.hear(large, [ask(0)]);
    expect(a.log).toEqual(['up']);
    b.last.events.closed('failed');
    await vi.advanceTimersByTimeAsync(timings.backoffMin + timings.askDelay);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([
      ['up', 'down', 'up'],
      ['up', 'down', 'up'],
    ]);
    expect(a.links.map((link) => link.closed)).toEqual([true, false]);
  });

  test('a lost offer is sent again to a peer that asks, in the same attempt', async () => {
    const [a, b] = await offering();
    a.take();
    b.link.want(true);
    // Its first ask has failed, and the second one is posted.
    await vi.advanceTimersByTimeAsync(timings.ask + 2 * timings.backoffMin + timings.askDelay);
    await exchange(a, b);
    expect([a.log, b.log, a.links.length]).toEqual([['up'], ['up'], 1]);
  });

  test('an offer to a socket that the peer has just left is sent again at its first ask', async () => {
    const [a, b] = await open();
    for (const { last } of [a, b]) last.events.closed('ended');
    a.link.introduced(large.instance);
    await Promise.resolve();
    expect(a.take()).toHaveLength(1);
    b.link.introduced(small.instance);
    await vi.advanceTimersByTimeAsync(timings.askDelay);
    await exchange(a, b);
    expect([a.link.isOpen, b.link.isOpen, a.links.length]).toEqual([true, true, 2]);
  });

  test('an ask that crosses the offer does not repeat it', async () => {
    const [a] = await offering();
    expect(a.take()).toHaveLength(1);
    a.hear(large, [ask(0)]);
    expect(a.take()).toEqual([]);
  });

  test('a broken link is made again after a backoff, which grows up to its maximum', async () => {
    const [a] = await open();
    a.last.events.closed('ended');
    expect(a.log).toEqual(['up', 'down']);
    a.paths = [];
    const tries: number[] = [];
    const from = performance.now();
    Object.defineProperty(a, 'paths', {
      get: () => {
        tries.push(performance.now() - from);
        return [];
      },
    });
    await vi.advanceTimersByTimeAsync(100_000);
    const gaps = tries.map((time, i) => time - (tries[i - 1] ?? 0));
    expect(gaps.slice(0, 10)).toEqual(Array(10).fill(500));
    expect(gaps).toEqual(gaps.toSorted((one, next) => one - next));
    expect(gaps.at(-1)).toBe(5000);
  });

  test('the late end of a replaced link is not reported', async () => {
    const [a, b] = await open();
    const old = b.last;
    b.hear(small, [offer(5)]);
    expect(b.log).toEqual(['up', 'down']);
    old.events.closed('ended');
    old.events.open();
    expect(b.log).toEqual(['up', 'down']);
    expect(a.log).toEqual(['up']);
  });
});

describe('[NET-2] a cut during which the link has died', () => {
  /** The link failed this many ms ago, and all messages since then are lost. */
  async function cutFor(ms: number) {
    const [a, b] = await open();
    a.last.events.closed('failed');
    b.last.events.closed('failed');
    await vi.advanceTimersByTimeAsync(ms);
    a.take();
    b.take();
    return [a, b] as const;
  }

  /**
   * The peer answers after this many ms, since the signaling server is not cut off, but no connection opens. Returns how many
   * ms the attempt lasted after the answer.
   */
  async function answeredAfter(ms: number): Promise<number> {
    const [a] = await cutFor(0);
    const { length } = a.links;
    while (a.links.length === length) {
      await vi.advanceTimersByTimeAsync(100);
      if (a.take().some(({ data }) => data === '')) a.hear(large, [ask(1)]);
    }
    await vi.advanceTimersByTimeAsync(ms);
    a.hear(large, [{ toInstance: '', attempt: '2', data: '[{"type":"answer","sdp":"of another"}]' }]);
    const since = performance.now();
    while (!a.last.closed) await vi.advanceTimersByTimeAsync(100);
    return performance.now() - since;
  }

  test('is tried again for little longer than a link takes, and for longer if the peer is slow', async () => {
    expect(await answeredAfter(0)).toBe(700);
    expect(await answeredAfter(500)).toBe(2000);
    expect(await answeredAfter(3000)).toBe(timings.attempt);
  });

  test('ends at once for a peer that is dialled because another link came up', async () => {
    const [a, b] = await cutFor(60_000);
    a.link.retryNow();
    b.link.retryNow();
    await vi.advanceTimersByTimeAsync(timings.askDelay);
    await exchange(a, b);
    expect([a.link.status, b.link.status]).toEqual(['open', 'open']);
    expect(a.again).toEqual([false, true]);
  });
});

describe('a crowd', () => {
  test('a waiting start goes on when it may, and asking does not hurry it', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    a.mayStart = false;
    a.link.want(true);
    b.link.want(true);
    await vi.advanceTimersByTimeAsync(10_000);
    a.hear(large, b.take());
    a.link.resume();
    expect([a.links.length, a.link.status]).toEqual([0, 'connecting']);
    a.mayStart = true;
    a.link.resume();
    await exchange(a, b);
    expect([a.log, b.log, a.links.length]).toEqual([['up'], ['up'], 1]);
  });

  test('a late answer gives the attempt its time again', async () => {
    const [a, b] = await offering();
    await vi.advanceTimersByTimeAsync(timings.attempt - 100);
    b.hear(small, a.take());
    b.last.close();
    a.hear(large, b.take());
    await vi.advanceTimersByTimeAsync(timings.attempt - 100);
    expect([a.link.status, a.links.length]).toEqual(['connecting', 1]);
    await vi.advanceTimersByTimeAsync(100);
    expect([a.link.status, a.last.closed]).toEqual(['closed', true]);
  });
});

describe('[NET-1] never a ghost', () => {
  test('a new instance replaces a silent one, which is not heard again', async () => {
    const [a] = await open();
    const again: PeerName = { id: large.id, instance: 'third' };
    const b = new Side(again, small);
    a.link.introduced(again.instance);
    await vi.advanceTimersByTimeAsync(timings.silent);
    expect(a.log).toEqual(['up', 'down']);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([['up', 'down', 'up'], ['up']]);
    a.hear(large, [ask(99)]);
    a.link.introduced(large.instance);
    expect(a.log).toEqual(['up', 'down', 'up']);
    expect(a.link.instance).toBe('third');
  });

  test('[SIG-1] a made-up instance ends with the signaling server’s next honest message', async () => {
    const [a, b] = await open();
    a.link.introduced('never');
    await vi.advanceTimersByTimeAsync(timings.silent);
    b.link.end();
    expect(a.log).toEqual(['up', 'down']);
    a.link.introduced(large.instance);
    await vi.advanceTimersByTimeAsync(timings.askDelay);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([
      ['up', 'down', 'up'],
      ['up', 'goodbye', 'up'],
    ]);
  });

  test('[SIG-1] made-up numbers of attempts do not part two nodes', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    b.hear(small, [offer(2 ** 53 - 1), offer(5000)]);
    expect(b.rejected).toEqual(['signal']);
    a.link.want(true);
    b.link.want(true);
    b.link.end();
    for (let round = 0; round < 5 && !a.link.isOpen; round++) {
      await vi.advanceTimersByTimeAsync(timings.backoffMax);
      await exchange(a, b);
    }
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
  });

  test('signals for another instance of this node are ignored', async () => {
    const [a] = await open();
    a.hear(large, [ask(1, 'the page before the reload')]);
    expect(a.log).toEqual(['up']);
  });

  test('offers are taken at a bounded rate', () => {
    const b = new Side(large, small);
    for (let attempt = 1; attempt <= 100; attempt++) b.hear(small, [offer(attempt)]);
    expect(b.links.length).toBeLessThan(10);
  });

  test('[NET-3] an invalid signal is counted', async () => {
    const [a, b] = await open();
    a.hear(large, [{ toInstance: '', attempt: '1', data: 'null' }]);
    a.hear(large, [{ toInstance: '', attempt: 'x', data: '' }]);
    b.hear(small, [{ toInstance: '', attempt: '2', data: '[{"type":"renegotiate","renegotiate":true}]' }]);
    expect([a.rejected, b.rejected]).toEqual([['signal', 'signal'], ['signal']]);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
  });
});

describe('away from the signaling server', () => {
  test('[SIG-1] no connection is set up before the peer has answered', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    a.paths = ['cccccccccccc', 'dddddddddddd'];
    a.link.want(true);
    await vi.advanceTimersByTimeAsync(20_000);
    expect(a.links).toHaveLength(0);
    expect(a.posted.length).toBeGreaterThan(4);
    b.hear(small, [ask(0)], 'dddddddddddd');
    expect(b.posted.map(({ paths }) => paths)).toEqual([['dddddddddddd']]);
    a.hear(large, b.take(), 'dddddddddddd');
    a.take();
    await Promise.resolve();
    expect(a.posted.map(({ paths }) => paths)).toEqual([['dddddddddddd']]);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
  });
});

test('[faults] a link that breaks in a cut is made again, and stays cut', async () => {
  const [a, b] = await open();
  a.link.cut('send');
  a.last.events.closed('ended');
  b.last.events.closed('ended');
  for (let seconds = 0; seconds < 3; seconds++) {
    await vi.advanceTimersByTimeAsync(1000);
    await exchange(a, b);
  }
  expect([a.log, b.log]).toEqual([
    ['up', 'down', 'up'],
    ['up', 'down', 'up'],
  ]);
  expect([a.link.status, a.last.cutWay, b.link.status, b.last.cutWay]).toEqual(['cut', 'send', 'open', undefined]);
  a.link.cut(undefined);
  expect([a.link.status, a.last.cutWay, a.links.length]).toEqual(['open', undefined, 2]);
});

test('[NET-3] a peer that sent malformed data is dialled again only after the longest backoff', async () => {
  const [a, b] = await open();
  a.last.events.closed('malformed');
  await vi.advanceTimersByTimeAsync(timings.backoffMax - 1);
  await exchange(a, b);
  expect(a.links).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(1);
  await exchange(a, b);
  expect(a.links).toHaveLength(2);
});

describe('[NET-8] a connection on which no packets pass', () => {
  test.each([0, 1])('is replaced as soon as the peer hears end %i', async (end) => {
    const sides = await open();
    const [a, b] = sides;
    sides[end]?.last.events.interrupted(true);
    await exchange(a, b);
    expect([a.links.length, b.links.length, a.link.status, b.link.status]).toEqual([2, 2, 'open', 'open']);
    a.link.retryNow();
    expect(a.take()).toEqual([]);
  });

  test('is replaced once if both ends notice it at the same time', async () => {
    const [a, b] = await open();
    for (const { last } of [a, b]) last.events.interrupted(true);
    await exchange(a, b);
    expect([a.links.length, b.links.length, a.link.status, b.link.status]).toEqual([2, 2, 'open', 'open']);
  });

  test('stays while signals do not pass either, and asks again when the peer is introduced again', async () => {
    const [a, b] = await open();
    a.last.events.interrupted(true);
    expect(a.take()).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(10_000);
    expect(a.log).toEqual(['up', 'interrupted']);
    a.link.introduced(large.instance);
    await exchange(a, b);
    expect(a.log).toEqual(['up', 'interrupted', 'down', 'up']);
  });

  test('asks no more once it has recovered', async () => {
    const [a] = await open();
    for (const isInterrupted of [true, false]) a.last.events.interrupted(isInterrupted);
    a.take();
    a.link.introduced(large.instance);
    expect([a.take(), a.links.length]).toEqual([[], 1]);
  });
});

test('[NET-21] beside a relay, a node rarely dials a peer with which no connection opens, and again when it wakes or loses the relay', async () => {
  const a = new Side(small, large);
  a.hasRelay = true;
  a.link.want(true);
  const answerAsks = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      await vi.advanceTimersByTimeAsync(1000);
      for (const { data, attempt } of a.take()) if (data === '') a.hear(large, [ask(Number(attempt))]);
      if (second % 60 === 59) a.link.introduced(large.instance);
    }
  };
  await answerAsks(240);
  expect(a.links).toHaveLength(3);
  a.link.check();
  await answerAsks(2);
  expect(a.links).toHaveLength(4);
  await answerAsks(590);
  expect(a.links).toHaveLength(4);
  a.link.relayLost();
  await answerAsks(2);
  expect(a.links).toHaveLength(5);
});
