import { expect, onTestFinished, test, vi } from 'vitest';
import { type Outcome, RoomLife } from './room-life.ts';

function newLife() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log: string[] = [];
  let runs = 0;
  let finish = (_: Outcome): void => undefined;
  const begin = (what: string) =>
    new Promise<Outcome>((resolve) => {
      log.push(what);
      finish = resolve;
    });
  const life = new RoomLife({
    newRun: () => ++runs,
    live: (run) => begin(`live ${run}`),
    stop: (run) => void log.push(`stop ${run}`),
    restore: () => begin('restore'),
  });
  /** Ends the work under way, and returns the next state. */
  const end = async (outcome: Outcome = 'done') => {
    await vi.advanceTimersByTimeAsync(0);
    finish(outcome);
    await vi.advanceTimersByTimeAsync(0);
    return life.state;
  };
  return { life, log, end };
}

test('[KEEP-10] a wake waits for the closing node, and for one restore', async () => {
  const { life, log, end } = newLife();
  life.wake();
  await vi.advanceTimersByTimeAsync(0);
  life.opened();
  expect([life.state, life.restore(), life.restore()]).toEqual(['open', true, false]);
  void life.stop().then(() => log.push('closed'));
  life.wake();
  life.wake();
  expect([life.state, await end(), await end()]).toEqual(['closing', 'restoring', 'opening']);
  expect(log).toEqual(['live 1', 'stop 1', 'restore', 'closed', 'live 2']);
});

test('[KEEP-10] a run that is stopped while it waits never opens', async () => {
  const { life, log, end } = newLife();
  life.restore();
  life.wake();
  void life.stop();
  expect(await end()).toBe('asleep');
  expect(log).toEqual(['stop 1', 'restore']);
});

test('[KEEP-10] a room that has failed opens again only after a pause', async () => {
  const { life, end } = newLife();
  life.wake();
  await end('failed');
  life.wake();
  expect(life.state).toBe('failed');
  vi.advanceTimersByTime(5000);
  life.wake();
  expect(life.state).toBe('opening');
});
