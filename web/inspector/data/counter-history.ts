/** Explains a counter from the stored item alone, so also after a reload: its written number, and each device's increments since. */
import { msg } from '@lit/localize';
import { countsSince } from '../../../src/collection/item/count-since.ts';
import { fieldIn, shownIn, writesOf } from '../../../src/collection/item/field.ts';
import type { Item } from '../../../src/collection/item/item.ts';
import { type FieldWrite, originOf } from './field-history.ts';
import type { Authors } from './reasons.ts';

export interface CounterLine extends Pick<FieldWrite, 'author' | 'origin'> {
  readonly label: string;
  /** The lines add up to the field's value. */
  readonly amount: string;
}

/** None unless the field is a number that was ever incremented. */
export function counterLinesOf(item: Item, name: string, authors: Authors): CounterLine[] {
  const field = fieldIn(item, name);
  const [write] = writesOf(field);
  if (field.counter === undefined || typeof shownIn(field) !== 'number') return [];
  const increments = countsSince(write ?? { counted: 0 }, field.counter).map(({ device, sum }) => {
    const author = device === undefined ? undefined : authors(device);
    const unnamed = device === undefined ? msg('devices that the item does not name') : msg('an unknown device');
    return {
      label: msg('counted since'),
      amount: sum > 0 ? `+${sum}` : `−${-sum}`,
      author,
      origin: author ? '' : unnamed,
    };
  });
  if (write?.value === undefined) return increments;
  return [
    { label: msg('written'), amount: `${write.value}`.replace(/^-/, '−'), ...originOf(write, authors) },
    ...increments,
  ];
}
