/**
 * The work that a request takes. The tests count it, since times differ between machines, and between runs on one.
 * If a change makes a request do more on purpose, write the new count down.
 */
import { Session } from 'node:inspector/promises';
import { expect, test } from 'vitest';
import { nobody, ring, within } from './store.fixture.ts';

const requests = 250;

/**
 * Makes many requests at once. Returns how many calls of this repository's functions each takes, in all stores
 * together.
 */
async function callsOf(ask: (at: number) => Promise<unknown>): Promise<number> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
  await within(Promise.all(Array.from({ length: requests }, (_, at) => ask(at))));
  const { result } = await session.post('Profiler.takePreciseCoverage');
  session.disconnect();
  const ours = result.filter(({ url }) => /\/src\/(?!testing)/.test(url) && !url.includes('.fixture.'));
  const calls = ours.flatMap(({ functions }) => functions.map(({ ranges }) => ranges[0]?.count ?? 0));
  return calls.reduce((sum, count) => sum + count, 0) / requests;
}

test('a put and a get of five stores need the expected number of calls', async () => {
  const { opened } = await ring(5);
  const storeOf = (at: number) => opened[at % opened.length] ?? nobody();
  const put = await callsOf((at) => storeOf(at).put(`key ${at}`, ['x']));
  const get = await callsOf((at) => storeOf(at + 1).get(`key ${at}`));
  const costs = { put: put / 2670, get: get / 1681 };
  for (const cost of Object.values(costs))
    expect(cost, JSON.stringify(costs)).toSatisfy((c: number) => c > 0.9 && c < 1.1);
});
