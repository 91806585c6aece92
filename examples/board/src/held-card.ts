import { useState } from 'react';

/** Keeps the card whose title has the focus on the page, even if another device deletes it. The user can then type on. */
export function useHeldCard<Card>(items: ReadonlyMap<string, Card>) {
  const [held, setHeld] = useState<readonly [id: string, card: Card]>();
  const present = held && items.get(held[0]);
  if (held && present && present !== held[1]) setHeld([held[0], present]);
  return {
    items: held && !present ? [...items, held] : [...items],
    hold: (id: string, card: Card) => setHeld([id, card]),
    release: () => setHeld(undefined),
  };
}
