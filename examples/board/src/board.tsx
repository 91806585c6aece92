import { useEffect, useState } from 'react';
import type { Store, StoreOptions } from 'tabring';
import { type FileReference, openFiles } from 'tabring/files';
import { useCollection, usePresence, useStore, useSync } from 'tabring/react';
import * as v from 'valibot';
import { Photo, photoSchema } from './photo.tsx';
import { byPosition, migrate, positionAt } from './positions.ts';
import { badgeOf, classOf, noticeOf } from './saved.js';

const schema = v.object({
  title: v.string(),
  done: v.boolean(),
  likes: v.number(),
  position: v.string(),
  photo: v.nullish(photoSchema),
});
const accepts = ({ name }: { name: string }) => typeof name === 'string';

interface Props {
  options: StoreOptions<Uint8Array>;
  onOpen(store: Store<Uint8Array>): void;
}

export function Board({ options, onOpen }: Props) {
  const { store, error } = useStore(options);
  const cards = useCollection(store, 'card/', { schema, migrate });
  const [name, setName] = useState('');
  const people = usePresence(store, { name: name.trim() || 'Guest' }, { accepts });
  const sync = useSync(store);
  useEffect(() => {
    if (store) onOpen(store);
  }, [store, onOpen]);

  const rows = [...cards.items].sort(([, a], [, b]) => byPosition(a, b));
  const positions = rows.map(([, card]) => card.position);
  const move = (id: string, gap: number) => cards.patch(id, { position: positionAt(positions, gap) });
  const add = (form: FormData) =>
    void cards.set(cards.newId(), {
      title: String(form.get('title')),
      done: false,
      likes: 0,
      position: positionAt(positions, rows.length),
    });
  const remove = async (id: string, photo?: FileReference | null) => {
    await cards.delete(id);
    if (store && photo) await openFiles(store).delete(photo);
  };
  const problem = error ?? cards.error;

  return (
    <>
      <header>
        <h1>Board</h1>
        <input
          aria-label="Your name"
          placeholder="Your name"
          maxLength={24}
          onInput={(e) => setName(e.currentTarget.value)}
        />
        <output className={classOf(sync)}>{badgeOf(sync)}</output>
      </header>
      <p id="notice" aria-live="polite">
        {noticeOf(sync)}
      </p>
      <ul aria-label="Who is here">
        {[...people.states].map(([id, person]) => (
          <li key={id}>{id === people.self ? `${person.name} (you)` : person.name}</li>
        ))}
      </ul>
      {problem !== undefined && <p role="alert">{String(problem)}</p>}
      <form action={add}>
        <input name="title" aria-label="New card" placeholder="What is to be done?" autoComplete="off" required />
        <button type="submit">Add</button>
      </form>
      <ol aria-label="Cards" className={cards.status} aria-busy={cards.status === 'loading' || cards.pending > 0}>
        {rows.map(([id, { title, done, likes, photo }], at) => (
          <li key={id}>
            <input type="checkbox" aria-label="Done" checked={done} onChange={() => cards.patch(id, { done: !done })} />
            <input aria-label="Title" value={title} onChange={(e) => cards.patch(id, { title: e.target.value })} />
            {cards.unsynced.has(id) && (
              <small className="unsynced" title="This change is only on this device">
                only here
              </small>
            )}
            <button type="button" aria-label={`Like (${likes})`} onClick={() => cards.increment(id, 'likes', 1)}>
              ♥ {likes}
            </button>
            <button type="button" aria-label="Move up" disabled={at === 0} onClick={() => move(id, at - 1)}>
              ↑
            </button>
            <button type="button" aria-label="Move down" disabled={!rows[at + 1]} onClick={() => move(id, at + 2)}>
              ↓
            </button>
            <button type="button" aria-label="Delete" onClick={() => remove(id, photo)}>
              ✕
            </button>
            {store && <Photo store={store} photo={photo} onChange={(photo) => cards.patch(id, { photo })} />}
          </li>
        ))}
      </ol>
      {rows.length === 0 && cards.status === 'live' && <p>No cards yet. Add one, and open this page in another tab.</p>}
    </>
  );
}
