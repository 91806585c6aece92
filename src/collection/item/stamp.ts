/** Names and orders the puts of one item. Times choose among concurrent writes; `seen` says which writes were replaced. */
import { compareTexts } from '../json.ts';

export interface Stamp {
  /** A hybrid logical clock in ms: the editor's wall time, or more. */
  readonly time: number;
  /** One opening of a collection. */
  readonly editor: string;
}

export const compareStamps = (one: Stamp, other: Stamp): number =>
  one.time - other.time || compareTexts(one.editor, other.editor);

/** The fields of an item, and the items of a burst, mostly share a stamp. A time takes long to convert. */
let lastText = { time: Number.NaN, editor: '', text: '' };

export function stampText({ time, editor }: Stamp): string {
  if (time !== lastText.time || editor !== lastText.editor)
    lastText = { time, editor, text: `${time.toString(36)}.${editor}` };
  return lastText.text;
}

/** Ten digits keep the time a safe integer. */
export const stampPattern = /^[0-9a-z]{1,10}\..{1,64}$/;

/** For a text that matches `stampPattern`. */
export function stampIn(text: string): Stamp {
  const dot = text.indexOf('.');
  return { time: Number.parseInt(text.slice(0, dot), 36), editor: text.slice(dot + 1) };
}

/** An editor's name. A *device* is the storage of a node. `opening` is random, so two copies of a disk never have the same editor. */
export const editorName = (device: string, opening: string): string => `${device}_${opening}`;
/** Undefined for the editors of 1.0.0, and for automatic and foreign ones. */
export const deviceOf = (editor: string): string | undefined => /^([a-z0-9]+)_/.exec(editor)?.[1];
export const openingOf = (editor: string): string => editor.slice(editor.indexOf('_') + 1);

/** The editor of a restore. It has no `deviceOf`, since a restore need not have seen the earlier edits of its device. */
export const restorerName = (device: string, random: string): string => `restore-${device}-${random}`;
/** Undefined unless the write is a restore. */
export const restoringDeviceOf = ({ editor }: Stamp): string | undefined => /^restore-([a-z0-9]*)-/.exec(editor)?.[1];

/** The editor of what no user has done, such as a seed. */
export const automaticName = (name: string): string => `!${name}`;
export const isAutomatic = ({ editor }: Stamp): boolean => editor.startsWith('!');

/** The editor of a value that a program without collections has put. */
export const foreignName = (checksum: string): string => `~${checksum}`;
export const isForeign = ({ editor }: Stamp): boolean => editor.startsWith('~');
