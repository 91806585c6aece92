/** Bugs of rounds ([ROUND-1] to [ROUND-7]), and of the window before them ([OVR-1]). */
import type { Mutant } from './mutant.ts';

const test = 'sim/scenarios/rounds.test.ts';
const busyTest = 'sim/scenarios/rounds.busy.test.ts';

export const rounds: readonly Mutant[] = [
  {
    name: 'a round is acked before its commit',
    file: 'batching/inbox.ts',
    find: 'if (write !== undefined) writes.add(write);',
    replace: '',
    needs: { plan: { isBusy: true } },
  },
  {
    name: 'a round is acked after the first of its writes',
    file: 'batching/inbox.ts',
    find: ' || (complete && writes.size > 0)',
    replace: '',
    test,
  },
  {
    name: 'the ack of a round counts puts that the disk has refused',
    file: 'batching/inbox.ts',
    find: 'complete ? count : 0',
    replace: 'count',
    test,
  },
  {
    name: 'the coordinator of a round counts one ack too many',
    file: 'batching/round-puts.ts',
    find: 'share.slice(0, count)',
    replace: 'share.slice(0, count + 1)',
    test,
  },
  {
    name: 'a round is cut short, and acked in full',
    file: 'batching/inbox.ts',
    find: 'this.#acks.add({ to: from, id, count, writes })',
    replace: 'this.#acks.add({ to: from, id, count: states.length, writes })',
    test,
  },
  {
    name: 'the gets of a round that is cut short get no reply',
    file: 'batching/round-gets.ts',
    find: 'if (!get.isOver && !get.answers.found.has(owner)) this.#beginAlone(get);',
    replace: 'if (!get.isOver && get.answers.found.size === 0) this.#beginAlone(get);',
    test,
  },
  {
    name: 'a round that was refused is stored when it comes again',
    file: 'batching/inbox.ts',
    find: 'if (count < states.length) this.#remember',
    replace: 'if (count > states.length) this.#remember',
    test,
  },
  {
    name: 'a round of gets ignores the session',
    file: 'batching/round-gets.ts',
    find: ' || !answers.coversSession',
    replace: '',
    test,
  },
  {
    name: 'an owner that lacks data answers a round of gets',
    file: 'dynamo/replica/replica-answers.ts',
    find: 'tell(isSettled && ',
    replace: 'tell(',
    test,
  },
  {
    name: 'a get passes a put that waits for a round',
    file: 'batching/rounds.ts',
    find: 'inbox.has(key) && inbox.take()',
    replace: 'inbox.has(key)',
    test: busyTest,
  },
  {
    name: 'the pause follows the last commit alone',
    file: 'batching/pace.ts',
    find: 'this.#averageMs(now) ?? ms',
    replace: 'ms',
    test: 'src/core/batching/pace.test.ts',
  },
  {
    name: 'an owner is late for the time in which a get may wait',
    file: 'batching/round-gets.ts',
    find: 'mayWait ? this.#longestMs : Math.min(lateMs, this.#longestMs)',
    replace: 'lateMs',
    test: busyTest,
  },
  {
    name: 'a put waits for the window before its own commit',
    file: 'batching/commit-first.ts',
    find: 'if (mayAbort || !window.isFullFor(request) || window.hasKey(key)) return false;',
    replace: 'return false;',
    test: 'sim/scenarios/window.test.ts',
  },
];
