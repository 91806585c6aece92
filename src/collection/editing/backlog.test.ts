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
