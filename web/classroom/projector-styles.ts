/** All lengths follow the window, so the projector fills any screen. The cart takes its room first, and the QR code gets the rest. */
import { css } from 'lit';

export const projectorStyles = css`
  :host { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.6em; font-size: clamp(16px, min(2.7vh, 1.9vw), 44px); }
  .card { display: flex; flex-direction: column; gap: 0.5em; padding: 0.8em; min-block-size: 0; }
  header { display: flex; flex-wrap: wrap; align-items: start; gap: 0.4em 0.8em; }
  .words { flex: 1 1 12em; min-inline-size: 0; min-block-size: 3.1em; overflow-wrap: anywhere; }
  h1 { font-size: 1.4em; }
  h1[data-level='degraded'] { color: var(--warn); }
  h1[data-level='bad'], .failed { color: var(--bad); }
  .words p { font-size: 0.9em; line-height: 1.3; }
  button { min-block-size: max(44px, 2.4em); padding-inline: 0.8em; font-size: 0.9em; }
  button[aria-disabled='true'] { opacity: 0.5; cursor: default; }
  tb-picture { block-size: min(92vw, 520px); }
  h2 { font-size: 1.1em; }
  ul { --row: 2.7em; display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 0 0.5em; align-content: start; min-block-size: 0; overflow-y: auto; }
  li { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0.4em; align-items: center; block-size: var(--row); font-weight: 600; line-height: 1.1; }
  li .picture { inline-size: calc(0.84 * var(--row)); border-radius: 22%; }
  li span { font-size: min(0.95em, 0.44 * var(--row)); max-block-size: 2.3em; overflow: hidden; overflow-wrap: anywhere; }
  .join { display: flex; flex-direction: column; align-items: center; justify-content: end; font-weight: 600; }
  .code { inline-size: 12em; padding: 0.6em; }
  @media (min-width: 700px) and (min-height: 500px) {
    :host { flex: 1; min-block-size: 0; grid-template: minmax(0, 1fr) / minmax(0, 7fr) minmax(0, 4fr); }
    tb-picture { flex: 1; block-size: 0; }
    ul { --row: clamp(26px, 68vh / var(--rows), 2.7em); grid-template-columns: repeat(var(--columns), minmax(0, 1fr)); }
    li span { font-size: min(0.95em, 0.44 * var(--row), 2.9vw / var(--columns)); }
    .join { flex: 1 1 0; min-block-size: 0; container-type: size; }
    .code { inline-size: min(100cqw, 100cqh - 1.6em, 16em); }
    /* No phone could read a smaller code. */
    @container (max-height: 140px) { .code, .join p { display: none; } }
  }
`;
