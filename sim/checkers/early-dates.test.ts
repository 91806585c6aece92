import { expect, test } from 'vitest';
import { EarlyDates } from './early-dates.ts';
import { ready, strangers, versionOf, written } from './fixture.ts';

/** A write that the first host has committed, and that was replaced. */
function replaced() {
  const { world, hosts } = strangers(2);
  const [host, other = host] = hosts;
  const old = written(world, 'ok');
  versionOf(world, old, ['yyyyyyyyyy', 1]);
  const next = written(world, 'ok', { seen: [old] });
  versionOf(world, next, ['zzzzzzzzzz', 1]);
  old.committedBy.add(host.id);
  const dates = new EarlyDates(world);
  const notes = (noter: typeof host, uptime: number, missed: number): void => {
    const writes = [{ kind: 'alive', alive: { uptime, at: 0, missed } }] as const;
    dates.stepped(noter, { type: 'wake' }, ready({ writes: { id: 1, strict: false, writes } }));
  };
  return { host, other, old, next, dates, notes };
}

const year = 31_536_000_000;

test('[DEL-2] weeks that pass at once make replaced writes old, and no live one', () => {
  const { old, next, dates } = replaced();
  dates.aged(year);
  expect([old.isDatedEarly, next.isDatedEarly]).toEqual([true, false]);
});

test('[DEL-2] a leap of the room’s time excuses only the writes of a node whose clock was set forward', () => {
  const { host, other, old, notes } = replaced();
  notes(other, 0, 0);
  notes(other, year, year);
  notes(host, 0, 0);
  notes(host, year, 0);
  // A node that was only asleep catches up with the time that it had before.
  notes(host, 0, year);
  notes(host, year, year);
  expect(old.isDatedEarly).toBe(false);
  notes(host, 2 * year, year);
  expect(old.isDatedEarly).toBe(true);
});

test.for([
  ['two clocks are ahead by as much', year, year, true],
  ['only its own clock is ahead', year, 0, false],
  ['two clocks are ahead by less', year / 2, year / 2, false],
] as const)('[DEL-12] whether a node’s leap makes replaced writes old, if %s', ([, own, others, isOld]) => {
  const { host, other, old, notes } = replaced();
  [host.clock.wallOffset, other.clock.wallOffset] = [own, others];
  notes(host, 0, 0);
  notes(host, year, 0);
  expect(old.isDatedEarly).toBe(isOld);
});
