/** An older page changes a field while a newer page writes it under another name. */
import { describe, expect, test } from 'vitest';
import { add, increment, meet, patch, remove, tabsWith, unset } from '../editing/model.fixture.ts';
import type { Fields } from '../json.ts';
import { Page } from '../schema/lens.fixture.ts';

const wraps = ({ tags, ...rest }: Fields) => ({ game: { tags }, ...rest });
const testsForName = (item: Fields) => (item.game ? item : wraps(item));
const written = { game: { tags: 'new' } };

describe.each([wraps, testsForName])('with migrate %#', (migrate) => {
  describe.each([
    ['append', ['e4', 'e5'], patch({ tags: ['e4', 'e5', 'x'] }), ['e4', 'e5', 'x']],
    ['add', ['e4', 'e5'], add('x'), ['e4', 'e5', 'x']],
    ['remove', ['e4', 'e5'], remove('e4'), ['e5']],
    ['increment', 10, increment('tags'), 11],
  ])('a concurrent %s of the old field', (_, before, change, after) => {
    const conflicts = { game: [{ tags: after }] };

    test('[COLL-17] is a conflict with its whole value, until a user has chosen', () => {
      const [old] = tabsWith({ tags: before });
      const page = new Page(4, undefined, migrate).hear(old).call(patch(written));
      expect(page.texts.join()).not.toContain('e5');
      const unaware = new Page(5, undefined, migrate).hear(page).call(patch({ n: 1 }));
      meet(page, old.edit(change));
      expect([page.shown, page.conflicts, old.item?.tags]).toEqual([written, conflicts, after]);
      page.call(patch({ m: 1 })).hear(unaware);
      expect([page.shown, page.conflicts]).toEqual([{ ...written, n: 1, m: 1 }, conflicts]);
      page.call(page.informed(patch({ game: 'chosen' }))).hear(old.edit(patch({ o: 1 })));
      expect([page.shown?.game, page.conflicts]).toEqual(['chosen', {}]);
      expect(page.call(patch({ m: 2 })).texts.join()).not.toContain('e5');
    });

    test('[COLL-17] is that conflict also if it arrives while the write waits for its put', () => {
      const [old] = tabsWith({ tags: before });
      const page = new Page(4, undefined, migrate).hear(old);
      page.queue(page.plan(patch(written)).edit);
      page.hear(old.edit(change)).edit();
      expect([page.shown, page.conflicts]).toEqual([written, conflicts]);
    });
  });
});

test('[COLL-17] a change does not bring back an old field that a user has removed', () => {
  const [old, other] = tabsWith({ tags: ['e4', 'e5'] });
  const page = new Page(4, undefined, wraps).hear(old).call(patch(written));
  meet(page, old.edit(add('x')), other.edit(unset('tags')));
  expect(page.conflicts).toEqual({ game: [{ tags: ['x'] }] });
});

test('[COLL-17] a change after an unset of the new field does not begin from the old value', () => {
  const [old] = tabsWith({ votes: 10 });
  const page = new Page(4, undefined, ({ votes, ...rest }: Fields) => ({ likes: votes, ...rest })).hear(old);
  meet(page.call(unset('likes')).call(increment('likes', 100)), old.edit(increment('votes')));
  expect([page.shown, page.conflicts]).toEqual([{ likes: 100 }, { likes: [11] }]);
});
