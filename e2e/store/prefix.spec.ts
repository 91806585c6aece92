/** Watching a prefix in real tabs ([PREFIX-1]). */
import { expect } from '@playwright/test';
import { nth, patienceMs } from '../support/cluster.ts';
import { test } from '../support/fixtures.ts';

test('[PREFIX-1] a new tab gets all keys of a prefix, and then each change and deletion', async ({ cluster }) => {
  const writer = nth(await cluster.open(3), 0);
  await cluster.agreed();
  await writer.page.evaluate(async () => {
    const entries = Array.from({ length: 600 }, (_, at) => [`todo/${at}`, 'tea'] as const);
    for await (const outcome of tabring.putMany(entries)) if (outcome.status === 'rejected') throw outcome.reason;
  });
  await writer.put('other', 'tea');

  const reader = (await cluster.open(1)).at(-1) ?? writer;
  const seen = await reader.page.evaluateHandle(() => {
    const seen = { items: new Map<string, unknown>(), sizeWhenLive: -1 };
    void (async () => {
      for await (const { changes, status } of tabring.watchPrefix('todo/')) {
        for (const [key, { values }] of changes) {
          if (values.length > 0) seen.items.set(key, values[0]);
          else seen.items.delete(key);
        }
        if (status === 'live' && seen.sizeWhenLive < 0) seen.sizeWhenLive = seen.items.size;
      }
    })();
    return seen;
  });
  const shown = () =>
    seen.evaluate(({ items, sizeWhenLive }) => ({ sizeWhenLive, size: items.size, first: items.get('todo/0') }));
  await expect.poll(shown, { timeout: patienceMs }).toEqual({ sizeWhenLive: 600, size: 600, first: 'tea' });

  await writer.page.evaluate(async () => {
    await tabring.update('todo/0', () => 'jam');
    await tabring.delete('todo/1');
  });
  await expect.poll(shown, { timeout: patienceMs }).toEqual({ sizeWhenLive: 600, size: 599, first: 'jam' });
});
