/** A form that saves its item with the one that it was filled with. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import { setOf } from '../editing/given-edits.ts';
import { add, increment, patch, set } from '../editing/model.fixture.ts';
import { Page } from './lens.fixture.ts';

const card = { title: 'tea', done: false, likes: 0, photos: ['p1'], note: 'hot' };
const overtaken = () =>
  new Page(1).call(set(card), patch({ done: true, note: 'cold' }), increment('likes', 3), add('x'));

test('[COLL-49] a set with a base writes only what differs from that', () => {
  const page = overtaken().call({ kind: 'add', field: 'photos', value: 'p2' });
  page.call(setOf({ ...card, title: 'rum', photos: ['p1', 'p3'], note: undefined }, { base: card }));
  const item = { title: 'rum', done: true, likes: 3, photos: ['p1', 'p2', 'p3'], note: 'cold', tags: ['x'] };
  expect([page.shown, page.conflicts]).toEqual([item, {}]);
});

test('[COLL-49] a value that has overtaken the base stays as a conflict', () => {
  const page = overtaken().call(setOf({ ...card, note: 'warm' }, { base: card }));
  expect([page.shown?.note, page.conflicts]).toEqual(['warm', { note: ['cold'] }]);
});

test('[COLL-49] the base may be the output of the schema', () => {
  const schema = z.object({ title: z.string(), due: z.coerce.date(), done: z.boolean().default(false) });
  const page = new Page(2, schema).hear(new Page(1).call(set({ title: 'tea', due: 5 })));
  const base = page.shown;
  page.call(patch({ title: 'gin' }), setOf({ title: 'tea', due: new Date(5).toJSON(), done: true }, { base }));
  expect([page.item, page.conflicts]).toEqual([{ title: 'gin', due: 5, done: true }, {}]);
});
