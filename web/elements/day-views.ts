/** The menu's list of the room's earlier days. A day then takes the way of a backup ([DAY-6]). */
import { html, nothing } from 'lit';
import { type EarlierDay, fetchDay, listDays, type Store } from '../../src/index.ts';
import { showPreview } from './restore-views.ts';
import type { Menu, View } from './view.ts';

const title = 'earlierDays';
const shownAtOnce = 10;

const view = (content: View['content']): View => ({ title, content });

export async function showDays(menu: Menu, store: Store<unknown>, signal: AbortSignal): Promise<void> {
  menu.show(view(({ words }) => html`<p>${words.say('checking')}</p>`));
  const days = await listDays(store, { signal });
  menu.show(
    view((menu) => [
      html`<p>${menu.words.say(days.length > 0 ? 'chooseDay' : 'noEarlierDay')}</p>`,
      dayList(menu, store, days.slice(0, shownAtOnce)),
      days.length > shownAtOnce
        ? html`<details><summary>${menu.words.say('olderDays')}</summary>${dateList(menu, store, days.slice(shownAtOnce))}</details>`
        : nothing,
    ]),
  );
}

const dayList = (menu: Menu, store: Store<unknown>, days: readonly EarlierDay[]) =>
  html`<div class="group">${days.map((day) => dayButton(menu, store, day))}</div>`;

/** A busy room has hundreds of snapshots on one date, so each date has its own view. */
function dateList(menu: Menu, store: Store<unknown>, days: readonly EarlierDay[]) {
  const dateOf = ({ at }: EarlierDay): string => new Date(at).toDateString();
  const dates = [...new Map(days.map((day) => [dateOf(day), day.at]))];
  const show = (date: string) =>
    menu.show(
      view((menu) =>
        dayList(
          menu,
          store,
          days.filter((day) => dateOf(day) === date),
        ),
      ),
    );
  return html`<div class="group">${dates.map(([date, at]) => menu.button(menu.words.day(at), async () => show(date)))}</div>`;
}

function dayButton(menu: Menu, store: Store<unknown>, day: EarlierDay) {
  const { words } = menu;
  const name = words.say('dayName', { time: words.dayAndTime(day.at, 'medium') });
  return menu.button(html`<span>${name} <small>${words.bytes(day.bytes)}</small></span>`, async (signal) => {
    menu.show(view(() => html`<p>${words.say('fetchingDay', { name })}</p>`));
    const fetched = await fetchDay(store, day, { signal, onProgress: menu.progress });
    menu.progress(undefined);
    await showPreview(menu, store, { title, name, open: () => fetched }, signal);
  });
}
