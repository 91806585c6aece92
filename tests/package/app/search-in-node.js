import assert from 'node:assert';
import { test } from 'node:test';
import { openCollection } from 'tabring';
import { search } from 'tabring/testing/search';

test('each vote counts once', () =>
  search({
    async open(store) {
      const poll = await openCollection(store, 'poll/');
      await poll.seed('votes', { tea: 0, rum: 0 });
      return poll;
    },
    actions: { vote: (poll, { pick }) => poll.increment('votes', pick(['tea', 'rum']), 1) },
    read: (poll) => poll.get('votes'),
    check(votes, { acknowledged, uncertain }) {
      const forTea = (calls) => calls.filter(({ picks }) => picks[0] === 'tea').length;
      const least = forTea(acknowledged);
      assert(votes.tea >= least && votes.tea <= least + forTea(uncertain), `tea should have ${least} votes`);
    },
  }));
