/** Rooms of short visits after months and years: their cost, and the deletions that must hold ([DEL-12], [REAP-3], [REAP-8]). */
import { describe, expect, test } from 'vitest';
import { defaultTimes } from '../../src/core/config.ts';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import { isUnsynced } from '../../src/core/notes/sync-note.ts';
import type { Host } from '../world/host.ts';
import { lengthOnWire } from '../world/wire.ts';
import { Cluster, must } from './cluster.ts';
import { addRecords, recordsOn, remembers } from './forgetting.fixture.ts';
import { holder, type PrefixWatcher, replace } from './prefix.fixture.ts';

const { day } = defaultTimes;
const year = 365 * day;

/** A phone and a tablet that have `milk` and `tea`. No node runs between two visits. */
class Household extends Cluster {
  readonly phone = this.world.addHost();
  readonly tablet = this.world.addHost();
  keeper: Host | undefined;
  #added = 0;

  constructor(isKept: boolean) {
    super(0, { join: 'auto', syncedBy: isKept ? 'keeper' : 'devices' });
    if (isKept) this.keeper = this.world.addKeptNode(keeperZone);
    this.visit([this.phone, this.tablet], () => {
      for (const key of ['todo/milk', 'todo/tea']) this.put(this.phone, key, 'old');
    });
  }

  /** Returns the lists at its end, and the bytes of all messages. An hour passes after it. */
  visit(devices: readonly Host[], act?: () => unknown, isOnline = true) {
    const from = this.sent.length;
    if (this.keeper && isOnline) this.restart(this.keeper);
    const watchers = devices.map((device): PrefixWatcher => {
      this.restart(device);
      return holder(this, device);
    });
    this.wait(1000);
    act?.();
    this.wait(3000);
    const lists = watchers.map(({ items }) => items.join(' '));
    for (const host of this.world.live()) this.world.closeStore(host);
    this.wait(day / 24);
    return { lists, bytes: this.sent.slice(from).reduce((sum, { message }) => sum + lengthOnWire(message), 0) };
  }

  addAndDelete(count: number): void {
    for (const key of Array.from({ length: count }, () => `todo/${this.#added++}`))
      this.put(this.phone, key, undefined, this.put(this.phone, key, 'soon gone'));
  }

  /** The phone deletes `milk` and replaces `tea`. */
  edit(): void {
    replace(this, this.phone, 'todo/milk', undefined);
    replace(this, this.phone, 'todo/tea', 'new');
  }

  /** The phone edits beside another device than the tablet, and has 3,000 further old deletions. A year passes. */
  growOld(): this {
    const other = this.world.addHost();
    this.visit([this.phone, other], () => {
      this.edit();
      addRecords(this.phone, this.tablet, 'old', 3000);
    });
    this.wait(year);
    this.visit([this.phone, other]);
    return this;
  }
}

const entriesOn = ({ disk }: Host): number => [...disk.keys()].length;
const isUnsyncedOn = ({ disk }: Host, key: string): boolean =>
  isUnsynced(must(disk.entry(key), 'an entry'), disk.syncNote);
const rooms = [
  { room: 'with a keeper', isKept: true },
  { room: 'without a keeper', isKept: false },
];

