/** Says on every page from which tabs this tab is cut off, why and for how long, and offers to reconnect. */
import { msg, str } from '@lit/localize';
import { html, nothing, type TemplateResult } from 'lit';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';
import { listed } from '../words.ts';

export function cutBanner({ view, cuts, names, cutControl }: OpenSession): TemplateResult | typeof nothing {
  const out = new Set(view.members.filter(({ status }) => status === 'out').map(({ id }) => id));
  // As elsewhere on the page, nodes that are out are not named, unless this tab is cut off from no other node.
  const missed = [...cuts.cut].filter((node) => !out.has(node));
  const named = listed((missed.length > 0 ? missed : [...cuts.cut]).map((node) => names(node).name));
  const heal = cutControl.isHeld
    ? nothing
    : html`<button class="compact" @click=${() => cutControl.heal()}>${msg('Reconnect')}</button>`;
  if (cuts.splitting) {
    return html`<div class="notice warn" data-testid="cut-banner"><span>${icon('cut')} <strong>${msg('The room splits in two halves…')}</strong></span>${heal}</div>`;
  }
  if (cuts.cut.size > 0) {
    const left =
      cuts.endsAt === undefined ? undefined : Math.max(0, Math.ceil((cuts.endsAt - performance.now()) / 1000));
    return html`<div class="notice warn" data-testid="cut-banner">
      <span>${icon('cut')} ${cuts.isLate ? msg('This tab joined while the room was split.') : nothing} <strong>${msg(str`This tab is cut off from ${named}`)}</strong>${
        left === undefined ? msg(' until you press “Reconnect”.') : msg(str`. The connection returns in ${left} s.`)
      }</span>${heal}
    </div>`;
  }
  return nothing;
}
