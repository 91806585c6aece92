/** The button that adds the helper tabs, and the notice that says what they are. */
import { msg } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { isAlone } from '../state/reachability.ts';
import type { OpenSession } from '../state/room-controller.ts';

/** The helpers keep all data of the room in memory, three times. */
const mostKeys = 1000;

export function helperButton({ view, helpers }: OpenSession, add: () => void): TemplateResult | typeof nothing {
  if (helpers || !isAlone(view) || view.keys > mostKeys) return nothing;
  return html`<button class="compact" @click=${add}>${msg('Add helper tabs')}</button>`;
}

/** `problem`: why the helpers did not come. */
export function helperNotice({ helpers }: OpenSession, problem: string | undefined): TemplateResult | typeof nothing {
  if (problem)
    return html`<p class="notice bad" role="alert">${msg('The helper tabs could not be added.')} ${problem}</p>`;
  if (!helpers) return nothing;
  return html`<p class="notice helpers" data-testid="helpers"><span><strong>${msg('The four helpers are simulated in this page.')}</strong>
    ${msg('They leave when a real tab joins. This tab also keeps every change on its own disk.')}</span>
    <button class="compact" @click=${helpers.leave}>${msg('Remove helper tabs')}</button></p>`;
}
