import { useCollection, usePresence, useStore } from 'tabring/react';

export function Todos({ room, name }: { room: string; name: string }) {
  const opening = useStore({ room });
  const { items, status, set, patch, newId } = useCollection<{ title: string }>(opening, 'todo/');
  const { states } = usePresence(opening, { name });
  return (
    <>
      <p>{`${status}, with ${[...states.values()].map((person) => person.name).join(' and ')}`}</p>
      {[...items].map(([id, { title }]) => (
        <input key={id} value={title} onChange={(event) => patch(id, { title: event.target.value })} />
      ))}
      <button type="button" onClick={() => set(newId(), { title: '' })}>
        New todo
      </button>
    </>
  );
}
