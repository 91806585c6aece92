/** The head of the inspector in another page: the state of the room, the button that goes offline, and the alarms. */
import { msg, str } from '@lit/localize';
import { html } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Inspected } from '../ring/inspected.ts';
import { alarmText, alarmTitle } from '../state/alarm-words.ts';
import { groupOf, type RoomModel } from '../state/room-model.ts';
import { isAway, keeperAmong } from '../state/room-tabs.ts';
import { closedText, counted, named } from '../state/room-words.ts';
import { withWholeOptions } from '../theme/options.ts';
import { count } from '../words/words.ts';
import type { OwnCuts } from './own-cuts.ts';

/** The first fact that applies, and the server if it is away. */
function sentenceOf(model: RoomModel): string {
  const { view, tabs, open, reached, missing, cut, isSplitting } = model;
  if (isSplitting) return msg('The room splits in two halves.');
  if (cut) return msg(str`Cut off from ${named(cut.there)}`);
  const isAlone = open.tabs.length === 1 && open.count === 1;
  const connected = keeperAmong(tabs) ? msg(str`${count(reached.count, 'tab')} and the keeper`) : counted(reached);
  const silent = groupOf(missing.tabs.filter(({ state }) => state !== 'closed'));
  return [
    isAlone ? msg('Only this tab') : msg(str`${connected} connected`),
    ...(silent.tabs.length > 0 ? [msg(str`${named(silent)} out of reach`)] : []),
    closedText(model) ?? [],
    ...(view.signaling === 'closed' || view.signaling === 'connecting'
      ? [msg('the signaling server cannot be reached')]
      : []),
  ]
    .flat()
    .join('; ');
}

const isWell = ({ view, tabs, missing }: RoomModel): boolean =>
  missing.tabs.every((tab) => tab.state === 'closed' || (isAway(tab) && keeperAmong(tabs))) &&
  view.alarms.length === 0 &&
  (view.signaling === 'open' || view.signaling === 'off');

export function statusLine({ model, cutControl }: Inspected, ownCuts: OwnCuts) {
  const sentence = ownCuts.isOffline ? msg('Offline: changes stay in this tab for now') : sentenceOf(model);
  const isCut = ownCuts.isCut || model.cut !== undefined || model.isSplitting;
  const toggle = () => (isCut ? cutControl.heal() : ownCuts.goOffline());
  return html`<div class="status" ?data-well=${!isCut && isWell(model)}>
    <span class="dot" aria-hidden="true"></span><p data-testid="inspector-status">${sentence}</p>
    <button class="compact ${isCut ? 'primary' : ''}" @click=${toggle}>${isCut ? msg('Go online') : msg('Go offline')}</button>
  </div>`;
}

/** The store's messages have the ids of nodes, which mean nothing to a reader of the ring. */
export function alarmList({ view, model }: Inspected) {
  const withNames = (text: string): string =>
    model.tabs.reduce((said, { id, name }) => said.replaceAll(id, () => name), text);
  return html`<div aria-live="polite">${repeat(
    view.alarms,
    ({ code }) => code,
    (alarm) => html`<details data-testid="inspector-alarm" data-code=${alarm.code}>
      <summary>${msg('Alarm:')} ${alarmTitle(alarm)}</summary><p>${withWholeOptions(withNames(alarmText(alarm, view)))}</p>
    </details>`,
  )}</div>`;
}
