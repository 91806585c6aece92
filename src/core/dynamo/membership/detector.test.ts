import { describe, expect, test } from 'vitest';
import { defaultOptions } from '../../config.ts';
import { RingNode } from '../../node.ts';
import type { Input } from '../../ready.ts';
import { compose } from '../../wiring/compose.ts';
import { nothing } from '../version/state.ts';

/** A node that is stepped by hand, with links to `peers`, which answer pings only when told to. */
function watched(...peers: string[]) {
  const options = { ...defaultOptions, self: 'self', seed: 1 };
  const parts = compose(options);
  const node = new RingNode(options, parts);
  let now = 0;
  const step = (input: Input) => node.step(now, input).sends;
  step({ type: 'opened', opened: { storeId: 's', epoch: 1, history: [], entries: [] } });
  const join = peers.map(
    (peer, i) => ({ stamp: [i + 2, peer], kind: 'join', node: peer, weight: 1, zone: peer }) as const,
  );
  for (const peer of peers) step({ type: 'peer-up', peer });
  step({ type: 'message', from: peers[0] ?? '', message: { type: 'history', events: join } });
  return {
    step,
    /** Wakes the node after this many ms. */
    wake(ms: number) {
      now += ms;
      return step({ type: 'wake' });
    },
    remembered: () => parts.detector.size,
    status: (peer: string) => node.view().members.find(({ id }) => id === peer)?.status,
    rtt: (peer: string) => node.view().members.find(({ id }) => id === peer)?.rttMs,
    /** Lets time pass, with a wake every 50 ms. The peers in `answering` answer their pings after `after` ms. */
    pass(ms: number, answering: readonly string[], after = 10) {
      const sent: string[] = [];
      for (const end = now + ms; now < end;) {
        now = Math.floor(now / 50 + 1) * 50;
        const sends = step({ type: 'wake' });
        sent.push(...sends.map(({ to, message }) => `${message.type} ${to}`));
        if (sends.some(({ message }) => message.type === 'ping')) now += after;
        for (const { to, message } of sends) {
          if (message.type !== 'ping' || !answering.includes(to)) continue;
          step({ type: 'message', from: to, message: { type: 'pong', seq: message.seq } });
        }
      }
      return sent;
    },
  };
}

describe('the failure detector', () => {
  test('[MEM-3] forgets a node that is no member and has left', () => {
    const of = watched('a', 'b');
    of.pass(500, ['a', 'b']);
    for (let i = 0; i < 100; i++) of.step({ type: 'peer-up', peer: `visitor ${i}` });
    expect(of.remembered()).toBe(102);
    for (let i = 0; i < 100; i++) of.step({ type: 'peer-down', peer: `visitor ${i}` });
    of.step({ type: 'peer-down', peer: 'a' });
    of.pass(1000, ['b']);
    expect(of.remembered()).toBe(2);
  });

  test('[MEM-3] suspects a node that is heard and does not answer', () => {
    const of = watched('a', 'b');
    of.pass(1500, ['b']);
    expect(of.status('a')).toBe('up');
    for (let i = 0; i < 4; i++) {
      of.step({ type: 'message', from: 'a', message: { type: 'ping', seq: i } });
      of.pass(500, ['b']);
    }
    expect([of.status('a'), of.status('b')]).not.toContain('unreachable');
    expect(of.status('a')).toBe('suspect');
  });

  test('[MEM-3] probes a suspect through others, whose word keeps it from being unreachable', () => {
    const of = watched('a', 'b', 'c');
    const sent = of.pass(2500, ['b', 'c']);
    expect(sent).toEqual(expect.arrayContaining(['probe b', 'probe c']));
    expect(sent).not.toContain('probe a');
    of.step({ type: 'message', from: 'b', message: { type: 'probed', target: 'a', alive: true } });
    of.pass(1000, ['b', 'c']);
    expect(of.status('a')).toBe('suspect');
  });

  test('[MEM-3] calls a node unreachable if no other reaches it either, until a round trip', () => {
    const of = watched('a', 'b');
    of.pass(3000, ['b']);
    of.step({ type: 'message', from: 'b', message: { type: 'probed', target: 'a', alive: false } });
    expect(of.status('a')).toBe('unreachable');
    of.pass(500, ['a', 'b']);
    expect(of.status('a')).toBe('up');
  });

  test('[MEM-3] smooths round trips, and measures nothing by an answer to no ping', () => {
    const of = watched('a');
    of.pass(500, ['a'], 10);
    expect(of.rtt('a')).toBe(10);
    of.pass(1500, ['a'], 60);
    expect(of.rtt('a')).toBe(20);
    of.step({ type: 'message', from: 'a', message: { type: 'pong', seq: 999 } });
    expect(of.rtt('a')).toBe(20);
  });
});

