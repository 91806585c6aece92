import { expect, test } from 'vitest';
import { Runner } from '../runner.ts';
import { nodeOptionsOf, type WeekSetup } from './setup.ts';

const shop: WeekSetup = { seed: 3, days: 1 / 32, without: [], slower: 1 };

test('the first 45 minutes of the shop depend only on the seed, and pass all checks', async ({ onTestFinished }) => {
  const runner = await Runner.start();
  onTestFinished(() => runner.close());
  const { violations, counts, figures, hash } = await runner.play({ seed: shop.seed, shop });
  expect(violations).toEqual([]);
  expect(figures?.operations).toBeGreaterThan(100);
  expect(counts['owners compared']).toBeGreaterThan(0);
  expect(await runner.play({ seed: shop.seed, shop })).toMatchObject({ figures, hash });
});

test('each mechanism can be switched off', () => {
  const options = nodeOptionsOf({ ...shop, without: ['heirs', 'out', 'visitors'] });
  expect(options).toMatchObject({ join: 'now', times: { heirAfter: 0, outAfter: 0 } });
  expect(nodeOptionsOf(shop)).toMatchObject({ join: 'auto', times: { heirAfter: 30_000, outAfter: 300_000 } });
});
