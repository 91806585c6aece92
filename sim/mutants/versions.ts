/** Bugs of states of keys, and of the names of writes ([VER-1], [VER-2], [VER-8]). */
import type { Mutant } from './mutant.ts';

/** As stores with last-write-wins do. */
export const lastWriteWins: Mutant = {
  name: 'only the latest of all versions is kept',
  file: 'dynamo/version/state.ts',
  find: 'const isSame = live.length === a.live.length &&',
  replace:
    'if (live.every(({ time }) => time !== undefined))\n      live.splice(0, live.length, ...live.toSorted((x, y) => (y.time ?? 0) - (x.time ?? 0)).slice(0, 1));\n    const isSame = live.length === a.live.length &&',
};

export const versions: readonly Mutant[] = [
  lastWriteWins,
  {
    name: 'a merge keeps versions that the other state has seen replaced',
    file: 'dynamo/version/state.ts',
    find: 'if (!covers(b.seen, left.dot)) live.push(left);',
    replace: 'live.push(left);',
  },
  {
    name: 'a merge takes back versions that were replaced here',
    file: 'dynamo/version/state.ts',
    find: 'else if (!covers(a.seen, right.dot)) live.push(right);',
    replace: 'else live.push(right);',
  },
  {
    name: 'if two writes have one dot, each node keeps its own',
    file: 'dynamo/version/state.ts',
    find: 'return isLater(b, a) ? b : a;',
    replace: 'return a;',
    test: 'src/core/dynamo/version/state.test.ts',
  },
  {
    name: 'a part of a state claims to have seen versions that it leaves out',
    file: 'dynamo/version/state.ts',
    find: 'const others = live.filter(({ dot }) => versionAt(versions, dot) === undefined);',
    replace: 'const others = live.slice(live.length);',
  },
  {
    name: 'a state is merged although its receiver lacks a version that it omits',
    file: 'dynamo/version/state.ts',
    find: 'includes(joinSeen(own.seen, seen), omitted)',
    replace: 'includes(joinSeen(own.seen, seen), [])',
    test: 'sim/scenarios/deltas.test.ts',
  },
  {
    name: 'a write does not replace the versions that its writer has read',
    file: 'dynamo/version/state.ts',
    find: 'const seen = joinSeen(context.seen, seenOf([...touched, dot], at));',
    replace: 'const seen = seenOf([dot], at + touched.length * 0);',
  },
  {
    name: 'joining two `seen` sets keeps only the spans of the first',
    file: 'dynamo/version/seen.ts',
    find: 'const spans = joinSpans(a[2], b[2]);',
    replace: 'const spans = a[2];',
  },
  {
    name: 'a span covers one write less',
    file: 'dynamo/version/seen.ts',
    find: 'if (seq <= (spans[at + 1] ?? 0)) return true;',
    replace: 'if (seq < (spans[at + 1] ?? 0)) return true;',
  },
  {
    name: 'a gap between two spans counts as seen',
    file: 'dynamo/version/seen.ts',
    find: 'first > end + 1) joined.push',
    replace: 'first > end + 2) joined.push',
    seed: 7,
  },
  {
    name: 'deleted keys are left out of the Merkle trees',
    file: 'dynamo/replica/stored-partitions.ts',
    find: 'const isInTree = ({ hintFor, heldOnly }: Entry): boolean =>',
    replace: 'const isInTree = ({ hintFor, heldOnly, live }: Entry): boolean => live.length > 0 &&',
  },
  {
    name: 'a writer has one name for all its lives',
    file: 'dynamo/coordinator/writer.ts',
    find: 'this.actor = actorOf(',
    replace: "this.actor = actorOf(this.#store.split(' ')[0] ?? '') ?? (",
  },
  {
    name: 'a writer that counts too many keys goes on under its name',
    file: 'dynamo/coordinator/writer.ts',
    find: '!this.#counts.has(counter)) this.#rename();',
    replace: '!this.#counts.has(counter)) this.#counts.clear();',
    needs: { limits: { countedKeys: 2 } },
  },
  {
    name: 'a writer goes on under a name that another node has used',
    file: 'dynamo/coordinator/writer.ts',
    find: 'if (last !== undefined && last > ',
    replace: 'if (-1 > ',
    seed: 5,
    needs: { events: 1000, lies: ['dots', 'contexts'] },
  },
];
