/** The parts of Node.js that a history needs, whatever the test runner has put in their place. */
import { runInThisContext } from 'node:vm';

/** Jest gives each test file a copy of `process`, which gets no events. */
export const realProcess: NodeJS.Process = runInThisContext('process');

/** The fake timers of Jest, Vitest and Sinon are all @sinonjs/fake-timers, whose clock keeps each function that it has replaced. */
export const realNextTick = (): typeof process.nextTick =>
  Object(realProcess.nextTick).clock?._nextTick ?? realProcess.nextTick;
