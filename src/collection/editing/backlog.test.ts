import { expect, test } from 'vitest';
import { StorageError, UnknownOutcomeError } from '../../api/errors.ts';
import { collectionLimits } from '../limits.ts';
import { deletion, patch, set } from './model.fixture.ts';
import { CollectionModel, type ItemPut } from './model.ts';
import { emptyContext } from './stored-item.ts';

const { putsAtOnce } = collectionLimits;
const ids = Array.from({ length: 3 * putsAtOnce }, (_, at) => `${at}`);
const last = `${ids.length - 1}`;
const idsOf = (puts: readonly ItemPut[]): string[] => puts.map(({ id }) => id);

function editAll(model = new CollectionModel<string>('', 'tab'), edit = set({ done: false })) {
  for (const id of ids) model.edit(id, edit, id, false);
  return model;
}

/** The disk has the puts, which have no receipts yet. */
function save(model: CollectionModel<string>, puts: readonly ItemPut[], dot = 'first'): void {
  for (const { key, value } of puts)
    model.watched(key, { values: value ? [value] : [], dots: value ? [dot] : [], context: emptyContext(key) });
}

test('[COLL-3] many sets, patches or deletes leave in order as the disk saves them, without a timer or a receipt', () => {
  const model = new CollectionModel<string>('', 'tab');
  for (const edit of [set({ done: false }), patch({ done: true }), deletion]) {
    editAll(model, edit);
    for (let from = 0; from < ids.length; from += putsAtOnce) {
      const { puts } = model.ready(0);
      expect(idsOf(puts)).toEqual(ids.slice(from, from + putsAtOnce));
      expect(model.ready(0)).toEqual({ puts: [], refused: [], wakeAt: Number.POSITIVE_INFINITY });
      save(model, puts, edit.kind);
    }
  }
});

test('[COLL-3] a later edit passes the backlog, with the earlier edits of its item', () => {
  const model = editAll();
  model.ready(0);
  model.edit('new', set({}), '');
  model.edit(last, patch({ likes: 1 }), '');
  const { puts } = model.ready(0);
  expect(idsOf(puts)).toEqual(['new', last]);
  save(model, puts);
  expect(model.items.get(last)).toEqual({ done: false, likes: 1 });
});

test('[COLL-4] failed puts make room for the backlog', () => {
  const model = editAll();
  for (const put of model.ready(0).puts.slice(0, 3)) model.failed(put, new StorageError('full'));
  expect(model.ready(0).puts).toHaveLength(3);
});

test('[COLL-7] a delete in the backlog waits for the repeat of the put before it', () => {
  const model = editAll();
  const { puts } = model.ready(0, true);
  save(model, puts);
  editAll(model, deletion).ready(0);
  const repeats = puts.slice(-1);
  for (const put of repeats) model.failed(put, new UnknownOutcomeError());
  expect(model.ready(0, true).puts.filter(({ id }) => id === last)).toEqual(repeats);
});

test('[COLL-12] a flush sends the whole backlog, and a stop takes it back', () => {
  const [flushed, stopped] = [editAll(), editAll()];
  for (const model of [flushed, stopped]) model.ready(0);
  expect(idsOf(flushed.ready(0, true).puts)).toEqual(ids.slice(putsAtOnce));
  expect(stopped.dropQueued()).toEqual(ids.slice(putsAtOnce));
  expect([stopped.items.size, stopped.ready(0, true).puts]).toEqual([putsAtOnce, []]);
});

test.each([
  ['[COLL-6] a later patch', patch({ title: 'late' }), 'late'],
  ['[COLL-8] a delete', deletion, 'early'],
])('%s of another tab is concurrent with a patch in the backlog', (_, edit, title) => {
  const [model, other] = [editAll(), new CollectionModel<string>('', 'other')];
  const { puts } = model.ready(0, true);
  for (const each of [model, other]) save(each, puts);
  editAll(model, patch({ title: 'early' })).ready(1000);
  other.edit(last, edit, '');
  save(model, other.ready(2000).puts, 'second');
  expect(model.items.get(last)).toEqual({ done: false, title });
  expect(model.ready(3000)).toMatchObject({ puts: [{ id: last }], refused: [] });
});

test('[COLL-6] the wait in the backlog does not make a write later', () => {
  const [prompt, delayed] = [editAll(), editAll()];
  delayed.ready(1000);
  expect(delayed.ready(9000, true).puts.at(-1)).toEqual(prompt.ready(1000, true).puts.at(-1));
});

test('[COLL-3] items stay in the backlog if the watch repeats their versions', () => {
  const model = editAll();
  const { puts } = model.ready(0, true);
  save(model, puts);
  editAll(model, deletion).ready(0);
  save(model, puts);
  expect(model.ready(0).puts).toEqual([]);
});
