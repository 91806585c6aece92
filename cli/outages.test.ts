import { expect, test, vi } from 'vitest';
import { exportRoom, importRoom } from '../src/index.ts';
import { heal, idOf, isolate, open, ring, within } from '../src/store/store.fixture.ts';
import { ImportReport } from './import-report.ts';
import { outlastingOutages } from './outages.ts';

const keys = Array.from({ length: 20 }, (_, at) => `box/${at}`).sort();

async function visitedRoom() {
  const { hub, opened, a } = await ring(3);
  const visitor = await open(hub, undefined, { join: 'visit' });
  const cutFor = (ms: number): void => {
    isolate([...opened, visitor], visitor);
    setTimeout(() => heal([...opened, visitor]), ms);
  };
  return { a, visitor, store: outlastingOutages(visitor), cutFor };
}

/** Imports the keys, while the visitor is cut off from its first read or write on. Returns what the command says. */
async function importInOutage(from: 'getCopy' | 'putCopy', ms: number) {
  const { a, visitor, store, cutFor } = await visitedRoom();
  const request = visitor[from];
  vi.spyOn(visitor, from).mockImplementationOnce((...given: unknown[]) => {
    cutFor(ms);
    return Reflect.apply(request, visitor, given);
  });
  const said = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  const report = new ImportReport(idOf(visitor), { prefix: '', dryRun: false });
  const file = keys.map((key) => JSON.stringify({ key, value: ['tea'] })).join('\n');
  const run = async (): Promise<void> => {
    for await (const outcome of importRoom(store, file)) report.add(outcome, undefined);
    report.end();
  };
  await within(run(), 40_000);
  const last = said.mock.lastCall?.[0];
  said.mockRestore();
  return { a, last, hasFailed: report.hasFailed };
}

test.each(['getCopy', 'putCopy'] as const)('an import waits out an outage at a %s', async (from) => {
  const { a, ...ending } = await importInOutage(from, 10_000);
  expect(ending).toEqual({ last: 'Imported 20 keys (20 added).', hasFailed: false });
  for (const key of keys) expect((await within(a.get(key))).values).toEqual([['tea']]);
});

test.each(['getCopy', 'putCopy'] as const)('after 30 s at a %s, it does not blame the file', async (from) => {
  expect(await importInOutage(from, 100_000)).toMatchObject({
    last: expect.stringMatching(/^No device has confirmed 20 lines/),
    hasFailed: true,
  });
});

test.each([
  [10_000, keys, 1],
  [100_000, [], 0],
])('an export waits out an outage of %i ms for at most 30 s', async (ms, expected, coverage) => {
  const { a, store, cutFor } = await visitedRoom();
  await within(Promise.all(keys.map((key) => a.put(key, ['tea']))));
  cutFor(ms);
  const [exported, found] = [exportRoom(store), [] as string[]];
  const run = async (): Promise<void> => {
    for await (const line of exported) found.push(JSON.parse(line).key);
  };
  await within(run(), 40_000);
  expect([found, exported.failed, exported.coverage]).toEqual([expected, 0, coverage]);
});
