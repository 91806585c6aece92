import { describe, expect, test, vi } from 'vitest';
import type { Store } from '../../api/api.ts';
import { ClosedError, ContextError } from '../../api/errors.ts';
import type { Stored } from '../../api/ports.ts';
import type { KeyListing } from '../../api/request-options.ts';
import type { MessageOf } from '../../core/message.ts';
import { MemoryStorage } from '../../testing/memory-storage.ts';
import { MemoryHub } from '../../testing/memory-transport.ts';
import {
  type CartItems,
  heal,
  idOf,
  isolate,
  newDisk,
  open,
  optionsOn,
  ring,
  sorted,
  until,
  within,
} from '../store.fixture.ts';
import { keysOf } from './keys.ts';

const all = async (keys: KeyListing): Promise<string[]> => {
  const found: string[] = [];
  for await (const key of keys) found.push(key);
  return found;
};

const names = (count: number): string[] => Array.from({ length: count }, (_, at) => `note/${at}`);

async function write(store: Store<CartItems>, keys: readonly string[]): Promise<void> {
  const writing = async () => {
    for await (const { status } of store.putMany(keys.map((key) => [key, [key]]))) expect(status).toBe('fulfilled');
  };
  await within(writing());
}

describe('keys', () => {
  test('[KEY-3] come from all nodes, each once and in order, also those that this node does not store', async () => {
    const { a, opened } = await ring(5);
    await write(a, names(30));
    const keys = a.keys();
    expect(await within(all(keys))).toEqual(names(30).sort());
    expect(keys).toMatchObject({ total: 30, unreached: [], coverage: 1 });
    expect(a.view().keys).toBeLessThan(30);
    for (const store of opened) expect(await within(all(store.keys()))).toHaveLength(30);
  });

  test('[KEY-3] are chosen by their beginning', async () => {
    const { a } = await ring(3);
    await write(a, ['note/1', 'note/10', 'note/2', '🍋', '🍋s', '🍊', '*', 'é']);
    const beginningWith = (prefix: string) => within(all(a.keys({ prefix })));
    expect(await beginningWith('note/1')).toEqual(['note/1', 'note/10']);
    expect(await beginningWith('🍋')).toEqual(['🍋', '🍋s']);
    expect(await beginningWith('🍋'.slice(0, 1))).toEqual(['🍊', '🍋', '🍋s']);
    expect(await beginningWith('nothing')).toEqual([]);
    expect(await beginningWith('*')).toEqual(['*']);
    expect(() => a.keys({ prefix: '\uD800x' })).toThrow('well-formed');
  });

  test('[KEY-3] that were deleted come only on request', async () => {
    const { a, b } = await ring(3);
    await write(a, ['kept', 'gone']);
    await within(b.delete('gone'));
    expect(await within(all(a.keys()))).toEqual(['kept']);
    expect(await within(all(a.keys({ deleted: true })))).toEqual(['gone', 'kept']);
  });

  test('[KEY-6] that a node keeps for absent owners come, too; absent nodes are named if keys may be missing', async () => {
    const { a, opened } = await ring(5);
    await write(a, names(40));
    isolate(opened, a);
    await until(() => a.view().members.filter(({ status }) => status === 'unreachable').length === 4);
    await write(a, ['written alone']);
    const keys = a.keys();
    const found = await within(all(keys));
    expect(found).toContain('written alone');
    expect(found.length).toBeLessThan(41);
    expect(keys.unreached.sort()).toEqual(opened.slice(1).map(idOf).sort());
    expect(keys.coverage).toBeCloseTo(3 / 5, 0.5);
    expect(keys.coverage).toBeLessThan(1);
    heal(opened);
    await until(() => a.view().members.every(({ status }) => status === 'up'));
    const again = a.keys();
    expect(await within(all(again))).toHaveLength(41);
    expect(again.unreached).toEqual([]);
  });

  test('[KEY-7] are all there while one of three owners is away', async () => {
    const { a, b, c, opened } = await ring(3);
    await write(a, names(40));
    isolate(opened, c);
    await until(() => a.view().members.some(({ status }) => status === 'unreachable'));
    const keys = b.keys();
    expect(await within(all(keys))).toHaveLength(40);
    expect(keys).toMatchObject({ unreached: [idOf(c)], coverage: 1 });
  });

  test.each([
    { tabs: 2, w: 2 },
    { tabs: 1, w: 1 },
  ])('[KEY-6] are not called complete while $tabs offline tabs have a write that met W = $w', async ({ tabs, w }) => {
    const { a, hub, opened } = await ring(3);
    const laptop: Store<CartItems>[] = [];
    while (laptop.length < tabs) laptop.push(await open(hub, undefined, { zone: 'laptop', join: 'now' }));
    await until(() => laptop.every((tab) => tab.view().ring.hash === a.view().ring.hash));
    isolate([...opened, ...laptop], ...laptop);
    await until(() =>
      laptop.every((tab) => tab.view().members.filter(({ status }) => status === 'up').length === tabs),
    );
    for (const tab of laptop) expect((await within(tab.put('order', ['tea'], { w }))).quorum).toBe('met');
    const keys = a.keys();
    expect(await within(all(keys))).toEqual([]);
    expect(keys.unreached.sort()).toEqual(laptop.map(idOf).sort());
  });

  test('[KEY-7] are covered by the one node that stays, however often it restarts', async () => {
    const { a, b, c, hub, disks } = await ring(3);
    await write(a, names(40));
    await vi.advanceTimersByTimeAsync(3000);
    await Promise.all([a.close(), b.close()]);
    let kept = c;
    for (const openMs of [1000, 61_000, 1000]) {
      await vi.advanceTimersByTimeAsync(openMs);
      const keys = kept.keys();
      expect(await within(all(keys))).toHaveLength(40);
      expect([keys.unreached.length, keys.coverage]).toEqual([2, 1]);
      await kept.close();
      kept = await open(hub, disks[2]);
    }
  });

  test.each([100, 3000])(
    '[KEY-8] are all listed right after opening, if each part of the disk takes %i ms',
    async (ms) => {
      class InParts extends MemoryStorage {
        override async open(onLost: () => void): Promise<Stored> {
          const { entries, ...stored } = await super.open(onLost);
          async function* rest() {
            for (let at = 10; at < entries.length; at += 10) {
              await new Promise((resolve) => setTimeout(resolve, ms));
              yield entries.slice(at, at + 10);
            }
          }
          return { ...stored, entries: entries.slice(0, 10), rest: rest() };
        }
      }
      const [hub, disk] = [new MemoryHub(), newDisk()];
      const before = await open(hub, disk);
      await write(before, names(40));
      await before.close();
      const store = await open(hub, disk, { ports: { ...optionsOn(hub).ports, storage: new InParts(disk) } });
      const keys = store.keys();
      expect(await within(all(keys), 3 * ms + 100)).toHaveLength(40);
      expect(keys).toMatchObject({ unreached: [], coverage: 1 });
    },
  );

  test('[KEY-8] of the other nodes are listed right after a reload, before the links are up', async () => {
    const { a, hub, disks } = await ring(5);
    await write(a, names(40));
    await a.close();
    const transport = hub.transport();
    const { start } = transport;
    transport.start = (...args) => void setTimeout(() => start(...args), 1000);
    const store = await open(hub, disks[0], { ports: { ...optionsOn(hub, disks[0]).ports, transport } });
    const keys = store.keys();
    expect(await within(all(keys))).toHaveLength(40);
    expect(keys.unreached).toEqual([]);
  });

  test('[KEY-3] come to a visitor as well', async () => {
    const { a, hub } = await ring(3);
    await write(a, names(20));
    const visitor = await open(hub, undefined, { join: 'visit' });
    expect(visitor.view().self.visits).toBe(true);
    const keys = visitor.keys();
    expect(await within(all(keys))).toHaveLength(20);
    expect(keys.unreached).toEqual([]);
  });

  test('[KEY-3] end with the signal, with the store, and when the loop is left', async () => {
    const { a, b } = await ring(3);
    await write(a, names(3));
    const aborted = new AbortController();
    aborted.abort(new Error('enough'));
    await expect(within(all(a.keys({ signal: aborted.signal })))).rejects.toThrow('enough');
    const leaving = async () => {
      for await (const key of a.keys()) return key;
      return undefined;
    };
    expect(await within(leaving())).toBe('note/0');
    expect(a.view().requests.underWay).toBe(0);
    const listing = all(b.keys());
    const closing = b.close();
    await expect(within(listing)).rejects.toThrow(ClosedError);
    await closing;
  });
});

