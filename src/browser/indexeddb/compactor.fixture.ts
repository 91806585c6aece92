import { vi } from 'vitest';
import { Compactor } from './compactor.ts';

/** Resolves when no job of any storage runs. The test file must mock compactor.ts with `spy: true`. */
export const jobsEnded = (): Promise<unknown> =>
  Promise.all(vi.mocked(Compactor).mock.instances.map((compactor) => compactor.ended()));
