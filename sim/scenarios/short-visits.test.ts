import { describe, expect, test, vi } from 'vitest';
import type { Ring } from '../../src/core/dynamo/ring/fold.ts';
import { foldHistory } from '../../src/core/dynamo/ring/fold.ts';
import { checkpointOf } from '../../src/core/dynamo/ring/history.ts';
import { keeperZone } from '../../src/core/dynamo/ring/kept.ts';
import type { Host } from '../world/host.ts';
import { Cluster, type Setup } from './cluster.ts';

vi.setConfig({ testTimeout: 120_000 });

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** A room whose nodes run only during visits. Its keeper, if it has one, runs in each of them. */
class Family extends Cluster {
  keeper: Host | undefined;

  /** The devices have met once, and are closed. */
  constructor(devices: number, setup: Setup = {}) {
    super(devices, { join: 'auto', ...setup });
    this.wait(3000);
    this.closeAll();
  }

  /** The keeper comes during a visit of the first device. */
  keep(): Host {
    const keeper = this.world.addKeptNode(keeperZone);
    this.visit([this.host(0), keeper]);
    this.keeper = keeper;
    return keeper;
  }

  open(...tabs: Host[]): void {
    for (const host of this.keeper ? [this.keeper, ...tabs] : tabs) {
      this.world.start(host);
      this.until(() => host.joined, 'the node to open');
    }
  }

  closeAll(gap = HOUR): void {
    for (const host of this.world.live()) this.world.stop(host, 'close');
    this.wait(gap);
  }

  visit(tabs: Host[], ms = 8000, gap = HOUR): void {
    this.open(...tabs);
    this.wait(ms);
    this.closeAll(gap);
  }

  /** As the first device has stored it. */
  get ring(): Ring {
    return foldHistory(this.host(0).disk.history);
  }

  /** The nodes that went out or were removed, by the history of any node. */
  get dismissed(): string[] {
    const events = this.hosts.flatMap(({ disk }) => disk.history);
    return [
      ...new Set(events.flatMap((event) => (event.kind === 'out' || event.kind === 'remove' ? [event.node] : []))),
    ];
  }
}

describe('in a kept room whose members are away', () => {
  function keptRoom() {
    const room = new Family(5);
    return { room, keeper: room.keep(), oneTimer: room.world.addHost() };
  }

  test('[MEM-31] [MEM-32] a one-timer leaves no event, and joins when it comes back', () => {
    const { room, keeper, oneTimer } = keptRoom();
    const { history } = keeper.disk;
    room.visit([oneTimer], 30_000);
    expect(keeper.disk.history).toEqual(history);
    room.visit([oneTimer]);
    expect(foldHistory(keeper.disk.history).regulars).toContain(oneTimer.id);
  });

  test('[PUT-13] the first put of a one-timer is met by its own disk and the keeper', () => {
    const { room, keeper, oneTimer } = keptRoom();
    room.open(oneTimer);
    const { quorum, acks } = room.put(oneTimer, 'key', 'value');
    expect([quorum, new Set(acks)]).toEqual(['met', new Set([oneTimer.id, keeper.id])]);
  });

  test('[KEEP-13] a put of a tab that has just opened waits for its link to the keeper', () => {
    const { room, keeper } = keptRoom();
    room.keeper = undefined;
    room.open(room.host(0));
    const put = room.begin(room.host(0), 'key', 'value');
    room.wait(200);
    room.open(keeper);
    expect(room.outcome(put)).toMatchObject({ quorum: 'met', kept: true });
  });

  test('[KEEP-13] a put does not wait until its timeout for a keeper that stays away', () => {
    const { room } = keptRoom();
    room.keeper = undefined;
    room.open(room.host(0));
    const put = room.begin(room.host(0), 'key', 'value');
    room.wait(2500);
    expect(put.replies).toMatchObject([{ outcome: { quorum: 'under' } }]);
  });

  test('[KEEP-12] a prefix watch is live, though the keeper has met only one member', () => {
    const { room, oneTimer } = keptRoom();
    room.open(oneTimer);
    const { replies } = room.ask(oneTimer, { kind: 'watch-prefix', prefix: 'list/', known: [] });
    room.wait(3000);
    expect(replies.at(-1)).toMatchObject({ status: 'live' });
  });
});

