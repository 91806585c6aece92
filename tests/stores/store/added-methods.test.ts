/** Old libraries add enumerable methods to the prototypes of all objects and arrays. */

import { expect, test } from 'vitest';
import { heal, isolate, open, ring, sorted, until, within } from '../../../src/store/store.fixture.ts';
import { parseClientMessage } from '../../../src/wire/signaling/client-messages.ts';
import { parseServerMessage } from '../../../src/wire/signaling/protocol.ts';
import { protocol } from '../../../src/wire/version.ts';

/** Some have the names of options. */
const names = ['extend', 'each', 'values', 'join', 'prefix'];

/** Vitest's own code does not run meanwhile, since it loops over objects, too. */
async function withAddedMethods<T>(run: () => T | Promise<T>): Promise<T> {
  const additions = [...names.map((name) => [Object.prototype, name] as const), [Array.prototype, 'last'] as const];
  for (const [prototype, name] of additions) Reflect.set(prototype, name, () => undefined);
  try {
    return await run();
  } finally {
    for (const [prototype, name] of additions) Reflect.deleteProperty(prototype, name);
  }
}

test('stores open, talk and read their disks on a page that has added methods to all objects', async () => {
  const seen = await withAddedMethods(async () => {
    const { hub, disks, opened, a, b, c } = await ring(3, { replication: { n: 3 } });
    const watch = c.watch('list', {})[Symbol.asyncIterator]();
    await within(watch.next());
    const { context } = await within(a.put('list', ['tea'], { w: 3 }));
    const watched = (await within(watch.next())).value?.values;
    isolate(opened, c);
    await within(b.put('list', ['rum'], { context }));
    await within(c.update('list', () => ['gin']));
    heal(opened);
    await until(async () => (await within(a.get('list', { r: 3 }))).values.length === 2);
    await within(a.configure({ w: 1 }));
    await within(a.ask(b.view().self.id));
    await within(a.inspect('list', {}));
    const key = (await within(a.keys({})[Symbol.asyncIterator]().next())).value;
    await a.close();
    const again = await open(hub, disks[0]);
    const { values } = await within(again.get('list'));
    return { watched, key, values, alarms: [again, b, c].flatMap((store) => store.view().alarms) };
  });
  expect({ ...seen, values: sorted(seen.values) }).toEqual({
    watched: [['tea']],
    key: 'list',
    values: [['gin'], ['rum']],
    alarms: [],
  });
});

test('messages of the signaling server are read on such a page', async () => {
  const welcome = { type: 'welcome', protocol, peers: [{ id: 'aaaaaaaaaaaa', instance: 'one' }] };
  const parsed = await withAddedMethods(() => [
    parseServerMessage(JSON.stringify(welcome)),
    parseClientMessage('{"type":"ping"}'),
  ]);
  expect(parsed).toEqual([welcome, { type: 'ping' }]);
});

test('a misspelt option is still refused on such a page, also an inherited one', async () => {
  const { a } = await ring(1);
  const error = await withAddedMethods(() => a.get('list', Object.create({ singal: 1 })).catch(String));
  expect(error).toContain('did you mean signal');
});
