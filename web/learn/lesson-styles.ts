/** A lesson can be read from the last row of a classroom: one large sentence, and little else beside the picture. */
import { css } from 'lit';

export const lessonStyles = css`
  .lesson { display: grid; grid-template: 'picture told' auto 'store told' auto '. told' 1fr / minmax(0, 1fr) minmax(0, 1fr); gap: 16px 32px; }
  .picture { grid-area: picture; block-size: clamp(320px, calc(100vh - 380px), 560px); padding: 12px; }
  .picture[data-grows] { block-size: auto; min-block-size: clamp(320px, calc(100vh - 380px), 560px); }
  tb-history { font-size: 1rem; }
  .store { grid-area: store; }
  .answer { margin-block-end: 12px; padding: 6px 12px; border-radius: 10px; background: var(--accent-soft); font-weight: 600; }
  .answer[data-to-come] { visibility: hidden; }
  .told { grid-area: told; display: grid; gap: 16px; align-content: start; }
  h2, summary { font-size: 0.875rem; color: var(--ink-soft); font-weight: 600; }
  h2 { margin-block-end: 8px; }
  summary { min-block-size: var(--compact, 44px); align-content: center; cursor: pointer; }
  .sentence { min-block-size: 5.6em; font-size: clamp(1.375rem, 2.3vw, 1.875rem); line-height: 1.4; letter-spacing: -0.01em; text-wrap: pretty; }
  .name { text-decoration: underline; text-decoration-color: var(--node); text-decoration-thickness: 0.14em; text-underline-offset: 0.16em; text-decoration-skip-ink: none; font-weight: 650; }
  .controls { display: flex; flex-wrap: wrap; gap: 8px; align-items: center; }
  .where { display: flex; align-items: center; gap: 12px; flex: 1 1 160px; }
  .where input { flex: 1; min-inline-size: 0; padding: 0; border: 0; accent-color: var(--accent); }
  .where span { font-variant-numeric: tabular-nums; white-space: nowrap; }
  .said ol { display: grid; gap: 4px; font-size: 0.875rem; }
  .said li { display: grid; grid-template-columns: 3.5em 9em minmax(0, 1fr); gap: 10px; overflow-wrap: anywhere; transition: opacity 200ms; }
  .said li.soft { display: block; padding-inline-start: calc(3.5em + 10px); }
  .said li[data-answer] { font-weight: 650; }
  .said li[data-to-come] { opacity: 0; }
  .time { font-variant-numeric: tabular-nums; color: var(--ink-soft); font-weight: 400; }
  .said .name { font-weight: inherit; text-decoration-thickness: 2px; }
  .rules ul { display: grid; gap: 4px; }
  @media (max-width: 900px) {
    .lesson { display: flex; flex-direction: column; gap: 16px; }
    .told { display: contents; }
    /* The picture, its sentence and Next are in view together. */
    .picture { order: -2; block-size: clamp(200px, calc(100vh - 540px), 320px); padding: 4px; }
    .picture[data-grows] { min-block-size: clamp(200px, calc(100vh - 540px), 320px); }
    tb-picture { min-block-size: 0; }
    .sentence, tb-question { order: -1; }
    .sentence { min-block-size: 5.6em; font-size: 1.25rem; }
    .controls { position: sticky; inset-block-end: 0; z-index: 2; order: 1; padding-block: 8px; background: var(--paper, Canvas); border-block-start: 1px solid var(--line); }
  }
  /* On a low screen the sentence needs the room more than the slider. */
  @media (max-width: 900px) and (max-height: 700px) { .controls > :not(tb-steps) { display: none; } }
  @media (max-width: 480px) {
    /* All five versions are in view above the controls. */
    .history h2 { position: absolute; clip-path: inset(50%); }
    tb-history { font-size: 0.8125rem; line-height: 1.2; }
    .controls button { padding-inline: 12px; }
    .said li { grid-template-columns: 3.2em minmax(0, 1fr); row-gap: 0; }
    .said li > :last-child { grid-column: 2; }
  }
`;
