/** Many values of nearly a megabyte, over links that hold 32 MiB and no more ([NET-1], [VER-4]). */
import { expect } from '@playwright/test';
import { nth } from '../support/cluster.ts';
import { figure, test } from '../support/fixtures.ts';

const bytes = 1_000_000;

test('[VER-4] [NET-1] 100 values of 1 MB are read at once by a tab that keeps none of them, and no link breaks', async ({
  cluster,
}) => {
  // It moves 400 MB, which takes most of a minute on two free cores.
  test.slow();
  await cluster.open(4);
  await cluster.agreed();
  const writer = nth(cluster.tabs, 0);
  const reader = nth(cluster.tabs, 3);
  const names = Array.from({ length: 1000 }, (_, at) => `photo ${at}`);
  const owners = await writer.owners(names);
  const keys = names.filter((_, at) => !owners[at]?.includes(reader.id)).slice(0, 100);
  await writer.page.evaluate(
    async ([keys, bytes]) => {
      for (const key of keys) await tabring.put(key, 'x'.repeat(bytes - 2));
    },
    [keys, bytes] as const,
  );
  const { lost, ms, answers } = await reader.page.evaluate(async (keys) => {
    let lost = 0;
    tabring.addEventListener('membership', () => {
      if (tabring.view().links.some(({ state }) => state !== 'open')) lost += 1;
    });
    const since = performance.now();
    const answers = await Promise.all(
      keys.map(async (key) => {
        const { found, quorum, values } = await tabring.get(key);
        return `${found}, ${quorum}, ${String(values[0]).length}`;
      }),
    );
    return { lost, ms: Math.round(performance.now() - since), answers: [...new Set(answers)] };
  }, keys);
  figure(`${keys.length} values of 1 MB were read in ${ms} ms`);
  expect({ lost, answers }).toEqual({ lost: 0, answers: [`value, met, ${bytes - 2}`] });
});
