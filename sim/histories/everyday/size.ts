import { SeededRandom } from '../../world/random.ts';

/** Most everyday rooms have a few devices. One in 100 has up to 30. */
export function drawnDevices(seed: number): number {
  const random = new SeededRandom(seed + 3_100_000_027);
  if (random.chance(0.01)) return random.int(10, 30);
  return random.chance(0.06) ? random.int(6, 9) : random.int(2, 5);
}
