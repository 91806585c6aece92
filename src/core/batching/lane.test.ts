import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BulkLane } from './lane.ts';

test('[OVR-1] the first of the bulk lane is the waiting request with the lowest id', async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('add', 'add', 'abort', 'begin'), fc.nat(40)), { size: 'large' });
  await fc.assert(
    fc.property(steps, (all) => {
      const [lane, waiting, used] = [new BulkLane<number>(), new Set<number>(), new Set<number>()];
      for (const [step, given] of all) {
        const id = step === 'begin' ? Math.min(...waiting) : given;
        if (step !== 'add') expect(lane.delete(id)).toBe(waiting.delete(id));
        else if (!used.has(id)) {
          lane.set(id, id);
          for (const set of [waiting, used]) set.add(id);
        }
        expect([lane.size, lane.first() ?? Infinity]).toEqual([waiting.size, Math.min(...waiting)]);
      }
    }),
    { seed: 1 },
  );
});
