import { expect, test, vi } from 'vitest';
import { PresenceExchange } from './presence-exchange.ts';

test.each([
  { keeper: 'confirms them', confirms: true, sent: [1, 1, 1] },
  { keeper: 'no longer answers', confirms: false, sent: [1, 0, 0] },
])('[PRES-5] wakes cause $sent updates if the keeper $keeper', ({ confirms, sent }) => {
  const send = vi.fn();
  const env = {
    now: 0,
    out: { send },
    calls: { nextId: () => 0 },
    timers: { at: vi.fn() },
    times: { gossip: 1000, suspectAfter: 3000 },
    limits: {},
    ring: {},
    reach: { linked: () => ['keeper'] },
    rest: { asleepUntil: () => 0 },
    crowd: { isOwnVisitor: () => false },
    group: {},
  };
  const parts = [env, { usable: () => true }] as unknown as ConstructorParameters<typeof PresenceExchange>;
  const exchange = new PresenceExchange(...parts);
  const confirm = () => exchange.receive('keeper', { type: 'presence', has: 1 });
  confirm();
  for (const count of sent) {
    send.mockClear();
    env.now += 30_000;
    exchange.keeperWoke('keeper');
    exchange.flush();
    expect(send).toHaveBeenCalledTimes(count);
    if (confirms) confirm();
  }
});
