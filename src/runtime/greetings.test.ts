import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { decodeGreeting, encodeGreeting, type Greeting } from '../wire/greeting.ts';
import { DriverAlarms } from './alarms.ts';
import { Deadlines } from './deadlines.ts';
import { Greetings } from './greetings.ts';
import { timerClock } from './timer-clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const peer = 'bbbbbbbbbbbb';
const other = 'cccccccccccc';
const own = 5;
const same = { protocol: own, heard: false };
const older: Greeting = { protocol: 4, heard: false };
const newer: Greeting = { protocol: 6, heard: false };
const message = Uint8Array.of(0x81, 0xa1, 0x61, 1);

function station() {
  const log: string[] = [];
  const deadlines = new Deadlines(timerClock());
  const alarms = new DriverAlarms(deadlines, () => undefined);
  const greetings = new Greetings(own, deadlines, alarms, {
    send: (to, bytes) => log.push(`${decodeGreeting(bytes)?.heard ? 'answer' : 'greet'} ${to}`),
    up: (of) => log.push(`up ${of}`),
    down: (of, saidGoodbye) => log.push(`${saidGoodbye ? 'goodbye' : 'down'} ${of}`),
  });
  const hears = (greeting: Greeting, from = peer): boolean => greetings.isForCore(from, encodeGreeting(greeting));
  const told = (): string[] => log.splice(0);
  const alarm = (): string | undefined => alarms.list()[0]?.message;
  return { greetings, hears, told, alarm };
}

test('[NET-5] a link is up for the core when the peer has greeted, and down after that', () => {
  const { greetings, hears, told } = station();
  greetings.up(peer);
  expect(told()).toEqual([`greet ${peer}`]);
  expect(greetings.talksWith(peer)).toBe(false);
  expect(hears(same)).toBe(false);
  expect(told()).toEqual([`answer ${peer}`, `up ${peer}`]);
  expect(greetings.talksWith(peer)).toBe(true);
  expect(greetings.isForCore(peer, message)).toBe(true);
  greetings.down(peer);
  expect(told()).toEqual([`down ${peer}`]);
  expect(greetings.talksWith(peer)).toBe(false);
});

test('[NET-2] the core is told that a peer has said goodbye', () => {
  const { greetings, hears, told } = station();
  greetings.up(peer);
  hears(same);
  told();
  greetings.down(peer, true);
  expect(told()).toEqual([`goodbye ${peer}`]);
});

test.each([
  ['who is older', older],
  ['who is newer', newer],
])('[NET-5] %s is foreign: nothing of it is for the core, which never hears of it', (_, greeting) => {
  const { greetings, hears, told, alarm } = station();
  greetings.up(peer);
  expect(hears(greeting)).toBe(false);
  for (let count = 0; count < 30; count++) expect(greetings.isForCore(peer, message)).toBe(false);
  vi.advanceTimersByTime(2000);
  expect(greetings.talksWith(peer)).toBe(false);
  expect(new Set(told())).toEqual(new Set([`greet ${peer}`, `answer ${peer}`]));
  expect(alarm()).toContain(peer);
  greetings.down(peer);
  expect(told()).toEqual([]);
  expect(alarm()).toBeUndefined();
});

test('[NET-5] the alarm names the tab to reload', () => {
  const { greetings, hears, alarm } = station();
  for (const id of [peer, other]) greetings.up(id);
  hears(older);
  const rest = 'Until then these tabs do not sync with each other, but each keeps its changes.';
  expect(alarm()).toBe(`Tab ${peer} has an older version of this page: reload that tab. ${rest}`);
  hears(older, other);
  expect(alarm()).toBe(`Tabs ${peer}, ${other} have an older version of this page: reload those tabs. ${rest}`);
  hears(newer);
  expect(alarm()).toBe(
    `Tab ${other} has an older version of this page: reload that tab. ` +
      `This tab has an older version of this page than tab ${peer}: reload this tab. ${rest}`,
  );
  greetings.down(other);
  expect(alarm()).toBe(`This tab has an older version of this page than tab ${peer}: reload this tab. ${rest}`);
  hears(same);
  expect(alarm()).toBeUndefined();
});

test('[NET-5] the alarm names some of very many foreign tabs', () => {
  const { greetings, hears, alarm } = station();
  for (const letter of 'bcdefgh') {
    greetings.up(letter.repeat(12));
    hears(newer, letter.repeat(12));
  }
  expect(alarm()).toContain(`tabs ${[...'bcdef'].map((letter) => letter.repeat(12)).join(', ')} and 2 more`);
});

test('[NET-5] a peer is judged by its last greeting', () => {
  const { greetings, hears, told } = station();
  greetings.up(peer);
  hears({ ...same, heard: true });
  hears({ ...newer, heard: true });
  expect(greetings.talksWith(peer)).toBe(false);
  hears({ ...same, heard: true });
  hears({ ...same, heard: true });
  expect(told()).toEqual([`greet ${peer}`, `up ${peer}`, `down ${peer}`, `up ${peer}`]);
});

test('[NET-5] a lost greeting is sent again, and its answer is not answered', () => {
  const { greetings, hears, told } = station();
  greetings.up(peer);
  hears(same);
  told();
  // The peer repeats its greeting, since it has not received ours.
  hears(same);
  expect(told()).toEqual([`answer ${peer}`]);
  hears({ ...same, heard: true });
  expect(told()).toEqual([]);
});

test('[NET-5] a silent peer is greeted until it answers, however long that takes', () => {
  const { greetings, hears, told } = station();
  greetings.up(peer);
  vi.advanceTimersByTime(60_000);
  expect(told()).toHaveLength(31);
  hears({ ...same, heard: true });
  vi.advanceTimersByTime(60_000);
  expect(told()).toEqual([`up ${peer}`]);
});

test('[NET-5] a joining node waits until each linked peer has greeted, or is silent for seconds', async () => {
  const { greetings, hears } = station();
  let isSettled = false;
  const settles = async (): Promise<void> => {
    isSettled = false;
    await greetings.settled();
    isSettled = true;
  };
  void settles();
  await vi.advanceTimersByTimeAsync(0);
  expect(isSettled).toBe(true);

  greetings.up(peer);
  greetings.up(other);
  void settles();
  hears(newer);
  await vi.advanceTimersByTimeAsync(0);
  expect(isSettled).toBe(false);
  hears(same, other);
  await vi.advanceTimersByTimeAsync(0);
  expect(isSettled).toBe(true);

  greetings.up('dddddddddddd');
  void settles();
  await vi.advanceTimersByTimeAsync(3000);
  expect(isSettled).toBe(false);
  await vi.advanceTimersByTimeAsync(2000);
  expect(isSettled).toBe(true);
});

test('[NET-3] bytes of a peer without a link are not for the core', () => {
  const { greetings, hears, told } = station();
  expect(hears(same)).toBe(false);
  expect(greetings.isForCore(peer, message)).toBe(false);
  greetings.down(peer);
  expect(told()).toEqual([]);
});

test('[NET-5] a peer whose greeting was lost is greeted again as soon as it speaks', () => {
  const { greetings, hears, told, alarm } = station();
  greetings.up(peer);
  vi.advanceTimersByTime(60_000);
  told();
  for (let count = 0; count < 30; count++) expect(greetings.isForCore(peer, message)).toBe(false);
  expect(told()).toEqual([`greet ${peer}`]);
  expect(alarm()).toBeUndefined();
  hears({ ...same, heard: true });
  expect(told()).toEqual([`up ${peer}`]);
  vi.advanceTimersByTime(60_000);
  expect([told(), alarm()]).toEqual([[], undefined]);
});
