import { useEffect } from 'react';
import type { Store, StoreOptions } from 'tabring';
import { useCollection, usePresence, useStore, useUserName } from 'tabring/react';
import * as v from 'valibot';
import { Photo, photoSchema } from './photo.tsx';
import { byPosition, migrate, positionAt } from './positions.ts';
import { Title } from './title.tsx';
import { useUndoOffer } from './undo.tsx';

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
  const opening = useStore(options);
  const cards = useCollection(opening, 'card/', { schema, migrate });
  const [name, setName] = useUserName();
  const people = usePresence(opening, { name: name.trim() || 'Guest' }, { accepts });
  const undo = useUndoOffer(cards.undo);
  const { store, error } = opening;
  useEffect(() => {
    if (store) onOpen(store);
  }, [store, onOpen]);

  const patch: typeof cards.patch = (id, fields) => {
    undo.forget();
    return cards.patch(id, fields);
  };
  const rows = [...cards.items].sort(([, a], [, b]) => byPosition(a, b));
  const positions = rows.map(([, card]) => card.position);
  const move = (id: string, gap: number) => patch(id, { position: positionAt(positions, gap) });
  const add = (form: FormData) => {
    undo.forget();
    const position = positionAt(positions, rows.length);
    void cards.set(cards.newId(), { title: String(form.get('title')).trim(), done: false, likes: 0, position });
  };
  const like = (id: string) => {
    undo.forget();
    void cards.increment(id, 'likes', 1);
  };
  const remove = (id: string, title: string) => {
    undo.offer(`Deleted “${title}”`);
    void cards.delete(id);
  };
  const removePhoto = (id: string) => {
    undo.offer('Removed the photo');
    void cards.patch(id, { photo: null });
  };
  if (error) return null; // the badge explains it

  return (
    <>
      <div className="people">
        <ul aria-label="Who is here">
          {[...people.states].map(([id, person]) => (
            <li key={id}>{id === people.self ? `${person.name} (you)` : person.name}</li>
          ))}
        </ul>
        <input
          aria-label="Your name"
          placeholder="Your name"
          maxLength={24}
          value={name}
          onChange={(e) => setName(e.target.value)}
        />
      </div>
      {cards.error !== undefined && <p role="alert">{String(cards.error)}</p>}
      <form action={add}>
        <input
          name="title"
          aria-label="New card"
          placeholder="What needs to be done?"
          autoComplete="off"
          required
          pattern=".*\S.*"
          title="Type more than spaces"
        />
        <button type="submit">Add</button>
      </form>
      <ol aria-label="Cards" className={cards.status} aria-busy={cards.status === 'loading' || cards.pending > 0}>
        {rows.map(([id, { title, done, likes, photo }], at) => (
          <li key={id}>
            <label className="done">
              <input type="checkbox" aria-label="Done" checked={done} onChange={() => patch(id, { done: !done })} />
            </label>
            <Title title={title} onChange={(title) => patch(id, { title })} />
            {cards.unsynced.has(id) && (
              <small className="unsynced" title="This change is only on this device">
                only here
              </small>
            )}
            <button type="button" data-repeats aria-label={`Like (${likes})`} onClick={() => like(id)}>
              ♥ {likes}
            </button>
            <button type="button" aria-label="Move up" disabled={at === 0} onClick={() => move(id, at - 1)}>
              ↑
            </button>
            <button type="button" aria-label="Move down" disabled={!rows[at + 1]} onClick={() => move(id, at + 2)}>
              ↓
            </button>
            <button type="button" aria-label="Delete" onClick={() => remove(id, title)}>
              ✕
            </button>
            {store && (
              <Photo
                store={store}
                photo={photo}
                onAdd={(photo) => patch(id, { photo })}
                onRemove={() => removePhoto(id)}
              />
            )}
          </li>
        ))}
      </ol>
      {undo.bar}
      {rows.length === 0 && cards.status === 'live' && <p>No cards yet. Add one and invite others.</p>}
    </>
  );
}
