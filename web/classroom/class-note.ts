/** A teacher's room in a few words, for the status line: a problem, or the teacher's last action, or this tab's role. */
import { msg, updateWhenLocaleChanges } from '@lit/localize';
import { html, LitElement, nothing } from 'lit';
import type { OpenSession } from '../state/room-controller.ts';
import { Classroom } from './classroom.ts';
import { deedText } from './commands.ts';

export class ClassNote extends LitElement {
  static override properties = { session: { attribute: false } };
  declare session: OpenSession | undefined;

  constructor() {
    super();
    updateWhenLocaleChanges(this);
  }

  protected override render() {
    const { session } = this;
    if (!(session?.classroom instanceof Classroom)) return nothing;
    return html`<span>${noteOf(session.classroom, session.names)}</span>`;
  }
}

function noteOf({ problem, deed, key }: Classroom, names: OpenSession['names']): string {
  if (problem) return problem === 'key' ? msg('The teacher’s link is damaged') : msg('A teacher’s room needs https');
  if (deed) return deedText(deed, names);
  return key ? msg('You are the teacher') : msg('A teacher’s room');
}

customElements.define('tb-class-note', ClassNote);
