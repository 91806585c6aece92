/** The ring beside the carts of both sides; on a phone above them. The slider stays in view. */
import { css } from 'lit';

export const replayStyles = css`
  .card { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px; }
  .scene { display: grid; grid-template-columns: minmax(0, 1fr); gap: 12px 24px; }
  tb-picture { block-size: 300px; }
  .sides { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 10px; }
  .side { display: grid; align-content: start; gap: 10px; min-block-size: 200px; padding: 12px; border: 1px solid var(--line-strong); border-radius: 12px; background: var(--paper); overflow-wrap: anywhere; }
  h2 { font-size: 1rem; }
  ul { display: grid; gap: 6px; }
  li { display: grid; grid-template-columns: 32px minmax(0, 1fr); gap: 8px; align-items: center; }
  li.soft { display: block; }
  .time { position: sticky; inset-block-end: 0; display: grid; gap: 4px; padding-block: 8px; background: var(--card); }
  .sentence { min-block-size: 4.2em; font-size: 1.0625rem; line-height: 1.4; overflow-wrap: anywhere; }
  input { flex: 1 1 6rem; min-inline-size: 0; margin: 0; padding: 0; accent-color: var(--accent); }
  @media (min-width: 821px) {
    .scene { grid-template-columns: repeat(2, minmax(0, 1fr)); }
    tb-picture { block-size: 400px; }
    .sentence { min-block-size: 2.8em; font-size: 1.25rem; }
  }
`;
