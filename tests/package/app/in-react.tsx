import { json, union } from 'tabring';
import { useKey, useStore } from 'tabring/react';

export function ShoppingList({ room }: { room: string }) {
  const opening = useStore({ room, codec: json<string[]>() });
  const { value: items, update } = useKey(opening, 'list', union.union); // `values` has the versions unmerged

  const { state, error } = opening;
  if (state !== 'ready') return <p>{state === 'failed' ? String(error) : 'Opening…'}</p>;
  const add = () => update((versions) => union.withItem(union.union(versions), 'tea'));
  return (
    <>
      <button type="button" onClick={add}>
        Add tea
      </button>
      <ul>
        {items.map((item) => (
          <li key={item}>{item}</li>
        ))}
      </ul>
    </>
  );
}
