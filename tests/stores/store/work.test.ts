/**
 * The work that a request takes. The tests count it, since times differ between machines, and between runs on one.
 */
import { Session } from 'node:inspector/promises';
import { expect, test } from 'vitest';
import { nobody, ring, within } from '../../../src/store/store.fixture.ts';

const requests = 250;

/**
 * About three times the calls that a request takes. This is no goal: it catches accidents, such as a pass over all keys
 * for each request. If deliberate changes come near it, raise it.
 */
const callsMax = { put: 9000, get: 5500 };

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

test('a put and a get of five stores take a bounded number of calls', async () => {
  const { opened } = await ring(5);
  const storeOf = (at: number) => opened[at % opened.length] ?? nobody();
  const put = await callsOf((at) => storeOf(at).put(`key ${at}`, ['x']));
  const get = await callsOf((at) => storeOf(at + 1).get(`key ${at}`));
  expect(Math.min(put, get), 'the profiler counts calls').toBeGreaterThan(100);
  expect(put).toBeLessThan(callsMax.put);
  expect(get).toBeLessThan(callsMax.get);
});
