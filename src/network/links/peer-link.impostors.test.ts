/** Listed tabs that claim to be a peer, or that never answer. */
import { describe, expect, test, vi } from 'vitest';
import type { PeerName } from '../../wire/signaling/protocol.ts';
import { ping, pong } from './link-payloads.ts';
import { timings } from './link-state.ts';
import { ask, exchange, large, offer, open, Side, small } from './peer-link.fixture.ts';

describe('[SIG-4] a claim never ends a link that answers', () => {
  const stranger: PeerName = { id: large.id, instance: 'a stranger' };
  const claims: Record<string, (a: Side) => void> = {
    'by the signaling server': (a) => a.link.introduced(stranger.instance),
    'by an ask': (a) => a.hear(stranger, [ask(0), ask(1), ask(99)]),
    'by an offer': (a) => a.hear(stranger, [offer(99)], 'cccccccccccc'),
  };

  test.each(Object.keys(claims))('%s, again and again', async (how) => {
    for (const [at, other] of [[0, large] as const, [1, small] as const]) {
      const side = (await open())[at];
      if (side === undefined) throw new Error('a side');
      for (let claim = 0; claim < 60; claim++) {
        claims[how]?.(side);
        side.hear({ id: other.id, instance: 'a stranger' }, [ask(1), offer(2)]);
        side.last.events.payload(pong);
        await vi.advanceTimersByTimeAsync(500);
      }
      expect([side.log, side.links.length, side.link.instance]).toEqual([['up'], 1, other.instance]);
      expect(side.last.sent).toContainEqual(ping);
      expect(side.take().some(({ toInstance }) => toInstance === 'a stranger')).toBe(false);
      // If the link breaks after all, it returns to the instance that the stranger claimed to replace.
      side.last.events.closed('failed');
      expect(side.link.instance).toBe(other.instance);
    }
  });

  test('a claimant is the peer at once when the link ends, and after 1 s of silence', async () => {
    const [a, b] = await open();
    a.link.introduced('third');
    a.last.events.closed('ended');
    expect([a.log, a.link.instance]).toEqual([['up', 'down'], 'third']);
    b.hear({ ...small, instance: 'fourth' }, [offer(1)]);
    await vi.advanceTimersByTimeAsync(timings.silent - 1);
    expect(b.log).toEqual(['up']);
    await vi.advanceTimersByTimeAsync(1);
    expect([b.log, b.link.instance]).toEqual([['up', 'down'], 'fourth']);
  });

  test('a claimant does not wait for a link that has been silent since the signaling server missed the peer', async () => {
    const [a, b] = await open();
    for (const { link } of [a, b]) link.leftRoom();
    b.last.events.payload(pong);
    await vi.advanceTimersByTimeAsync(timings.silent);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
    a.link.introduced('third');
    b.link.introduced('fourth');
    await vi.advanceTimersByTimeAsync(1);
    expect([a.log, a.link.instance]).toEqual([['up', 'down'], 'third']);
    expect([b.log, b.link.instance]).toEqual([['up'], small.instance]);
    await vi.advanceTimersByTimeAsync(timings.silent);
    expect([b.log, b.link.instance]).toEqual([['up', 'down'], 'fourth']);
  });
});

describe('[MEM-27] listed tabs that never answer', () => {
  const count = async (side: Side, ms: number): Promise<number> => {
    side.take();
    await vi.advanceTimersByTimeAsync(ms);
    return side.take().length;
  };

  test.each([
    ['the smaller id', small, large],
    ['the larger id', large, small],
  ])('cost %s no connection, and a message each half minute in the end; a member each 5 s', async (_, self, peer) => {
    const [a, member] = [new Side(self, peer), new Side(self, peer)];
    a.isMember = false;
    for (const side of [a, member]) side.link.want(true);
    await vi.advanceTimersByTimeAsync(120_000);
    expect(await count(a, 300_000)).toBeLessThanOrEqual(300 / 30);
    expect(await count(member, 300_000)).toBeGreaterThan(300 / 8);
    expect([a.links, member.links]).toEqual([[], []]);
  });

  test('one that asks again and again, and makes no connection, gets no more than the backoff allows', async () => {
    const a = new Side(small, large);
    a.isMember = false;
    a.link.want(true);
    for (let waited = 0; waited < 300_000; waited += 250) {
      a.hear(large, [ask(99)]);
      await vi.advanceTimersByTimeAsync(250);
    }
    expect(a.links.length).toBeLessThan(20);
  });

  test('one that was linked and sleeps costs one connection, and is linked again at its first message', async () => {
    const [a, b] = await open();
    a.last.events.closed('failed');
    await vi.advanceTimersByTimeAsync(120_000);
    expect(a.links).toHaveLength(2);
    expect(await count(a, 60_000)).toBeGreaterThan(60 / 8);
    b.hear(small, [ask(1)]);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([
      ['up', 'down', 'up'],
      ['up', 'down', 'up'],
    ]);
    expect(a.links).toHaveLength(3);
  });

  test('one that has begun to answer is linked at once', async () => {
    const [a, b] = [new Side(small, large), new Side(large, small)];
    a.isMember = false;
    a.link.want(true);
    await vi.advanceTimersByTimeAsync(100_000);
    b.link.want(true);
    await vi.advanceTimersByTimeAsync(timings.askDelay);
    await exchange(a, b);
    expect([a.log, b.log]).toEqual([['up'], ['up']]);
  });
});
