/** The views of the room's menu, and what their buttons do ([APP-4]). */
import { html, nothing } from 'lit';
import {
  exportRoom,
  formatInvitation,
  openSync,
  type PageRoom,
  pageInvitation,
  pageRooms,
  readInvitation,
  type Store,
} from '../../src/index.ts';
import { offersDays } from '../../src/store/day-offer.ts';
import { saveRoom } from '../room-parts/save-room.ts';
import { branches, invitation, remove, setAside, showNewInvitation, shutOut } from './access-views.ts';
import { showDays } from './day-views.ts';
import { promptToInstall, wayToInstall } from './installation.ts';
import { openBackup } from './restore-views.ts';
import { hasSpaceView, showSpace } from './space-views.ts';
import type { Menu, View } from './view.ts';

/** Without a store, as after a damaged link, it still leads to other rooms. */
export const firstView: View = {
  title: 'menu',
  content(menu) {
    const { store, options, link, button, show } = menu;
    const { say } = menu.words;
    const opens = (view: View, kind?: 'primary' | 'danger') => button(say(view.title), () => show(view), kind);
    const state = store && openSync(store).snapshot();
    const writable = !options?.readOnly && store;
    const install = wayToInstall();
    return [
      link ? opens(invitation('invite', 'inviteNote'), 'primary') : nothing,
      group(say('groupRooms'), [
        store && state?.revoking && button(say('newInvitation'), () => showNewInvitation(menu, store)),
        writable && state?.branched && opens(branches(writable)),
        opens(paste),
        button(say('rooms'), async () => show(rooms(await pageRooms(menu.name)))),
      ]),
      group(say('groupData'), [
        writable && state?.setAside && opens(setAside(writable)),
        store && button(say('backup'), (signal) => saveBackup(menu, store, signal)),
        store && button(say('openBackup'), (signal) => openBackup(menu, store, signal)),
        store && offersDays(store) && button(say('earlierDays'), (signal) => showDays(menu, store, signal)),
        store && hasSpaceView(store) && button(say('space'), (signal) => showSpace(menu, store, signal)),
      ]),
      group(say('groupDevices'), [
        install === 'prompt' && button(say('install'), promptToInstall),
        install === 'by-hand' && opens(invitation('install', 'installOnIos')),
        store && button(say('persist'), () => persist(menu, store)),
        writable && options?.secret && opens(shutOut(writable), 'danger'),
        options && opens(remove, 'danger'),
      ]),
    ];
  },
};

const group = (title: string, entries: readonly unknown[]) =>
  entries.some(Boolean)
    ? html`<p class="label" aria-hidden="true">${title}</p>
      <div class="group" role="group" aria-label=${title}>${entries.map((entry) => entry || nothing)}</div>`
    : nothing;

/** The menu does not wait, since Firefox's question may stay unanswered. */
function persist({ tell }: Menu, store: Store<unknown>): void {
  store.persist().then(
    (isGranted) => tell(isGranted ? 'persisted' : 'notPersisted'),
    () => tell('notPersisted'),
  );
}

async function saveBackup({ name, progress, tell }: Menu, store: Store<unknown>, signal: AbortSignal): Promise<void> {
  const lines = exportRoom(store, { signal });
  await saveRoom(name, lines, progress);
  const { reach, waiting } = openSync(store).snapshot();
  // Beside a keeper, closed devices are the normal case.
  const hasAskedAll = lines.unreached.length === 0 || (reach === 'keeper' && lines.coverage === 1);
  if (hasAskedAll && lines.failed === 0 && !waiting) tell('backupSaved');
  else tell('backupSaved', 'backupPartial');
}

/** The address is replaced, so that "Back" does not change the room. */
const enter = (menu: Menu, link: string) => menu.reload(() => history.replaceState(history.state, '', link));

const paste: View = {
  title: 'paste',
  content(menu) {
    const { say } = menu.words;
    const join = async (): Promise<void> => {
      const text = menu.field()?.value ?? '';
      // Only the room is taken from the text, so no link leads away from this page.
      const link = formatInvitation(readInvitation(text), location.href);
      const hosts = Array.from(text.toLowerCase().matchAll(/https?:\/\/([^/?#\s]{1,260})/g), ([, host = '']) => host);
      if (hosts[0] === undefined || hosts.includes(location.host)) await enter(menu, link);
      else menu.show(otherSite(hosts[0], link));
    };
    return html`<p>${say('pasteNote')}</p>
      <textarea rows="5" autocomplete="off" autocapitalize="off" spellcheck="false" aria-label=${say('invitation')}></textarea>
      ${menu.button(say('join'), join, 'primary')}`;
  },
};

const otherSite = (host: string, link: string): View => ({
  title: 'paste',
  content: (menu) =>
    html`<p>${menu.words.say('otherSite', { host })}</p>${menu.button(menu.words.say('join'), () => enter(menu, link))}`,
});

const rooms = (all: readonly PageRoom[]): View => ({
  title: 'rooms',
  content(menu) {
    const { words, button } = menu;
    const others = all.filter(({ link }) => link !== menu.link);
    const nameOf = ({ openedAt }: PageRoom): string =>
      openedAt > 0 ? words.say('roomOpenedAt', { time: words.dayAndTime(openedAt) }) : words.say('earlierRoom');
    return html`${others.length === 0 ? html`<p>${words.say('noOtherRoom')}</p>` : nothing}
      ${others.map((room) => button(nameOf(room), () => enter(menu, room.link)))}
      ${button(words.say('newRoom'), () => menu.reload(() => pageInvitation(menu.name, { newRoom: true })), 'primary')}`;
  },
});
