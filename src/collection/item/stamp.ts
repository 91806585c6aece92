/** Names and orders the writes of one item. Times choose among concurrent writes; `seen` says which writes were replaced. */
import { checksumText, compareTexts, type Fields } from '../json.ts';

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
/** Undefined for the editors of 1.0.0, and for those of weak and foreign writes. */
export const deviceOf = (editor: string): string | undefined => /^([a-z0-9]+)_/.exec(editor)?.[1];
export const openingOf = (editor: string): string => editor.slice(editor.indexOf('_') + 1);

// The kind of a write is part of its editor's name.

/** A write by `add` or `remove`. */
export const setStamp = ({ time, editor }: Stamp): Stamp => ({ time, editor: `${editor}+` });
export const isOfSet = ({ editor }: Stamp): boolean => editor.endsWith('+');

/** The editor of a restore. It has no `deviceOf`, since a restore need not have seen the earlier edits of its device. */
export const restorerName = (device: string, random: string): string => `restore-${device}-${random}`;
/** Undefined unless the write is a restore. */
export const restoringDeviceOf = ({ editor }: Stamp): string | undefined => /^restore-([a-z0-9]*)-/.exec(editor)?.[1];

/** An item has seen this stamp if its id was ever seeded. */
export const seededStamp: Stamp = { time: 1, editor: '!' };
/** A seed has seen this stamp if it has replaced the seeds that it is the merge of. No write has it. */
export const joinedSeedsStamp: Stamp = { time: 1, editor: '!&' };
/** All seeds of a field are the same write, so an edit that has replaced one has replaced all ([COLL-14]). */
export const seedStamp = (field: string): Stamp => ({ time: 1, editor: `!${checksumText(field)}` });
/**
 * An item has seen this stamp if a user has kept this seeded value. No write has it. Its time ranks the values of different seeds:
 * 2 if the edit was meant for the value, 1 if a set has kept the value while it changed another field.
 */
export const confirmedStamp = (field: string, value: unknown, time: 1 | 2 = 1): Stamp => ({
  time,
  editor: `!!${checksumText([field, value])}`,
});
/** An item has seen this stamp if a set has begun as this seeded array. Sets that began differently remove only the seeded elements that they had. */
export const seedOriginStamp = (field: string, array: unknown): Stamp => ({
  time: 1,
  editor: `${seedStamp(field).editor}:${checksumText(array)}`,
});
/** An item has seen this stamp if an edit has taken the seed's tag from this element. Like a confirmation, it goes if the item is full. */
export const untaggedSeedStamp = (field: string, element: string): Stamp => ({
  time: 1,
  editor: `!!-${checksumText([field, element])}`,
});
export const isSeedOrigin = (editor: string, field: string): boolean =>
  isSeedEditor(editor) && editor.startsWith(`${seedStamp(field).editor}:`);
export const isConfirmation = (editor: string): boolean => editor.startsWith('!!');
export const isSeedEditor = (editor: string): boolean => editor.startsWith('!');

/** A write of values that the item showed already, by a default or by `migrate`. All tabs give the same values the same stamp. */
export const impliedStamp = (fields: Fields): Stamp => ({ time: 2, editor: `==${checksumText(fields)}` });
/** A value with which an edit has created its item, by its checksum. Equal values are one write, so an edit that has replaced one has replaced all. */
export const initialStamp = (field: string, checksum: string): Stamp => ({
  time: 2,
  editor: `==#${checksumText(field)}-${checksum}`,
});
export const isInitial = ({ editor }: Stamp): boolean => editor.startsWith('==#');
/** An item has seen this stamp if an edit of fields has created it at this time. No write has it. */
export const creationStamp = (time: number): Stamp => ({ time: 2, editor: `==@${time.toString(36)}` });
/** Undefined for any other stamp. */
export const creationTimeOf = ({ editor }: Stamp): number | undefined =>
  /^==@[0-9a-z]+$/.test(editor) ? Number.parseInt(editor.slice(3), 36) : undefined;
/** Whether the editor is that of an initial value or of a creation. An item never forgets these, since they leave no horizon. */
export const isOfCreation = (editor: string): boolean => /^==[#@]/.test(editor);
/** Whether no user has chosen the value of the write. */
export const isAutomatic = ({ editor }: Stamp): boolean => isSeedEditor(editor) || editor.startsWith('==');

/** A write by undo or redo. Its time only counts the editor's writes of this kind. `seen`: that of the item. */
export function undoStamp({ editor }: Stamp, seen: ReadonlyMap<string, number>): Stamp {
  return { time: (seen.get(`=${editor}`) ?? 2) + 1, editor: `=${editor}` };
}

/** A *weak* write has so early a time that it loses against each concurrent edit. It is no conflict then. */
export const isWeak = ({ editor }: Stamp): boolean => isSeedEditor(editor) || editor.startsWith('=');

/** The editor's name without the kind of the write. */
export const plainEditorOf = ({ editor }: Stamp): string => editor.replace(/^=|\+$/g, '');
