import { expect, test } from 'vitest';
import type { Besieged } from './besiegers.ts';
import type { Times } from './honest.ts';
import { siege } from './siege.ts';

const isEnough = ({ cut, joined }: Besieged, { joins }: Times) => cut > 100 && joined > 50 && joins.length > 4;

// `npm run siege` measures how fast the room is meanwhile.
test('[SIG-2] an honest room works while more connections are silent than the server may open files', async () => {
  const figures = await siege({
    idle: 40,
    silent: 400,
    floods: 2,
    churn: 50,
    descriptors: 320,
    forMs: 4000,
    restMs: 0,
    isEnough,
  });
  expect(figures).toSatisfy(() => isEnough(figures.besieged, figures));
  expect(figures).toMatchObject({ failed: 0, besieged: { idle: 40 } });
}, 150_000);
