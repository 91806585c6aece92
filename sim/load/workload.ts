/**
 * A workload: clients that use a store in one way. A run combines several workloads. Invariants: each workload has its
 * own keys. A client passes a context only if a get or receipt returned it for that key, along with what it truly saw.
 */
import type { Version } from '../../src/core/dynamo/version/state.ts';
import type { Clients } from './clients.ts';
import type { ClientSession } from './session.ts';
import type { SetCounts } from './set-counts.ts';

export interface Workload {
  readonly keys: readonly string[];
  /** Called when the ring is ready, before the faults begin. */
  setup?(): void;
  start(): void;
  /** Operations that are under way may still end. */
  stop(): void;
  /** Judges a read of N of one of the keys, at rest. */
  check?(key: string, state: readonly Version[], where: string): void;
  /** The result of a set test, after all checks. */
  counts?(): SetCounts;
}

/** Starts and stops a workload that does something every `meanMs` on average. */
export function paced(
  clients: Clients,
  name: string,
  meanMs: number,
  operate: (session: ClientSession) => void,
): Pick<Workload, 'start' | 'stop'> {
  let stop = (): void => undefined;
  return {
    start: () => {
      stop = clients.every(name, meanMs, operate);
    },
    stop: () => stop(),
  };
}

/** `key` → key0, key1 … */
export const keysOf = (name: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${name}${index}`);
