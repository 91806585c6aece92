/** The menu's list of the room's snapshots. The chosen one is restored like a backup. */
import { html, nothing } from 'lit';
import { type EarlierDay, fetchDay, listDays, type Store } from '../../src/index.ts';
import { showPreview } from './restore-views.ts';
import type { Menu, View } from './view.ts';

const title = 'earlierDays';
const shownAtOnce = 10;

const view = (content: View['content']): View => ({ title, content });

export async function showSnapshots(menu: Menu, store: Store<unknown>, signal: AbortSignal): Promise<void> {
  menu.show(view(({ words }) => html`<p>${words.say('checking')}</p>`));
  const snapshots = await listDays(store, { signal });
  menu.show(
    view((menu) => [
      html`<p>${menu.words.say(snapshots.length > 0 ? 'chooseDay' : 'noEarlierDay')}</p>`,
      snapshotList(menu, store, snapshots.slice(0, shownAtOnce)),
      snapshots.length > shownAtOnce
        ? html`<details><summary>${menu.words.say('olderDays')}</summary>${dateList(menu, store, snapshots.slice(shownAtOnce))}</details>`
        : nothing,
    ]),
  );
}

const snapshotList = (menu: Menu, store: Store<unknown>, snapshots: readonly EarlierDay[]) =>
  html`<div class="group">${snapshots.map((snapshot) => snapshotButton(menu, store, snapshot))}</div>`;

/** A busy room has hundreds of snapshots on one date, so each date has its own view. */
function dateList(menu: Menu, store: Store<unknown>, snapshots: readonly EarlierDay[]) {
  const dateOf = ({ at }: EarlierDay): string => new Date(at).toDateString();
  const dates = [...new Map(snapshots.map((snapshot) => [dateOf(snapshot), snapshot.at]))];
  const show = (date: string) =>
    menu.show(
      view((menu) =>
        snapshotList(
          menu,
          store,
          snapshots.filter((snapshot) => dateOf(snapshot) === date),
        ),
      ),
    );
  return html`<div class="group">${dates.map(([date, at]) => menu.button(menu.words.day(at), async () => show(date)))}</div>`;
}

function snapshotButton(menu: Menu, store: Store<unknown>, snapshot: EarlierDay) {
  const { words } = menu;
  const name = words.say('dayName', { time: words.dayAndTime(snapshot.at, 'medium') });
  return menu.button(html`<span>${name} <small>${words.bytes(snapshot.bytes)}</small></span>`, async (signal) => {
    menu.show(view(() => html`<p>${words.say('fetchingDay', { name })}</p>`));
    const fetched = await fetchDay(store, snapshot, { signal, onProgress: menu.progress });
    menu.progress(undefined);
    await showPreview(menu, store, { title, name, open: () => fetched }, signal);
  });
}
