/** Lets a call that writes many keys be awaited, as well as looped over ([API-41]). The invariant: awaiting it skips no entry and no failure. */
import { describeValue } from '../../api/options.ts';
import type { Batch } from '../../api/request-options.ts';

type Outcome = { readonly key: unknown } & PromiseSettledResult<unknown>;

/** Adds the methods of a promise to `outcomes`. The first call of one of them runs the loop. */
export function awaitable<O extends Outcome, Loop extends AsyncIterable<O>>(
  call: string,
  outcomes: Loop & AsyncIterable<O>,
): Loop & Batch<O> {
  let running: Promise<O[]> | undefined;
  const run = () => (running ??= allOf(call, outcomes));
  const methods: Pick<Batch<O>, 'then' | 'catch' | 'finally'> = {
    // biome-ignore lint/suspicious/noThenProperty: `await` must run the batch.
    then: (fulfilled, rejected) => run().then(fulfilled, rejected),
    catch: (rejected) => run().catch(rejected),
    finally: (ended) => run().finally(ended),
  };
  return Object.assign(outcomes, methods);
}

async function allOf<O extends Outcome>(call: string, outcomes: AsyncIterable<O>): Promise<O[]> {
  const all: O[] = [];
  for await (const outcome of outcomes) all.push(outcome);
  const failed = all.flatMap((outcome: Outcome) => (outcome.status === 'rejected' ? outcome : []));
  const [first] = failed;
  if (first === undefined) return all;
  const { key, reason } = first;
  const which = typeof key === 'string' ? `, ${describeValue(key)}` : '';
  const why = reason instanceof Error ? reason.message : describeValue(reason);
  throw new AggregateError(
    failed.map(({ reason }) => reason),
    `${call}: ${failed.length} of ${all.length} entries have failed, which has not stopped the others. The first${which}: ${why}`,
    { cause: reason },
  );
}
