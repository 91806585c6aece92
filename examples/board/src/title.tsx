import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { showText } from './caret.js';

interface Props {
  title: string;
  isDeleted: boolean;
  onChange(title: string): Promise<unknown>;
  onEnter(): void;
  onLeave(): void;
  /** Another device has deleted the card while the user was typing this text. */
  onLost(text: string): void;
}

/** Saves each change, except a blank title. If the user leaves the field blank, the card gets back the title that it had. */
export function Title({ title, isDeleted, onChange, onEnter, onLeave, onLost }: Props) {
  const field = useRef<HTMLTextAreaElement>(null);
  /** A blank text, or one whose write has failed. It stays until the user leaves the field. */
  const [unsaved, setUnsaved] = useState<{ text: string; caret?: number }>();
  const before = useRef(title);
  const typed = useRef<string>(undefined);
  const shown = unsaved?.text ?? title;

  // With a `value` prop, each edit from another device would move the caret to the end.
  useLayoutEffect(() => {
    if (field.current) showText(field.current, shown);
  }, [shown]);
  useLayoutEffect(() => {
    if (unsaved?.caret !== undefined) field.current?.setSelectionRange(unsaved.caret, unsaved.caret);
  }, [unsaved]);

  const lose = useEffectEvent(() => typed.current !== undefined && onLost(shown));
  useEffect(() => {
    if (isDeleted) lose();
  }, [isDeleted]);

  function type({ value: text, selectionEnd: caret }: HTMLTextAreaElement) {
    if (text.trim() === '') return setUnsaved({ text });
    setUnsaved(undefined);
    typed.current = text;
    // The card takes a failed edit back. The text must be in the field again before the next key.
    onChange(text).catch(() => typed.current === text && flushSync(() => setUnsaved({ text, caret })));
  }

  function leave() {
    // If the title is not the one that was typed here, another tab has changed it since.
    const isOwn = title === typed.current && !isDeleted;
    if (shown.trim() === '' && isOwn) onChange(before.current).catch(console.warn);
    setUnsaved(undefined);
    typed.current = undefined;
    onLeave();
  }

  return (
    <div className="title" data-text={shown}>
      <textarea
        ref={field}
        aria-label="Title"
        placeholder="A card needs a title"
        rows={1}
        onFocus={() => {
          before.current = title;
          onEnter();
        }}
        onChange={(e) => type(e.target)}
        onBlur={leave}
      />
    </div>
  );
}
