/** The views in which the user changes to another room, and gives names. */
import { html, nothing } from 'lit';
import { noteFollowed } from '../../src/api/followed-link.ts';
import { formatInvitation, type LiveName, type PageRoom, pageInvitation, readInvitation } from '../../src/index.ts';
import { longestName } from '../../src/room/names/name-length.ts';
import type { TextName } from './english.ts';
import { labelOf } from './room-labels.ts';
import type { Menu, View } from './view.ts';

/** The address is replaced, so that "Back" does not change the room. */
export const enterRoom = (menu: Menu, link: string) =>
  menu.reload(() => {
    history.replaceState(history.state, '', link);
    noteFollowed(location.href);
  });

export const paste: View = {
  title: 'paste',
  content(menu) {
    const { say } = menu.words;
    const join = async (): Promise<void> => {
      const text = menu.field()?.value ?? '';
      // Only the room is taken from the text, so no link leads away from this page.
      const link = formatInvitation(readInvitation(text), location.href);
      const hosts = Array.from(text.toLowerCase().matchAll(/https?:\/\/([^/?#\s]{1,260})/g), ([, host = '']) => host);
      if (hosts[0] === undefined || hosts.includes(location.host)) await enterRoom(menu, link);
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
    html`<p>${menu.words.say('otherSite', { host })}</p>${menu.button(menu.words.say('join'), () => enterRoom(menu, link))}`,
});

/** Unused rooms are one press further: the user may have sent their invitation to somebody who has written since. */
export const rooms = (all: readonly PageRoom[]): View => {
  let showsUnused = false;
  return {
    title: 'rooms',
    content(menu) {
      const { words, button } = menu;
      const { say } = words;
      const others = all.filter(({ link }) => link !== menu.link);
      const [used, unused] = [others.filter(({ isUnused }) => !isUnused), others.filter(({ isUnused }) => isUnused)];
      const entry = (room: PageRoom) => {
        const time =
          room.openedAt > 0 ? say('roomOpenedAt', { time: words.dayAndTime(room.openedAt) }) : say('earlierRoom');
        return button(html`<span><bdi>${labelOf(room, all)}</bdi> <small>${time}</small></span>`, () =>
          enterRoom(menu, room.link),
        );
      };
      const list = (listed: readonly PageRoom[]) =>
        listed.length > 0 ? html`<div class="group">${listed.map(entry)}</div>` : nothing;
      const unfold = (): void => {
        showsUnused = true;
        menu.refresh();
      };
      return [
        others.length === 0 ? html`<p>${say('noOtherRoom')}</p>` : list(used),
        button(say('newRoom'), () => menu.reload(() => pageInvitation(menu.name, { newRoom: true })), 'primary'),
        unused.length > 0
          ? html`<details @toggle=${unfold}><summary>${say('unusedRooms')}</summary>
              <p>${say('unusedNote')}</p>${showsUnused ? list(unused) : nothing}</details>`
          : nothing,
      ];
    },
  };
};

export function naming(title: TextName, note: TextName, name: LiveName): View {
  // A change from another device must not replace the text that the user types.
  const before = name.snapshot();
  return {
    title,
    content({ words: { say }, button, field, showFirst }) {
      const save = async (): Promise<void> => {
        const typed = field()?.value.trim() ?? before;
        if (typed !== before) await name.set(typed);
        showFirst();
      };
      return html`<p>${say(note)}</p>
        <form @submit=${(event: Event) => event.preventDefault()}>
          <input dir="auto" maxlength=${longestName} autocomplete="off" enterkeyhint="done" aria-label=${say('name')} .value=${before}>
          ${button(say('save'), save, 'primary')}
        </form>`;
    },
  };
}
