/** Runs before each file of unit tests. */
import { afterAll, vi } from 'vitest';

type Bound = Parameters<typeof vi.waitFor>[1];

/**
 * In ms, for each wait that names no bound. Vitest waits for one second, which a busy machine may take for a single step, and has no
 * setting for `vi.waitFor` and `vi.waitUntil`.
 */
const timeout = 20_000;
const patient = (bound: Bound): Bound => (typeof bound === 'number' ? bound : { timeout, ...bound });

const { waitFor, waitUntil } = vi;
vi.waitFor = (check, bound) => waitFor(check, patient(bound));
vi.waitUntil = (check, bound) => waitUntil(check, patient(bound));

// Node.js reports the system's locale here, and the page formats numbers and times by it.
Object.defineProperty(navigator, 'languages', { value: ['en-US'], configurable: true });

// Node.js has web storage, which all tests of a process would share.
if (!globalThis.document)
  for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name);

// The next file may run in the same process.
afterAll(() => {
  Object.assign(vi, { waitFor, waitUntil });
  vi.restoreAllMocks();
  vi.useRealTimers();
});