describe('pages of keys', () => {
  type Page = MessageOf<'listed'>;
  /** A node with these keys, which lists `atOnce` of them at a time. */
  const lister = (held: readonly string[], atOnce: number) => (after: string) => {
    const next = held.filter((key) => key > after);
    const entries = next
      .slice(0, atOnce)
      .map((key) => ({ key, seen: [['aaaaaaaaaa', 1, [1, 1]] as const], live: [version], stored: true }));
    const left = next.length - entries.length;
    return { type: 'listed', id: 1, partition: 0, entries, more: left > 0, left } satisfies Page;
  };
  const version = { dot: ['aaaaaaaaaa', 1] as const, size: 1, time: 1 };
  const listed = (...pages: readonly ((after: string) => Page)[]) => {
    const ask = async ({ after }: { after: string }) => ({
      listed: new Map(pages.map((page, at) => [`node${at}`, page(after)])),
      unreached: [],
      coverage: 1,
    });
    return keysOf(ask, {});
  };
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];

  test('[KEY-3] of nodes with different speeds make one list, and their number is told early', async () => {
    const keys = listed(
      lister(letters, 3),
      lister(
        letters.filter((_, at) => at % 2 === 0),
        4,
      ),
      lister(
        letters.filter((_, at) => at % 2 === 1),
        100,
      ),
    );
    const guesses: number[] = [];
    for await (const _ of keys) guesses.push(keys.total);
    expect(await all(keys)).toEqual(letters);
    expect(guesses[0]).toBeGreaterThan(20);
    expect(guesses[0]).toBeLessThan(32);
    expect(guesses.at(-1)).toBe(26);
  });

  test('[KEY-3] [VER-8] of a node that never gets further hold up no other', async () => {
    const stuck = () => ({ ...lister(['a', 'b'], 1)(''), more: true });
    expect(await all(listed(lister(letters, 5), stuck))).toEqual(letters);
    expect(await all(listed(stuck))).toEqual(['a']);
  });
});

