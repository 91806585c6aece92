import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type Due, type SecretEvent, SecretLife, type SecretState } from './secret-life.ts';

type State = SecretState['kind'];
type Event = SecretEvent['kind'];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pathTo: Record<State, Event[]> = {
  valid: [],
  rotating: ['rotated'],
  revoking: ['began'],
  verifying: ['began', 'retired'],
  replaced: ['retired'],
};

function lifeAfter(events: Event[], answer: () => Due = () => 'on-wake') {
  const done: string[] = [];
  const work = async (name: string): Promise<Due> => {
    done.push(name);
    return answer();
  };
  const life = new SecretLife({
    readNews: async () => undefined,
    correctKeeper: () => work('correct'),
    revoke: (secret) => work(`revoke ${secret}`),
    verify: (secret) => work(`verify ${secret}`),
    findNewSecret: () => work('find'),
  });
  for (const kind of events) life.on(kind === 'began' ? { kind, secret: 'new' } : { kind });
  life.wake();
  return { life, done };
}

const events: Event[] = ['began', 'accepted', 'refused', 'retired', 'rotated', 'relinked'];

test.each<[State, State[]]>([
  ['valid', ['revoking', 'valid', 'valid', 'replaced', 'rotating', 'valid']],
  ['rotating', ['revoking', 'valid', 'rotating', 'replaced', 'rotating', 'valid']],
  ['revoking', ['revoking', 'valid', 'valid', 'verifying', 'rotating', 'revoking']],
  ['verifying', ['verifying', 'valid', 'replaced', 'verifying', 'rotating', 'verifying']],
  ['replaced', ['verifying', 'valid', 'replaced', 'replaced', 'rotating', 'replaced']],
])('[SEC-21] each event leads from %s to its state', (from, to) => {
  expect(events.map((event) => lifeAfter([...pathTo[from], event]).life.state)).toEqual(to);
});

test.each<[State, string[]]>([
  ['valid', ['correct']],
  ['rotating', []],
  ['revoking', ['revoke new']],
  ['verifying', ['verify new']],
  ['replaced', ['find']],
])('[SEC-21] %s does its work once for several wakes, and leaves no timer', async (state, work) => {
  const { life, done } = lifeAfter(pathTo[state]);
  life.wake();
  await vi.advanceTimersByTimeAsync(0);
  expect([done, vi.getTimerCount()]).toEqual([work, 0]);
});

test('[SEC-21] work that fails is retried ever later, at once after a wake, and not after stop', async () => {
  const { life, done } = lifeAfter(['began'], () => {
    throw new Error('the disk is silent');
  });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(done).toHaveLength(4);
  life.wake();
  await vi.advanceTimersByTimeAsync(1000);
  expect(done).toHaveLength(6);
  life.stop();
  life.wake();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(done).toHaveLength(6);
});

test('[SEC-21] a wake during the work is not lost, and causes no busy loop', async () => {
  const { life, done } = lifeAfter([], (): Due => {
    if (done.length < 10) life.wake();
    return 'on-wake';
  });
  await vi.advanceTimersByTimeAsync(1500);
  expect(done).toHaveLength(2);
});
