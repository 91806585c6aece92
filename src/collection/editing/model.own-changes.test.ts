/** A write changes only what its user has changed, and an item stays editable. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { Fields } from '../json.ts';
import { Page } from '../schema/lens.fixture.ts';
import { changesNothing } from './edit.ts';
import { add, id, increment, meet, patch, remove, seed, set, Tab, tabsWith, unset } from './model.fixture.ts';

test.each([
  [500, 100],
  [100, 500],
])('[COLL-14] a set of another field leaves a counter and a set of the seed %i, not %i', (own, other) => {
  const a = new Tab(1).edit(seed({ points: own, tags: ['home', 'work'] })).edit(increment('points', 20), add('tea'));
  const b = new Tab(2).edit(seed({ points: other, tags: ['home', 'school'] }));
  meet(a, b.edit(set({ ...b.item, theme: 'dark' })));
  expect(a.item).toEqual({ points: own + 20, tags: ['home', 'work', 'tea'], theme: 'dark' });
});

test('[COLL-47] a second seed of one opening takes no value from an edit of the first', () => {
  const [a, b] = [new Tab(1), new Tab(2)];
  const defaults = { title: 'Groceries', tags: [], likes: 0 };
  b.hear(a.edit(seed(defaults))).edit(add('tea'));
  a.store({ value: undefined, context: undefined });
  a.watch();
  a.now += 1000;
  meet(a.edit(seed(defaults)), b);
  expect(a.item).toEqual({ ...defaults, tags: ['tea'] });
});

test.each([
  ['remove', [remove('work')]],
  ['an add and a remove', [add('work'), remove('work')]],
  ['a patch', [add('home'), patch({ tags: ['home'] })]],
])('[COLL-14] [COLL-15] a different seed brings back no element after %s', (_, edits) => {
  const a = new Tab(1).edit(seed({ tags: ['home', 'work'] })).edit(...edits);
  const b = new Tab(2).edit(seed({ tags: ['home', 'work', 'school'] })).edit(add('rum'));
  meet(a, b);
  expect(new Set(Object(a.item?.tags))).toEqual(new Set(['home', 'rum']));
});

const random = z.number().default(Math.random);
const withDefaults = z.object({
  title: z.string(),
  color: z.string().default('red'),
  rank: random,
  look: z.object({ angle: random }),
});

test('a set that differs only by defaults changes nothing', () => {
  const page = new Page(4, withDefaults).hear(tabsWith({ title: 'tea', look: {} })[0]);
  const { shown = {}, item = {} } = page;
  for (const fields of [shown, item]) {
    const { edit } = page.plan(set(fields), shown);
    expect(edit.kind === 'set' && changesNothing(edit, item)).toBe(true);
  }
});

test('the defaults that a set stores lose against a concurrent edit', () => {
  const [other] = tabsWith({ title: 'tea', look: {} });
  const page = new Page(4, withDefaults).hear(other);
  const { shown } = page;
  page.now += 1000;
  page.edit(page.plan(set({ ...shown, title: 'rum' }), shown).edit);
  expect(page.shown).toEqual({ ...shown, title: 'rum' });
  meet(page, other.edit(patch({ rank: 7, color: 'blue' })));
  expect([page.shown, page.conflicts]).toEqual([{ ...shown, title: 'rum', rank: 7, color: 'blue' }, {}]);
});

test.each([undefined, z.object({ columns: z.record(z.string(), z.number()) })])(
  'a new order of the members of a nested object is no change for a set. A patch stores it, and undo takes that back (%#)',
  (schema) => {
    const [other] = tabsWith({ columns: { a: 1, b: 2 } });
    const page = new Page(4, schema).hear(other);
    const { edit } = page.plan(set({ columns: { b: 2, a: 1 } }));
    expect(edit.kind === 'set' && changesNothing(edit, page.item ?? {})).toBe(true);
    page.call(patch({ columns: { b: 2, a: 1 } }));
    expect(JSON.stringify(other.hear(page).item)).toBe('{"columns":{"b":2,"a":1}}');
    page.undo();
    expect(JSON.stringify(page.item)).toBe('{"columns":{"a":1,"b":2}}');
  },
);

test('the order that a schema gives, and that of the fields, are no change', () => {
  const schema = z.object({ title: z.string(), at: z.object({ x: z.number(), y: z.number() }) });
  const page = new Page(4, schema).hear(tabsWith({ at: { y: 1, x: 2 }, title: 'tea' })[0]);
  const { edit } = page.plan(set(page.shown ?? {}));
  expect(edit.kind === 'set' && changesNothing(edit, page.item ?? {})).toBe(true);
});

test.each([
  ['bytes', { text: 'x'.repeat(1_010_000) }],
  ['fields', Object.fromEntries(Array.from({ length: 1100 }, (_, at) => [`f${at}`, 0]))],
  ['levels', { deep: JSON.parse('['.repeat(102) + ']'.repeat(102)) }],
])('an item above the limit of %s takes edits that make it no larger', (limit, large) => {
  const tab = new Tab(1).putText(JSON.stringify({ ...large, done: false, likes: 1, tags: ['a', 'b'], note: 'hot' }));
  tab.edit(patch({ done: true }), increment('likes'), remove('a'), unset('note'));
  expect(tab.item).toEqual({ ...large, done: true, likes: 2, tags: ['b'] });
  if (limit !== 'levels') expect(() => tab.model.preview(id, patch({ more: 1 }))).toThrow('at most');
});

test('a loop of `add` and `remove` stops exactly at the limit of bytes', () => {
  const [tab] = tabsWith({ tags: ['é', 'é', 'b'], text: '' });
  const room = 1_000_000 - JSON.stringify({ tags: ['b', 'ü'], text: '' }).length - 1;
  tab.edit(remove('é'), patch({ text: 'x'.repeat(room - 5) }), add('ü'), add('ü'));
  expect(() => tab.model.preview(id, add('abc'))).toThrow('not 1000001');
  expect(tab.model.preview(id, add('ab'))?.tags).toEqual(['b', 'ü', 'ab']);
});

test.each([300, 990])('[COLL-17] an item stays editable after `migrate` renames %i kB', (kB) => {
  const migrate = ({ body, ...rest }: Fields) => ({ text: body, ...rest });
  const [old] = tabsWith({ body: 'x'.repeat(kB * 1000), done: false });
  const page = new Page(4, undefined, migrate).hear(old);
  page.call(patch({ text: `${page.shown?.text}!` }), patch({ done: true }));
  expect(Object.keys(JSON.parse(page.texts.join()))).toEqual(['done', 'text', '$tabring']);
  const text = 'y'.repeat(995_000);
  expect(page.call(patch({ text })).shown).toEqual({ text, done: true });
  meet(page, old.edit(patch({ body: 'old' })));
  expect([page.shown?.text, page.conflicts.text].flat().toSorted()).toEqual(['old', text]);
});