describe.each(rooms)('a room $room', ({ isKept }) => {
  test('[DEL-12] keeps the deletions of the last week, however short the visits are', () => {
    const room = new Household(isKept);
    for (let visit = 0; visit < 8; visit++) {
      room.wait(3 * day);
      room.visit([room.phone, room.tablet], () => room.addAndDelete(5));
    }
    expect([room.phone, room.tablet].map(entriesOn)).toEqual([2 + 15, 2 + 15]);
    expect([room.phone, room.tablet].map(recordsOn)).toEqual([25, 25]);
  });

  test('[REAP-3] sends no record that both devices have made on different days', () => {
    const room = new Household(isKept);
    room.visit([room.phone, room.tablet], () => room.addAndDelete(5));
    for (const devices of [[room.phone], [room.phone, room.tablet]]) {
      room.wait(30 * day);
      room.visit(devices);
    }
    expect(recordsOn(room.tablet)).toBe(5);
    expect(room.sends('reaped').flatMap(({ message }) => message.records)).toEqual([]);
  });

  test('[REAP-2] [REAP-8] stays right if only a new device meets the one that returns after a year', () => {
    const room = new Household(isKept).growOld();
    const laptop = room.world.addHost();
    room.visit([room.phone, laptop]);
    room.visit([room.tablet], () => room.put(room.tablet, 'todo/rice', 'offline'), false);
    room.wait(30 * day);
    const list = 'todo/rice=offline todo/tea=new';
    expect(room.visit([laptop, room.tablet]).lists).toEqual([list, list]);
  });

  test.each([-50, 3])(
    '[DEL-3] [DEL-12] forgets nothing early, and loses no write, if a clock is off by %i years',
    (years) => {
      const room = new Household(isKept);
      const { phone, tablet } = room;
      const laptop = room.world.addHost();
      room.visit([phone, laptop], () => room.edit());
      phone.clock.wallOffset = years * year;
      room.visit([phone], () => room.put(phone, 'todo/rice', 'offline'), false);
      room.visit([phone, laptop]);
      phone.clock.wallOffset = 0;
      room.visit([phone, laptop]);
      expect([phone, laptop].map((host) => remembers(host, 'todo/milk'))).toEqual([true, true]);
      expect([phone, laptop].map(recordsOn)).toEqual([0, 0]);
      const list = 'todo/rice=offline todo/tea=new';
      expect(room.visit([phone, tablet]).lists).toEqual([list, list]);
      room.wait(30 * day);
      room.visit([phone, laptop, tablet]);
      expect([phone, laptop, tablet].map(entriesOn)).toEqual([2, 2, 2]);
    },
  );

  test('[DEL-12] [SYNC-2] [SEC-22] keeps offline deletes and replacements in their entries until they are synced', () => {
    const room = new Household(isKept);
    room.visit([room.phone], () => room.edit(), false);
    room.visit([room.phone], () => room.addAndDelete(110), false);
    room.wait(year);
    room.visit([room.phone], undefined, false);
    expect([entriesOn(room.phone), recordsOn(room.phone)]).toEqual([2 + 110, 0]);
    expect(room.visit([room.phone, room.tablet]).lists).toEqual(['todo/tea=new', 'todo/tea=new']);
  });
});

test('[DEL-12] the days of a lone device count when another device confirms its clock', () => {
  const room = new Household(false);
  room.visit([room.phone, room.tablet], () => room.addAndDelete(5));
  room.wait(year);
  room.visit([room.phone]);
  expect(entriesOn(room.phone)).toBe(2 + 5);
  const laptop = room.world.addHost();
  room.visit([room.phone, laptop]);
  expect([room.phone, laptop].map(entriesOn)).toEqual([2, 2]);
});

test('[DEL-2] [DEL-12] a new node’s delete does not age by the days that its peer has yet to count', () => {
  const room = new Household(false);
  const laptop = room.world.addHost();
  laptop.clock.wallOffset = year;
  room.wait(30 * day);
  room.visit([room.phone, laptop], () => replace(room, laptop, 'todo/milk', undefined));
  room.visit([room.phone, room.tablet]);
  expect(remembers(room.phone, 'todo/milk')).toBe(true);
});

test('[DEL-12] [STO-4] databases of an earlier build age from their first meeting on', () => {
  const room = new Household(false);
  const devices = [room.phone, room.tablet];
  room.visit(devices, () => room.edit());
  for (const device of devices) {
    const { born: _, ...alive } = must(device.disk.backup().alive, 'a note');
    room.world.restore(device, { ...device.disk.backup(), alive });
  }
  for (const isRemembered of [true, false]) {
    room.wait(30 * day);
    room.visit(devices);
    expect(remembers(room.phone, 'todo/milk')).toBe(isRemembered);
  }
});

