/** The button that adds the helper tabs and sends them away, and the notice that says what they are. */
import { msg } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import { isAlone } from '../state/reach.ts';
import type { OpenSession } from '../state/room-controller.ts';

/** The helpers keep all data of the room in memory, three times. */
const mostKeys = 1000;

export function helperButton({ view, helpers }: OpenSession, turn: () => void): TemplateResult | typeof nothing {
  if (!helpers && (!isAlone(view) || view.keys > mostKeys)) return nothing;
  const [add, remove] = [msg('Add helper tabs'), msg('Remove helper tabs')];
  return html`<button class="helpers compact" @click=${turn}><span class="steady" data-other=${helpers ? add : remove}>${helpers ? remove : add}</span></button>`;
}

/** `problem`: why the helpers did not come. */
export function helperNotice({ helpers }: OpenSession, problem: string | undefined): TemplateResult | typeof nothing {
  if (problem)
    return html`<p class="notice bad" role="alert">${msg('The helper tabs could not be added.')} ${problem}</p>`;
  if (!helpers) return nothing;
  return html`<p class="notice" data-testid="helpers"><span><strong>${msg('The four helpers are simulated in this page.')}</strong>
    ${msg('They leave when a real tab joins. This tab also keeps every change on its own disk.')}</span></p>`;
}
