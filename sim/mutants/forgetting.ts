/** Bugs of what is remembered, and for how long ([DEL-2], [DEL-3]). */
import type { Mutant } from './mutant.ts';

export const forgetting: readonly Mutant[] = [
  {
    name: 'a replaced write is forgotten too soon',
    file: 'forgetting/forgetting.ts',
    find: 'day - Math.ceil(times.reapMemory / times.day)',
    replace: 'day',
    needs: { times: { reapMemory: 20000, day: 5000, alive: 1000 } },
  },
  {
    name: 'nothing is ever forgotten',
    file: 'forgetting/forgetting.ts',
    find: 'if (oldest !== this.#oldest) {',
    replace: 'if (oldest === this.#oldest) {',
    test: 'sim/scenarios/forgetting.test.ts',
  },
  {
    name: 'a node takes back writes that it has forgotten',
    file: 'dynamo/replica/retention.ts',
    find: 'this.kept(key, merged)',
    replace: 'remembered(merged.seen, merged.live, this.writersMax)',
    test: 'src/core/dynamo/replica/replica.test.ts',
  },
  {
    name: 'the writer of a live version is forgotten',
    file: 'dynamo/version/writer-limit.ts',
    find: 'alive.has(writer) || ',
    replace: '',
    test: 'src/core/dynamo/version/writer-limit.test.ts',
  },
  {
    name: 'the age of a replaced write counts from its put, not from its replacement',
    file: 'dynamo/version/state.ts',
    find: 'seenOf([...touched, dot], at)',
    replace: 'seenOf([...touched.slice(touched.length), dot], at)',
    needs: { times: { reapMemory: 20000, day: 5000, alive: 1000 } },
  },
  {
    name: 'the time of a node goes on while its machine sleeps',
    file: 'forgetting/uptime.ts',
    find: 'this.#clockOffset += ms;',
    replace: '',
    test: 'sim/scenarios/room-time.test.ts',
  },
  {
    name: 'no time passes for an absent node',
    file: 'forgetting/uptime.ts',
    find: 'this.#clockOffset -= ms;',
    replace: '',
    test: 'sim/scenarios/forgetting.test.ts',
  },
  {
    name: 'a write keeps the early date of a peer that is behind',
    file: 'forgetting/clocks.ts',
    find: 'this.#uptime.lagOf(peer) > this.#facts.options.times.day',
    replace: 'false',
    test: 'sim/scenarios/room-time.test.ts',
  },
  {
    name: 'no time passes while all tabs are closed',
    file: 'forgetting/uptime.ts',
    find: 'return this.at(now) + behind;',
    replace: 'return undefined;',
    test: 'sim/scenarios/old-rooms.test.ts',
  },
  {
    name: 'a node follows a clock that no other device confirms',
    file: 'forgetting/uptime.ts',
    find: 'Math.abs(own - theirs) < AGREEMENT_MS',
    replace: 'true',
    test: 'sim/scenarios/old-rooms.test.ts',
  },
];
