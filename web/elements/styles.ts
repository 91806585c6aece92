/** The look of the elements. They inherit the page's font and colour scheme. The `--tabring-…` properties and the parts are public. */
import { css } from 'lit';

const accent = css`var(--tabring-accent, light-dark(#2757c9, #8fb1ff))`;
const surface = css`var(--tabring-surface, Canvas)`;

/** For a button in the page itself, which the elements' style sheets do not reach. */
export const pageButtonStyle = css`
  min-block-size: 44px; padding: 8px 14px; border: 1px solid transparent; border-radius: 22px; outline-offset: 2px;
  background: ${accent}; color: ${surface}; font: inherit; font-weight: 600;
`;

/** 1 if the inherited text is light, else 0. */
const isLight = css`clamp(0, (l - 60) * 1000, 1)`;

/**
 * The surface, with its lightness mirrored if it is on the same side as the text's. A relative colour has only one origin, so this one mixes
 * both: its `l` is a quarter of the surface's, plus 75 for light text.
 */
const behindText = css`lab(
  from color-mix(in lab, var(--_surface) 25%, lch(from currentColor calc(100 * ${isLight}) 0 0 / 1))
  calc(${isLight} * min(4 * l - 300, 410 - 4 * l) + (1 - ${isLight}) * max(4 * l, 100 - 4 * l)) calc(4 * a) calc(4 * b) / 1
)`;

const common = css`
  :host {
    --_accent: ${accent};
    --_surface: ${surface};
    --_good: var(--tabring-good, light-dark(#17753b, #6fd695));
    --_bad: var(--tabring-bad, light-dark(#b3361c, #ffa08a));
    --_line: color-mix(in srgb, currentColor 25%, transparent);
    accent-color: var(--_accent);
    overflow-wrap: anywhere;
  }
  :host([hidden]) { display: none; }
  * { box-sizing: border-box; }
  p { margin: 0; text-wrap: pretty; }
  button, input, textarea, summary { min-block-size: 44px; min-inline-size: 44px; padding: 8px 14px; color: inherit; font: inherit; }
  button {
    flex: none; max-inline-size: 100%; border: 1px solid transparent; border-radius: 22px; font-weight: 600;
    background: color-mix(in srgb, var(--_accent) 16%, var(--_surface)); cursor: pointer; touch-action: manipulation;
  }
  button:active { filter: brightness(0.9); }
  /* A short action dims nothing. */
  button[aria-disabled='true'] { opacity: 0.5; cursor: default; transition: opacity 0s 0.2s; }
  [part~='primary'] { background: var(--_accent); color: var(--_surface); }
  /* These buttons stand in the page, whose text may have any colour. They keep its hue, on a background that contrasts with it. */
  [part='button'], .row > [part='action'] { color: CanvasText; line-height: 1.4; -webkit-text-fill-color: currentColor; }
  @supports (color: lch(from currentColor calc(l - 1) c h)) {
    [part='button'], .row > [part='action'] {
      color: lch(from currentColor calc(${isLight} * max(l, 80) + (1 - ${isLight}) * min(l, 33)) c h / 1);
      background: color-mix(in srgb, var(--_accent) 16%, ${behindText});
    }
  }
  /* These float above the page, so the layout of a header does not apply to them. */
  dialog, [part='card'] {
    line-height: 1.35; white-space: normal; text-align: start; text-indent: 0; text-shadow: none; text-transform: none;
    letter-spacing: normal; -webkit-text-fill-color: currentColor; pointer-events: auto;
  }
  summary { padding-inline: 4px; line-height: 28px; cursor: pointer; }
  svg { display: block; flex: none; }
  [part='notice'] svg { inline-size: 22px; block-size: 22px; color: var(--_bad); stroke-width: 1.5; }
`;

