/** Bugs of puts ([PUT-1] to [PUT-4], [VER-6], [OVR-4]). */
import type { Mutant } from './mutant.ts';

export const puts: readonly Mutant[] = [
  {
    name: 'W - 1 acks make a quorum',
    file: 'dynamo/coordinator/put.ts',
    find: 'tally: new Tally(needed),',
    replace: 'tally: new Tally(Math.max(1, needed - 1)),',
    seed: 2,
  },
  {
    name: 'a copy is stored as a new write',
    file: 'dynamo/coordinator/put.ts',
    find: 'const dot = copied ?? this.#writer.next(',
    replace: 'const dot = this.#writer.next(',
    needs: { plan: { workloads: ['copies'] } },
  },
  {
    name: 'the limits on siblings refuse a copy',
    file: 'dynamo/coordinator/put.ts',
    find: "request.dot === undefined ? 'put' : 'repair'",
    replace: "'put'",
    test: 'sim/scenarios/siblings.test.ts',
  },
  {
    name: 'a hinted ack counts as durable',
    file: 'dynamo/coordinator/quorum.ts',
    find: 'filter(({ primary, strict }) => primary && strict)',
    replace: 'filter(({ strict }) => strict)',
    seed: 1,
  },
  {
    name: 'a relaxed ack counts as durable',
    file: 'dynamo/coordinator/quorum.ts',
    find: 'filter(({ primary, strict }) => primary && strict)',
    replace: 'filter(({ primary }) => primary)',
    seed: 2,
    needs: { node: { durability: 'one-strict' } },
  },
  {
    name: 'a refusal counts as an ack',
    file: 'dynamo/coordinator/put.ts',
    find: "if (answer.type === 'refused' && answer.why !== 'siblings') return this.#failed(put, from);",
    replace: "if (answer.type === 'refused') answer = { type: 'stored', id: answer.id, strict: true };",
    needs: { faults: ['write-error', 'full-disk'] },
  },
  {
    name: 'a put claims all that its node has seen',
    file: 'dynamo/coordinator/put.ts',
    find: 'return writeOf(context, dot,',
    replace:
      'return writeOf({ ...context, seen: [context.seen, this.#replica.state(key).seen].toSorted((a, b) => b.length - a.length)[0] }, dot,',
  },
  {
    name: 'a node acks a put without knowing all that the writer had seen',
    file: 'dynamo/version/state.ts',
    find: 'return digestOf(joined) === all &&',
    replace: 'return digestOf(joined) !== undefined &&',
  },
  {
    name: 'a node that asks for all that the writer had seen is told only the news',
    file: 'dynamo/coordinator/put-messages.ts',
    find: 'const isNews = !tellsAll &&',
    replace: 'const isNews =',
    test: 'sim/scenarios/many-writers.test.ts',
  },
  {
    name: 'a put leaves out its own writer if the clocks of others are ahead',
    file: 'dynamo/version/seen.ts',
    find: ' || writers.includes(actor)',
    replace: ' || actor === undefined',
  },
  {
    name: 'a put that may be stored is said not to be',
    file: 'dynamo/coordinator/put.ts',
    find: "isUnknown ? 'unknown' : 'storage';",
    replace: "'siblings';",
    seed: 32,
  },
  {
    name: 'a put ends with the copy of a fallback node while owners are about to have it',
    file: 'dynamo/coordinator/put.ts',
    find: 'return !this.#awaitsOwners(put);',
    replace: 'return true;',
    test: 'sim/scenarios/puts.test.ts',
  },
  {
    name: 'a put that no owner has is kept for no owner',
    file: 'dynamo/coordinator/put.ts',
    find: 'if (hintFor.length > 0) addHints(this.#env, put, fallback, hintFor);',
    replace: '',
    test: 'sim/scenarios/puts.test.ts',
  },
  {
    name: 'a put under quorum is refused, though the ring accepts it',
    file: 'dynamo/coordinator/quorum.ts',
    find: "if (policy === 'accept' || !outcome.ok",
    replace: 'if (!outcome.ok',
    seed: 2,
  },
  {
    name: 'a node that wakes ends its requests before it reads their answers',
    file: 'dynamo/node.ts',
    find: 'env.timers.postponeAnswers(ms);',
    replace: '',
    test: 'sim/scenarios/puts.test.ts',
  },
];
