import { expect, test } from 'vitest';
import { quantile, siege } from './siege.ts';

test('[SIG-5] an honest room works while more connections are silent than the server may open files', async () => {
  const figures = await siege({
    idle: 40,
    silent: 400,
    floods: 2,
    churn: 50,
    descriptors: 320,
    forMs: 4000,
    restMs: 0,
  });
  const { besieged, joins, relays, failed } = figures;
  expect(besieged).toMatchObject({ idle: 40 });
  expect(besieged.cut).toBeGreaterThan(100);
  expect(besieged.joined).toBeGreaterThan(50);
  expect(failed).toBe(0);
  // Other tests run at the same time, so these bounds are loose. `npm run siege` has the goals.
  expect(joins.length).toBeGreaterThan(4);
  expect(quantile(joins, 0.5)).toBeLessThan(150);
  expect(quantile(relays, 0.5)).toBeLessThan(100);
}, 60_000);