describe('at rest', () => {
  const pinged = (sent: readonly string[], peer: string) => sent.filter((each) => each === `ping ${peer}`).length;

  test('[MEM-3] one exchange proves both directions, so that the other end need not ask', () => {
    const of = watched('a', 'b');
    of.pass(500, ['a', 'b']);
    let asked = 0;
    for (let seq = 1; seq <= 20; seq++) {
      of.step({ type: 'message', from: 'a', message: { type: 'ping', seq, rttMs: 30 } });
      asked += pinged(of.pass(1000, ['b']), 'a');
    }
    expect(asked).toBe(0);
    expect(of.rtt('a')).toBeCloseTo(30, 0);
    expect(of.status('a')).toBe('up');
    // A ping without a round-trip time proves only one direction.
    for (let seq = 21; seq <= 24; seq++) {
      of.step({ type: 'message', from: 'a', message: { type: 'ping', seq } });
      asked += pinged(of.pass(1000, ['b']), 'a');
    }
    expect(asked).toBeGreaterThanOrEqual(4);
    expect(of.status('a')).toBe('suspect');
  });

  test('[MEM-3] the answer to a ping is told once, with the next one', () => {
    const of = watched('a');
    const told: (number | undefined)[] = [];
    for (let i = 0; i < 120; i++) {
      const pings = of.wake(50).flatMap(({ message }) => (message.type === 'ping' ? [message] : []));
      told.push(...pings.map(({ rttMs }) => rttMs));
      // The peer answers only the first two pings.
      const [ping] = pings;
      if (ping && told.length <= 2) of.step({ type: 'message', from: 'a', message: { type: 'pong', seq: ping.seq } });
    }
    expect(told.slice(0, 5)).toEqual([undefined, 0, 0, undefined, undefined]);
  });
});

describe('the failure detector with many links', () => {
  const many = Array.from({ length: 100 }, (_, i) => `p${i}`);
  const pings = (sent: readonly string[]) => sent.filter((each) => each.startsWith('ping'));

  test('[MEM-3] pings each peer the less often the more there are, and suspects none that answers', () => {
    const of = watched(...many);
    const answering: readonly string[] = many;
    of.pass(2000, answering);
    const sent = pings(of.pass(160_000, answering));
    for (const peer of many) {
      const count = sent.filter((ping) => ping === `ping ${peer}`).length;
      expect(count).toBeGreaterThanOrEqual(9);
      expect(count).toBeLessThanOrEqual(10);
      expect(of.status(peer)).toBe('up');
    }
  });

  test('[MEM-3] pings a peer that owes an answer at each tick, and suspects it no sooner than with few links', () => {
    const of = watched(...many);
    const others = many.slice(1);
    const sent = of.pass(4000, others).filter((each) => each === 'ping p0');
    // The node pings it at its first turn, and then until it suspects it.
    expect(sent.length).toBeGreaterThanOrEqual(4);
    of.pass(500, others);
    of.step({ type: 'message', from: 'p1', message: { type: 'probed', target: 'p0', alive: false } });
    of.pass(30_000, others);
    expect(of.status('p0')).toBe('unreachable');
    expect(pings(of.pass(16_000, others)).filter((each) => each === 'ping p0').length).toBeLessThanOrEqual(2);
    // A message from the peer is a reason to ping it again at once.
    of.step({ type: 'message', from: 'p0', message: { type: 'ping', seq: 1 } });
    of.pass(500, many);
    expect(of.status('p0')).toBe('up');
  });

  test('[MEM-3] suspects a node that owes the answer to a request before its turn', () => {
    const of = watched(...many);
    of.pass(1000, many);
    const asked = of
      .step({ type: 'request', id: 1, request: { kind: 'get', key: 'k', r: 0, session: nothing } })
      .flatMap(({ to, message }) => (message.type === 'fetch' ? [to] : []));
    expect(asked.length).toBeGreaterThan(0);
    of.pass(
      2500,
      many.filter((peer) => !asked.includes(peer)),
    );
    for (const peer of asked) expect(of.status(peer)).not.toBe('up');
  });
});
