/** The entries of the room's menu: the state in which each works, and its action. */

import { openRoomName, openSync, openUserName, pageRooms, type Store } from '../../src/index.ts';
import { keepsSnapshots } from '../../src/store/extensions/keeper-snapshots.ts';
import { conflictsOf } from '../../src/store/internals.ts';
import { branches, invitation, remove, setAside, showNewInvitation, shutOut, validLinkOf } from './access-views.ts';
import { showConflict } from './conflict-view.ts';
import { promptToInstall, wayToInstall } from './installation.ts';
import { openBackup } from './restore-views.ts';
import { naming, paste, rooms } from './room-views.ts';
import { saveBackup } from './save-backup.ts';
import { showSnapshots } from './snapshot-views.ts';
import { hasSpaceView, showSpace } from './space-views.ts';
import { isAllWell } from './sync-words.ts';
import type { EntryName, Menu, Press, View } from './view.ts';

/** An entry that does not work now is undefined. */
type Entries = { readonly [Name in EntryName]?: Press | undefined };

const when = (works: unknown, press: Press): Press | undefined => (works ? press : undefined);

/** Without a store, as after a damaged link, the menu still leads to other rooms. */
export function entriesOf(menu: Menu): Entries {
  const { store, options, show } = menu;
  const hasValidLink = validLinkOf(menu) !== undefined;
  const install = wayToInstall();
  return {
    invite: when(hasValidLink, () => show(invitation('invite', 'inviteNote'))),
    paste: () => show(paste),
    rooms: async () => show(rooms(await pageRooms(menu.name))),
    userName: when(menu.asksName, () => show(naming('userName', 'userNameNote', openUserName()))),
    install:
      install === 'prompt'
        ? promptToInstall
        : when(install && hasValidLink, () => show(invitation('install', 'installOnIos'))),
    remove: when(options, () => show(remove(store !== undefined && isAllWell(openSync(store).snapshot())))),
    ...(store && entriesWith(store, menu)),
  };
}

function entriesWith(store: Store<unknown>, menu: Menu): Entries {
  const { options } = menu;
  const opens = (view: View) => () => menu.show(view);
  const state = openSync(store).snapshot();
  const { keys, storage, alarms } = store.view();
  const hasSpace = !alarms.some(({ code }) => code === 'storage-full');
  const mayWrite = !options?.readOnly;
  const isAdmitted = state.reach !== 'offline' && !state.server && !state.replaced;
  const hasNothing =
    keys === 0 && state.saved !== 'checking' && (state.waiting || openSync(store).devices().length === 0);
  return {
    newInvitation: when(state.revoking, () => showNewInvitation(menu, store)),
    branches: when(mayWrite && state.branched, opens(branches(store))),
    setAside: when(mayWrite && state.setAside, opens(setAside(store))),
    compareTexts: when(mayWrite && conflictsOf(store).first, () => showConflict(menu, store)),
    rename: when(mayWrite && hasSpace && !state.waiting, () =>
      menu.show(naming('rename', 'renameNote', openRoomName(store))),
    ),
    backup: when(!hasNothing, (signal) => saveBackup(menu, store, signal)),
    openBackup: when(hasSpace, (signal) => openBackup(menu, store, signal)),
    earlierDays: when(isAdmitted && keepsSnapshots(store), (signal) => showSnapshots(menu, store, signal)),
    space: when(isAdmitted && !hasNothing && hasSpaceView(store), (signal) => showSpace(menu, store, signal)),
    persist: when(navigator.storage && !storage?.persisted, () => persist(menu, store)),
    shutOut: when(mayWrite && options?.secret && isAdmitted && !state.revoking, opens(shutOut(store))),
  };
}

/** The menu does not wait, since Firefox's question may stay unanswered. */
function persist({ tell }: Menu, store: Store<unknown>): void {
  store.persist().then(
    (isGranted) => tell(isGranted ? 'persisted' : 'notPersisted'),
    () => tell('notPersisted'),
  );
}
