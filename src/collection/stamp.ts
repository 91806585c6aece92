/** Names and orders the writes of one item. The invariant: a write has a later time than all writes that its editor had seen. */
import { compareTexts } from './json.ts';

export interface Stamp {
  /** A hybrid logical clock in ms: the editor's wall time, or more. */
  readonly time: number;
  /** One opening of a collection. */
  readonly editor: string;
}

export const compareStamps = (one: Stamp, other: Stamp): number =>
  one.time - other.time || compareTexts(one.editor, other.editor);

export const stampText = ({ time, editor }: Stamp): string => `${time.toString(36)}.${editor}`;

/** Ten digits keep the time a safe integer. */
export const stampPattern = /^[0-9a-z]{1,10}\..{1,64}$/;

/** For a text that matches `stampPattern`. */
export function stampIn(text: string): Stamp {
  const dot = text.indexOf('.');
  return { time: Number.parseInt(text.slice(0, dot), 36), editor: text.slice(dot + 1) };
}
