/** Lets a call that writes many keys be awaited, as well as looped over. The invariant: neither skips an entry or a failure of the other. */
import { describeValue } from '../../api/options.ts';
import type { Batch } from '../../api/request-options.ts';

type Outcome = { readonly key: unknown; readonly line?: number } & PromiseSettledResult<unknown>;

/** Adds the methods of a promise to `outcomes`. The first call of one of them runs the batch, and a later loop gets its outcomes at the end. */
export function awaitable<O extends Outcome, Loop extends AsyncIterable<O>>(
  call: string,
  outcomes: Loop & AsyncIterable<O>,
): Loop & Batch<O> {
  const steps = outcomes[Symbol.asyncIterator]();
  let isLooped = false;
  let running: Promise<O[]> | undefined;

  async function run(): Promise<O[]> {
    // A loop keeps no outcomes, since it may have a million.
    if (isLooped)
      throw new TypeError(`${call}: a loop is already reading the outcomes of this call: do not await it too`);
    running ??= allOf(steps);
    return unlessFailed(call, await running);
  }

  return Object.assign(outcomes, {
    // biome-ignore lint/suspicious/noThenProperty: `await` must run the batch.
    then: (fulfilled, rejected) => run().then(fulfilled, rejected),
    catch: (rejected) => run().catch(rejected),
    finally: (ended) => run().finally(ended),
    [Symbol.asyncIterator]() {
      if (running) return eachOf(running);
      isLooped = true;
      return steps;
    },
  } satisfies Batch<O>);
}

async function allOf<O>(steps: AsyncIterator<O>): Promise<O[]> {
  const all: O[] = [];
  for await (const outcome of { [Symbol.asyncIterator]: () => steps }) all.push(outcome);
  return all;
}

async function* eachOf<O>(all: Promise<O[]>): AsyncGenerator<O> {
  yield* await all;
}

function unlessFailed<O extends Outcome>(call: string, all: O[]): O[] {
  const failed = all.flatMap((outcome: Outcome) => (outcome.status === 'rejected' ? outcome : []));
  const [first] = failed;
  if (first === undefined) return all;
  const { key, line, reason } = first;
  const which = (line ? `, in line ${line}` : '') + (typeof key === 'string' ? `, ${describeValue(key)}` : '');
  const why = reason instanceof Error ? reason.message : describeValue(reason);
  throw new AggregateError(
    failed.map(({ reason }) => reason),
    `${call}: ${failed.length} of ${all.length} entries failed, and the others were processed. The first${which}: ${why}`,
    { cause: reason },
  );
}
