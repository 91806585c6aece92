/**
 * The alarms of the store: a short title, then what happened and what to do, with the names of nodes in place of their ids.
 * Invariant: an alarm is shown for as long as the view has it.
 */
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { invitationTo } from '../routes/room-secrets.ts';
import { alarmText, alarmTitle } from '../state/alarm-words.ts';
import { endsWrites } from '../state/health.ts';
import type { OpenSession } from '../state/room-controller.ts';
import { icon } from '../theme/icons.ts';
import { nodeLabel } from '../theme/node-label.ts';
import { withWholeOptions } from '../theme/options.ts';
import { ago } from '../words/words.ts';

/** `follow` is called when a link is clicked, before the browser follows it. */
export const alarms = (session: OpenSession, follow: (event: Event) => void): readonly TemplateResult[] =>
  session.view.alarms.map(
    (
      alarm,
    ) => html`<section class="notice alarm ${endsWrites(alarm, session.model) ? 'bad' : 'warn'}" data-testid="alarm" data-code=${alarm.code}>
      ${icon('unreachable')}
      <div>
        <h2><span class="hidden-text">${msg('Alarm:')} </span>${alarmTitle(alarm)} <span class="soft small">${msg('began')} ${ago(Math.max(0, Date.now() - alarm.since))}</span></h2>
        <p class="small">${named(alarmText(alarm, session.view), session, follow)}</p>
      </div>
    </section>`,
  );

/** The alarms that were not `told` before, in plain text. */
export function newAlarms({ view, names }: Pick<OpenSession, 'view' | 'names'>, told: ReadonlySet<string>): string[] {
  const members = new Set(view.members.map(({ id }) => id));
  const said = (message: string): string =>
    parts(message)
      .map((part) => (members.has(part) ? names(part).name : part))
      .join('');
  return view.alarms
    .filter(({ code }) => !told.has(code))
    .map((alarm) => `${msg('Alarm:')} ${alarmTitle(alarm)}. ${said(alarmText(alarm, view))}`);
}

/** Splits the message: every second part may be the id of a node. */
const parts = (message: string): string[] => message.split(/\b([a-z0-9]{12})\b/);

/** Links each node of the message to its line among the members, where it can be removed, and each key to its versions. */
function named(message: string, { view, names, room }: OpenSession, follow: (event: Event) => void) {
  const members = new Set(view.members.map(({ id }) => id));
  const link = (route: { node: string } | { key: string; show: 'key' }, content: unknown) =>
    html`<a href=${invitationTo({ page: 'ring', room, ...route })} @click=${follow}>${content}</a>`;
  return message.split(keys).map((part, at) => {
    if (at % 2 === 1) return link({ key: String(JSON.parse(part)), show: 'key' }, part);
    return parts(part).map((word) =>
      members.has(word) ? link({ node: word }, nodeLabel(names(word))) : withWholeOptions(word),
    );
  });
}

/** Matches keys in the store's messages. */
const keys = /(?<=\b(?:key|Schlüssel) )("(?:[^"\\]|\\.)*")/i;