/** The phone is alone, and has forgotten its delete of `milk`. The tablet can bring that back with a new date. */
function withForgottenDelete() {
  const room = new Household(true);
  const { phone, tablet } = room;
  room.visit([phone], () => room.edit());
  const { seen } = must(phone.disk.entry('todo/milk'), 'a deletion');
  room.wait(30 * day);
  room.visit([phone]);
  room.restart(phone);
  const redated = seen.map(([writer, , spans]) => [writer, (31 * day) / 1000, spans] as const);
  const state = { key: 'todo/milk', seen: redated, live: [], hintFor: [] };
  const bringBack = () =>
    phone.feed({
      type: 'message',
      from: tablet.id,
      message: { type: 'store', id: 0, ...state, reason: 'repair', strict: true },
    });
  return { room, phone, seen, bringBack };
}

describe('beside a keeper', () => {
  test('[SYNC-1] an unsynced key also waits for the forgotten writes that come back into its entry', () => {
    const { room, phone, seen, bringBack } = withForgottenDelete();
    room.put(phone, 'todo/milk', 'new');
    bringBack();
    const [since, keeper] = [room.world.now, must(room.keeper, 'a keeper')];
    room.world.lies.begin(keeper.id, { says: (message) => [message], hears: (_, { type }) => type !== 'store' });
    room.restart(keeper);
    room.until(() => room.sends('unsynced', since).length > 0, 'the question to the keeper');
    expect(room.sends('unsynced', since)[0]?.message.states[0]?.seen).toHaveLength(seen.length + 1);
  });

  test('[SYNC-1] a forgotten write that another device brings back is unsynced until the keeper confirms it', () => {
    const { room, phone, bringBack } = withForgottenDelete();
    bringBack();
    room.wait(1000);
    expect(isUnsyncedOn(phone, 'todo/milk')).toBe(true);
    room.restart(must(room.keeper, 'a keeper'));
    room.until(() => !isUnsyncedOn(phone, 'todo/milk'), 'the keeper to confirm it');
  });

  test('[REAP-8] the visits of a new device cost what they cost in a new room', () => {
    const [young = [], old = []] = [new Household(true), new Household(true).growOld()].map((room) => {
      const laptop = room.world.addHost();
      return Array.from({ length: 3 }, () => {
        room.wait(10 * day);
        return room.visit([room.phone, laptop], () => room.addAndDelete(2)).bytes;
      });
    });
    for (const [at, bytes] of old.entries()) expect(bytes).toBeLessThan(1.5 * must(young[at], 'a visit'));
  });

  test.each([
    ['stays for a minute', (room: Household) => room.wait(60_000)],
    ['loses the keeper', (room: Household) => room.crash(must(room.keeper, 'a keeper'))],
  ])('[REAP-8] a device gets all records if it %s', (_, act) => {
    const room = new Household(true).growOld();
    const laptop = room.world.addHost();
    room.visit([room.phone, laptop], () => act(room));
    expect(room.visit([laptop, room.tablet], undefined, false).lists).toEqual(['todo/tea=new', 'todo/tea=new']);
  });

  test.each(['restored', 'new'])('[REAP-8] a keeper whose disk is %s gets all records in a short visit', (disk) => {
    const room = new Household(true);
    const keeper = must(room.keeper, 'a keeper');
    const backup = keeper.disk.backup();
    room.growOld();
    if (disk === 'restored') room.world.restore(keeper, backup);
    else room.keeper = room.world.addKeptNode(keeperZone);
    room.visit([room.phone]);
    expect(recordsOn(must(room.keeper, 'a keeper'))).toBe(recordsOn(room.phone));
    expect(room.visit([room.tablet]).lists).toEqual(['todo/tea=new']);
  });
});
