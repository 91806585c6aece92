/** An item as format 1 has it. The kind of a write is part of its editor's name, and `seen` also has marks that no write has. */
import { checksumText } from '../../json.ts';
import type { Write } from '../item.ts';
import { nothingSeen, type Seen } from '../seen.ts';
import { compareStamps, type Stamp } from '../stamp.ts';
import { type Tags, wildcardsOf } from './tags.ts';

export interface OldWrite extends Omit<Write, 'kind'> {
  /** The number that the tab of the last increment has shown, and the counter's total then. */
  readonly shown?: { readonly number: number; readonly total: number };
  /** Set if a patch has only added or removed elements: the checksum of the whole array that these changes began with. */
  readonly base?: string;
}

export interface OldItem extends Seen {
  /** The concurrent writes of each field, latest first. */
  readonly fields: Map<string, readonly OldWrite[]>;
  readonly tags: Map<string, Tags>;
  /** The wall time of the first seed that it has values of; 0 if that is unknown, or if the room has adopted them. */
  seededAt: number;
}

export const emptyOldItem = (): OldItem => ({ ...nothingSeen(), fields: new Map(), tags: new Map(), seededAt: 0 });

export const latestFirst = (writes: OldWrite[]): OldWrite[] =>
  writes.toSorted((one, other) => compareStamps(other.stamp, one.stamp));

/** Whether `add` or `remove` has made one of these writes. */
export const isSet = (writes: readonly OldWrite[] = []): boolean =>
  writes.some(({ stamp }) => stamp.editor.endsWith('+'));

export const tagsOf = ({ tags, fields }: OldItem, name: string): Tags =>
  tags.get(name) ?? wildcardsOf(fields.get(name) ?? []);

/** The mark of an id that was ever seeded. */
export const seededStamp: Stamp = { time: 1, editor: '!' };
/** All seeds of a field have this editor. */
export const seedEditor = (field: string): string => `!${checksumText(field)}`;
export const isOfSeed = ({ editor }: Pick<Stamp, 'editor'>): boolean => editor.startsWith('!');
export const isSeeded = ({ stamp }: OldWrite): boolean => isOfSeed(stamp);
export const isInitial = ({ editor }: Stamp): boolean => editor.startsWith('==#');
/** Of a seed, an initial value, a default, an upgrade or an undo. */
export const isWeak = ({ editor }: Stamp): boolean => /^[!=]/.test(editor);

export const hasSeededValues = ({ fields }: OldItem): boolean =>
  [...fields.values()].some((writes) => writes.some(isSeeded));

export const firstSeededAt = (items: readonly OldItem[]): number =>
  items.length > 0 ? Math.min(...items.map(({ seededAt }) => seededAt)) : 0;

/** The marks that say when an edit with `initial` has created the item. */
export const creationsOf = ({ seen }: OldItem): string[] =>
  [...seen.keys()].filter((editor) => /^==@[0-9a-z]+$/.test(editor));

/** 0 unless such an edit has created the item. */
export function createdAt(item: OldItem): number {
  const times = creationsOf(item).map((editor) => Number.parseInt(editor.slice(3), 36));
  return times.length > 0 ? Math.min(...times) : 0;
}
