import { type SubmitEvent, useEffect, useState } from 'react';
import type { Store, StoreOptions } from 'tabring';
import { useCollection, usePresence, useStore, useUserName } from 'tabring/react';
import * as v from 'valibot';
import { openDrafts } from './drafts.js';
import { useHeldCard } from './held-card.ts';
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
type Card = v.InferOutput<typeof schema>;
const accepts = ({ name }: { name: string; device: string }) => typeof name === 'string';

const drafts = openDrafts(location.pathname); // typed text survives a reload, and a write that fails
const lost = 'Another device has deleted this card while you were editing it. You had typed:';

interface Props {
  options: StoreOptions<Uint8Array>;
  onOpen(store: Store<Uint8Array>): void;
}

export function Board({ options, onOpen }: Props) {
  const opening = useStore(options);
  const cards = useCollection(opening, 'card/', { schema, migrate });
  const [name, setName] = useUserName();
  const [device, setDevice] = useState(''); // the same in all tabs of a browser profile
  const people = usePresence(opening, { name: name.trim() || 'Guest', device }, { accepts });
  const held = useHeldCard(cards.items);
  const undo = useUndoOffer(cards.undo);
  const { store, error } = opening;
  useEffect(() => {
    if (!store) return;
    setDevice(store.view().self.zone);
    onOpen(store);
  }, [store, onOpen]);

  const patch: typeof cards.patch = (id, fields, options) => {
    undo.forget();
    return cards.patch(id, fields, options);
  };
  // With `initial`, the edit brings back a card that another device has just deleted.
  const rename = (id: string, title: string, initial: Card) =>
    drafts.save(`title/${id}`, title, () => patch(id, { title }, { initial }));
  const rows = [...held.items].sort(([, a], [, b]) => byPosition(a, b));
  const positions = rows.map(([, card]) => card.position);
  const move = (id: string, gap: number) => patch(id, { position: positionAt(positions, gap) });
  const add = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    undo.forget();
    const position = positionAt(positions, rows.length);
    const write = (title: string) => cards.set(cards.newId(), { title, done: false, likes: 0, position });
    drafts.submit(event.currentTarget.elements.namedItem('title'), write).catch(() => undefined); // `cards.error` says why
  };
  const like = (id: string) => {
    undo.forget();
    void cards.increment(id, 'likes', 1);
  };
  const remove = (id: string, title: string) => {
    held.release();
    undo.offer(`Deleted “${title}”`);
    void cards.delete(id);
  };
  const removePhoto = (id: string) => {
    undo.offer('Removed the photo');
    void cards.patch(id, { photo: null });
  };
  const devices = new Map([...people.states].map(([tab, person]) => [person.device || tab, person.name]));
  if (error) return null; // the badge explains it

  return (
    <>
      <div className="people">
        <ul aria-label="Who is here">
          {[...devices].map(([id, person]) => (
            <li key={id}>{id === (device || people.self) ? `${person} (you)` : person}</li>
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
      <form onSubmit={add}>
        <input
          ref={drafts.keep}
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
        {rows.map(([id, card], at) => (
          <li key={id}>
            <label className="done">
              <input
                type="checkbox"
                aria-label="Done"
                checked={card.done}
                onChange={() => patch(id, { done: !card.done })}
              />
            </label>
            <Title
              title={card.title}
              isDeleted={!cards.items.has(id)}
              onChange={(title) => rename(id, title, card)}
              onEnter={() => held.hold(id, card)}
              onLeave={held.release}
              onLost={(text) => drafts.rescue(`title/${id}`, text, lost)}
            />
            {!cards.items.has(id) && <small className="deleted">deleted elsewhere: type to bring it back</small>}
            {cards.items.has(id) && cards.unsynced.has(id) && (
              <small className="unsynced" title="This change is only on this device">
                only here
              </small>
            )}
            <button type="button" data-repeats aria-label={`Like (${card.likes})`} onClick={() => like(id)}>
              ♥ {card.likes}
            </button>
            <button type="button" aria-label="Move up" disabled={at === 0} onClick={() => move(id, at - 1)}>
              ↑
            </button>
            <button type="button" aria-label="Move down" disabled={!rows[at + 1]} onClick={() => move(id, at + 2)}>
              ↓
            </button>
            <button type="button" aria-label="Delete" onClick={() => remove(id, card.title)}>
              ✕
            </button>
            {store && (
              <Photo
                store={store}
                photo={card.photo}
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
