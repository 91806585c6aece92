/** This tab's disc and its one name, which the user edits in place. An empty field gives the tab its animal again. */
import { msg } from '@lit/localize';
import { css, html, type TemplateResult } from 'lit';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';

export function nameField({ people, model }: OpenSession): TemplateResult {
  const { name, initials, slot } = model.you;
  const rename = ({ target }: Event): void => {
    if (!(target instanceof HTMLInputElement)) return;
    people.rename(target.value);
    target.value = people.own;
  };
  return html`<label class="who" data-slot=${slot} title=${msg('Everybody in this room sees it.')}>
    <span class="disc" aria-hidden="true">${initials}</span>
    <span class="field">
      <span class="node" aria-hidden="true">${name}</span>
      <input dir="auto" autocomplete="off" size="1" aria-label=${msg('Your name')} placeholder=${name}
        .value=${people.own} @change=${rename} />
    </span>
    ${icon('pen')}
  </label>`;
}

export const nameFieldStyles = css`
  .who { display: flex; align-items: center; flex: none; color: var(--ink-soft); cursor: text; }
  .who .disc {
    display: grid; place-items: center; flex: none; inline-size: 32px; block-size: 32px; overflow: hidden; border: 3px solid var(--node); border-radius: 50%;
    background: var(--card); color: var(--ink); font-size: 12px; font-weight: 700; line-height: 1; white-space: nowrap;
  }
  /* The unseen name gives the field its width. */
  .who .field { display: grid; grid-template-columns: minmax(44px, auto); max-inline-size: min(12rem, 22vw); font-weight: 600; }
  .who .field > * { grid-area: 1 / 1; min-inline-size: 0; padding-inline: 7px; }
  .who .node { visibility: hidden; overflow: hidden; border-inline: 2px solid; }
  .who input { inline-size: 100%; border-color: transparent; background: none; text-overflow: ellipsis; }
  .who input::placeholder { color: var(--ink); opacity: 1; }
  .who:hover input, .who input:focus { border-color: var(--line-strong); background: var(--card); }
  .who input:focus { outline-offset: -2px; }
  .who input:focus::placeholder { color: var(--ink-soft); }
  .who .field:focus-within { inline-size: min(12rem, 40vw); max-inline-size: none; }
  .who svg.icon { inline-size: 14px; block-size: 14px; }
  .who:focus-within svg.icon { visibility: hidden; }
  @media (max-width: 480px) {
    .who .field { max-inline-size: 27vw; font-size: 0.8125rem; }
    .who .field > * { padding-inline: 4px; }
    .who svg.icon { inline-size: 11px; margin-inline: -4px 4px; }
    /* Phones zoom in on a field with smaller letters. */
    .who input:focus { font-size: 1rem; }
  }
`;
