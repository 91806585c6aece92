/** A target of the fuzzer: its inputs, and a check of each. */
import { inspect } from 'node:util';
import * as fc from 'fast-check';

export interface Target {
  readonly name: string;
  /**
   * Tries this many inputs, which the seed determines. Returns undefined if all pass, else the smallest input found and
   * its error.
   */
  run(count: number, seed: number): Promise<string | undefined>;
}

/**
 * Makes a target from a check. `prepare` makes the subject of the check before the first input; `end` runs after the
 * last one.
 */
export function targetOf<I>(
  name: string,
  inputs: fc.Arbitrary<I>,
  prepare: () => Promise<{ check(input: I): void | Promise<void>; end?(): Promise<void> }>,
): Target {
  return {
    name,
    async run(count, seed) {
      let subject = await prepare();
      const uncaught: unknown[] = [];
      const note = (error: unknown): void => void uncaught.push(error);
      const events = ['uncaughtException', 'unhandledRejection'] as const;
      for (const event of events) process.on(event, note);
      try {
        const property = fc.property(inputs, async (input) => {
          try {
            await subject.check(input);
            if (uncaught.length > 0) throw new Error(`uncaught: ${uncaught.map(String).join('; ')}`);
          } catch (error) {
            // The subject may be broken now, and smaller inputs would fail for that reason alone.
            subject = await prepare();
            uncaught.length = 0;
            throw error;
          }
        });
        // The error names the seed and the smallest input, and its cause is that input's error.
        const failure = await fc.assert(property, { numRuns: count, seed }).catch((error: unknown) => inspect(error));
        if (failure) return failure;
        await subject.end?.();
        return undefined;
      } finally {
        for (const event of events) process.off(event, note);
      }
    },
  };
}
