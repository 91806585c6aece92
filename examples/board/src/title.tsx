import { useRef, useState } from 'react';

interface Props {
  title: string;
  onChange(title: string): void;
}

/** Saves each change, except a blank title. If the user leaves the field blank, the card gets back the title that it had. */
export function Title({ title, onChange }: Props) {
  const [blank, setBlank] = useState<string>();
  const before = useRef(title);
  const typed = useRef<string>(undefined);

  function type(text: string) {
    if (text.trim() === '') return setBlank(text);
    setBlank(undefined);
    typed.current = text;
    onChange(text);
  }

  function leave() {
    // If the title is not the one that was typed here, another tab has changed it since.
    if (blank !== undefined && title === typed.current) onChange(before.current);
    setBlank(undefined);
    typed.current = undefined;
  }

  return (
    <div className="title" data-text={blank ?? title}>
      <textarea
        aria-label="Title"
        placeholder="A card needs a title"
        rows={1}
        value={blank ?? title}
        onFocus={() => {
          before.current = title;
        }}
        onChange={(e) => type(e.target.value)}
        onBlur={leave}
      />
    </div>
  );
}
