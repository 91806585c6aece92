import 'tabring/elements';
import { eraseRoom, resolveSetAside } from 'tabring';
import { openDrafts } from './drafts.js';
import { List } from './list.js';
import {
  currentAccount,
  forgetAccount,
  hasLoggedOut,
  logIn,
  logOut,
  onAccount,
  post,
  refreshAccount,
  remembered,
} from './session.js';
import { find, onSubmit, showAccount, showList } from './view.js';

navigator.serviceWorker?.register('/offline.js').catch(console.warn);

const user = (await currentAccount())?.user;
/** The owner of the list on screen. It never changes, so that no edit goes to another list. */
const shown = new URLSearchParams(location.search).get('list') ?? user;
/** By owner. All lists of the account are open, since a closed one would not upload its edits. */
const lists = new Map();
/** Typed text survives a reload, and a write that fails. */
const drafts = user && openDrafts(user);
let isLeaving = false;
/** A list that loses the server checks the session at once. If that has ended, every open list would keep calling the hook. */
let askNow;

/** Closing the stores first saves the last edits on this device. */
async function leave(navigate = () => location.replace('/')) {
  isLeaving = true;
  find('main').hidden = true;
  if (hasLoggedOut()) drafts?.forget();
  await Promise.allSettled([...lists.values()].map(({ store }) => store?.close()));
  navigate();
}

function show() {
  const list = lists.get(shown);
  const unsaved = [...lists.keys()].find((owner) => owner !== shown && !lists.get(owner).isSaved);
  showList(list, { isOwn: shown === user, unsaved });
  if (list?.items) globalThis.tabring = list.store; // for the browser's console, and for the tests
}

function followAccount() {
  if (isLeaving) return;
  const account = remembered();
  if (account?.user !== user) return void leave();
  if (!account) return;
  for (const [owner, list] of lists) {
    if (account.lists.some((each) => each.owner === owner)) continue;
    lists.delete(owner);
    void list.close();
  }
  for (const invitation of account.lists) {
    const list = lists.get(invitation.owner);
    if (list?.options.secret !== invitation.secret || list.hasFailed)
      lists.set(invitation.owner, new List(user, invitation, { changed: show, disconnected: () => askNow?.() }, list));
  }
  showAccount(account, shown);
  show();
}

/** The hook refuses an invitation that the backend has lost in a restore, until the owner's device reports it. */
async function restoreInvitation() {
  const { options, successor } = lists.get(user) ?? {};
  if (!successor) return;
  const guests = remembered()?.guestsBySecret?.[successor];
  await post('restore-invitation', { secret: options.secret, successor, guests }).catch(console.warn);
}

/** Asks the backend now, and again whenever a list may be outdated, until the session ends. */
async function keepAccountFresh() {
  let session = await refreshAccount();
  if (session === 'ended') {
    forgetAccount();
    return leave(() => location.reload());
  }
  for (let tries = 0; session !== 'ended';) {
    const isUrgent = await new Promise((resolve) => {
      askNow = () => resolve(true);
      setTimeout(resolve, Math.min(500 * 2 ** tries, 15_000));
    });
    const mustAsk = isUrgent || session === 'unknown' || [...lists.values()].some((list) => list.mayBeOutdated);
    if (mustAsk) session = await restoreInvitation().then(refreshAccount);
    tries = mustAsk ? tries + 1 : 0;
  }
  // The list on screen still takes edits, and its badge asks for a login.
  for (const [owner, list] of lists) if (owner !== shown) void list.close();
}

async function deleteAccount() {
  if (!confirm('Delete your account and your list, also for everyone you share it with?')) return;
  await post('delete');
  logOut();
  await eraseRoom(lists.get(user).options, { force: true }).catch(console.warn);
  await leave();
}

async function change(path, fields, message) {
  await post(path, fields);
  await refreshAccount();
  return message;
}

onAccount(followAccount);

if (user) {
  for (const field of [find('#add input'), find('#share input')]) drafts.keep(field);
  find('#add').onsubmit = (event) => {
    event.preventDefault();
    void drafts.submit(find('#add input'), (title) => lists.get(shown).add(title));
  };
  onSubmit('#share', ({ guest }) => change('share', { guest }, `${guest} can now open your list.`));
  onSubmit('#unshare', ({ guest }) => change('unshare', { guest }, `${guest} can no longer open your list.`));
  onSubmit('#renew', () => change('renew', { secret: lists.get(user).options.secret }).then(() => leave()));
  onSubmit('#aside', ({ decision }) => resolveSetAside(lists.get(shown).store, decision));
  onSubmit('#delete', deleteAccount);
  find('#logout').onclick = () => {
    logOut();
    void leave();
  };
  followAccount();
  void keepAccountFresh();
} else {
  find('#login').hidden = false;
  onSubmit('#login', (fields) => logIn(fields).then(() => location.reload()));
}
