/** The effects of a change, as a list of sentences before the change is made. */
import { msg } from '@lit/localize';
import { css, html, nothing } from 'lit';
import { icon } from '../theme/icons.ts';

export interface Effect {
  readonly text: string;
  /** Whether a change may be missed or lost. */
  readonly isWarning: boolean;
}

export const says = (text: string): Effect => ({ text, isWarning: false });
export const warns = (text: string): Effect => ({ text, isWarning: true });

export const effectList = (effects: readonly Effect[]) =>
  effects.length > 0
    ? html`<ul class="effects small" aria-label=${msg('What this would do')} data-testid="effects">
        ${effects.map(
          ({ text, isWarning }) => html`<li class=${isWarning ? 'warning' : ''}>
            ${icon(isWarning ? 'unreachable' : 'ahead')}<span>${isWarning ? html`<strong>${msg('Careful:')}</strong> ` : nothing}${text}</span>
          </li>`,
        )}
      </ul>`
    : nothing;

export const effectStyles = css`
  .effects { display: grid; gap: 6px; padding: 12px 16px; border-radius: var(--radius); background: var(--sunken); border-inline-start: 3px solid var(--accent); }
  .effects li { display: grid; grid-template-columns: 20px minmax(0, 1fr); gap: 8px; overflow-wrap: anywhere; }
  .effects svg { margin-block-start: 0.15em; color: var(--accent); }
  .effects svg:dir(rtl) { scale: -1 1; }
  .effects .warning svg { color: var(--warn); }
  @media (forced-colors: active) { .effects { border: 1px solid CanvasText; } }
`;
