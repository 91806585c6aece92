import { afterEach, expect, test, vi } from 'vitest';
import { FixtureStore } from '../fixtures/fixture-store.ts';
import { People, peopleKey } from './people.ts';

const a = 'fixtureaaaaa';
const b = 'fixturebbbbb';
const c = 'fixtureccccc';

afterEach(() => vi.unstubAllGlobals());

async function opened(...siblings: unknown[]) {
  const members = [{ status: 'up' }, { status: 'up' }, { status: 'out' }] as const;
  const store = new FixtureStore({ members, values: { [peopleKey]: siblings } });
  const changed = vi.fn();
  const people = new People(store, changed);
  await vi.waitFor(() => expect(changed).toHaveBeenCalled());
  const stored = async () => (await store.get(peopleKey)).values;
  return { people, stored, names: () => Object.fromEntries(people.names(store.view())) };
}

test('the latest name of a tab holds, and a tab that is gone has none', async () => {
  const { names } = await opened([[b, 'Later', 2]], [[b, 'Earlier', 1]], [[c, 'Gone', 1]]);
  expect(names()).toEqual({ [b]: 'Later' });
});

test('a name from another tab is one short line, and other values are left out', async () => {
  const { names } = await opened(null, [7, [b], [a, {}, 1]], [[b, `\u202eA\n${'x'.repeat(9000)}`, 1]]);
  expect(names()).toEqual({ [b]: `A ${'x'.repeat(14)}` });
});

test('a tab that resumes a node takes back the name of the tab before', async () => {
  const { names, stored } = await opened([[a, 'Before', 9e15]]);
  expect(names()).toEqual({});
  await vi.waitFor(async () => expect(await stored()).toEqual([[[a, '', 9e15 + 1]]]));
});

test('a new name keeps those of the latest other tabs', async () => {
  const { people, stored } = await opened(Array.from({ length: 600 }, (_, at) => [`node${at}`, 'Name', at]));
  people.rename(' Ada ');
  const [namings] = await stored();
  expect(namings).toHaveLength(500);
  expect(namings).toEqual(
    expect.arrayContaining([
      [a, 'Ada', expect.any(Number)],
      ['node599', 'Name', 599],
    ]),
  );
});
