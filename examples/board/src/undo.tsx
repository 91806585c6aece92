import { useLayoutEffect, useRef, useState } from 'react';

/** Offers to take back the last deletions, one by one. `undo` takes back any kind of edit, so each other edit must call `forget`. */
export function useUndoOffer(undo: () => unknown) {
  const [deletions, setDeletions] = useState<readonly string[]>([]);
  const button = useRef<HTMLButtonElement>(null);
  // The button that had the focus has gone with the deleted thing.
  useLayoutEffect(() => {
    if (deletions.length > 0) button.current?.focus();
  }, [deletions]);
  const takeBack = () => {
    undo();
    setDeletions(deletions.slice(0, -1));
  };
  return {
    offer: (text: string) => setDeletions([...deletions, text]),
    forget: () => setDeletions([]),
    bar: (
      <div id="undo" aria-live="polite">
        {deletions.length > 0 && (
          <p>
            <span>{deletions.at(-1)}</span>
            <button type="button" data-repeats ref={button} onClick={takeBack}>
              Undo
            </button>
          </p>
        )}
      </div>
    ),
  };
}
