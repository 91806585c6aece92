/**
 * The menu's list of entries. Invariant: while it shows, no entry moves. An entry that stops working is disabled, and one that
 * begins to work comes last.
 */
import { html, nothing } from 'lit';
import { openRoomName, openSync } from '../../src/index.ts';
import type { TextName } from './english.ts';
import { entriesOf } from './menu-entries.ts';
import { nicknameOf } from './room-labels.ts';
import { type EntryName, entryGroups, type Menu, type View } from './view.ts';

const groups = Object.entries(entryGroups) as [TextName, readonly EntryName[]][];
const allEntries: readonly EntryName[] = ['invite', ...Object.values(entryGroups).flat()];
const kinds: Partial<Record<EntryName, 'primary' | 'danger'>> = {
  invite: 'primary',
  shutOut: 'danger',
  remove: 'danger',
};

export function firstView(): View {
  let early: ReadonlySet<EntryName> | undefined;
  const late = new Set<EntryName>();
  return {
    title: 'menu',
    subtitle: ({ store, link }) => (store && openRoomName(store).snapshot()) || (link && nicknameOf(link)),
    content(menu) {
      const { say } = menu.words;
      const entries = entriesOf(menu);
      const working = allEntries.filter((name) => entries[name]);
      early ??= new Set(working);
      for (const name of working) if (!early.has(name)) late.add(name);
      const entry = (name: EntryName) => menu.button(say(name), entries[name], kinds[name]);
      const group = (title: TextName, names: readonly EntryName[]) =>
        names.length > 0
          ? html`<p class="label" aria-hidden="true">${say(title)}</p>
            <div class="group" role="group" aria-label=${say(title)}>${names.map(entry)}</div>`
          : nothing;
      return [
        early.has('invite') ? entry('invite') : nothing,
        groups.map(([title, names]) =>
          group(
            title,
            names.filter((name) => early?.has(name)),
          ),
        ),
        group('groupLate', [...late]),
        missesShutOut(menu) ? html`<small>${say('offlineEntries')}</small>` : nothing,
      ];
    },
  };
}

/** A user who has lost a phone must learn why that entry is missing. */
function missesShutOut({ store, options }: Menu): boolean {
  if (!store || !options?.secret || options.readOnly) return false;
  const { reach, server, replaced, revoking } = openSync(store).snapshot();
  return (reach === 'offline' || server !== undefined) && !replaced && !revoking;
}
