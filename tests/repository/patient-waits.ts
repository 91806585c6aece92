/**
 * Gives every wait of a unit test a generous bound. Vitest waits for one second, which a busy machine may take for a
 * single step, and has no setting for `vi.waitFor` and `vi.waitUntil`. A test that names a bound keeps it.
 */
import { vi } from 'vitest';

type Bound = Parameters<typeof vi.waitFor>[1];

const timeout = 20_000;
const patient = (bound: Bound): Bound => (typeof bound === 'number' ? bound : { timeout, ...bound });

const { waitFor, waitUntil } = vi;
vi.waitFor = (check, bound) => waitFor(check, patient(bound));
vi.waitUntil = (check, bound) => waitUntil(check, patient(bound));
