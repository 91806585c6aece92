import { expect, test } from 'vitest';
import { MemoryHub } from '../testing/memory-transport.ts';
import { type CartItems, idOf, isolate, open, ring, within } from './store.fixture.ts';

const all = { r: 1, w: 1, context: 'x', values: true, prefix: 'k', deleted: true, known: [], hold: true, within: 'k' };

test('each method refuses the options of the others, and writes nothing', async () => {
  const { a } = await ring(1);
  const methods: [own: string[], call: (options: never) => unknown][] = [
    [['r'], (options) => a.get('k', options)],
    [['r'], (options) => a.bytes.get('k', options)],
    [['r'], (options) => a.getMany(['k'], options)],
    [['r'], (options) => a.getCopy('k', options)],
    [['w', 'context'], (options) => a.put('k', [], options)],
    [['w'], (options) => a.putMany([['k', []]], options)],
    [['w'], (options) => a.putCopy('k', { values: [], context: '' }, options)],
    [['r', 'w'], (options) => a.update('k', () => [], options)],
    [['r', 'w', 'context'], (options) => a.delete('k', options)],
    [['prefix', 'deleted'], (options) => a.keys(options)],
    [[], (options) => a.watch('k', options)],
    [['known', 'hold', 'within'], (options) => a.watchPrefix('k', options)],
    [['values'], (options) => a.inspect('k', options)],
    [[], (options) => a.trace(options)],
    [[], (options) => a.leave(options)],
  ];
  for (const [own, call] of methods)
    for (const [name, value] of Object.entries({ ...all, quorum: 3 }).filter(([name]) => !own.includes(name)))
      await expect(async () => call({ [name]: value } as never), `${call}`).rejects.toThrow(`must not have "${name}"`);
  expect(a.view().keys).toBe(0);
});

test('a result that is passed for its context hides no other option', async () => {
  const { a } = await ring(1);
  const found = await within(a.get('k'));
  await expect(a.update('k', () => [], found as never)).rejects.toThrow(TypeError);
  await expect(a.put('k', [], { ...found, r: 1 } as never)).rejects.toThrow('must not have "r"');
  await expect(a.delete('k', { ...found, r: 1 })).rejects.toThrow('leave r out');
});

test('a flag is true or false', async () => {
  const { a } = await ring(1);
  expect(() => a.keys({ deleted: 'false' as never })).toThrow('true or false');
  await expect(a.inspect('k', { values: 1 as never })).rejects.toThrow('true or false');
  await expect(a.leave({ force: 'yes' as never })).rejects.toThrow('true or false');
});

test('[REQ-5] an update and a delete read from their own r', async () => {
  const { a, opened } = await ring(3, { replication: { n: 3, r: 1, w: 1 } });
  const tea = (): CartItems => ['tea'];
  expect((await within(a.update('k', tea, { r: 3, w: 3 }))).quorum).toBe('met');
  isolate(opened, a);
  expect((await within(a.update('k', tea))).quorum).toBe('met');
  expect((await within(a.update('k', tea, { r: 3 }))).quorum).toBe('under');
  expect((await within(a.delete('k', { r: 3 }))).quorum).toBe('under');
});

test('a readOnly store changes no setting, member or keeper of its room', async () => {
  const hub = new MemoryHub();
  const writer = await open(hub);
  const reader = await open(hub, undefined, { readOnly: true });
  const { history } = reader.view().ring;
  for (const call of [() => reader.configure({ w: 1 }), () => reader.remove(idOf(writer)), () => reader.keep()])
    await expect(call).rejects.toThrow('this store is readOnly');
  expect(reader.view().ring.history).toBe(history);
});

test('an option of another method may be undefined, as in a wrapper that passes all on', async () => {
  const { a } = await ring(1);
  const none = { r: undefined, w: undefined, context: undefined } as never;
  await within(a.put('k', ['tea'], none));
  await within(a.update('k', () => ['milk'], none));
  expect((await within(a.get('k', none))).values).toEqual([['milk']]);
  await expect(a.put('k', [], { contxt: undefined } as never)).rejects.toThrow('did you mean context?');
});
