import { expect, test } from 'vitest';
import type { Entry } from '../core/storage.ts';
import { soundStored } from './damaged-records.ts';

test('[OVR-1] a database of many keys is checked in many tasks', async () => {
  let looks = 0;
  const entries = Array.from({ length: 1201 }, (_, i): [string, Entry] => {
    const entry = {
      get seen() {
        looks += 1;
        return [];
      },
      live: [],
      hintFor: [],
    };
    return [`key${i}`, entry];
  });
  const sound = soundStored({ storeId: 'store', epoch: 1, history: [], entries }, () => undefined);
  const inOneTask = looks;
  expect((await sound).stored.entries).toHaveLength(1201);
  expect(inOneTask).toBeLessThan(looks / 2);
});