export const badgeStyles = css`
  ${common}
  :host { display: block; }
  /* Three lines, or a button. It grows only if a text would be cut. */
  .row { display: flex; align-items: center; gap: 8px; min-block-size: max(44px, 4em); font-size: 0.8125em; line-height: 1.3; white-space: normal; }
  .lines { flex: 1; min-inline-size: 0; }
  [part='status'], [part='transfer'] { display: flex; align-items: baseline; gap: 6px; }
  [part='status']::before {
    content: ''; flex: none; inline-size: 6px; block-size: 6px; border: 2px solid; border-radius: 50%;
    transition: color 0.4s, background-color 0.4s;
  }
  .well::before { color: var(--_good); background-color: var(--_good); }
  .bad::before { color: var(--_bad); background-color: var(--_bad); }
  .inline, [part='transfer'] { padding-inline-start: 16px; }
  /* Red may be illegible on the page's own background. */
  .inline.serious {
    inline-size: fit-content; margin-inline-start: 12px; padding-inline: 4px; border-radius: 4px;
    background: var(--_surface); color: var(--_bad); font-weight: 600;
  }
  /* No "…" gets a line of its own. */
  .lines:not(:has(.inline, progress)) span { text-wrap: balance; }
  [part='transfer'] { align-items: center; }
  /* A file's name may have any length. */
  [part='transfer'] span { flex: 1; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  progress { flex: none; inline-size: 30%; }
  /* It leaves room for a bar at the lower edge of the page. */
  [part='card'] {
    position: fixed; z-index: 1000; inset: auto 12px calc(88px + env(safe-area-inset-bottom)); inline-size: auto; max-inline-size: 480px;
    max-block-size: 60dvh; margin: 0 auto; padding: 14px; overflow-y: auto; border: 2px solid var(--_accent); border-radius: 16px;
    background: var(--_surface); color: CanvasText; box-shadow: 0 6px 24px rgb(0 0 0 / 30%); font-size: 1.15em;
    animation: appear 0.5s;
  }
  [part='card'].serious { --_accent: var(--_bad); background: color-mix(in srgb, var(--_bad) 7%, var(--_surface)); }
  [part='card'] [part='notice'] { display: flex; gap: 10px; }
  dl { max-block-size: 28dvh; margin: 4px 0 0; overflow-y: auto; }
  dt { margin-block: 6px 2px; font-size: 0.875em; font-weight: 600; opacity: 0.75; }
  dd { max-block-size: 4.5lh; margin: 0; padding: 4px 8px; overflow-y: auto; border: 1px solid var(--_line); border-radius: 6px; outline-offset: -2px; white-space: pre-wrap; }
  .buttons { display: flex; flex-wrap: wrap; gap: 8px; margin-block-start: 12px; }
  /* A finger that is already on its way reaches the page. */
  @keyframes appear { from { opacity: 0; } 30% { opacity: 1; } from, to { pointer-events: none; } }
  .behind-menu [part='card'] { opacity: 0; animation: none; }
  .behind-menu button { visibility: hidden; }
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
  .top { display: flex; align-items: center; gap: 4px; }
  .top button { align-self: start; padding: 13px; background: none; }
  h2 { flex: 1; min-inline-size: 0; margin: 0; font-size: 1.125em; line-height: 1.25; outline: 0; }
  h2 small { font-size: 0.72em; }
  h2 bdi { display: block; block-size: 1.25em; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  small { display: block; font-size: 0.8125em; font-weight: 400; opacity: 0.8; }
  .view, form { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; }
  .view { margin-block-start: 8px; }
  [part='notice'], .warning {
    padding: 8px 12px; border-inline-start: 4px solid var(--_accent); background: color-mix(in srgb, var(--_accent) 8%, var(--_surface));
  }
  .warning, [role='alert'] { --_accent: var(--_bad); }
  /* Below the buttons, so that it moves none. */
  .outcome { position: sticky; inset-block-end: 8px; }
  .outcome [part='notice'] { display: flex; gap: 10px; margin-block-start: 12px; box-shadow: 0 0 0 8px var(--_surface); }
  details p { margin-block-end: 8px; }
  .label { margin: 6px 14px -4px; font-weight: 600; font-size: 0.8125em; opacity: 0.75; }
  .group { display: grid; gap: 2px; }
  .group button { display: flex; align-items: center; justify-content: space-between; gap: 8px; border-radius: 12px; font-weight: 500; text-align: start; }
  .group button::after { content: ''; flex: none; padding: 3px; border: solid; border-width: 2px 2px 0 0; opacity: 0.5; rotate: 45deg; }
  .group button:dir(rtl)::after { rotate: -135deg; }
  .group bdi { font-weight: 600; }
  .group button:not(:first-child) { border-start-start-radius: 0; border-start-end-radius: 0; }
  .group button:not(:last-child) { border-end-start-radius: 0; border-end-end-radius: 0; }
  table { border-collapse: collapse; overflow-wrap: normal; font-variant-numeric: tabular-nums; }
  th, td { padding: 6px 4px; border-block-end: 1px solid var(--_line); text-align: end; }
  th[scope='col'] { font-size: 0.8125em; }
  th[scope='row'] { font-weight: inherit; text-align: start; }
  ul { max-block-size: 7.5lh; margin: 0; padding-inline-start: 20px; overflow-y: auto; }
  .picker { display: grid; grid-template-columns: minmax(0, 1fr); gap: 4px; }
  .picker ul { max-block-size: max(132px, 25dvh); padding: 0; border-block: 1px solid var(--_line); list-style: none; }
  .picker label { display: flex; align-items: center; gap: 4px; cursor: pointer; }
  .picker label span { min-inline-size: 0; padding-block: 4px; }
  .picker [type='checkbox'] { flex: none; min-block-size: 24px; min-inline-size: 24px; margin: 10px 8px 10px 4px; }
  .version { max-block-size: 22dvh; padding: 8px 14px; overflow-y: auto; border: 1px solid var(--_line); border-radius: 6px; white-space: pre-wrap; }
  meter { inline-size: 100%; block-size: 24px; }
  [part~='danger'] { background: color-mix(in srgb, var(--_bad) 12%, var(--_surface)); color: var(--_bad); }
  /* iOS zooms into a field with smaller letters. */
  input, textarea { border: 1px solid color-mix(in srgb, currentColor 50%, transparent); border-radius: 6px; background: none; font-size: max(16px, 1em); }
  textarea { word-break: break-all; resize: none; field-sizing: content; min-block-size: 4lh; max-block-size: 9lh; }
  progress { display: block; inline-size: 100%; margin-block-start: 8px; }
  .code { justify-self: center; inline-size: 80%; }
`;
