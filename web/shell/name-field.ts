/** The field in which the user names this tab. */
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { longestName } from '../own-name.ts';
import type { People } from '../state/people.ts';

export function nameField(people: People): TemplateResult {
  const rename = ({ target }: Event): void => {
    if (!(target instanceof HTMLInputElement)) return;
    people.rename(target.value);
    target.value = people.own;
  };
  const label = msg('Your name');
  return html`<input class="own-name" dir="auto" autocomplete="off" maxlength=${longestName} aria-label=${label} placeholder=${label}
    title=${msg('Everybody in this room sees it.')} .value=${people.own} @change=${rename} />`;
}
