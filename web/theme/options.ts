import { html, type TemplateResult } from 'lit';

/** A text with a command. A line may break after any hyphen, so each option, such as `--https`, is kept on one line. */
export const withWholeOptions = (text: string): (string | TemplateResult)[] =>
  text
    .split(/((?<=^|\s)--[\w-]*)/)
    .map((part, at) => (at % 2 === 1 ? html`<span class="unbroken">${part}</span>` : part));
