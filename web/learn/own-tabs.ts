/** The goal of a lesson: at the end of the lesson, and above the pages of the room. */
import { msg, str } from '@lit/localize';
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Goal } from './goals.ts';

export const ownTabsStyles = css`
  .own { display: grid; gap: 12px; }
  .own h2 { font-size: 1.125rem; }
  .own h3 { font-weight: 600; }
  .steps { counter-reset: step; }
  .steps li { counter-increment: step; }
  .steps li::before { content: counter(step) '. '; font-variant-numeric: tabular-nums; color: var(--ink-soft); }
  .own .steps { display: grid; gap: 4px; }
  .standing[data-reached] { color: var(--accent); font-weight: 650; }
  .strip { padding: 4px 16px; margin-block-end: 8px; }
  .strip h2 { font-size: 1rem; }
  .strip .steps { display: flex; flex-wrap: wrap; gap: 0 16px; }
  .strip .what { flex: 1 1 420px; }
  /* As in shell/invite.ts. */
  @media not all and (max-width: 56em) { .narrow { display: none; } }
`;

interface Standing {
  readonly isReached: boolean;
  /** How many real tabs the reader's room has; undefined while there is no room. */
  readonly tabs: number | undefined;
}

/** The goal at the end of a lesson. */
export const goalCard = (goal: Goal, standing: Standing, way: TemplateResult) =>
  html`<section class="card own" aria-labelledby="own-tabs" data-testid="goal">
    <h2 id="own-tabs">${msg('Now with your own tabs')}</h2>
    <h3>${goal.title()}</h3>
    ${steps(goal)}
    ${standingOf(goal, standing)}
    <div class="row">${way}</div>
  </section>`;

/** The goal above the shop and the ring. */
export const goalStrip = (goal: Goal, standing: Standing, ways: TemplateResult) =>
  html`<section class="notice strip" aria-labelledby="goal" data-testid="goal">
    <div class="what">
      <h2 id="goal">${goal.title()}</h2>
      ${steps(goal)}
      ${standingOf(goal, standing)}
    </div>
    <div class="row">${ways}</div>
  </section>`;

const steps = (goal: Goal) => html`<ol class="steps small">${goal.steps().map((step) => html`<li>${step}</li>`)}</ol>`;

function standingOf(goal: Goal, { isReached, tabs = 1 }: Standing) {
  const lacking =
    tabs < goal.tabs ? msg(str`You need ${goal.tabs} real tabs: press “Open another tab” in the room.`) : '';
  return html`<p class="standing small" role="status" ?data-reached=${isReached} data-testid="goal-state">${
    isReached ? msg('✓ Reached') : html`${msg('○ Not reached yet.')} ${lacking}`
  }</p>${!isReached && (lacking || goal.invites) ? html`<p class="narrow small soft">${msg('On this screen, that button is behind the icon at the end of the status line.')}</p>` : nothing}`;
}