describe('a copy of a key', () => {
  const copyAll = async (from: Store<CartItems>, to: Store<CartItems>) => {
    for await (const key of from.keys({ deleted: true })) await to.putCopy(key, await from.getCopy(key));
  };

  test('[COPY-1] brings its siblings and its deletion into another room, and is the same again', async () => {
    const { a, b, opened } = await ring(3);
    await write(a, ['list', 'gone']);
    isolate(opened, b);
    await within(a.put('list', ['tea']));
    await within(b.put('list', ['rum']));
    heal(opened);
    await within(a.delete('gone'));
    await until(async () => (await a.get('list')).values.length === 3);
    const other = await ring(3);
    for (let times = 0; times < 2; times++) await within(copyAll(a, other.b));
    const [before, after] = [await within(a.get('list')), await within(other.a.get('list'))];
    expect(sorted(after.values)).toEqual(sorted(before.values));
    expect(after.dots).toEqual(before.dots);
    expect((await within(other.c.get('gone'))).found).toBe('deleted');
  });

  test('[COPY-1] loses nothing newer, and brings nothing back', async () => {
    const { a, b } = await ring(3);
    await write(a, ['changed', 'deleted', 'same']);
    const copies = await Promise.all(
      ['changed', 'deleted', 'same'].map(async (key) => [key, await within(a.getCopy(key))] as const),
    );
    await within(b.update('changed', () => ['new']));
    await within(b.delete('deleted'));
    for (const [key, copy] of copies) await within(a.putCopy(key, copy));
    expect((await within(b.get('changed'))).values).toEqual([['new']]);
    expect((await within(b.get('deleted'))).found).toBe('deleted');
    expect((await within(b.get('same'))).values).toEqual([['same']]);
  });

  test('[COPY-1] is refused if it is invalid', async () => {
    const { a } = await ring(1);
    await write(a, ['list']);
    const copy = await within(a.getCopy('list'));
    await expect(a.putCopy('other', copy)).rejects.toThrow(ContextError);
    await expect(a.putCopy('list', { ...copy, values: [] })).rejects.toThrow(TypeError);
    await expect(a.putCopy('never', await within(a.getCopy('never')))).rejects.toThrow(TypeError);
  });
});
