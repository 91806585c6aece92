/** Bugs of pages of gets and puts ([PAGE-1] to [PAGE-3]). */
import type { Mutant } from './mutant.ts';

const test = 'sim/scenarios/pages.test.ts';

export const pages: readonly Mutant[] = [
  {
    name: 'a page is acked before its commit',
    file: 'batching/multi-answers.ts',
    find: '[...writes][0]',
    replace: 'undefined',
    test,
  },
  {
    name: 'a page is acked after the first of its writes',
    file: 'batching/multi-answers.ts',
    find: ' || (complete && writes.size > 0)',
    replace: '',
    test,
  },
  {
    name: 'a page that was refused is stored when it comes again',
    file: 'batching/multi-answers.ts',
    find: 'this.#refused.includes(name) || ',
    replace: '',
    test,
  },
  {
    name: 'a page of gets ignores the session',
    file: 'batching/multi-get.ts',
    find: ' || !answers.coversSession',
    replace: '',
    test,
  },
  {
    name: 'an owner that lacks data answers a page of gets',
    file: 'dynamo/replica/replica-answers.ts',
    find: 'tell(isSettled && ',
    replace: 'tell(',
    test,
  },
];
