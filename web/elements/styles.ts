/** The look of the elements. They inherit the page's font and colour scheme. The `--tabring-…` properties and the parts are public. */
import { css } from 'lit';

const common = css`
  :host {
    --_accent: var(--tabring-accent, light-dark(#2757c9, #8fb1ff));
    --_surface: var(--tabring-surface, Canvas);
    --_good: var(--tabring-good, light-dark(#17753b, #6fd695));
    --_bad: var(--tabring-bad, light-dark(#b3361c, #ffa08a));
    --_line: color-mix(in srgb, currentColor 25%, transparent);
    accent-color: var(--_accent);
    overflow-wrap: anywhere;
  }
  :host([hidden]) { display: none; }
  * { box-sizing: border-box; }
  p { margin: 0; }
  button, textarea {
    min-block-size: 44px; min-inline-size: 44px; padding: 8px 14px; border: 1px solid var(--_line); border-radius: 8px;
    background: var(--_surface); color: inherit; font: inherit;
  }
  button { flex: none; cursor: pointer; touch-action: manipulation; }
  svg { display: block; }
  button[aria-disabled='true'] { opacity: 0.5; cursor: default; }
  [part~='action'] { border-color: transparent; background: color-mix(in srgb, var(--_accent) 13%, var(--_surface)); font-weight: 600; }
  [part~='action']:active { filter: brightness(0.9); }
  [part~='notice'] {
    display: flex; align-items: center; justify-content: space-between; gap: 12px; margin-block-start: 8px; padding: 8px 12px;
    border-radius: 8px; background: color-mix(in srgb, var(--_accent) 12%, transparent);
  }
  [role='alert'] [part~='notice'] { background: color-mix(in srgb, var(--_bad) 16%, transparent); }
`;

export const badgeStyles = css`
  ${common}
  :host { display: block; }
  [part~='action'] { background: var(--_accent); color: var(--_surface); }
  [part='status'], [part='transfer'] { display: flex; align-items: baseline; gap: 6px; font-size: 0.875em; }
  [part='status']::before { content: ''; flex: none; inline-size: 6px; block-size: 6px; border: 2px solid; border-radius: 50%; }
  .well { color: var(--_good); }
  .well::before { background: currentColor; }
  [part='transfer'] { align-items: center; justify-content: space-between; margin-block-start: 4px; }
  progress { flex: none; inline-size: 30%; }
`;

export const menuStyles = css`
  ${common}
  :host { display: inline-block; flex: none; }
  [part='button'] { display: flex; align-items: center; gap: 8px; }
  dialog {
    inline-size: 400px; max-inline-size: calc(100% - 16px); max-block-size: calc(100dvh - 32px); margin-block-start: 16px; padding: 0;
    border: 1px solid var(--_line); border-radius: 16px; background: var(--_surface); color: CanvasText; overscroll-behavior: contain;
  }
  dialog::backdrop { background: rgb(0 0 0 / 50%); }
  .content { padding: 12px 16px 16px; }
  .top { display: flex; align-items: center; gap: 8px; }
  .top button { border: 0; }
  h2 { flex: 1; margin: 0; font-size: 1.25em; outline: 0; }
  .view { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; margin-block-start: 8px; }
  [aria-live] [part~='notice'], .view [part~='notice'] { border-inline-start: 4px solid var(--_accent); border-radius: 0; background: none; }
  .label { margin: 6px 14px -4px; font-weight: 600; font-size: 0.8125em; opacity: 0.75; }
  .group { display: grid; gap: 2px; }
  .group button { font-weight: inherit; text-align: start; }
  .group button:not(:first-child) { border-start-start-radius: 0; border-start-end-radius: 0; }
  .group button:not(:last-child) { border-end-start-radius: 0; border-end-end-radius: 0; }
  table { border-collapse: collapse; overflow-wrap: normal; font-variant-numeric: tabular-nums; }
  th, td { padding: 6px 4px; border-block-end: 1px solid var(--_line); text-align: end; }
  th[scope='col'] { font-size: 0.8125em; }
  th[scope='row'] { font-weight: inherit; text-align: start; }
  ul { max-block-size: 7.5lh; margin: 0; padding-inline-start: 20px; overflow-y: auto; }
  .warning { padding: 8px 12px; border-radius: 8px; background: color-mix(in srgb, var(--_bad) 16%, transparent); }
  meter { inline-size: 100%; block-size: 24px; }
  [part~='primary'] { background: var(--_accent); color: var(--_surface); }
  [part~='danger'] { color: var(--_bad); }
  /* iOS zooms into a field with smaller letters. */
  textarea { font-size: max(16px, 1em); word-break: break-all; resize: none; field-sizing: content; min-block-size: 4lh; max-block-size: 9lh; }
  progress { position: sticky; inset-block-end: 0; inline-size: 100%; }
  .code { justify-self: center; inline-size: 80%; }
`;
