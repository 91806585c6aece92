/** Edits of Tabring 2.0.0 that arrive after a page of this version has edited the item. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { utf8Of } from '../../../core/basics/utf8.ts';
import { add, patch, remove } from '../../editing/model.fixture.ts';
import { emptyContext } from '../../editing/stored-item.ts';
import type { Fields } from '../../json.ts';
import { Page } from '../../schema/lens.fixture.ts';
import type { Migrate } from '../upgrade.ts';

/** 2.0.0 has written these texts. `base` is `{ tags: ['b', 'a'], votes: 10 }`, and each other one is another device's edit of it. */
const recorded: Record<string, string> = JSON.parse(
  readFileSync(new URL('offline-edits.fixture.json', import.meta.url), 'utf8'),
);
let pages = 20;

function pageWith(name: string, migrate?: Migrate): Page {
  const page = new Page(++pages, undefined, migrate);
  page.now += 1e6;
  page.store({ value: utf8Of(recorded[name] ?? ''), context: emptyContext('todo/one') });
  page.watch();
  return page;
}

const other = () => patch({ page: pages });
const tagsOf = ({ shown, conflicts }: Page) => [Object(shown).tags.join(''), conflicts];

test.each([
  ['prepended', 'Xba'],
  ['inserted', 'bZa'],
  ['moved', 'ab'],
  ['appended', 'baX'],
  ['shortened', 'a'],
])('[COLL-48] an array that 2.0.0 has %s keeps its order beside edits of another field', (name, tags) => {
  const page = pageWith('base').call(other()).hear(pageWith(name));
  expect(tagsOf(page)).toEqual([tags, {}]);
  expect(tagsOf(page.call(other()).hear(pageWith('base').call(patch({ votes: 1 }))))).toEqual([tags, {}]);
});

test('[COLL-48] the insertions of several devices keep their places, whichever was converted first', () => {
  const names = ['prepended', 'prependedLater', 'inserted'];
  for (const first of ['base', ...names]) {
    const page = pageWith(first).call(other());
    for (const name of names) page.hear(pageWith(name));
    expect(tagsOf(page), first).toEqual(['XYbZa', {}]);
    expect(tagsOf(page.call(other())), first).toEqual(['XYbZa', {}]);
  }
});

test('[COLL-48] an old insertion merges with additions and removals', () => {
  const page = pageWith('base').call(add('c'), remove('b')).hear(pageWith('prepended'));
  expect(tagsOf(page)).toEqual(['Xac', {}]);
  expect(tagsOf(page.call(remove('X')).hear(pageWith('prepended').call(other())))).toEqual(['ac', {}]);
});

test.each([
  ['appended', [...'baX'], 10],
  ['prepended', [...'Xba'], 10],
  ['added', [...'baX'], 10],
  ['removed', ['a'], 10],
  ['shortened', ['a'], 10],
  ['cleared', [], 10],
  ['incremented', [...'ba'], 11],
])('[COLL-17] a field that 2.0.0 has %s is a whole conflict of a write under its new name', (name, tags, votes) => {
  const migrate = ({ tags, votes, ...rest }: Fields) => ({ list: { tags }, poll: { votes }, ...rest });
  const written = { list: { tags: ['new'] }, poll: { votes: 0 } };
  const page = pageWith('base', migrate).call(patch(written)).hear(pageWith(name));
  const conflicts = votes === 10 ? { list: [{ tags }] } : { poll: [{ votes }] };
  expect([page.shown, page.conflicts]).toEqual([written, conflicts]);
  expect(page.call(other()).conflicts).toEqual(conflicts);
});
