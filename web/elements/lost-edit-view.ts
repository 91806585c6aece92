/** Shows the values of a lost edit to a user who knows no JSON. */
import { html } from 'lit';
import type { TextName } from './english.ts';
import type { LostEdit } from './lost-edits.ts';
import type { Words } from './words.ts';

export function lostValues({ fields }: LostEdit, words: Words) {
  const version = (name: TextName, label: string, value: unknown) =>
    html`<dt>${words.say(name, { name: label })}</dt>
      <dd tabindex="0" dir="auto">${textOf(value, words)}</dd>`;
  return html`<dl>${fields.map(({ label, own, winner, others }) => [
    version('lostOwn', label, own),
    version('lostWinner', label, winner),
    others.map((value) => version('lostOther', label, value)),
  ])}</dl>`;
}

export function textOf(value: unknown, words: Words): string {
  if (typeof value === 'boolean') return words.say(value ? 'yes' : 'no');
  if (typeof value !== 'object' || value === null)
    return String(value ?? '').trim() ? String(value) : words.say('empty');
  if (isFile(value)) return `${value.name} (${words.bytes(value.size)})`.trim();
  const parts = Object.entries(value).map(([name, member]) => {
    const text = textOf(member, words);
    const nested = typeof member === 'object' && member !== null ? `(${text})` : text;
    return Array.isArray(value) ? nested : `${name}: ${nested}`;
  });
  return parts.join(', ') || words.say('empty');
}

function isFile(value: object): value is { name: string; size: number } {
  const { id, name, type, size, ...rest } = Object(value);
  const hasTexts = [id, name, type].every((text) => typeof text === 'string');
  return hasTexts && typeof size === 'number' && Object.keys(rest).length === 0;
}
