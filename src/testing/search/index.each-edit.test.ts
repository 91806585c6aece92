/** An application that uses each kind of edit, under the faults of the search. `SEEDS` and `SEEDS_FROM` choose other histories. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { openCollection, type Store } from '../../index.ts';
import { search } from './index.ts';

const texts = v.optional(v.array(v.string()), []);
const schema = v.object({
  title: v.optional(v.string()),
  likes: v.optional(v.number(), 0),
  tags: texts,
  orders: texts,
});
const options = { initial: { title: 'untitled' } };

async function open(store: Store<unknown>) {
  const onError = (): void => undefined;
  const cards = await openCollection(store, 'card/', { schema, onError });
  const shapes = await openCollection<{ x: number; points: number[] }>(store, 'shape/', { onError });
  cards.seed('main', options.initial).catch(onError);
  return { cards, shapes, form: cards.get('main'), saved: { title: '' }, main: () => [cards.get('main') ?? []].flat() };
}

test(
  '[COLL-6] [COLL-14] [COLL-35] [COLL-47] under any faults, no edit of any kind is lost in silence',
  { timeout: 0 },
  () =>
    search({
      seed: Number(process.env.SEEDS_FROM ?? 1),
      runs: Number(process.env.SEEDS ?? 12),
      steps: 24,
      open,
      // An action that writes a title picks the titles that it may replace.
      actions: {
        create: ({ cards }, { id, pick }) => cards.set(pick(cards.get('day') ? [] : ['day']), { title: `day ${id}` }),
        rename: ({ cards, main }, { id, pick }) => pick(main()) && cards.patch('main', { title: `title ${id}` }),
        save({ cards, form, saved }, { id, pick }) {
          const { base } = pick(form && cards.get('main') ? [{ base: form, ...saved }] : []);
          saved.title = `title ${id}`;
          return cards.set('main', { ...base, ...saved }, { base });
        },
        settle: ({ cards, main }, { id, pick }) =>
          pick([[main(), cards.conflicts('main')]]) && cards.patch('main', { title: `title ${id}` }, options),
        like: ({ cards }) => cards.increment('main', 'likes', 1, options),
        tag: ({ cards }, { id }) => cards.add('main', 'tags', `tag ${id}`, options),
        untag: ({ cards, main }, { pick }) => cards.remove('main', 'tags', pick(pick(main()).tags)),
        order: ({ cards, main }, { pick }) => cards.patch('main', { orders: [...pick(main()).orders, 'cola'] }),
        async drag({ shapes }, { id }) {
          const end = shapes.beginStep();
          try {
            await shapes.patch('box', { x: id }, { initial: { x: 0, points: [] } });
            await shapes.patch(
              'box',
              { points: [...(shapes.get('box')?.points ?? []), id] },
              { initial: { x: 0, points: [] } },
            );
          } finally {
            end();
          }
        },
        clear: ({ shapes }, { pick }) =>
          shapes.unset(pick(shapes.get('box') ? ['box'] : []), 'points', { initial: { x: 0, points: [] } }),
        erase: ({ shapes }, { pick }) => shapes.delete(pick(shapes.get('box') ? ['box'] : [])),
        travel: ({ shapes }, { pick }) => shapes[pick(['undo', 'redo'] as const)](),
      },
      read: ({ cards, shapes }) => ({
        main: cards.get('main'),
        day: cards.get('day'),
        box: shapes.get('box'),
        lost: ['main', 'day'].flatMap((id) => cards.conflicts(id).title ?? []),
        conflicted: cards.snapshot().conflicted,
        leftOut: cards.snapshot().leftOut,
      }),
      check({ main, day, lost, conflicted, leftOut }, { acknowledged, uncertain }) {
        const sure = (...names: string[]) => acknowledged.filter(({ action }) => names.includes(action));
        const all = (...names: string[]) => [
          ...sure(...names),
          ...uncertain.filter(({ action }) => names.includes(action)),
        ];
        expect([leftOut, conflicted.length > 0]).toEqual([0, lost.length > 0]);
        const between = (count: number, name: string): boolean =>
          sure(name).length <= count && count <= all(name).length;
        expect([between(main?.likes ?? 0, 'like'), between(main?.orders.length ?? 0, 'order')]).toEqual([true, true]);

        const visible = [main?.title, day?.title, ...lost];
        for (const { id } of sure('create')) expect(visible).toContain(`day ${id}`);
        const replaced = JSON.stringify(all('rename', 'save', 'settle').map(({ picks }) => picks));
        for (const title of sure('rename', 'save', 'settle').map(({ id }) => `title ${id}`))
          if (!replaced.includes(`"${title}"`) && lost.length < 8) expect(visible).toContain(title);
        for (const tag of sure('tag').map(({ id }) => `tag ${id}`)) {
          const removes = ({ picks }: { picks: readonly unknown[] }): boolean => picks[1] === tag;
          if (sure('untag').some(removes)) expect(main?.tags).not.toContain(tag);
          else if (!all('untag').some(removes)) expect(main?.tags).toContain(tag);
        }
      },
    }),
);