describe('regulars', () => {
  test('[MEM-32] change neither the table nor the hash, and a reloaded tab is none', () => {
    const room = new Family(3);
    const { hash } = room.ring;
    room.visit([...room.hosts]);
    expect([room.ring.regulars.size, room.ring.hash]).toEqual([3, hash]);
    const reloaded = room.world.addHost();
    for (let i = 0; i < 2; i++) room.visit([room.host(0), reloaded], 8000, 1000);
    expect([room.ring.members.size, room.ring.regulars.size]).toEqual([4, 3]);
  });

  test('[MEM-33] put no member on probation out, however long two of them meet', () => {
    const room = new Family(5, { times: { outAfter: 20_000 } });
    room.open(...room.hosts.slice(0, 3));
    room.wait(3000);
    room.world.stop(room.host(2), 'close');
    room.wait(40_000);
    expect(room.dismissed).toEqual([]);
  });

  test('[MEM-33] put a member that has stayed out only in a long visit without a keeper', () => {
    const setup = { times: { outAfter: 20_000, probation: 0 } };
    const room = new Family(3, setup);
    room.visit(room.hosts.slice(0, 2), 15_000);
    expect(room.dismissed).toEqual([]);
    room.visit(room.hosts.slice(0, 2), 30_000);
    expect(room.dismissed).toEqual([room.host(2).id]);
    const kept = new Family(3, setup);
    kept.keep();
    kept.visit(kept.hosts.slice(0, 2), 30_000);
    expect(kept.dismissed).toEqual([]);
  });

  test('[DEL-10] [DEL-7] count each short visit as contact', () => {
    const room = new Family(1);
    room.keep();
    for (let day = 0; day < 10; day++) room.visit([room.host(0)], 10_000, DAY);
    room.open(room.host(0));
    room.wait(2000);
    expect(room.view(room.host(0)).alarms).toEqual([]);
  });

  test('[DEL-10] count each short visit as time of the room', () => {
    const room = new Family(1);
    room.visit([room.host(0)], 10_000, 1000);
    const before = room.host(0).disk.uptime;
    for (let visit = 0; visit < 10; visit++) room.visit([room.host(0)], 10_000, 1000);
    expect(room.host(0).disk.uptime - before).toBeGreaterThan(75_000);
  });

  test('[AE-6] check their disks in a short visit', () => {
    const room = new Family(1);
    expect(room.mark('scrubbed')).toBe(0);
    room.visit([room.host(0)]);
    expect(room.mark('scrubbed')).toBe(1);
  });
});

describe('roll calls', () => {
  test('[MEM-34] [RING-8] bound the members and the history, however many one-timers meet a regular', () => {
    const room = new Family(2, { limits: { historyLength: 8 } });
    const regulars = [...room.hosts];
    room.visit(regulars);
    for (let i = 0; i < 25; i++) room.visit([room.host(0), room.world.addHost()], 10_000);
    const { members, out } = room.ring;
    expect(members.size + out.size).toBeLessThanOrEqual(8);
    expect(room.ring.regulars).toEqual(new Set(regulars.map(({ id }) => id)));
    expect(checkpointOf(room.host(0).disk.history)).toBeDefined();
    expect(room.host(0).disk.history.length).toBeLessThanOrEqual(17);
  });

  test('[MEM-34] remove a one-timer after a week of use, and a regular after a month, unless the keeper has met it', () => {
    const room = new Family(4);
    const [ada, ben, lost, oneTimer] = [room.host(0), room.host(1), room.host(2), room.host(3)];
    room.keep();
    room.visit([ada, ben, lost]);
    const pass = (days: number): void => {
      for (let day = 0; day < days; day++) for (const tab of [ada, ben]) room.visit([tab], 5000, DAY / 2);
    };
    pass(6);
    expect(room.dismissed).toEqual([]);
    pass(22);
    expect(room.dismissed).toEqual([oneTimer.id]);
    pass(6);
    expect(room.dismissed).toEqual([oneTimer.id, lost.id]);
    room.visit([ada, lost], 10_000);
    expect(room.ring.regulars).toContain(lost.id);
  });

  test('[MEM-34] remove the former keepers of a server that keeps losing its folder, and no keeper that is only away', () => {
    const room = new Family(2);
    const former = Array.from({ length: 8 }, () => {
      room.keeper = undefined;
      return room.keep().id;
    });
    const last = former.pop();
    for (let i = 0; i < 3; i++) room.visit([room.host(0)]);
    expect(room.dismissed.toSorted()).toEqual(former.toSorted());
    room.keeper = undefined;
    for (let day = 0; day < 10; day++) room.visit([room.host(0), room.host(1)], 5000, DAY);
    expect(room.dismissed).not.toContain(last);
  });

  test('[MEM-34] do not count the months in which the room is not used', () => {
    const room = new Family(3);
    for (let i = 0; i < 5; i++) room.visit(room.hosts.slice(0, 2), 5000, 40 * DAY);
    expect(room.dismissed).toEqual([]);
  });

  test.each([
    [{ removeAfter: 2 * DAY }, 4, 1],
    [{ outAfter: 0 }, 12, 0],
  ])('[MEM-11] [MEM-34] follow the setting %o', (times, days, removed) => {
    const room = new Family(3, { times });
    for (let day = 0; day < days; day++) room.visit(room.hosts.slice(0, 2), 5000, DAY);
    expect(room.dismissed).toHaveLength(removed);
  });
});
